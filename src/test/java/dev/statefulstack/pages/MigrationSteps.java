package dev.statefulstack.pages;

import dev.statefulstack.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A system's part of the migration guide: what {@code import} and {@code plan} print for its stand-in chart. TakeOverClusterTest
 * runs these commands with Helm and a real control plane.
 */
final class MigrationSteps {
    private static final Pattern STEP = Pattern.compile("(?m)^\\d+\\. .*\\n(?: {3}\\S.*\\n)*((?: {5}.*\\n)+)");

    /** Selects Helm's record of a release. The cleanup starts by deleting it. */
    private static final String HELM_RECORD = "owner=helm";

    private MigrationSteps() {}

    static String of(String system) throws IOException {
        Path folder = Files.createTempDirectory("migration");
        Path before =
                Files.copy(Path.of("src/test/charts", system, "templates/release.yaml"), folder.resolve("before.yaml"));
        String stack = printed("import", before.toString());
        Path script = Files.writeString(folder.resolve(system + ".jsh"), stack);
        Path now = Files.writeString(folder.resolve(system + ".yaml"), printed("run", script.toString()));
        String plan = printed("plan", "--fail-on", "none", before.toString(), now.toString())
                .replace(folder + "/", "");
        StringBuilder cutover = new StringBuilder();
        List<String> cleanup = new ArrayList<>();
        for (Matcher step = STEP.matcher(plan); step.find(); ) {
            String commands = step.group(1).replaceAll("(?m)^ {5}", "");
            if (cleanup.isEmpty() && !commands.contains(HELM_RECORD)) {
                cutover.append(commands);
            } else {
                cleanup.add(commands.stripTrailing());
            }
        }
        if (cutover.isEmpty() || cleanup.isEmpty()) {
            throw new IllegalStateException("plan printed no cutover or no cleanup:\n" + plan);
        }
        // Helm cannot change immutable fields either.
        String deletions = cutover.toString().replaceAll("(?m)^(?!kubectl \\S+ \\S+ delete ).*\\n", "");
        // Server-side apply, Helm 4's default, conflicts with the fields that kubectl changed in the cutover.
        String rollback = "helm -n production rollback " + system + " 1 --server-side=false\n";
        // The stand-in chart's version is not one of Bitnami's.
        String shown = stack.replaceAll("(?m)^//.*" + system + "-1\\.0\\.0.*\\n", "");
        return "```java\n" + shown + "```\n"
                + block("Cut over", system + " cutover", cutover.toString())
                + block("Roll back", system + " rollback", deletions + rollback)
                + block("Clean up", system + " cleanup", String.join(" &&\n", cleanup) + "\n");
    }

    private static String block(String title, String step, String commands) {
        return "\n" + title + ":\n\n<!-- run by TakeOverClusterTest: " + step + " -->\n```sh\n" + commands + "```\n";
    }

    private static String printed(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        PrintStream nowhere = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        if (Main.run(printed, nowhere, arguments) != 0) {
            throw new IllegalStateException(String.join(" ", arguments));
        }
        return out.toString(StandardCharsets.UTF_8);
    }
}
