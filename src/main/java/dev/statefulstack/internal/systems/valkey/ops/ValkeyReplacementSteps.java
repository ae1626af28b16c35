package dev.statefulstack.internal.systems.valkey.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.systems.valkey.Valkey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An empty server does a full resync, which its health check shows. An empty Sentinel has to discover the others. */
final class ValkeyReplacementSteps implements ReplacementSteps {
    @Override
    public @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
        return isSentinel(set)
                ? ReplacementSteps.withoutQuorum(set.replicas())
                : ReplacementSteps.withoutCopy(set.replicas());
    }

    @Override
    public void awaitData(ReplacementContext context) {
        Workload set = context.member().set();
        if (isSentinel(set)) {
            context.console().await(() -> {
                String info = context.console()
                        .ask(context.member().exec(ValkeyHealth.question(Server.of(set))), "sentinels=\\d");
                int known = Integer.parseInt(info.replaceFirst("(?s).*sentinels=(\\d{1,9}).*", "$1"));
                return known < set.replicas() ? "it knows " + known + " of " + set.replicas() + " Sentinels" : "";
            });
        }
    }

    private static boolean isSentinel(Workload set) {
        return Valkey.component(set).equals("sentinel");
    }
}
