package dev.statefulstack.internal.systems.elasticsearch.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchBackup;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An empty node joins under a new ID, and the master allocates the missing shard copies again. */
final class ElasticsearchReplacementSteps implements ReplacementSteps {
    private static final Pattern ROW = Pattern.compile("(?m)^(\\S+) +(\\d+) +([A-Z]+) *(\\S*)");

    /** One copy of a shard. A relocating one is on its source node. */
    private record Copy(String index, String shard, String state, String node) {}

    @Override
    public @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
        ElasticsearchServer server = ElasticsearchOps.server(set);
        int masters = ReplacementSteps.count(
                sets, each -> ElasticsearchOps.server(each).isMasterEligible());
        if (server.isMasterEligible() && masters < 3) {
            return ReplacementSteps.withoutQuorum(masters);
        }
        return server.isData()
                ? ReplacementSteps.withoutCopy(ReplacementSteps.count(
                        sets, each -> ElasticsearchOps.server(each).isData()))
                : null;
    }

    @Override
    public List<String> unreplicated(ReplacementContext context) {
        List<Copy> copies = copies(context);
        Set<String> elsewhere = copies.stream()
                .filter(copy -> copy.state().matches("STARTED|RELOCATING")
                        && !copy.node().equals(context.member().name()))
                .map(Copy::shard)
                .collect(Collectors.toSet());
        return copies.stream()
                .filter(copy -> !elsewhere.contains(copy.shard()))
                .map(copy -> "the index " + copy.index())
                .toList();
    }

    /** A shard that moves to the member leaves its source node when it arrives. */
    @Override
    public void prepare(ReplacementContext context) {
        awaitData(context);
    }

    @Override
    public void awaitData(ReplacementContext context) {
        context.console().await(() -> {
            List<String> moving = copies(context).stream()
                    .filter(copy -> copy.state().matches("INITIALIZING|RELOCATING"))
                    .map(Copy::shard)
                    .sorted()
                    .toList();
            return moving.isEmpty()
                    ? ""
                    : "copying " + Counts.of(moving.size(), "shard") + ", such as " + moving.getFirst();
        });
    }

    /** The list may be empty, so a second request marks its end. */
    private static List<Copy> copies(ReplacementContext context) {
        String complete = "^[^{]*\\{\"cluster_name\"";
        HealthCheck shards = ElasticsearchDiagnosis.ask(
                ElasticsearchOps.server(context.peer().set()),
                List.of("_cat/shards?h=index,shard,state,node", "_cluster/health"),
                complete,
                answer -> List.of());
        return ROW.matcher(context.console().ask(context.peer().exec(shards), complete))
                .results()
                .map(row -> new Copy(row.group(1), row.group(1) + "/" + row.group(2), row.group(3), row.group(4)))
                .filter(copy -> !copy.index().equals(ElasticsearchBackup.SCRATCH_INDEX))
                .toList();
    }
}
