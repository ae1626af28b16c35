package dev.statefulstack.internal.plan.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.plan.summary.Reports;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The pull request comment prints an identical change once, and fits GitHub's limit whatever the plans are. */
@Tag("exhaustive")
class CommentSizeTest {
    private static final String SHORTENED = "**This comment is shortened";

    /** Its risk is the model for those of the random reports. */
    private static final ChangeReport VOLUMES = Reports.of(volumes(1));

    private static Change volumes(int stacks) {
        StringBuilder old = new StringBuilder();
        String one = StatefulStack.etcd("db").namespace("team0").storage("10Gi").yaml();
        for (int i = 0; i < stacks; i++) {
            old.append("---\n").append(one.replace("team0", "team" + i));
        }
        return Changes.between(
                Snapshot.ofText("old.yaml", old.toString()),
                Snapshot.ofText("new.yaml", old.toString().replace("10Gi", "20Gi")));
    }

    @Test
    void aHundredStacksWithStepsKeepAllTheirRisks() {
        String comment = Change.markdown(Map.of("", volumes(100)));
        checkForm(comment);
        assertThat(comment.split("\\| \\*\\*needs steps", -1)).hasSize(101);
        assertThat(comment)
                .contains("Review 100 risks first", "In namespace team99:", SHORTENED, "--format text --details");
    }

