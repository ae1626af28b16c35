package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.SegmentStage.optional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.model.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The stages of {@link RotationsNodesTest}. */
final class RotationStages {
    private RotationStages() {}

    static List<SegmentStage> of(TestedSystem system) {
        List<SegmentStage> stages = new ArrayList<>();
        if (system.isOneOf(TestedSystem.ETCD, TestedSystem.ZOOKEEPER)) {
            stages.add(optional("an expiring certificate", RotationStages::renewExpiringCertificate));
        }
        stages.add(optional("the login", RotationStages::rotateLogin));
        stages.add(optional("the administrator", RotationStages::rotateAdministrator));
        if (system == TestedSystem.RABBITMQ) {
            // Nodes with different cookies reject each other.
            stages.add(optional("the members' secret", run -> rotateShared(run, "db:erlang-cookie"))
                    .within(Budget.FULL_STOP));
        } else if (system == TestedSystem.POSTGRESQL) {
            stages.add(optional("the members' secret", run -> rotateShared(run, "db:replication-password")));
        }
        stages.add(optional("the certificate", RotationStages::rotateCertificate));
        stages.add(optional("the CA", RotationStages::rotateCa));
        int membersPort = system.row().membersPort();
        if (membersPort != 0) {
            stages.add(optional("the members' CA", run -> rotateMembersCa(run, membersPort)));
        }
        return stages;
    }

    /** Leaves the Secret's certificate ten days, and applies the unchanged manifests. */
    private static void renewExpiringCertificate(RunningStack run) {
        run.scenario.file("ca.pem", secret(run, "db-ca", "tls.key") + secret(run, "db-ca", "tls.crt"));
        run.scenario.file("tls.pem", secret(run, "db-tls", "tls.key") + secret(run, "db-tls", "tls.crt"));
        String expiring = run.scenario.type("openssl x509 -x509toreq -copy_extensions copy -key tls.pem -in tls.pem"
                + " | openssl x509 -req -copy_extensions copy -CA ca.pem -days 10 | base64 -w0");
        run.scenario.kubectl("patch secret db-tls -p '{\"data\": {\"tls.crt\": \"" + expiring + "\"}}'");
        assertThat(run.command("apply --yes")).contains("renewed  " + run.scenario.namespace + "/db-tls");
        run.scenario.type("openssl x509 -checkend " + Duration.ofDays(300).toSeconds() + " -in "
                + run.scenario.file("tls.crt", secret(run, "db-tls", "tls.crt")));
        // For etcd, apply does not wait until the kubelet has updated the files.
        run.scenario.eventually("all servers have it", () -> allServeTheCertificate(run));
    }

    /** Kills the rotation in each of its steps, and continues it. */
    private static void rotateLogin(RunningStack run) {
        Map<String, String> old = run.application.values();
        for (int step = 0; step < 3; step++) {
            run.scenario.type(Applies.killed(
                    NamespaceAdmin.MAIN + "secrets --rotate db-login-orders --yes manifests.yaml",
                    "updated the Secret db-"));
        }
        assertThat(run.command("secrets --rotate db-login-orders --yes")).contains("continues at step 3");
        run.scenario.eventually(
                "the old login is refused",
                () -> assertThat(run.application.errorWith(old)).isNotEmpty());
        assertThat(run.application.errorWith(run.application.values())).isEmpty();
    }

    private static void rotateAdministrator(RunningStack run) {
        switch (run.system) {
            case KAFKA, CASSANDRA -> rotatePassword(run, "db-admin", "admin");
            case POSTGRESQL -> rotatePassword(run, "db", "postgres");
            case RABBITMQ -> rotatePassword(run, "db", "admin");
            case VALKEY -> rotatePassword(run, "db", "default");
            case ELASTICSEARCH -> rotatePassword(run, "db-admin", "elastic");
            case ETCD -> rotatePassword(run, "db-admin", "root");
            case ZOOKEEPER -> rotateAdministratorCertificate(run);
        }
    }

    private static void rotatePassword(RunningStack run, String secret, String user) {
        Map<String, String> values = run.application.values();
        values.put("USERNAME", user);
        String old = secret(run, secret, "password");
        String printed = run.command("secrets --rotate " + secret + ":password --yes");
        String fresh = secret(run, secret, "password");
        assertThat(printed).doesNotContain(old, fresh);
        values.put("PASSWORD", fresh);
        assertThat(run.application.errorWith(values)).matches(error -> !run.application.isRefusal(error));
        values.put("PASSWORD", old);
        assertThat(run.application.errorWith(values)).matches(run.application::isRefusal);
    }

    private static void rotateAdministratorCertificate(RunningStack run) {
        String old = secret(run, "db-admin", Certificate.COMBINED_PEM);
        run.command("secrets --rotate db-admin --yes");
        run.scenario.awaitWrites();
        Map<String, String> values = run.application.values();
        values.put("CERTIFICATE", old);
        assertThat(run.application.errorWith(values)).isNotEmpty();
        values.put("CERTIFICATE", secret(run, "db-admin", Certificate.COMBINED_PEM));
        assertThat(run.application.errorWith(values)).isEmpty();
    }

    /** @param name of a password that only the members use */
    private static void rotateShared(RunningStack run, String name) {
        String[] parts = name.split(":", 2);
        String old = secret(run, parts[0], parts[1]);
        run.command("secrets --rotate " + name + " --yes");
        assertThat(secret(run, parts[0], parts[1])).isNotEqualTo(old);
    }

    private static void rotateCertificate(RunningStack run) {
        String old = secret(run, "db-tls", "tls.crt");
        run.command("secrets --rotate db-tls --yes");
        assertThat(secret(run, "db-tls", "tls.crt")).isNotEqualTo(old);
        allServeTheCertificate(run);
    }

    private static void rotateCa(RunningStack run) {
        Map<String, String> old = run.application.values();
        run.command("secrets --rotate db-ca --yes");
        allServeTheCertificate(run);
        assertThat(secret(run, "db-tls", "ca.crt")).doesNotContain(old.get("CA").strip());
        assertThat(run.application.errorWith(old)).isNotEmpty();
    }

    private static void rotateMembersCa(RunningStack run, int port) {
        String old = run.scenario.file(
                "old.pem", secret(run, "db-members", "tls.key") + secret(run, "db-members", "tls.crt"));
        run.command("secrets --rotate db-members --yes");
        String fresh = run.scenario.file(
                "new.pem", secret(run, "db-members", "tls.key") + secret(run, "db-members", "tls.crt"));
        for (String address : addresses(run)) {
            // In TLS 1.3, a client learns only after the handshake that its certificate was refused.
            String connect = "openssl s_client -tls1_2 -connect " + address + ":" + port + " </dev/null -cert ";
            assertThat(run.scenario.run(connect + fresh).err()).doesNotContain("alert", "errno", "handshake");
            assertThat(run.scenario.run(connect + old).exitCode()).isNotZero();
        }
    }

    private static void allServeTheCertificate(RunningStack run) {
        for (String address : addresses(run)) {
            assertThat(run.scenario
                            .run("openssl s_client -connect " + address + ":"
                                    + run.system.row().clientPort() + " </dev/null")
                            .out())
                    .contains(secret(run, "db-tls", "tls.crt").strip());
        }
    }

    private static List<String> addresses(RunningStack run) {
        return run.scenario
                .kubectl("get pods db-0 db-1 db-2 --no-headers -o custom-columns=:.status.podIP")
                .lines()
                .toList();
    }

    private static String secret(RunningStack run, String name, String key) {
        return run.scenario.secret(name, "'" + key.replace(".", "\\.") + "'");
    }
}
