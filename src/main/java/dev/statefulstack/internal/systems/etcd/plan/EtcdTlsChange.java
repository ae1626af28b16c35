package dev.statefulstack.internal.systems.etcd.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.etcd.Etcd;
import java.util.List;

/** Reports in {@code plan} that the client port changes its protocol. */
final class EtcdTlsChange {
    static final Rule RULE = Rule.warning(
            "etcd-client-tls-changed",
            "a restarted member accepts either only TLS or only plaintext, so it rejects clients with the other protocol",
            "etcd-io/etcd server/embed/serve.go");

    private EtcdTlsChange() {}

    static void compare(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            List<Server> before = Etcd.SPEC.servers(set.before());
            List<Server> after = Etcd.SPEC.servers(set.after());
            if (before.isEmpty() || after.isEmpty()) {
                continue;
            }
            Server old = before.getFirst();
            Server now = after.getFirst();
            if ((isTlsOnly(old) && isPlainOnly(now)) || (isPlainOnly(old) && isTlsOnly(now))) {
                verdicts.add(
                        Effect.AT_RISK,
                        RULE,
                        set.pair().spot("spec", "template"),
                        isTlsOnly(now) ? "http -> https" : "https -> http",
                        Fix.steps()
                                .after(
                                        "switch-clients",
                                        "Change the protocol of all clients. They are unavailable from the last member's"
                                                + " restart until then.",
                                        List.of()));
            }
        }
    }

    private static boolean isTlsOnly(Server server) {
        return Etcd.setting(server, "--listen-client-urls").matches("https:[^,]*");
    }

    private static boolean isPlainOnly(Server server) {
        return Etcd.setting(server, "--listen-client-urls").matches("http:[^,]*");
    }
}