    static IntStream seeds() {
        return IntStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anyCommentFitsAndKeepsWhatMattersMost(int seed) {
        Random random = new Random(seed);
        int environments = pick(random, 1, 2, 6, 100, 400);
        int refused = random.nextBoolean() ? random.nextInt(environments) : -1;
        boolean isMerged = random.nextBoolean();
        Map<String, ChangeReport> reports = new LinkedHashMap<>();
        Map<String, String> drift = new LinkedHashMap<>();
        for (int i = 0; i < environments; i++) {
            String name = "e" + i + "x".repeat(pick(random, 0, 0, 60));
            int size = i < 6 ? pick(random, 1, 12, 100) : 1;
            ChangeReport own = report(random, name, size, i != refused, null);
            reports.put(
                    name,
                    isMerged && i != refused
                            ? report(
                                    random,
                                    name,
                                    1,
                                    true,
                                    new MergePart("Flux", List.of("flux suspend " + name), "", own))
                            : own);
            if (random.nextInt(environments) < 2) {
                drift.put("Drift in " + name, ("  topic " + value(random) + "\n").repeat(pick(random, 1, 30)));
            }
        }
        EnvironmentReports all = EnvironmentReports.of(reports, SharedMerge.Directory.UNKNOWN);

        String comment = MarkdownReport.of(all, drift);

        checkForm(comment);
        assertThat(comment).containsPattern("\\*\\*This change (can be applied|is not safe)");
        assertThat(comment).contains("| **needs steps** |");
        if (refused >= 0) {
            assertThat(comment)
                    .contains("### e" + refused, "**This change is not safe to apply.**", "Do not merge this");
        } else if (all.merge() != null) {
            assertThat(comment).containsOnlyOnce("Merge the change, once");
        }
        int steps = all.reports().values().stream()
                .mapToInt(report -> report.steps().size())
                .sum();
        if (!comment.contains(SHORTENED)) {
            assertThat(comment.split("Do step ", -1)).hasSize(steps + 1);
            assertThat(comment).doesNotContain("left out");
        }
    }

    private static void checkForm(String comment) {
        assertThat(comment).startsWith("<!-- statefulstack plan -->\n").hasSizeLessThanOrEqualTo(60_000);
        boolean isFenced = false;
        boolean isFolded = false;
        for (String line : comment.lines().toList()) {
            if (line.strip().startsWith("```")) {
                assertThat(line.strip().equals("```")).as(line).isEqualTo(isFenced);
                isFenced = !isFenced;
            } else if (!isFenced && (line.contains("<details>") || line.contains("</details>"))) {
                assertThat(line.equals("</details>")).as(line).isEqualTo(isFolded);
                isFolded = !isFolded;
            }
        }
        assertThat(isFenced || isFolded).isFalse();
    }

    private static int pick(Random random, int... values) {
        return values[random.nextInt(values.length)];
    }

    /** Escaping makes some of these several times longer. */
    private static String value(Random random) {
        List<String> pieces = List.of("a", "```", "</details>", "|", "\u001b", "\uD83D\uDE00", "word ");
        return pieces.get(random.nextInt(pieces.size()))
                .repeat(random.nextInt(60) == 0 ? 8000 : pick(random, 1, 5, 40));
    }

    private static ChangeReport report(
            Random random, String name, int size, boolean isApplicable, @Nullable MergePart merge) {
        List<Risk> risks = new ArrayList<>();
        List<ReportStep> steps = new ArrayList<>();
        List<StackLine> stacks = new ArrayList<>();
        Risk risk = VOLUMES.risks().getFirst();
        ReportEntry entry = risk.entry();
        for (int i = 0; i < size; i++) {
            String what = random.nextLong() + value(random);
            risks.add(new Risk(
                    new ReportEntry(entry.place(), entry.outcome(), entry.rule(), false, what, "", ""),
                    risk.label(),
                    risk.why(),
                    "",
                    false));
            String title = "Do step " + value(random);
            steps.add(new ReportStep(
                    title, title, List.of("echo " + value(random)), List.of(), false, false, ReportStep.Stage.ANY));
            stacks.add(new StackLine(
                    StackLine.Verb.CHANGE,
                    "team" + i,
                    "db",
                    List.of(SummaryItem.of(SummaryItem.Kind.SIZE, value(random)))));
        }
        return new ChangeReport(
                stacks,
                List.of(),
                new Headline(isApplicable, false, false, false, false, size, 0),
                List.of("Downtime: " + value(random)),
                List.of(),
                risks,
                List.of(),
                steps,
                risks.stream().map(Risk::entry).toList(),
                List.of(),
                size + " rejected",
                new ChangeReport.Target(name, "manifests/" + name),
                merge);
    }

    private static Change inEnvironment(String name, String context, String firstLines, String value) {
        String map = firstLines + "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: dev-tools, namespace: " + name
                + "}\ndata: {a: \"%s\"}\n";
        return Changes.between(
                        Snapshot.ofFiles("old/" + name, Map.of("a.yaml", map.formatted("0"))),
                        Snapshot.ofFiles("new/" + name, Map.of("a.yaml", map.formatted(value))))
                .inContext(context);
    }

    @Test
    void anIdenticalChangeIsPrintedOnce() {
        Map<String, Change> changes = new LinkedHashMap<>();
        changes.put("dev", inEnvironment("dev", "shared", "", "1"));
        changes.put("staging", inEnvironment("staging", "shared", "# Its lines have other numbers.\n", "1"));
        changes.put("production", inEnvironment("production", "eu", "", "1"));
        assertThat(Change.markdown(changes))
                .startsWith("<!-- statefulstack plan -->\n### dev, staging, production: 1 in place\n")
                .containsOnlyOnce("###")
                .contains(
                        "stands for shared for dev, shared for staging, eu for production.",
                        "ConfigMap {environment}/dev-tools",
                        "kubectl --context {context} apply -f new/{environment}/a.yaml");
    }

    @ParameterizedTest
    @CsvSource({"us, 1, 2", "'', 1, 1", "us, {context}, {context}"})
    void noDifferenceIsHidden(String context, String one, String other) {
        Map<String, Change> changes = new LinkedHashMap<>();
        changes.put("dev", inEnvironment("dev", "eu", "", one));
        changes.put("staging", inEnvironment("staging", context, "", other));
        assertThat(Change.markdown(changes))
                .containsSubsequence("**2 environments change.**", "### dev: ", "### staging: ");
    }
}
