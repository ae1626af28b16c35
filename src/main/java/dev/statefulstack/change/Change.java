package dev.statefulstack.change;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.checks.Invalid;
import dev.statefulstack.internal.plan.input.SkippedFile;
import dev.statefulstack.internal.plan.report.EnvironmentsText;
import dev.statefulstack.internal.plan.report.JsonReport;
import dev.statefulstack.internal.plan.report.MarkdownReport;
import dev.statefulstack.internal.plan.report.TextReport;
import dev.statefulstack.internal.plan.steps.AddedApplications;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import dev.statefulstack.internal.plan.steps.StepGroup;
import dev.statefulstack.internal.plan.steps.StepGroupOrder;
import dev.statefulstack.internal.plan.steps.StepOrder;
import dev.statefulstack.internal.plan.summary.EffectLabels;
import dev.statefulstack.internal.plan.summary.Reports;
import dev.statefulstack.internal.plan.summary.Summary;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The plan for a change: what Kubernetes will do when new manifests are applied over old ones, and how to apply them safely. */
@CheckReturnValue
public final class Change {
    private final List<Verdict> verdicts;
    private final String hint;

    private final List<Document> applied;
    private final List<Document> manifests;
    private final List<Document> leftAlone;
    private final Applier applier;
    private final List<SkippedFile.Compared> skippedFiles;
    private final ShellLine shell;

    /** Summarizes the stacks for some verdicts. Only reports need that. */
    private final Function<List<Verdict>, Summary> stacks;

    private @Nullable Summary userChange;

    @Internal
    public Change(
            List<Verdict> verdicts,
            List<Document> applied,
            List<Document> manifests,
            List<Document> leftAlone,
            String hint,
            Applier applier,
            List<SkippedFile.Compared> skipped,
            ShellLine shell,
            Function<List<Verdict>, Summary> stacks) {
        this.stacks = stacks;
        this.shell = shell;
        this.skippedFiles = skipped;
        List<Verdict> sorted = new ArrayList<>(verdicts);
        sorted.replaceAll(verdict -> verdict.redacted(shell));
        sorted.sort(Comparator.comparing(Verdict::effect).thenComparing(Verdict::severity));
        this.verdicts = List.copyOf(sorted);
        this.applied = applied;
        this.manifests = manifests;
        this.leftAlone = leftAlone;
        this.hint = hint;
        this.applier = applier;
    }

