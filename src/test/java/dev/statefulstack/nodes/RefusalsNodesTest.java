package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.Refusals.Attempt.NO_PASSWORD;
import static dev.statefulstack.nodes.Refusals.Attempt.OTHER_USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.nodes.Listeners.Listener;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checks of {@link Refusals} pass where a server is closed, and fail where it is open. */
@Tag("extended")
class RefusalsNodesTest {
    private static final ValkeyStack CACHE =
            StatefulStack.valkey("cache").namespace("production").replicas(1).cpu("100m");
    private static final String SERVER = "cache.production.svc.cluster.local:6379";
    private static final String CLI = "kubectl -n production exec cache-0 -- ";

    /** Secrets with the members' own CA, and OpenSSL servers on the node that stand in for members' ports. */
    private static final String MEMBERS = """
            new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
            $new -subj /CN=members -keyout members-ca.key -out members-ca.crt
            $new -subj /CN=cache -CA members-ca.crt -CAkey members-ca.key -addext basicConstraints=CA:FALSE \\
              -addext subjectAltName=DNS:cache,IP:127.0.0.1 -keyout member.key -out member.crt
            kubectl -n production create secret generic cache-members --from-file=tls.crt=member.crt,tls.key=member.key,ca.crt=members-ca.crt
            cat ca.crt members-ca.crt >both.crt
            serve() {
              timeout 120 openssl s_server -www -cert member.crt -key member.key -verify_return_error -accept 127.0.0.1:"$@" >/dev/null 2>&1 &
            }
            serve 7001 -Verify 1 -CAfile members-ca.crt
            serve 7002 -Verify 1 -CAfile members-ca.crt -tls1_3
            serve 7003 -Verify 1 -CAfile both.crt
            serve 7004 -Verify 1 -CAfile both.crt -tls1_3
            serve 7005 -verify 1 -CAfile members-ca.crt
            until (exec 3<>/dev/tcp/127.0.0.1/7005); do sleep 0.2; done
            """;

    @Test
    void aPlainStackFails() throws IOException {
        GivenCluster.skipTest("it needs the nodes' network");
        try (Scenario scenario = new Scenario("valkey")) {
            scenario.start(CACHE.yaml());
            Client client = scenario.client("redis", scenario.secret("cache", "password"));
            assertThat(Capture.packetsWithMarker(scenario, marker -> client.ask("write", SERVER, "key", marker), 6379))
                    .isPositive();
            List<Listener> listeners = Listeners.of(scenario, "cache").all();
            assertThatThrownBy(() -> new Handshakes(scenario, "cache").refusesPlaintext(listeners.getFirst()))
                    .hasMessageContaining("to plaintext");
            assertThatThrownBy(() -> new Reachability(scenario, listeners).onlyDeclaredPodsReach(Set.copyOf(listeners)))
                    .hasMessageContaining("an undeclared pod");
        }
    }

    @Test
    void aClosedStackPasses() throws IOException {
        GivenCluster.skipTest("it needs the nodes' network");
        try (Scenario scenario = new Scenario("valkey")) {
            scenario.start(Refusals.withTestClients(CACHE.tls("cache-tls")).yaml());
            String ca = scenario.secret("cache-tls", "'ca\\.crt'");
            Client client = scenario.client("redis", scenario.secret("cache", "password"), ca);
            Client stranger = scenario.client("redis", "wrong", ca);
            Runnable read = () -> client.ask("read", SERVER, "key");
            Runnable guess = () -> stranger.ask("read", SERVER, "key");
            assertThatThrownBy(new Refusals(scenario, "cache")::check).hasMessageContaining("the ports with a row");
            assertThatThrownBy(new Refusals(scenario, "cache").clients(6379)::check)
                    .hasMessageContaining("the attempts on port 6379");
            assertThatThrownBy(
                            new Refusals(scenario, "cache").plain(6379).refuses(NO_PASSWORD, 6379, read, read, "")
                                    ::check)
                    .hasMessageContaining("the refusal of NO_PASSWORD");
            new Refusals(scenario, "cache")
                    .clients(6379)
                    .refuses(NO_PASSWORD, 6379, read, guess, "WRONGPASS")
                    .refuses(OTHER_USER, 6379, CLI + "true", CLI + "sh -c 'echo NOPERM; false'", "NOPERM")
                    .encrypts(marker -> client.ask("write", SERVER, "key", marker), 6379)
                    .check();

            scenario.file("ca.crt", ca);
            scenario.type(MEMBERS);
            Handshakes handshakes = new Handshakes(scenario, "cache");
            handshakes.requiresMembersCertificate(standIn(7001));
            handshakes.requiresMembersCertificate(standIn(7002));
            for (int port : List.of(7003, 7004)) {
                assertThatThrownBy(() -> handshakes.requiresMembersCertificate(standIn(port)))
                        .hasMessageContaining("accepts a certificate of the clients' CA");
            }
            assertThatThrownBy(() -> handshakes.requiresMembersCertificate(standIn(7005)))
                    .hasMessageContaining("accepts a client without a certificate");
        }
    }

    private static Listener standIn(int port) {
        return new Listener("openssl", "", "127.0.0.1", port);
    }
}
