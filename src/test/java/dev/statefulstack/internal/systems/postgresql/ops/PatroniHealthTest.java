package dev.statefulstack.internal.systems.postgresql.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConfig;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the health check's program against a stand-in for Patroni that serves only HTTP. */
class PatroniHealthTest {
    private static final Path ANY_CA = Path.of("/etc/ssl/certs/ca-certificates.crt");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");

    @Test
    void aMemberMayServeHttpUntilItsStackIsSecure() throws IOException {
        for (PostgreSqlStack stack : List.of(DB, DB.secure(Phase.PREPARE), DB.secure(Phase.SWITCH))) {
            assertThat(output(stack))
                    .matches(
                            "\\{\"path\": \"/cluster\"}\n\\{\"path\": \"/patroni\"}\nreplica 200 503 \\d+\nsynchronous_mode None\n");
        }
    }

    @Test
    void aSecureStackNeedsTlsAndTheErrorBeginsWithItsCause() throws IOException {
        assertThat(output(DB.secure())).startsWith("SSLError: ").hasLineCount(1);
    }

    private static String output(PostgreSqlStack stack) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "python3 is not installed");
        assumeTrue(Files.exists(ANY_CA), "ca-certificates is not installed");
        Workload set = Workload.statefulSetsIn(
                        Snapshot.ofText("db", stack.yaml()).documents())
                .getFirst();
        List<String> program = new ArrayList<>(PatroniHealth.of(Server.of(set)).program());
        try (ServerSocket patroni = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            program.set(program.indexOf("" + Patroni.API_PORT), "" + patroni.getLocalPort());
            Collections.replaceAll(program, PostgreSqlConfig.MEMBERS_CA, ANY_CA.toString());
            new Thread(() -> serve(patroni)).start();
            return Processes.merged(new ProcessBuilder(program)).out();
        }
    }

    /** Answers whatever arrives, also a TLS handshake. */
    private static void serve(ServerSocket patroni) {
        while (true) {
            try (Socket client = patroni.accept()) {
                byte[] request = new byte[8192];
                int length = Math.max(0, client.getInputStream().read(request));
                String path = new String(request, 0, length, UTF_8).replaceFirst("(?s)GET (\\S+).*", "$1");
                int status = path.equals("/replica?lag=16MB") ? 503 : 200;
                client.getOutputStream()
                        .write(("HTTP/1.0 " + status + "\r\n\r\n{\"path\": \"" + path + "\"}").getBytes(UTF_8));
            } catch (IOException closed) {
                return;
            }
        }
    }
}
