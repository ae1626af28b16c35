package dev.statefulstack.valkey;

import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.change.WriteLossChange;
import dev.statefulstack.internal.model.manifest.Documents;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.WriteLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Whether a stack keeps acknowledged writes. Upstream has no synchronous replication, so only the primary's files have them all. A
 * durable stack therefore syncs each write, and waits for its primary instead of promoting a replica.
 */
final class ValkeyDurability {
    private ValkeyDurability() {}

    /** Returns false for a cache, and for a server whose files are only snapshots: waiting for those would save no write. */
    static boolean isDurable(Options options) {
        Map<String, String> config = options.sorted(ValkeyStack.CONFIG);
        return !WriteLoss.isAccepted(options)
                && options.find(ValkeyStack.WITHOUT_DISK) == null
                && !ValkeyCapacities.evicts(config.getOrDefault("maxmemory-policy", ""))
                && !is("no", config.getOrDefault("appendonly", ""));
    }

    /** Reports the changes between the two behaviours. Manifests from before {@code mayLoseWrites} are not durable. */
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
            if (has(set.before(), ValkeyPromotion.SCRIPT) && failsOver(set.after())) {
                losses.add("a failover discards the writes that the promoted replica lacks");
            }
            if (!losses.isEmpty()) {
                WriteLossChange.reportWritesAtRisk(set, String.join(", and ", losses), verdicts);
            }
            if (failsOver(set.before()) && has(set.after(), ValkeyPromotion.SCRIPT)) {
                WriteLossChange.reportFailoverEnds(
                        set, "no replica is promoted while the primary is down and still has its volume", verdicts);
            }
        }
    }

    private static boolean hasConfiguration(Documents all, Workload set) {
        return !ValkeyCapacities.directive(all, set, "appendonly").isEmpty();
    }

    private static boolean syncsEachWrite(Documents all, Workload set) {
        return is("yes", ValkeyCapacities.directive(all, set, "appendonly"))
                && is("always", ValkeyCapacities.directive(all, set, "appendfsync"))
                && !is("yes", ValkeyCapacities.directive(all, set, "no-appendfsync-on-rewrite"));
    }

    private static boolean failsOver(Workload set) {
        return has(set, "start.sh") && !has(set, ValkeyPromotion.SCRIPT);
    }

    private static boolean has(Workload set, String script) {
        return ValkeyFiles.isMounted(Server.of(set).container(), script);
    }

    /** The server ignores the case and the quotes of a value. */
    private static boolean is(String word, String value) {
        return value.replaceAll("[\"'\\s]", "").toLowerCase(Locale.ROOT).equals(word);
    }
}
