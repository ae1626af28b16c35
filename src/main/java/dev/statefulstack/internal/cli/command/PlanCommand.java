package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.cli.project.GeneratedDirectory;
import dev.statefulstack.internal.cli.script.UserCode;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.RestoreTimes;
import dev.statefulstack.internal.ops.drift.PlanDrift;
import dev.statefulstack.internal.ops.live.PrimaryLosses;
import dev.statefulstack.internal.ops.status.UnfinishedOperations;
import dev.statefulstack.internal.plan.report.ChangeReport;
import dev.statefulstack.internal.plan.report.EnvironmentReports;
import dev.statefulstack.internal.plan.report.EnvironmentsText;
import dev.statefulstack.internal.plan.report.MarkdownReport;
import dev.statefulstack.internal.plan.report.PlanText;
import dev.statefulstack.internal.plan.report.SharedMerge;
import dev.statefulstack.internal.plan.summary.Reports;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.KubernetesVersion;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code plan OLD NEW}: what Kubernetes will do with the next change. */
@Command(
        name = "plan",
        description = {
            "Shows what Kubernetes will do when the manifests NEW are applied over OLD.",
            "Either can be a .jsh script. Without NEW, compares the project's stacks with OLD, the directory that generate wrote."
        },
        exitCodeList = {
            "0:the change has none of the --fail-on effects",
            "1:the change has a --fail-on effect",
            "2:OLD, NEW or a changed part cannot be compared, or OLD and NEW have no object in common"
        })
final class PlanCommand extends CommandBase {
    /** The output format. */
    enum Format {
        text,
        json,
        markdown
    }

    /** The tool that applies the manifests. */
    enum By {
        kubectl,
        argocd,
        flux;

        Applier.Tool tool() {
            return Applier.Tool.valueOf(name().toUpperCase(Locale.ROOT));
        }
    }

    /**
     * What is printed about one environment. It does not keep the unchanged manifests in memory.
     *
     * @param text the environment's part of the text format
     * @param notes the lines for standard error
     */
    private record Outcome(
            String environment,
            boolean hasHeading,
            ChangeReport report,
            List<Verdict> verdicts,
            String text,
            List<String> notes,
            int exitCode) {}

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final VersionOptions versions = new VersionOptions();

    @Mixin
    private final SourceOptions sources = new SourceOptions();

    @Option(
            names = "--applied-by",
            paramLabel = "TOOL",
            description =
                    "The tool that applies the manifests: ${COMPLETION-CANDIDATES}. Argo CD and Flux would revert"
                            + " some manual steps. Environments that change together get one procedure, with one merge. Default: ${DEFAULT-VALUE}")
    private By appliedBy = By.kubectl;

    @Option(
            names = "--prune",
            description =
                    "Assumes that Argo CD or Flux deletes objects that were removed from the manifests. With --live,"
                            + " also that the manifests hold whole stacks, as for apply --prune.")
    private boolean prune;

