package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.input.SkippedFile;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The JSON report of {@code plan}. */
public final class JsonReport {
    private JsonReport() {}

    public static Map<String, @Nullable Object> of(ChangeReport report) {
        Map<String, @Nullable Object> object = merged(report.summary(), List.of(report));
        if (!report.skippedFiles().isEmpty()) {
            object.put("notCompared", skippedFiles(report));
        }
        return object;
    }

    /** One report for each environment, and the procedure of all if they share a merge. */
    public static Map<String, @Nullable Object> ofEach(EnvironmentReports all) {
        Map<String, @Nullable Object> object = Json.object("environments", each(all.reports()));
        SharedMerge merge = all.merge();
        if (merge != null) {
            object.put("steps", procedure(merge, all.reports()));
            if (!merge.apply().isEmpty()) {
                object.put("apply", merge.apply());
            }
        }
        return object;
    }

    /** A program can run these steps in their order, so those of the environments replace the references to them. */
    private static List<Object> procedure(SharedMerge merge, Map<String, ChangeReport> reports) {
        List<Object> steps = new ArrayList<>();
        for (SharedMerge.SharedStep shared : merge.steps()) {
            if (shared.refersTo() == null) {
                steps.add(Json.object(
                        "title", shared.title(), "commands", shared.commands(), "environments", shared.environments()));
                continue;
            }
            for (String name : shared.environments()) {
                for (ReportStep step : Objects.requireNonNull(reports.get(name)).steps()) {
                    if (step.stage() == shared.refersTo()) {
                        Map<String, @Nullable Object> object = of(step);
                        object.put("environments", List.of(name));
                        steps.add(object);
                    }
                }
            }
        }
        return steps;
    }

    private static Map<String, @Nullable Object> of(ReportStep step) {
        Map<String, @Nullable Object> object = Json.object("title", step.title(), "commands", step.commands());
        if (step.stage() != ReportStep.Stage.ANY) {
            object.put("stage", step.stage() == ReportStep.Stage.BEFORE_MERGE ? "before-merge" : "after-merge");
        }
        return object;
    }

    /** One report for each environment, with its name. */
    private static List<Object> each(Map<String, ChangeReport> reports) {
        List<Object> environments = new ArrayList<>();
        reports.forEach((name, report) -> {
            Map<String, @Nullable Object> object = Json.object("environment", name);
            object.putAll(of(report));
            environments.add(object);
        });
        return environments;
    }

    /**
     * One report on all environments, with each of them.
     *
     * @param summary the line for all environments together
     */
    public static Map<String, @Nullable Object> ofAll(String summary, EnvironmentReports all) {
        Map<String, @Nullable Object> object = merged(summary, all.reports().values());
        object.putAll(ofEach(all));
        return object;
    }

    private static Map<String, @Nullable Object> merged(String summary, Collection<ChangeReport> reports) {
        List<Object> steps = new ArrayList<>();
        List<Object> verdicts = new ArrayList<>();
        for (ChangeReport report : reports) {
            report.steps().forEach(step -> steps.add(of(step)));
            report.entries().forEach(entry -> verdicts.add(of(entry)));
        }
        return Json.object(
                "summary",
                summary,
                "stacks",
                stacks(reports),
                "newImages",
                newImages(reports),
                "applicable",
                reports.stream().allMatch(ChangeReport::isApplicable),
                "steps",
                steps,
                "verdicts",
                verdicts);
    }

    private static List<Object> stacks(Collection<ChangeReport> reports) {
        List<Object> stacks = new ArrayList<>();
        for (ChangeReport report : reports) {
            for (StackLine stack : report.stacks()) {
                stacks.add(Json.object(
                        "namespace", stack.namespace(),
                        "name", stack.name(),
                        "action", stack.verb().name().toLowerCase(Locale.ROOT),
                        "text", stack.text(),
                        "changes", stack.items().stream().map(JsonReport::item).toList()));
            }
        }
        return stacks;
    }

    private static Object item(SummaryItem item) {
        return Json.object(
                "type", item.kind().name().toLowerCase(Locale.ROOT),
                "subject", item.subject(),
                "old", item.before(),
                "new", item.after(),
                "text", item.text(),
                "derived", item.isDerived());
    }

    private static List<String> newImages(Collection<ChangeReport> reports) {
        return reports.stream()
                .flatMap(report -> report.newImages().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Object> skippedFiles(ChangeReport report) {
        List<Object> files = new ArrayList<>();
        for (SkippedFile.Compared compared : report.skippedFiles()) {
            Map<String, @Nullable Object> file =
                    Json.object("what", compared.skipped().what(), "changed", compared.affectsCluster());
            file.put("place", of(compared.skipped().position()));
            files.add(file);
        }
        return files;
    }

    private static Map<String, @Nullable Object> of(ReportEntry entry) {
        Document document = entry.place().object();
        Map<String, @Nullable Object> object = Json.object(
                "effect", entry.outcome().id(),
                "id", entry.rule().id(),
                "severity", entry.rule().severity(),
                "kind", document.kind(),
                "namespace", document.namespace(),
                "name", document.name(),
                "origin", document.origin(),
                "path", entry.place().path(),
                "old", of(entry.place().before()),
                "new", of(entry.place().after()),
                "what", entry.what(),
                "why", entry.rule().why(),
                "fix", entry.fix(),
                "source", entry.rule().source());
        if (entry.outcome().isRollout()) {
            object.put("pods", entry.outcome().pods());
        }
        if (!entry.allowed().isEmpty()) {
            object.put("allowed", entry.allowed());
        }
        return object;
    }

    /** Null if the position is unknown. */
    private static @Nullable Object of(Position position) {
        return position.equals(Position.NONE)
                ? null
                : Json.object("file", position.file(), "line", position.line(), "column", position.column());
    }
}
