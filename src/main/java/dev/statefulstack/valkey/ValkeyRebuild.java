package dev.statefulstack.valkey;

import dev.statefulstack.internal.model.health.Rebuild;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An empty server does a full resync, which its health check shows. An empty Sentinel has to discover the others. */
final class ValkeyRebuild implements Rebuild {
    @Override
    public @Nullable Obstacle obstacle(Workload set, List<Workload> sets) {
        return isSentinel(set) ? Rebuild.withoutQuorum(set.replicas()) : Rebuild.withoutCopy(set.replicas());
    }

    @Override
    public void awaitData(Scene context) {
        Workload set = context.member().set();
        if (isSentinel(set)) {
            context.console().await(() -> {
                String info = context.console().ask(context.member().exec(ValkeyHealth.question(Server.of(set))), "sentinels=\\d");
                int known = Integer.parseInt(info.replaceFirst("(?s).*sentinels=(\\d{1,9}).*", "$1"));
                return known < set.replicas() ? "it knows " + known + " of " + set.replicas() + " Sentinels" : "";
            });
        }
    }

    private static boolean isSentinel(Workload set) {
        return Valkey.component(set).equals("sentinel");
    }
}
