package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.input.SkippedFile;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON report of {@code plan}. */
@Internal
public final class JsonReport {
    private JsonReport() {}

    static Map<String, @Nullable Object> of(Change change) {
        List<Object> verdicts = new ArrayList<>();
        for (Verdict verdict : change.verdicts()) {
            verdicts.add(of(verdict));
        }
        List<Object> steps = new ArrayList<>();
        for (Step step : change.steps()) {
            steps.add(Json.object("title", step.title(), "commands", step.commands()));
        }
        Map<String, @Nullable Object> report = Json.object(
                "summary",
                change.summary(),
                "stacks",
                stacks(List.of(change)),
                "newImages",
                newImages(List.of(change)),
                "applicable",
                change.isApplicable(),
                "steps",
                steps,
                "verdicts",
                verdicts);
        if (!change.skippedFiles().isEmpty()) {
            report.put("notCompared", skippedFiles(change));
        }
        return report;
    }

    /** One report for each environment, with its name. */
    public static List<Object> each(Map<String, Change> changes) {
        List<Object> environments = new ArrayList<>();
        changes.forEach((name, change) -> {
            Map<String, @Nullable Object> report = Json.object("environment", name);
            report.putAll(of(change));
            environments.add(report);
        });
        return environments;
    }

    /** One report on all environments, with each of them. */
    static Map<String, @Nullable Object> ofAll(Map<String, Change> changes) {
        List<Verdict> verdicts = new ArrayList<>();
        List<Object> all = new ArrayList<>();
        List<Object> steps = new ArrayList<>();
        boolean isApplicable = true;
        for (Change change : changes.values()) {
            verdicts.addAll(change.verdicts());
            change.verdicts().forEach(verdict -> all.add(of(verdict)));
            change.steps().forEach(step -> steps.add(Json.object("title", step.title(), "commands", step.commands())));
            isApplicable &= change.isApplicable();
        }
        return Json.object(
                "summary",
                TextReport.summary(verdicts),
                "stacks",
                stacks(changes.values()),
                "newImages",
                newImages(changes.values()),
                "applicable",
                isApplicable,
                "steps",
                steps,
                "verdicts",
                all,
                "environments",
                each(changes));
    }

    private static List<Object> stacks(Collection<Change> changes) {
        List<Object> stacks = new ArrayList<>();
        for (Change change : changes) {
            for (StackLine stack : change.userChange().stacks()) {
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

    private static List<String> newImages(Collection<Change> changes) {
        return changes.stream()
                .flatMap(change -> change.userChange().newImages().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Object> skippedFiles(Change change) {
        List<Object> files = new ArrayList<>();
        for (SkippedFile.Compared compared : change.skippedFiles()) {
            Map<String, @Nullable Object> file =
                    Json.object("what", compared.skipped().what(), "changed", compared.affectsCluster());
            file.put("place", of(compared.skipped().position()));
            files.add(file);
        }
        return files;
    }

    private static Map<String, @Nullable Object> of(Verdict verdict) {
        Document document = verdict.spot().object().document();
        Map<String, @Nullable Object> object = Json.object(
                "effect", verdict.effect().id(),
                "id", verdict.id(),
                "severity", verdict.severity(),
                "kind", document.kind(),
                "namespace", document.namespace(),
                "name", document.name(),
                "origin", document.origin(),
                "path", verdict.spot().path(),
                "old", of(verdict.spot().before()),
                "new", of(verdict.spot().after()),
                "what", verdict.what(),
                "why", verdict.rule().why(),
                "fix", verdict.remedy().fix(),
                "source", verdict.rule().source(),
                // Kept for compatibility: "steps" replaces it.
                "do", verdict.remedy().lines());
        if (verdict.effect() == Effect.ROLLS) {
            object.put("pods", verdict.pods());
        }
        if (!verdict.allowed().isEmpty()) {
            object.put("allowed", verdict.allowed());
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
