package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Samples;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.VersionComparison;
import dev.statefulstack.internal.plan.report.PlanText;
import dev.statefulstack.internal.plan.summary.Reports;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.tree.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every row of the catalogue has a diff, and gets the verdicts that the row says. */
class CatalogueTest {
    record Row(
            String name,
            KubernetesVersion from,
            KubernetesVersion to,
            boolean pruned,
            boolean live,
            List<String> verdicts) {
        Change change() {
            Path folder = CatalogueFiles.folder(name);
            Snapshot old = Snapshot.of(folder.resolve("old.yaml"));
            if (live) {
                old = Snapshot.ofCluster(List.of(YamlWriter.write(
                        old.documents().stream().map(Document::root).toList())));
            }
            return Changes.between(old, Snapshot.of(folder.resolve("new.yaml")).withWholeStacks(), from, to)
                    .appliedBy(new Applier(Applier.Tool.ARGOCD, pruned));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Behind the version, where the tool that applies the manifests deletes what is gone. */
    private static final String PRUNED = ", pruned";

    /** Behind the version, where the old one is what a cluster has. */
    private static final String LIVE = ", live";

    static List<Row> rows() throws IOException {
        List<Row> rows = new ArrayList<>();
        for (String line : Files.readAllLines(CatalogueFiles.SOURCES.resolve("catalogue.md"))) {
            String[] cells = line.split("\\s*\\|\\s*", -1);
            if (cells.length == 6 && !cells[1].equals("row") && !cells[1].startsWith("---")) {
                boolean pruned = cells[3].endsWith(PRUNED);
                String[] versions =
                        cells[3].replace(PRUNED, "").replace(LIVE, "").split(" to ", -1);
                List<String> verdicts = new ArrayList<>();
                for (String verdict : cells[4].split("; ", -1)) {
                    if (!verdict.equals("nothing")) {
                        verdicts.add(verdict);
                    }
                }
                rows.add(new Row(
                        cells[1],
                        Objects.requireNonNull(KubernetesVersion.parse(versions[0])),
                        Objects.requireNonNull(KubernetesVersion.parse(versions[versions.length - 1])),
                        pruned,
                        cells[3].endsWith(LIVE),
                        verdicts));
            }
        }
        return rows;
    }

    static List<Row> sampleOfRows() throws IOException {
        return Samples.of(rows());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void theVerdictsAreThoseOfTheRow(Row row) {
        List<String> verdicts = new ArrayList<>();
        for (Verdict verdict : row.change().verdicts()) {
            verdicts.add(verdict.effect().id() + " " + verdict.id());
        }
        assertThat(verdicts).containsExactlyInAnyOrderElementsOf(row.verdicts());
    }

    @ParameterizedTest
    @MethodSource("sampleOfRows")
    void everyVerdictHasItsPlaceInBothVersions(Row row) {
        for (Verdict verdict : row.change().verdicts()) {
            Pair object = verdict.spot().object();
            boolean renamed = verdict.id().equals("sts-renamed");
            if (object.before() != null && object.before().root().position().equals(Position.NONE)) {
                continue; // It is in a cluster.
            }
            assertThat(verdict.spot().before().line() > 0)
                    .as("%s: old place", verdict.id())
                    .isEqualTo(object.before() != null || renamed);
            assertThat(verdict.spot().after().line() > 0)
                    .as("%s: new place", verdict.id())
                    .isEqualTo(object.after() != null);
        }
    }

    @ParameterizedTest
    @MethodSource("sampleOfRows")
    void whatIsRejectedOrRiskySaysWhatToDo(Row row) {
        for (Verdict verdict : row.change().verdicts()) {
            if (Effect.FAILING.contains(verdict.effect())) {
                assertThat(verdict.remedy().hasSteps()
                                || !verdict.remedy().fix().isEmpty())
                        .as(verdict.id())
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("sampleOfRows")
    void theWorstComesFirst(Row row) {
        List<Effect> effects =
                row.change().verdicts().stream().map(Verdict::effect).toList();
        assertThat(effects).isSorted();
    }

    @ParameterizedTest
    @MethodSource("sampleOfRows")
    void nothingChangesFromAVersionToItself(Row row) {
        for (String version : List.of("old.yaml", "new.yaml")) {
            Path file = CatalogueFiles.folder(row.name()).resolve(version);
            assertThat(Changes.between(file, file).summary()).isEqualTo("nothing changes");
        }
    }

    @Test
    void aPlanWithoutRisksHasNoListOfThem() throws IOException {
        List<String> routine = rows().stream()
                .map(row -> new PlanText(Reports.of(row.change()), false).forPlan(""))
                .filter(plan -> plan.contains("No risks were found."))
                .toList();

        assertThat(routine).noneMatch(plan -> plan.contains("Risks:")).anyMatch(plan -> plan.contains("Impact:"));
    }

    @Test
    void everyDiffBelongsToARowAndEveryRowHasItsDiff() throws IOException {
        assertThat(CatalogueFiles.rows())
                .containsExactlyInAnyOrderElementsOf(
                        rows().stream().map(Row::name).toList());
    }

    @Test
    void everyOtherFileIsATableOrTheBaseOfARow() throws IOException {
        TreeSet<String> used = new TreeSet<>(List.of("catalogue.md", "options.txt", "pairs.txt"));
        for (String row : CatalogueFiles.rows()) {
            used.add(row + ".diff");
            used.add(CatalogueFiles.diff(row).lines().getFirst().replace("--- ", ""));
        }
        try (Stream<Path> files = Files.list(CatalogueFiles.SOURCES)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> !used.contains(name)))
                    .isEmpty();
        }
    }

    @Test
    void everyRuleHasARow() throws IOException {
        TreeSet<String> shown = new TreeSet<>();
        for (Row row : rows()) {
            for (String verdict : row.verdicts()) {
                shown.add(verdict.substring(verdict.indexOf(' ') + 1));
            }
        }
        List<Rule> rules = new ArrayList<>(VersionComparison.rules());
        for (SystemComparison system : Systems.changes()) {
            rules.addAll(system.rules());
        }
        assertThat(rules.stream().map(Rule::id).distinct()).containsExactlyInAnyOrderElementsOf(shown);
    }
}
