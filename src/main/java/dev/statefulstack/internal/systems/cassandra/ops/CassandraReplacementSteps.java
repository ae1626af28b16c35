package dev.statefulstack.internal.systems.cassandra.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.cassandra.plan.Nodetool;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The start script of an empty node replaces its predecessor in the ring. It streams each range from one replica, which may have missed
 * a write. So a repair runs before, while the old node can still hand over its rows, and afterwards.
 */
final class CassandraReplacementSteps implements ReplacementSteps {
    @Override
    public @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
        return ReplacementSteps.withoutCopy(ReplacementSteps.count(sets, each -> true));
    }

    @Override
    public List<String> unreplicated(ReplacementContext context) {
        Console console = context.console();
        String answer = console.ask(
                context.peer()
                        .exec(
                                "sh",
                                "-c",
                                "nodetool status && nodetool gossipinfo && nodetool describecluster && echo end"),
                "(?s)Replication class.*\\nend\\s*$");
        if (answer.lines().filter(line -> line.startsWith("UN ")).count()
                        < context.others().size()
                || answer.lines().filter(line -> line.matches("[D?][NLJM] .*")).count() > 1) {
            throw console.failure(
                    "another node of the ring is not up and normal", "run statefulstack doctor --ask-servers");
        }
        if (Pattern.compile("STATUS.*:(removed|LEFT),").matcher(answer).find()) {
            throw console.failure(
                    "a node has left the ring in the last three days, so an empty node cannot tell which one it replaces",
                    "wait until nodetool gossipinfo no longer lists it, or follow 'A disk is lost' on the manual's Cassandra page");
        }
        return Nodetool.withoutQuorumCopy(answer, context.member().set(), 1);
    }

    @Override
    public void prepare(ReplacementContext context) {
        if (context.isUp()) {
            repair(context);
        }
    }

    @Override
    public void awaitData(ReplacementContext context) {
        repair(context);
    }

    private static void repair(ReplacementContext context) {
        context.console()
                .run(Nodetool.detached(context.member().set(), context.member().name(), "repair", "-full"));
    }
}
