package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.kustomize.NotBuilt;
import dev.statefulstack.internal.manifest.kustomize.Rendering;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Findings about what was not checked because of Kustomize. */
public final class KustomizeRules {
    public static final Rule NOT_BUILT = Rule.info(
            "kustomization-not-built",
            "only the source files were checked, so findings that Kustomize could change are infos",
            "kustomize api/types/kustomization.go");
    public static final Rule FAILS = Rule.warning(
            "kustomization-invalid",
            "nothing in the kustomization can be applied, and only its source files were checked",
            "kustomize build");
    public static final Rule UNLISTED = Rule.info(
            "kustomization-omits-file",
            "Kustomize applies only the files that a kustomization lists, so this one was not checked",
            "kustomize api/types/kustomization.go");

    private KustomizeRules() {}

    /** One finding for each cause, however many overlays it affects. */
    public static List<Finding> findings(Rendering rendering) {
        Set<NotBuilt> reasons = new LinkedHashSet<>();
        rendering.incomplete().forEach(each -> reasons.addAll(each.reasons()));
        List<Finding> findings = new ArrayList<>();
        boolean lacksProgram = false;
        for (NotBuilt reason : reasons) {
            boolean isAboutProgram = reason.cause() == NotBuilt.Cause.NO_PROGRAM;
            if (!isAboutProgram || !lacksProgram) {
                findings.add(new Finding(
                        reason.cause().isMistake() ? FAILS : NOT_BUILT,
                        reason.position().file(),
                        reason.position(),
                        reason.message(),
                        reason.cause().fix(),
                        ""));
            }
            lacksProgram |= isAboutProgram;
        }
        List<Source> unused = new ArrayList<>(rendering.unlisted());
        unused.addAll(rendering.ofUnusedComponents());
        for (Source file : unused) {
            List<YamlDocument> documents = rendering.parsed(file).documents();
            if (!documents.isEmpty() && Nodes.find(documents.getFirst().root(), "metadata", "name") != null) {
                findings.add(new Finding(
                        UNLISTED,
                        file.name(),
                        documents.getFirst().root().position(),
                        "no kustomization that is built lists this file",
                        "add it to resources, or pass the file itself to check it",
                        ""));
            }
        }
        return findings;
    }

    /** One line for each cause, because infos are only counted. */
    public static List<String> notes(Rendering rendering) {
        Map<NotBuilt.Cause, List<NotBuilt>> byCause = new LinkedHashMap<>();
        for (Rendering.Incomplete each : rendering.incomplete()) {
            NotBuilt first = each.reasons().getFirst();
            byCause.computeIfAbsent(first.cause(), cause -> new ArrayList<>()).add(first);
        }
        List<String> notes = new ArrayList<>();
        byCause.forEach((cause, all) -> notes.add(Counts.of(all.size(), "kustomization was", "kustomizations were")
                + " not built, because " + cause.summary() + " ("
                + (all.size() == 1 ? "" : "first at ") + all.getFirst().position() + "); " + cause.fix()));
        return notes;
    }
}
