package dev.statefulstack.lint;

import dev.statefulstack.FixtureDiff;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.systems.catalog.SystemChecks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** For each rule two manifests that differ by the smallest edit: one that is wrong, and one that is right. */
public final class RulePairs {
    private static final Path FOLDER = Path.of("src/test/resources/lint/rules");
    private static final String EDITS = ".diff";

    /** Some general rules need a known image. That system's own rules would make every example longer. */
    private static final ManifestCheck FACTS = new ManifestCheck() {
        @Override
        public List<ServerFacts> facts() {
            return SystemChecks.all().stream()
                    .flatMap(system -> system.facts().stream())
                    .toList();
        }

        @Override
        public void check(Inventory all) {}
    };

    private RulePairs() {}

    public static List<String> ids() {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(EDITS))
                    .map(name -> name.substring(0, name.length() - EDITS.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static LintResult wrong(String id) {
        return lint(id, "wrong.yaml");
    }

    static LintResult right(String id) {
        return lint(id, "right.yaml");
    }

    static List<String> lines(String id, String name) {
        try {
            RuleEdits edits = new RuleEdits(FixtureDiff.read(FOLDER.resolve(id + EDITS)));
            return name.equals("right.yaml") ? edits.right() : edits.wrong();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The whole manifest.
     *
     * @param name {@code right.yaml} or {@code wrong.yaml}
     */
    public static String text(String id, String name) {
        return String.join("\n", lines(id, name)) + "\n";
    }

    private static LintResult lint(String id, String name) {
        Lint lint = Lint.of()
                .with(List.of(FACTS))
                .text(FOLDER.resolve(id).resolve(name).toString(), text(id, name));
        return switch (id) {
            case "env-pod-index-unavailable" -> lint.kubernetesVersion("1.27").run();
            case "max-unavailable-ignored" -> lint.kubernetesVersion("1.33").run();
            default -> lint.run();
        };
    }
}
