package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.kube.ControlPlane.Result;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The command {@code statefulstack} in one JVM that stays in the cluster's network: a new JVM costs more than what it is asked. */
final class Resident {
    private final Client client;

    private final Workspace workspace;

    Resident(Workspace workspace) throws IOException {
        this.workspace = workspace;
        Path folder = workspace.folder;
        ProcessBuilder java = workspace.cluster.command(
                "bash", "-c", "cd \"$0\" && exec " + NamespaceAdmin.JAVA + Resident.class.getName(), folder.toString());
        client = new Client(
                java.redirectError(folder.resolve("commands.log").toFile()).start());
    }

    /** What it prints. The exit code has to be 0. */
    String run(String arguments) {
        Result result = call(arguments);
        assertThat(result.exitCode()).as("%s%n%s", arguments, result.out()).isZero();
        return result.out();
    }

    synchronized Result call(String arguments) {
        String[] answer = client.ask(workspace.inNamespace(arguments)).split(":", 2);
        return new Result(Integer.parseInt(answer[0]), answer[1].replace('\t', '\n'), "");
    }

    void end() {
        client.end();
    }

    public static void main(String[] arguments) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
            int exitCode = Main.run(out, System.err, line.split(" ", -1));
            String printed = bytes.toString(StandardCharsets.UTF_8);
            System.err.print("$ statefulstack " + line + "\n" + printed);
            System.out.println("ok " + exitCode + ":" + printed.replace('\n', '\t'));
        }
    }
}
