package dev.statefulstack.internal.systems.valkey.plan;

import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.checks.WriteLossChange;
import dev.statefulstack.internal.systems.valkey.ValkeyDurability;
import dev.statefulstack.internal.systems.valkey.ValkeyFiles;
import java.util.ArrayList;
import java.util.List;

/** Reports the changes between a {@linkplain ValkeyDurability durable} stack and one that may lose writes. */
final class DurabilityChange {
    private DurabilityChange() {}

    /** Manifests from before {@code mayLoseWrites} are not durable. */
    static void compare(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            if (!hasConfiguration(versions.before(), set.before())
                    || !hasConfiguration(versions.after(), set.after())) {
                continue;
            }
            List<String> losses = new ArrayList<>();
            if (syncsEachWrite(versions.before(), set.before()) && !syncsEachWrite(versions.after(), set.after())) {
                losses.add("writes are acknowledged before they are on disk");
            }
            if (has(set.before(), ValkeyDurability.SCRIPT) && failsOver(set.after())) {
                losses.add("a failover discards the writes that the promoted replica lacks");
            }
            if (!losses.isEmpty()) {
                WriteLossChange.reportWritesAtRisk(set, String.join(", and ", losses), verdicts);
            }
            if (failsOver(set.before()) && has(set.after(), ValkeyDurability.SCRIPT)) {
                WriteLossChange.reportFailoverEnds(
                        set, "no replica is promoted while the primary is down and still has its volume", verdicts);
            }
        }
    }

    private static boolean hasConfiguration(Documents all, Workload set) {
        return !ValkeyCapacities.directive(all, set, "appendonly").isEmpty();
    }

    private static boolean syncsEachWrite(Documents all, Workload set) {
        return ValkeyDurability.is("yes", ValkeyCapacities.directive(all, set, "appendonly"))
                && ValkeyDurability.is("always", ValkeyCapacities.directive(all, set, "appendfsync"))
                && !ValkeyDurability.is("yes", ValkeyCapacities.directive(all, set, "no-appendfsync-on-rewrite"));
    }

    private static boolean failsOver(Workload set) {
        return has(set, "start.sh") && !has(set, ValkeyDurability.SCRIPT);
    }

    private static boolean has(Workload set, String script) {
        return ValkeyFiles.isMounted(Server.of(set).container(), script);
    }
}
