package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.report.ReportStep.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The one procedure for a merge that Argo CD or Flux takes to several environments.
 *
 * <ol>
 *   <li>Pause the tool in each environment whose steps a sync would skip or undo.
 *   <li>Run the steps that the other environments need before they sync, such as creating Secrets.
 *   <li>Merge, once.
 *   <li>Continue with each environment. A paused one ends by resuming its tool.
 * </ol>
 *
 * <p>If one environment must not get the change, none gets it.
 *
 * @param apply the command that does all of it; empty if there is none, or if nothing is paused
 */
public record SharedMerge(int environments, boolean isApplicable, String apply, List<SharedStep> steps) {
    static final String APPLY =
            "This command does all of it, in the order of its flags: put the least critical environment first."
                    + " Run it on the branch, and merge only when it asks:";

    /**
     * A step for several environments.
     *
     * @param refersTo the steps of those environments that it stands for; null if it is a step itself
     */
    record SharedStep(
            String title,
            List<String> commands,
            List<String> environments,
            @Nullable Stage refersTo) {}

    /**
     * A directory that {@code generate} wrote.
     *
     * @param names what {@code --environment} takes for each report that is in the directory
     */
    public record Directory(String path, Map<String, String> names) {
        public static final Directory UNKNOWN = new Directory("", Collections.emptyMap());

        private String apply(List<String> environments) {
            if (!names.keySet().containsAll(environments)) {
                return "";
            }
            List<String> words = new ArrayList<>(List.of("statefulstack", "apply", path));
            environments.forEach(each -> words.addAll(List.of("--environment", names.getOrDefault(each, each))));
            return KubectlText.line(words);
        }

        private List<String> createSecrets(List<String> environments) {
            return names.keySet().containsAll(environments)
                    ? environments.stream()
                            .map(each ->
                                    "statefulstack secrets --create " + KubectlText.word(path + "/" + names.get(each)))
                            .toList()
                    : List.of();
        }
    }

    /** Returns null if the merge reaches at most one environment, or if no GitOps tool applies it. */
    static @Nullable SharedMerge of(Map<String, ChangeReport> reports, Directory directory) {
        Map<String, MergePart> parts = new LinkedHashMap<>();
        List<String> refused = new ArrayList<>();
        reports.forEach((name, report) -> {
            MergePart part = report.merge();
            if (part != null) {
                parts.put(name, part);
            } else if (!report.isApplicable()) {
                refused.add(name);
            }
        });
        int count = parts.size() + refused.size();
        if (parts.isEmpty() || count < 2) {
            return null;
        }
        if (!refused.isEmpty()) {
            String title =
                    "Do not merge: the merge also reaches " + list(refused) + ", where the change must not be applied.";
            return new SharedMerge(
                    count,
                    false,
                    "",
                    List.of(
                            new SharedStep(title, List.of(), refused, null),
                            new SharedStep(
                                    "Fix that as described below, and plan again.", List.of(), refused, Stage.ANY)));
        }
        boolean pauses = parts.values().stream().anyMatch(part -> !part.pause().isEmpty());
        return new SharedMerge(
                count, true, pauses ? directory.apply(List.copyOf(parts.keySet())) : "", steps(parts, directory));
    }

    private static List<SharedStep> steps(Map<String, MergePart> parts, Directory directory) {
        MergePart any = parts.values().iterator().next();
        List<SharedStep> steps = new ArrayList<>();
        List<String> paused = those(parts, part -> !part.pause().isEmpty());
        if (!paused.isEmpty()) {
            steps.add(new SharedStep(
                    "Pause " + any.tool() + " in each of these environments: " + list(paused)
                            + ". It would apply everything at once, or undo some steps." + any.noteOnPause(),
                    parts.values().stream()
                            .flatMap(part -> part.pause().stream())
                            .distinct()
                            .toList(),
                    paused,
                    null));
        }
        List<String> before = withStep(parts, step -> step.stage() == Stage.BEFORE_MERGE);
        if (!before.isEmpty()) {
            List<String> secrets = directory.createSecrets(
                    withStep(parts, step -> step.stage() == Stage.BEFORE_MERGE && step.checksSecrets()));
            steps.add(new SharedStep(
                    "Run the steps \"" + Stage.BEFORE_MERGE.heading + "\" of " + list(before) + "."
                            + (secrets.isEmpty() ? "" : " To generate missing Secrets:"),
                    secrets,
                    before,
                    Stage.BEFORE_MERGE));
        }
        List<String> syncing = those(parts, part -> part.pause().isEmpty());
        steps.add(new SharedStep(
                "Merge the change, once" + (paused.isEmpty() ? "." : ", and check out the merged branch.")
                        + (syncing.isEmpty() ? "" : " " + any.tool() + " applies it in " + list(syncing) + "."),
                List.of(),
                List.copyOf(parts.keySet()),
                null));
        List<String> after = withStep(parts, step -> step.stage() == Stage.AFTER_MERGE);
        if (!after.isEmpty()) {
            steps.add(new SharedStep(
                    "Run the steps \"" + Stage.AFTER_MERGE.heading + "\" of one environment at a time: " + list(after)
                            + "." + (paused.isEmpty() ? "" : " If one fails, leave it and the remaining ones paused."),
                    List.of(),
                    after,
                    Stage.AFTER_MERGE));
        }
        return steps;
    }

    private static List<String> withStep(Map<String, MergePart> parts, Predicate<ReportStep> isWanted) {
        return those(parts, part -> part.own().steps().stream().anyMatch(isWanted));
    }

    private static List<String> those(Map<String, MergePart> parts, Predicate<MergePart> isWanted) {
        return parts.entrySet().stream()
                .filter(entry -> isWanted.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String list(List<String> names) {
        return String.join(", ", names.stream().map(SharedMerge::shown).toList());
    }

    static String shown(String environment) {
        return environment.isEmpty() ? "the unnamed environment" : environment;
    }

    String heading() {
        return "One merge reaches " + environments + " environments";
    }
}