    @Option(
            names = "--fail-on",
            paramLabel = "EFFECT",
            split = ",",
            description =
                    "The effects that cause exit code 1: rejected, at-risk, ignored, left-behind, rolls, in-place,"
                            + " edited, created, no-effect, or none. Default: rejected,at-risk,ignored")
    private @Nullable List<String> failOn;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            description =
                    "The output format: text, json (a list of environments if NEW is omitted), or markdown (a pull"
                            + " request comment). Default: text")
    private Format format = Format.text;

    @Option(names = "--details", description = "Also shows each changed object and field in the text.")
    private boolean details;

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "The Kubernetes version that NEW is applied to. Default: ${DEFAULT-VALUE}")
    private String kubernetes = KubernetesVersion.DEFAULT;

    @Option(
            names = "--from-kubernetes-version",
            paramLabel = "VERSION",
            description =
                    "The Kubernetes version that OLD runs on, if you also upgrade Kubernetes. Default: the same version")
    private @Nullable String from;

    @Override
    public Integer call() {
        return UserCode.run(main.err, ProjectCommand.JVM_EXITED, this::exitCode);
    }

    private Integer exitCode() {
        PrintStream err = main.err;
        KubernetesVersion to = version("--kubernetes-version", kubernetes);
        KubernetesVersion was = from == null ? to : version("--from-kubernetes-version", from);
        List<Effect> failing = failing();
        if (prune && appliedBy == By.kubectl && !versions.isLive()) {
            throw unusable(
                    "--prune", "kubectl", "set the tool that prunes: --applied-by argocd or flux; or add --live");
        }
        try {
            PlanDrift drift = new PlanDrift();
            Function<VersionOptions.Comparison, Outcome> plan = comparison -> outcome(
                    comparison,
                    comparison
                            .change(was, to, prune)
                            .appliedBy(new Applier(appliedBy.tool(), prune && appliedBy != By.kubectl)),
                    failing,
                    drift);
            List<Supplier<Outcome>> outcomes = outcomes(versions.comparisons(sources, err), plan);
            int exitCode = print(outcomes, drift);
            return Math.max(exitCode, drift.fails() && failing.contains(Effect.IGNORED) ? 1 : 0);
        } catch (UnusableInputException e) {
            main.failure.println(Printable.text("plan: " + e.getMessage()));
            return 2;
        } catch (UserError e) {
            main.failure.println(Printable.text(String.valueOf(e.getMessage())));
            return e.exitCode();
        } catch (IOException e) {
            main.failure.println(Printable.text("a file cannot be read: " + e));
            return 2;
        }
    }

    /** Files are compared in parallel, and nothing is printed if one is unreadable. Clusters are read one at a time, between the output. */
    private List<Supplier<Outcome>> outcomes(
            List<Supplier<VersionOptions.Comparison>> comparisons, Function<VersionOptions.Comparison, Outcome> plan) {
        if (versions.isLive()) {
            return comparisons.stream()
                    .<Supplier<Outcome>>map(comparison -> () -> plan.apply(comparison.get()))
                    .toList();
        }
        return Attempts.inParallel(comparisons, unread -> {
            VersionOptions.Comparison comparison = unread.get();
            return Attempts.run(() -> plan.apply(comparison));
        });
    }

    private Outcome outcome(
            VersionOptions.Comparison comparison, Change change, List<Effect> failing, PlanDrift drift) {
        List<String> notes = new ArrayList<>(change.hint().isEmpty() ? List.of() : List.of(change.hint()));
        String differences = "";
        Cluster cluster = comparison.cluster();
        if (cluster != null) {
            List<Document> manifests = comparison.now().documents();
            UnfinishedOperations.ofManifests(cluster.kube(), manifests)
                    .forEach(record -> main.err.print("note: apply may have other steps, because " + record.report()));
            main.err.print(
                    PrimaryLosses.warnings(cluster.kube(), change, new Documents(manifests), Systems.stackOps()));
            differences = drift.add(comparison.environment(), cluster, comparison.now(), change);
            notes.addAll(RestoreTimes.warnings(comparison.now()));
        }
        ChangeReport report = Reports.of(change);
        boolean hasSteps = change.isApplicable() && !report.steps().isEmpty();
        String text = format == Format.text
                ? comparison.heading()
                        + (hasSteps ? versions.first() : "")
                        + new PlanText(report, details).forPlan(versions.createSecrets(comparison))
                        + differences
                : "";
        return new Outcome(
                comparison.environment(),
                !comparison.heading().isEmpty(),
                report,
                change.verdicts(),
                text,
                notes,
                change.isIncomplete() ? 2 : change.has(failing) ? 1 : 0);
    }

    /** Prints the plan, and returns the highest exit code. */
    private int print(List<Supplier<Outcome>> outcomes, PlanDrift drift) throws UserError, IOException {
        PrintStream out = main.out;
        Map<String, ChangeReport> reports = new LinkedHashMap<>();
        List<Verdict> verdicts = new ArrayList<>();
        // Whether the environments share a merge is known only after the last one.
        boolean isHeldBack = outcomes.size() > 1 && appliedBy != By.kubectl;
        StringBuilder heldBack = new StringBuilder();
        boolean areClusters = false;
        int exitCode = 0;
        for (Supplier<Outcome> each : outcomes) {
            Outcome outcome = each.get();
            areClusters = outcomes.size() > 1 && !outcome.hasHeading();
            if (isHeldBack) {
                heldBack.append(outcome.text());
            } else if (!areClusters) {
                out.print(outcome.text());
            }
            outcome.notes().forEach(main.err::println);
            reports.put(outcome.environment(), outcome.report());
            verdicts.addAll(outcome.verdicts());
            exitCode = Math.max(exitCode, outcome.exitCode());
        }
        if (versions.areFilesOld()
                && reports.values().stream().anyMatch(report -> !report.steps().isEmpty())) {
            main.err.println("note: the files still have the old version; run generate before you apply them");
        }
        EnvironmentReports all = EnvironmentReports.of(
                reports, isHeldBack ? GeneratedDirectory.of(versions.input(), reports) : SharedMerge.Directory.UNKNOWN);
        out.print(
                switch (format) {
                    case text -> areClusters || all.merge() != null ? text(all, drift) : heldBack.toString();
                    case json ->
                        versions.areNamed()
                                ? Reports.jsonOfAll(all, verdicts)
                                : versions.isLive() ? drift.json(all) : Reports.jsonOfEach(all);
                    case markdown -> MarkdownReport.of(all, drift.texts());
                });
        return exitCode;
    }

    private String text(EnvironmentReports all, PlanDrift drift) {
        StringBuilder text = new StringBuilder(EnvironmentsText.of(
                all, report -> new PlanText(report, details).forPlan(""), all.merge() != null && !details));
        drift.texts().forEach((heading, lines) -> text.append("\n" + heading + "\n" + lines));
        return text.toString();
    }

    private List<Effect> failing() {
        if (failOn == null) {
            return Effect.FAILING;
        }
        List<Effect> failing = new ArrayList<>();
        for (String id : failOn) {
            Effect effect = Effect.ofId(id);
            if (effect != null) {
                failing.add(effect);
            } else if (!id.equals("none") || failOn.size() > 1) {
                throw unusable(
                        "--fail-on",
                        id,
                        "use rejected, at-risk, ignored, left-behind, rolls, in-place, edited, created,"
                                + " no-effect, or none alone");
            }
        }
        return failing;
    }

    private KubernetesVersion version(String option, String text) {
        KubernetesVersion version = KubernetesVersion.parse(text);
        if (version == null || version.compareTo(KubernetesVersion.FLOOR) < 0) {
            throw unusable(option, text, "use " + KubernetesVersion.FLOOR + " or later, such as 1.34");
        }
        return version;
    }

    private ParameterException unusable(String option, String text, String instead) {
        return new ParameterException(
                Objects.requireNonNull(spec).commandLine(), option + ": '" + text + "' is not valid here; " + instead);
    }
}
