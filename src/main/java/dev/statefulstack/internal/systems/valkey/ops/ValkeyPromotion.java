package dev.statefulstack.internal.systems.valkey.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Promotion;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.ValkeyDurability;
import dev.statefulstack.internal.systems.valkey.ValkeyFiles;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How a {@linkplain ValkeyDurability durable} stack reports an unavailable primary, and how the user replaces it. */
final class ValkeyPromotion {
    /** The groups are the pod, the stack and the namespace. */
    private static final String HOST = "(([a-z0-9-]+)-\\d+)\\.[a-z0-9-]+\\.([a-z0-9-]+)\\.svc\\b";

    private static final Pattern DOWN = Pattern.compile("(?m)^master0:.*status=[so]down,address=" + HOST);

    /** Source: report.sh. */
    private static final Pattern LOGGED = Pattern.compile("waiting for the primary " + HOST);

    /** A replica logs the first when its primary is back, and the second when it is promoted. */
    static final LogMessage WAITING = LogMessage.of(
                    LOGGED.pattern(),
                    line -> LOGGED.matcher(line)
                            .results()
                            .map(ValkeyPromotion::fact)
                            .toList())
            .until("(master|primary) (replied to PING|MODE enabled)");

    private ValkeyPromotion() {}

    /** Returns what the {@code INFO} of a durable stack's Sentinel proves. */
    static List<Fact> ofSentinel(String answer) {
        return down(answer).map(host -> List.of(fact(host))).orElseGet(() -> ValkeyHealth.ofSentinel(answer));
    }

    private static Optional<MatchResult> down(String answer) {
        return DOWN.matcher(answer).results().findFirst();
    }

    /** The command is in the first sentence, because {@code status} prints no other, nor does {@code doctor} beside another cause. */
    private static Fact fact(MatchResult host) {
        return Fact.degraded("the primary " + host.group(1) + " is unavailable, and writes wait for it. "
                        + ValkeyDurability.advice(host.group(2), host.group(3)))
                .why("only its volume is known to have every acknowledged write, so bring it back if you can")
                .aboutCluster();
    }

    /** Returns null unless the pod is a Sentinel of a durable stack. */
    static @Nullable Promotion in(Workload set, String pod) {
        Server server = Server.of(set);
        if (!Valkey.component(set).equals("sentinel")
                || !ValkeyFiles.isMounted(server.container(), ValkeyDurability.SCRIPT)) {
            return null;
        }
        String script = Nodes.contains(server.container(), "/etc/redis/" + ValkeyDurability.SCRIPT)
                ? "/etc/redis/"
                : "/etc/valkey/";
        return new Promotion(
                ValkeyHealth.question(server),
                answer -> down(answer).map(host -> host.group(1)),
                primary -> Actions.exec(set, pod, server.text("name"), "sh", script + ValkeyDurability.SCRIPT, primary)
                        .repeatedWhile("(?m)^waiting: "));
    }
}
