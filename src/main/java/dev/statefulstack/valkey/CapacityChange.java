package dev.statefulstack.valkey;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Preconditions;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.manifest.Documents;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.plan.Quantities;
import java.util.List;

/** Reports in {@code plan} that a stack's {@code maxmemory} falls, and keeps {@code apply} from lowering it below the data. */
final class CapacityChange {
    static final Rule RULE = Rule.warning(
            "valkey-maxmemory-lowered",
            "a server that holds more than maxmemory rejects writes, or evicts keys if it is a cache",
            "valkey.conf: maxmemory");

    private CapacityChange() {}

    static void compare(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            long was = maxmemory(versions.before(), set.before());
            long is = maxmemory(versions.after(), set.after());
            if (is > 0 && is < was) {
                // The policies volatile-* evict only keys with an expiry, which may be too few.
                boolean evicts = directive(versions.after(), set.after(), "maxmemory-policy")
                        .contains("allkeys-");
                verdicts.add(
                        Effect.AT_RISK,
                        RULE,
                        set.pair().spot("spec", "template"),
                        "maxmemory " + mebibytes(was) + " -> " + mebibytes(is),
                        remedy(set.before(), is, evicts, fix(set.after(), was)));
            }
        }
    }

    /** Offers the former limit only where the data leaves some memory. */
    private static String fix(Workload after, long was) {
        Long memory = Quantities.parseBytes(Server.of(after).text("resources", "limits", "memory"));
        return memory != null && was > memory / 4 * 3
                ? "raise .memory(size)"
                : "raise .memory(size), or keep the former limit with .config(\"maxmemory\", \"" + was
                        + "\"), which may leave too little memory for a resync";
    }

    private static Remedy remedy(Workload set, long is, boolean evicts, String fix) {
        String title = evicts
                ? "The cache will evict the keys beyond " + mebibytes(is) + "."
                : "Check that the servers hold less than " + mebibytes(is) + ". statefulstack status " + set.name()
                        + " shows it, and apply checks it.";
        Remedy remedy = Remedy.fix(fix).before("lower-maxmemory:" + set.name(), title, List.of(Actions.notice()));
        return evicts
                ? remedy
                : remedy.applyRequires(Preconditions.ofServers(set, console -> checkDataFits(console, set, is, fix)));
    }

    /** Asks only the ready servers: the change may be the rollback of a size that no Kubernetes node has, and it deletes no data. */
    private static void checkDataFits(Console console, Workload set, long limit, String fix) {
        HealthCheck info = Valkey.health(Server.of(set));
        for (String pod : set.pods()) {
            if (console.read("pod/" + pod).filter(Workload::isReadyPod).isEmpty()) {
                console.say("warning: " + pod + " is not ready, so the size of its data is unknown");
                continue;
            }
            long used = ValkeyHealth.usedMemory(
                    console.ask(new Operation.Exec(pod, info.container(), info.program(), List.of()), "(?m)^role:"));
            if (used > limit) {
                throw console.failure(
                        pod + " holds " + mebibytes(used) + ", so it would reject writes with a maxmemory of "
                                + mebibytes(limit),
                        fix);
            }
        }
    }

    /** Returns 0 if it is unknown or unlimited. */
    private static long maxmemory(Documents all, Workload set) {
        return ValkeySizing.size(ValkeySizing.MAXMEMORY, 0, directive(all, set, ValkeySizing.MAXMEMORY))
                .bytes();
    }

    /** Returns a directive of a stack's configuration file; empty if there is none. */
    private static String directive(Documents all, Workload set, String name) {
        String system = set.document().system();
        if (!set.document().isGenerated() || !Valkey.SPEC.images().contains(system)) {
            return "";
        }
        return all.configMapsOf(set).stream()
                .flatMap(config -> Nodes.text(config.root(), "data", "etc." + system + "." + system + ".conf")
                        .lines())
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length()).strip())
                .reduce("", (first, last) -> last);
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + "Mi";
    }
}
