package dev.statefulstack.golden;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares each case with its golden file, or accepts it. {@code <system>/<case>.approved.yaml} has the complete manifests.
 * {@code <system>/<case>.approved.diff} has their difference from the case that its first line names.
 */
public final class GoldenFiles {
    private static final String COMPLETE = ".approved.yaml";
    private static final String DIFFERENCE = ".approved.diff";
    private static final String BASE = "base: ";
    private static final String ACCEPT =
            "If that is intended, run mvn test -Dtest='*GoldenTest' -Dgolden=accept, and review git diff golden";
    private static final int MAX_COMPLETE = 2;
    private static final int MAX_SHOWN_LINES = 60;

    private final Path root;
    private final ProgramNames programs;
    private final UnaryOperator<String> manifests;
    private final boolean accepts;
    private final Map<String, Digest> bases = new HashMap<>();

    /** Takes a function from {@code system/case} to the manifests that the case generates now. */
    public GoldenFiles(Path root, Path templates, UnaryOperator<String> manifests, boolean accepts) {
        this.root = root;
        this.programs = new ProgramNames(templates);
        this.manifests = manifests;
        this.accepts = accepts;
    }

    /** Fails if the file of {@code system/case} is missing or stale. */
    public void verify(String name) throws IOException {
        if (!Files.exists(file(name))) {
            assertThat(accepts)
                    .withFailMessage("%s has no golden file. %s", name, ACCEPT)
                    .isTrue();
            create(name);
        }
        Path file = file(name);
        String text = isDifference(name) ? difference(name) : manifests.apply(name);
        if (accepts) {
            Files.writeString(file, text);
        }
        String approved = Files.readString(file);
        if (!approved.equals(text)) {
            throw new AssertionError(
                    file + " differs from the generated manifests. " + ACCEPT + "\n" + changes(approved, text));
        }
    }

    /** Fails if a file in the system's folder belongs to none of these cases, or if too many are complete. */
    public void verifyFolder(String system, Collection<String> cases) throws IOException {
        List<Path> orphans = new ArrayList<>(files(system));
        cases.forEach(each -> orphans.remove(file(system + "/" + each)));
        for (Path orphan : orphans) {
            assertThat(accepts)
                    .withFailMessage("no case has %s. %s", orphans, ACCEPT)
                    .isTrue();
            Files.delete(orphan);
        }
        assertThat(completeCases(system))
                .as(
                        "complete files; store the others as <case>%s, with the first line '%s<system>/<case>'",
                        DIFFERENCE, BASE)
                .hasSizeLessThanOrEqualTo(MAX_COMPLETE);
    }

    /** A system's first case is complete, and is the base of new cases. */
    private void create(String name) throws IOException {
        List<String> complete = completeCases(name.substring(0, name.indexOf('/')));
        Files.createDirectories(file(name).getParent());
        if (complete.isEmpty()) {
            Files.createFile(root.resolve(name + COMPLETE));
        } else {
            Files.writeString(root.resolve(name + DIFFERENCE), BASE + complete.getFirst() + "\n");
        }
    }

    private String difference(String name) throws IOException {
        String base = base(name);
        // Differences that only name each other would show nothing of the manifests.
        List<String> chain = new ArrayList<>(List.of(name));
        while (isDifference(chain.getLast())) {
            String next = base(chain.getLast());
            assertThat(chain)
                    .withFailMessage(
                            "the bases of %s form a cycle: %s. Name a complete case in one of them", name, chain)
                    .doesNotContain(next);
            chain.add(next);
        }
        Digest former = bases.computeIfAbsent(base, each -> new Digest(manifests.apply(each), programs));
        return BASE + base + "\n" + new Digest(manifests.apply(name), programs).differenceFrom(former);
    }

    private String base(String name) throws IOException {
        String first = Files.readString(file(name)).lines().findFirst().orElse("");
        String base = first.replaceFirst(BASE, "");
        assertThat(first.startsWith(BASE) && Files.exists(file(base)))
                .withFailMessage(
                        "%s:1: '%s' names no case with a golden file. Write '%s<system>/<case>'",
                        file(name), first, BASE)
                .isTrue();
        return base;
    }

    private boolean isDifference(String name) {
        return Files.exists(root.resolve(name + DIFFERENCE));
    }

    private Path file(String name) {
        return root.resolve(name + (isDifference(name) ? DIFFERENCE : COMPLETE));
    }

    private List<String> completeCases(String system) throws IOException {
        return files(system).stream()
                .map(file -> system + "/" + file.getFileName())
                .filter(name -> name.endsWith(COMPLETE))
                .map(name -> name.replace(COMPLETE, ""))
                .toList();
    }

    private List<Path> files(String system) throws IOException {
        if (!Files.isDirectory(root.resolve(system))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(root.resolve(system))) {
            return files.sorted().toList();
        }
    }

    private static String changes(String approved, String generated) {
        List<String> before = List.of(approved.split("\n", -1));
        List<String> after = List.of(generated.split("\n", -1));
        return UnifiedDiffUtils.generateUnifiedDiff("approved", "generated", before, DiffUtils.diff(before, after), 2)
                .stream()
                .limit(MAX_SHOWN_LINES)
                .collect(Collectors.joining("\n"));
    }
}
