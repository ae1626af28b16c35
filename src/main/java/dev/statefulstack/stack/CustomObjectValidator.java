package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.lint.checks.Autoscaling;
import dev.statefulstack.internal.lint.checks.DuplicateObjects;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.FieldTypes;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the custom objects of an environment together with its stacks: a Service may select their pods, and a
 * PodDisruptionBudget may guard them.
 *
 * <p>Objects that stay within their namespace are checked with its stacks only. All that may refer to other namespaces share
 * one run with all stacks. So a stack takes part in at most two runs, however many namespaces there are.
 */
final class CustomObjectValidator {
    private static final Rule MAYBE_NAMESPACE = Rule.warning(
            "own-object-maybe-without-namespace",
            CustomObjects.NO_NAMESPACE.why(),
            CustomObjects.NO_NAMESPACE.source());

    private static final Rule GENERATED_NAME = Rule.warning(
            "own-object-generate-name",
            "kubectl apply and Kustomize reject an object without a name, and plan cannot compare it; only kubectl"
                    + " create and Argo CD hooks accept it",
            "kubernetes/kubernetes pull request 88998; kubernetes-sigs/kustomize issue 641; argoproj/argo-cd issue 1639");

    /** The namespace in {@code db.production} and {@code db-0.db-headless.production.svc}. */
    private static final Pattern LATER_LABEL = Pattern.compile("\\.([a-z0-9-]++)(?=(\\.svc)?)");

    private final Map<String, List<AnyStack>> stacks = new HashMap<>();
    private final List<ManifestCheck> systems;
    private final Run acrossNamespaces;
    private final Map<String, Run> runs = new HashMap<>();

    CustomObjectValidator(List<AnyStack> all) {
        // Each stack creates a new Check, so deduplicate them by class and facts.
        Map<List<Object>, ManifestCheck> known = new LinkedHashMap<>();
        for (AnyStack stack : all) {
            Groups.add(stacks, stack.namespace(), stack);
            if (stack instanceof StackBase<?> ours) {
                ours.systems().forEach(check -> known.putIfAbsent(List.of(check.getClass(), check.facts()), check));
            }
        }
        systems = List.copyOf(known.values());
        acrossNamespaces = new Run(List.copyOf(all));
    }

    /** Registers the custom objects of a namespace. Call it for all namespaces before {@link #findings}. */
    void add(String namespace, List<Document> documents) {
        boolean looksOutside = documents.stream()
                .anyMatch(document -> Inventory.isForPrometheus(document)
                        || Nodes.texts(document.root()).stream().anyMatch(text -> namesOther(text, namespace)));
        Run run = looksOutside ? acrossNamespaces : new Run(stacks.getOrDefault(namespace, List.of()));
        run.objects.put(namespace, documents);
        runs.put(namespace, run);
    }

    List<Finding> findings(String namespace) {
        return Objects.requireNonNull(runs.get(namespace)).findings(namespace);
    }

    /** Whether a string may hold a DNS name in another namespace. A false match costs only time. */
    private boolean namesOther(String text, String namespace) {
        Matcher label = LATER_LABEL.matcher(text);
        while (label.find()) {
            if (!label.group(1).equals(namespace) && (label.group(2) != null || stacks.containsKey(label.group(1)))) {
                return true;
            }
        }
        return false;
    }

    /** A lazy run of all checks. Only its findings are kept. */
    private final class Run {
        private final List<AnyStack> context;
        private final Map<String, List<Document>> objects = new LinkedHashMap<>();
        private @Nullable Map<String, Report> reports;

        Run(List<AnyStack> context) {
            this.context = context;
        }

        synchronized List<Finding> findings(String namespace) {
            if (reports == null) {
                reports = check();
            }
            return Objects.requireNonNull(reports.get(namespace)).findings();
        }

        private Map<String, Report> check() {
            Map<String, Report> found = new HashMap<>();
            List<Document> custom = new ArrayList<>();
            objects.forEach((namespace, documents) -> {
                Report report = new Report();
                found.put(namespace, report);
                custom.addAll(Document.reportingTo(report, documents));
            });
            List<Document> all = new ArrayList<>(custom);
            Map<String, Report> ofStacks = new HashMap<>();
            try {
                for (AnyStack stack : context) {
                    Report report = ofStacks.computeIfAbsent(stack.namespace(), first -> new Report());
                    all.addAll(Document.reportingTo(report, stack.manifests().documents()));
                }
            } catch (InvalidStackException e) {
                // The stack reports its errors itself, and nothing is written.
                return found;
            }
            FieldTypes.check(custom);
            custom.forEach(CustomObjectValidator::metadata);
            duplicateCustomResources(custom);
            Inventory inventory = new Inventory(all, null, systems);
            GeneralChecks.runAll(inventory);
            systems.forEach(system -> GeneralChecks.run(system, inventory));
            // A stack reports its own findings, but cannot see an autoscaler.
            found.forEach((namespace, report) -> ofStacks.getOrDefault(namespace, new Report()).findings().stream()
                    .filter(finding -> finding.rule().equals(Autoscaling.TWO_OWNERS))
                    .forEach(report::add));
            return found;
        }
    }

    private static void metadata(Document document) {
        // The scope of a custom kind is unknown here, but many cluster-scoped kinds show it in their names.
        if (document.namespace().isEmpty()
                && !Inventory.isBuiltIn(Nodes.text(document.root(), "apiVersion"))
                && !document.kind().startsWith("Cluster")
                && !document.kind().endsWith("Class")) {
            document.report(
                    MAYBE_NAMESPACE,
                    "metadata",
                    "the custom resource has no namespace",
                    "set metadata.namespace; if the kind is cluster-scoped, add the annotation " + Document.ALLOW
                            + MAYBE_NAMESPACE.id());
        }
        if (document.name().isEmpty() && !CustomObject.name(document).isEmpty()) {
            document.report(
                    GENERATED_NAME,
                    "metadata.generateName",
                    "it has the generateName '" + CustomObject.name(document) + "', and no name",
                    "set metadata.name; for an Argo CD hook in a directory without a kustomization.yaml, add the"
                            + " annotation " + Document.ALLOW + GENERATED_NAME.id());
        }
    }

    /** {@link DuplicateObjects} does not see custom resources that were read from YAML. */
    private static void duplicateCustomResources(List<Document> documents) {
        Set<String> seen = new HashSet<>();
        for (Document document : documents) {
            String version = Nodes.text(document.root(), "apiVersion");
            if (document.isFromFile()
                    && !document.name().isEmpty()
                    && !Inventory.isBuiltIn(version)
                    && !seen.add(version.substring(0, version.indexOf('/')) + " " + document)) {
                document.report(
                        DuplicateObjects.DUPLICATE.as(Severity.WARNING),
                        "",
                        document + " appears twice",
                        "rename one of them, or move it to another namespace");
            }
        }
    }
}
