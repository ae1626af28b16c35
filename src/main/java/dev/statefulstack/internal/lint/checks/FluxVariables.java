package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks for a pod's own variables in scripts that pass through Flux's post-build substitution. */
final class FluxVariables implements ManifestCheck {
    private static final Rule CONSUMED = Rule.warning(
            "flux-substitutes-shell-variable",
            "Flux replaces a variable that it does not have with an empty string or its default, or fails in strict mode",
            "Flux documentation: Kustomization, post build variable substitution");

    /** Flux turns {@code $$} into a literal dollar sign. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\{([A-Za-z_]\\w*)");

    private static final List<String> SCRIPTS = List.of(
            "command",
            "args",
            "startupProbe.exec.command",
            "readinessProbe.exec.command",
            "livenessProbe.exec.command",
            "lifecycle.postStart.exec.command",
            "lifecycle.preStop.exec.command");

    @Override
    public void check(Inventory all) {
        Map<String, List<Document>> byDirectory = new HashMap<>();
        for (Document document : all.customResources()) {
            if (Nodes.text(document.root(), "apiVersion").startsWith("kustomize.toolkit.fluxcd.io/")) {
                String path = Nodes.text(document.root(), "spec", "path").replaceAll("^\\.?/|^\\.$|/$", "");
                // The root of a source can be any directory, so only the Kustomization's own is certain to be in it.
                Groups.add(byDirectory, path.isEmpty() ? directory(document) : "/" + path, document);
            }
        }
        Set<String> reported = new HashSet<>();
        for (Workload set : byDirectory.isEmpty() ? List.<Workload>of() : all.sets()) {
            Set<String> own = variables(set);
            List<Node> scripts = new ArrayList<>();
            for (MapNode container : set.allContainers()) {
                for (String field : SCRIPTS) {
                    Nodes.all(container, field).forEach(words -> scripts.addAll(Nodes.items(words)));
                }
            }
            List<Document> appliers = appliers(set.document(), byDirectory);
            new Scan(set.document(), own, appliers, all, reported).check(scripts);
            for (String name : PodReferences.in(set.template(), "ConfigMap").keySet()) {
                Document files = all.configuration("ConfigMap", set.namespace(), name);
                if (files != null && files.root().get("data") instanceof MapNode data) {
                    new Scan(files, own, appliers, all, reported)
                            .check(data.entries().stream()
                                    .map(MapNode.Entry::value)
                                    .toList());
                }
            }
        }
    }

    /** Returns the pod's variables, except those that pass on a Flux variable of the same name. */
    private static Set<String> variables(Workload set) {
        Set<String> names = new HashSet<>(List.of("HOSTNAME"));
        for (MapNode container : set.allContainers()) {
            for (MapNode variable : Nodes.maps(container, "env")) {
                String name = Nodes.text(variable, "name");
                if (!Nodes.text(variable, "value").contains("${" + name)) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    /** Returns the Kustomizations of the nearest directory. Their path is relative to a root that is unknown here. */
    private static List<Document> appliers(Document document, Map<String, List<Document>> byDirectory) {
        for (String parent = directory(document); ; parent = parent.substring(0, parent.lastIndexOf('/'))) {
            for (int start = 0; start >= 0; start = parent.indexOf('/', start + 1)) {
                List<Document> found = byDirectory.get(parent.substring(start));
                if (found != null) {
                    return found;
                }
            }
            if (parent.isEmpty()) {
                return List.of();
            }
        }
    }

    /** Empty, or with a leading slash. */
    private static String directory(Document document) {
        String file = "/" + document.root().position().file();
        return file.substring(0, file.lastIndexOf('/'));
    }

    /** One object's scripts. Each variable is reported once per object. */
    private record Scan(
            Document document, Set<String> own, List<Document> appliers, Inventory all, Set<String> reported) {
        void check(List<Node> scripts) {
            for (String field : List.of("annotations", "labels")) {
                if (Nodes.text(document.root(), "metadata", field, Labels.FLUX_SUBSTITUTE)
                        .equals("disabled")) {
                    return;
                }
            }
            for (Node script : scripts) {
                Matcher reference = REFERENCE.matcher(Nodes.text(script));
                while (reference.find()) {
                    String name = reference.group(1);
                    if (name != null && own.contains(name) && reported.add(document + " " + name)) {
                        check(script, reference.start(), name);
                    }
                }
            }
        }

        private void check(Node script, int index, String name) {
            for (Document applier : appliers) {
                Node inline = Nodes.find(applier.root(), "spec", "postBuild", "substitute");
                List<MapNode> sources = Nodes.maps(applier.root(), "spec", "postBuild", "substituteFrom");
                boolean isDefined = Nodes.find(inline, name) != null;
                boolean isCertain = true;
                for (MapNode source : sources) {
                    Document values = all.configuration(
                            Nodes.text(source, "kind"), applier.namespace(), Nodes.text(source, "name"));
                    isCertain &= values != null;
                    isDefined |= values != null
                            && (Nodes.find(values.root(), "data", name) != null
                                    || Nodes.find(values.root(), "stringData", name) != null);
                }
                // Without any variable, Flux skips the substitution.
                if (!isDefined && !(Nodes.strings(inline).isEmpty() && sources.isEmpty())) {
                    document.report(
                            isCertain ? CONSUMED : CONSUMED.as(Severity.INFO),
                            script,
                            index,
                            "variable " + name,
                            "${" + name + "} is a variable of the pod, and the Flux Kustomization " + applier.name()
                                    + " replaces it first",
                            "write $${" + name + "}, or annotate the object with " + Labels.FLUX_SUBSTITUTE
                                    + ": disabled");
                    return;
                }
            }
        }
    }
}
