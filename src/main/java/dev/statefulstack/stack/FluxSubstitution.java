package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.resources.ModelWalker;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.Env;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Exempts generated scripts from Flux's post-build substitution, which rewrites every <code>${...}</code> and {@code $$} of an
 * object. An object in which only the user wrote such text stays subject to it. Source: fluxcd/pkg envsubst.
 */
final class FluxSubstitution {
    private static final Rule NOT_SUBSTITUTED = Rule.warning(
            "flux-variable-not-substituted",
            "Flux would corrupt the generated script in this object, so the object opts out of post-build substitution,"
                    + " and your variable is not substituted",
            "fluxcd/pkg envsubst");

    private final Settings settings;
    private final Edits edits;
    private final Report report;

    /** The expressions in the arguments of options, each with the first call that has it. */
    private final Map<String, Setting<?>> typed = new HashMap<>();

    /** Only for stacks with edits: what an edit adds is the user's too. */
    private final IdentityHashMap<HasMetadata, Set<String>> beforeEdits = new IdentityHashMap<>();

    /** @param resources before any edit */
    FluxSubstitution(Settings settings, List<HasMetadata> resources, Edits edits, Report report) {
        this.edits = edits;
        this.settings = settings;
        this.report = report;
        for (Setting<?> setting : settings.options().everything()) {
            for (Object argument : setting.isExplicit() ? setting.arguments() : List.of()) {
                Set<String> found = new HashSet<>();
                collect(String.valueOf(argument), found);
                for (String expression : found) {
                    typed.putIfAbsent(expression, setting);
                }
            }
        }
        if (!settings.options().all(CommonOptions.EDIT).isEmpty()) {
            for (HasMetadata resource : resources) {
                MapNode root = edits.walk(resource);
                beforeEdits.put(resource, root == null ? new TreeSet<>() : expressions(root));
            }
        }
    }

    /** Returns the object's tree, with the opt-out annotation where it needs one and the user has set none. */
    MapNode protect(MapNode root, HasMetadata resource) {
        Set<String> all = expressions(root);
        Set<String> ours = new HashSet<>(all);
        ours.retainAll(beforeEdits.getOrDefault(resource, all));
        ours.removeAll(typed.keySet());
        for (String expression : all) {
            if (isOfPodName(expression)) {
                ours.add(expression);
            }
        }
        if (ours.isEmpty()
                || resource.getMetadata() == null
                || Nodes.find(root, "metadata", "annotations", Labels.FLUX_SUBSTITUTE) != null) {
            return root;
        }
        for (String expression : all) {
            String name = ours.contains(expression) ? "" : variableName(expression);
            if (!name.isEmpty()) {
                warn(name, typed.get(expression), resource);
            }
        }
        Map<String, String> annotations = new LinkedHashMap<>();
        if (resource.getMetadata().getAnnotations() != null) {
            annotations.putAll(resource.getMetadata().getAnnotations());
        }
        annotations.put(Labels.FLUX_SUBSTITUTE, "disabled");
        resource.getMetadata().setAnnotations(annotations);
        return ModelWalker.walk(resource);
    }

    /** Gives the object the opt-out annotation where it needs one. */
    void protect(HasMetadata resource) {
        MapNode root = edits.walk(resource);
        if (root != null) {
            protect(root, resource);
        }
    }

    private void warn(String name, @Nullable Setting<?> setting, HasMetadata resource) {
        Finding finding = settings.finding(
                NOT_SUBSTITUTED,
                setting,
                "Flux does not substitute ${" + name + "} in " + resource.getKind() + " '"
                        + resource.getMetadata().getName() + "'",
                "set the value in Java, or put it in a ConfigMap of .with(...) and read it with .envFromConfigMap(name,"
                        + " configMap, key). If the variable is not meant for Flux, call .allow(\""
                        + NOT_SUBSTITUTED.id() + "\", reason)");
        report.add(setting == null ? finding.at(edits.lineOf(resource).toString()) : finding);
    }

    /** The name in <code>${name}</code> or <code>${name:=default}</code>; empty for Kafka's <code>${env:name}</code> and the like. */
    private static String variableName(String expression) {
        return expression.matches("\\$\\{[A-Za-z_]\\w*(:?[=-].*)?}") ? expression.replaceAll("^..(\\w+).*", "$1") : "";
    }

    /** We define that variable for the pod's shell, so it is never meant for Flux, whoever uses it. */
    private static boolean isOfPodName(String expression) {
        String start = "${" + Env.POD_NAME;
        return expression.startsWith(start) && !Character.isJavaIdentifierPart(expression.charAt(start.length()));
    }

    private static Set<String> expressions(MapNode root) {
        Set<String> found = new TreeSet<>();
        root.scalars().forEach(scalar -> collect(scalar.text(), found));
        return found;
    }

    /** An expression also ends before a quote or backslash, which differ between the user's string and our JSON or script. */
    private static void collect(String text, Set<String> found) {
        for (int at = text.indexOf('$'); at >= 0 && at + 1 < text.length(); at = text.indexOf('$', at + 1)) {
            if (text.charAt(at + 1) == '$') {
                found.add("$$");
                at++;
            } else if (text.charAt(at + 1) == '{') {
                int end = at + 2;
                while (end < text.length() && "}$\"'\\\n".indexOf(text.charAt(end)) < 0) {
                    end++;
                }
                found.add(text.substring(at, end) + "}");
            }
        }
    }
}
