package dev.statefulstack.internal.cli.script;

import dev.statefulstack.check.Finding;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Manifests;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Writes emitted stacks as one YAML stream when there is no {@link ScriptRunner}. */
public final class StandardOutput implements Receiver {
    private boolean begun;

    @Override
    public synchronized void take(Environment environment, boolean hasSettings) {
        Manifests manifests = environment.manifests();
        PrintStream err = new PrintStream(System.err, false, StandardCharsets.UTF_8);
        for (Finding finding : manifests.findings()) {
            err.println(finding);
        }
        String yaml = manifests.yaml();
        if (yaml.isEmpty()) {
            return;
        }
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        out.print((begun ? "---\n" : "") + yaml);
        out.flush();
        begun = true;
    }
}