    /** Returns the plan for a tool such as Argo CD or Flux. The default is kubectl. */
    public Change appliedBy(Applier applier) {
        List<Verdict> adapted = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            if (!applier.prevents(verdict)) {
                adapted.add(applier.adapt(verdict));
            }
        }
        return new Change(adapted, applied, manifests, leftAlone, hint, applier, skippedFiles, shell, stacks);
    }

    /**
     * Returns the plan with the results of a server-side dry run, which override the predicted rejections.
     *
     * @param answers the API server's error for each object of the new version; empty if it accepts the object
     */
    public Change withDryRun(Map<Document, String> answers) {
        List<Verdict> adapted = new ArrayList<>();
        Set<Document> rejected = new HashSet<>();
        for (Verdict verdict : verdicts) {
            Document document = verdict.spot().object().document();
            boolean isRejected = verdict.effect() == Effect.REJECTED;
            adapted.add(isRejected && "".equals(answers.get(document)) ? verdict.accepted() : verdict);
            if (isRejected) {
                rejected.add(document);
            }
        }
        Set<String> missingNamespaces = new HashSet<>();
        answers.forEach((document, answer) -> {
            String namespace = document.namespace();
            if (answer.contains("namespaces \"" + namespace + "\" not found")) {
                if (missingNamespaces.add(namespace)) {
                    adapted.add(withoutNamespace(document));
                }
            } else if (!answer.isEmpty() && !rejected.contains(document)) {
                adapted.add(new Verdict(
                        Effect.REJECTED,
                        Invalid.RULE,
                        new Pair(null, document).spot(),
                        "the API server responds: " + Redactor.text(answer),
                        Fix.of("fix the error that the API server reports"),
                        0));
            }
        });
        return with(adapted);
    }

    /** Returns the plan with verdicts that say more. */
    @Internal
    public Change withVerdicts(UnaryOperator<Verdict> completed) {
        return with(verdicts.stream().map(completed).toList());
    }

    /** Returns the plan without some verdicts that have no steps. */
    @Internal
    public Change without(Predicate<Verdict> isDropped) {
        return with(verdicts.stream().filter(isDropped.negate()).toList());
    }

    private Change with(List<Verdict> others) {
        return new Change(others, applied, manifests, leftAlone, hint, applier, skippedFiles, shell, stacks);
    }

    /** One verdict stands for all objects of the namespace. */
    private static Verdict withoutNamespace(Document first) {
        Action create = new Action(new Write.CreateNamespace(first.namespace()), null);
        return new Verdict(
                Effect.REJECTED,
                Invalid.RULE,
                new Pair(null, first).spot(),
                "the namespace " + first.namespace() + " does not exist, so none of its objects was validated",
                Fix.steps().first("create-namespace", "Create the namespace.", List.of(create)),
                0);
    }

    /** Returns the plan with commands that name this kubectl context. */
    public Change inContext(String context) {
        if (context.isEmpty() && shell.context().isEmpty()) {
            return this;
        }
        String notes = KubectlText.inContext(context, hint);
        ShellLine named = new ShellLine(context, shell.redaction());
        return new Change(verdicts, applied, manifests, leftAlone, notes, applier, skippedFiles, named, stacks);
    }

    /** All verdicts, sorted by effect from most to least severe, then by severity, then in the order of the manifests. */
    public List<Verdict> verdicts() {
        return verdicts;
    }

    /** Returns the procedures of each stack that has one, by {@link Document#stackId}. */
    public Map<String, Set<ProcedureKind>> procedures() {
        Map<String, Set<ProcedureKind>> procedures = new TreeMap<>();
        for (Verdict verdict : verdicts) {
            verdict.procedure()
                    .ifPresent(kind -> procedures
                            .computeIfAbsent(verdict.stackId(), stack -> EnumSet.noneOf(ProcedureKind.class))
                            .add(kind));
        }
        return procedures;
    }

    /** Whether the {@link #steps} apply the change. If not, they say what to change in the manifests instead. */
    public boolean isApplicable() {
        return StepOrder.stops(verdicts).isEmpty();
    }

    /** All steps, in a safe order; empty if there is nothing to do. */
    public List<Step> steps() {
        List<Step> stops = StepOrder.stops(verdicts);
        List<Step> steps = stops.isEmpty() ? applier.adapt(inOrder()) : stops;
        return steps.stream().map(step -> step.printedBy(shell)).toList();
    }

    /** A GitOps tool applies all stacks together. That is safe if only Secrets have to come before the manifests. */
    private List<Step> inOrder() {
        if (applier.tool() != Applier.Tool.KUBECTL) {
            List<Step> together =
                    new AddedApplications(verdicts).inOneSync(inOneGroup().steps());
            if (together.stream()
                            .dropWhile(RequiredSecrets::isCheck)
                            .limit(1)
                            .flatMap(step -> step.actions().stream())
                            .anyMatch(action -> action.kind() instanceof ActionKind.ApplyManifests)
                    && Applier.needsNoPause(together)) {
                return together;
            }
        }
        return stepGroups().stream()
                .flatMap(stepGroup -> stepGroup.steps().stream())
                .toList();
    }

    /** Returns the tool that the plan is for. */
    @Internal
    public Applier applier() {
        return applier;
    }

    /** Returns the kubectl context of the commands; empty for the current one. */
    @Internal
    public String context() {
        return shell.context();
    }

    /** Returns the objects of the new version. */
    @Internal
    public List<Document> manifests() {
        return manifests;
    }

    /** Returns the steps by step group; none for a change that must not be applied. */
    @Internal
    public List<StepGroup> stepGroups() {
        return isApplicable()
                ? new StepGroupOrder(verdicts, applied, manifests)
                        .stepGroups().stream()
                                .map(stepGroup -> stepGroup.printedBy(shell))
                                .toList()
                : List.of();
    }

    @Internal
    public StepGroup inOneGroup() {
        return new StepGroupOrder(verdicts, applied, manifests).inOne().printedBy(shell);
    }

    /** Notes about the comparison, such as objects that could not be read from the cluster; empty if there are none. */
    public String hint() {
        return hint;
    }

    /** The live objects that stay as they are, because the manifests may be only a part of their stack. */
    public List<Document> leftAlone() {
        return leftAlone;
    }

    /** Whether a verdict has one of these effects, and is not allowed by an annotation. */
    public boolean has(Collection<Effect> effects) {
        return !of(effects).isEmpty();
    }

    /** The verdicts with these effects that no annotation allows, the most severe first. */
    public List<Verdict> of(Collection<Effect> effects) {
        List<Verdict> found = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            if (effects.contains(verdict.effect()) && verdict.allowed().isEmpty()) {
                found.add(verdict);
            }
        }
        return found;
    }

    /** Returns what happens to each stack that changes. */
    @Internal
    public synchronized Summary userChange() {
        if (userChange == null) {
            userChange = stacks.apply(verdicts);
        }
        return userChange;
    }

    /** The files of both versions that were not compared. */
    @Internal
    public List<SkippedFile.Compared> skippedFiles() {
        return skippedFiles;
    }

    /**
     * Whether a file changed that could not be compared, such as a Helm template. The report lists these files, and says how
     * to compare them.
     */
    public boolean isIncomplete() {
        return skippedFiles.stream().anyMatch(SkippedFile.Compared::affectsCluster);
    }

    /** One line: {@code 1 rejected, 1 rolls 3 pods, 4 in place}. */
    public String summary() {
        long open = skippedFiles.stream()
                .filter(SkippedFile.Compared::affectsCluster)
                .count();
        return EffectLabels.summary(verdicts) + (open == 0 ? "" : ", " + open + " not compared");
    }

    /** The text report: what changes in each stack, an overview, the steps, the details by object, and the {@link #summary} as the last line. */
    public String text() {
        return TextReport.of(Reports.of(this));
    }

    /** The part of the text report that lists the {@link #steps}; empty if there is nothing to do. */
    public String procedure() {
        return TextReport.procedure(Reports.steps(steps()), isApplicable());
    }

    /** The JSON report: one object, followed by a line feed. */
    public String json() {
        return Json.write(JsonReport.of(Reports.of(this)));
    }

    /**
     * The text reports for several Kubernetes clusters. Identical reports are printed once. If they are
     * {@linkplain #appliedBy applied by} Argo CD or Flux, one procedure has the merge for all of them.
     *
     * @param changes by the folders of the clusters, in their order
     */
    public static String text(Map<String, Change> changes) {
        return EnvironmentsText.of(Reports.ofEach(changes), TextReport::of, false);
    }

    /**
     * The JSON report for all clusters of a repository. Its top-level fields are those of a single report and cover all
     * clusters; {@code environments} has one report per cluster.
     *
     * @param changes by the folders of the clusters, in their order
     */
    public static String jsonOfAll(Map<String, Change> changes) {
        List<Verdict> all = changes.values().stream()
                .flatMap(change -> change.verdicts.stream())
                .toList();
        return Reports.jsonOfAll(Reports.ofEach(changes), all);
    }

    /**
     * The JSON reports for several environments: one object, followed by a line feed.
     *
     * @param changes by the names of the environments, in their order
     */
    public static String json(Map<String, Change> changes) {
        return Reports.jsonOfEach(Reports.ofEach(changes));
    }

    /**
     * The reports for several environments as a pull request comment, in GitHub's and GitLab's Markdown. The first line is a
     * marker with which CI can find and replace the comment. An identical change is printed once. The comment fits GitHub's
     * limit, and says what it leaves out for that.
     *
     * @param changes by the names of the environments, in their order
     */
    public static String markdown(Map<String, Change> changes) {
        return MarkdownReport.of(Reports.ofEach(changes), Collections.emptyMap());
    }
}
