package dev.statefulstack.lint;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.AllowAnnotations;
import dev.statefulstack.internal.lint.Baseline;
import dev.statefulstack.internal.lint.ClusterFindings;
import dev.statefulstack.internal.lint.Content;
import dev.statefulstack.internal.lint.KustomizeRules;
import dev.statefulstack.internal.lint.SameCause;
import dev.statefulstack.internal.lint.UnknownReplicas;
import dev.statefulstack.internal.lint.YamlRules;
import dev.statefulstack.internal.lint.checks.AllowRules;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.manifest.Clusters;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.FieldTypes;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.kustomize.DiskTree;
import dev.statefulstack.internal.manifest.kustomize.Kustomize;
import dev.statefulstack.internal.manifest.kustomize.Rendering;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.Sources;
import dev.statefulstack.plan.KubernetesVersion;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks any YAML for mistakes in StatefulSets, headless Services and related objects. All files of one run are checked
 * together, so a Service and its StatefulSet can be in different files.
 *
 * <pre>
 * {@code LintResult result = StatefulStack.lint("manifests/", "charts/rendered.yaml").run();
 * System.out.print(result.text(false));
 * }</pre>
 *
 * <p>Instances are immutable: each method returns a modified copy. No file is read before {@link #run}.
 */
@CheckReturnValue
public final class Lint {
    /** The file name that findings show for standard input. */
    public static final String STANDARD_INPUT = "<stdin>";

    private static final Comparator<Finding> ORDER = Comparator.comparing(
                    (Finding finding) -> finding.position().file())
            .thenComparingInt(finding -> finding.position().line())
            .thenComparingInt(finding -> finding.position().column())
            .thenComparing(Finding::severity)
            .thenComparing(Finding::id)
            .thenComparing(Finding::what);

    /** Rules about a missing object, which may be in a file that could not be parsed. */
    private static final List<String> ABOUT_ABSENCE =
            List.of("sts-service-missing", "service-selects-nothing", "pdb-matches-nothing", "pdb-missing");

    private final List<String> paths;
    private final Map<String, String> texts;
    private final @Nullable InputStream input;
    private final List<ManifestCheck> products;
    private final String namespace;
    private final @Nullable KubernetesVersion version;
    private final @Nullable Path baseline;
    private final Kustomize kustomize;

    private Lint(
            List<String> paths,
            Map<String, String> texts,
            @Nullable InputStream input,
            List<ManifestCheck> products,
            String namespace,
            @Nullable KubernetesVersion version,
            @Nullable Path baseline,
            Kustomize kustomize) {
        this.kustomize = kustomize;
        this.paths = paths;
        this.texts = texts;
        this.input = input;
        this.products = products;
        this.namespace = namespace;
        this.version = version;
        this.baseline = baseline;
    }

    /** Checks files, glob patterns such as {@code a/*.yaml}, and the .yaml, .yml and .json files in directories. */
    public static Lint of(String... paths) {
        return of(List.of(paths));
    }

    /** Like {@link #of(String...)}, for a list of paths. */
    public static Lint of(List<String> paths) {
        return new Lint(List.copyOf(paths), new LinkedHashMap<>(), null, List.of(), "", null, null, Kustomize.DEFAULT);
    }

    /** Adds YAML from a string. Findings show {@code name} as its file name. */
    public Lint text(String name, String text) {
        Map<String, String> more = new LinkedHashMap<>(texts);
        more.put(name, text);
        return new Lint(paths, more, input, products, namespace, version, baseline, kustomize);
    }

    /** Adds YAML from a stream, which {@link #run} reads once. */
    public Lint input(InputStream in) {
        return new Lint(paths, texts, in, products, namespace, version, baseline, kustomize);
    }

    /** Adds system-specific checks. Each detects its own system in the manifests. */
    public Lint with(List<ManifestCheck> more) {
        List<ManifestCheck> all = new ArrayList<>(products);
        all.addAll(more);
        return new Lint(paths, texts, input, all, namespace, version, baseline, kustomize);
    }

    /**
     * Sets the namespace of manifests that have none. Default: the namespace of the other manifests if they all have the
     * same one; otherwise their namespace is unknown and is not checked.
     */
    public Lint namespace(String name) {
        return new Lint(paths, texts, input, products, name, version, baseline, kustomize);
    }

    /**
     * Sets the oldest Kubernetes version that the manifests must work on. Default: version-specific rules are skipped.
     *
     * @param text such as {@code 1.28}
     * @throws IllegalArgumentException if it is not a version
     */
    public Lint kubernetesVersion(String text) {
        KubernetesVersion parsed = KubernetesVersion.parse(text);
        if (parsed == null) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid Kubernetes version: use major.minor, such as 1.28");
        }
        return new Lint(paths, texts, input, products, namespace, parsed, baseline, kustomize);
    }

    /**
     * Silences the findings in a baseline file, which has one finding and its reason per line. {@link LintResult#baseline}
     * generates such a file. Default: no baseline.
     *
     * @param file need not exist yet
     */
    public Lint baseline(Path file) {
        return new Lint(paths, texts, input, products, namespace, version, file, kustomize);
    }

    /** Sets how kustomizations are built. Default: with the kustomize or kubectl on the PATH, without remote bases. */
    public Lint kustomize(Kustomize settings) {
        return new Lint(paths, texts, input, products, namespace, version, baseline, settings);
    }

    /** Returns the lint rules, sorted by id. Of several variants of one id, only the first is included. */
    public List<Rule> rules() {
        return List.copyOf(byId().values());
    }

    /** Returns the rules that are about the run itself, not about a manifest, and are therefore not in {@link #rules}. */
    public static List<Rule> rulesOfTheRun() {
        return List.of(
                Baseline.GONE,
                GeneralChecks.FAILED,
                KustomizeRules.NOT_BUILT,
                KustomizeRules.FAILS,
                KustomizeRules.UNLISTED);
    }

    /** Whether a baseline can silence the rule. An unparsable file hides all its other findings, so it is always reported. */
    public static boolean canBeInBaseline(String ruleId) {
        return !YamlRules.INCOMPLETE.contains(ruleId) && !ruleId.equals(Baseline.GONE.id());
    }

    private Map<String, Rule> byId() {
        Map<String, Rule> rules = new TreeMap<>();
        List<Rule> all = new ArrayList<>(GeneralChecks.rules());
        all.addAll(Rule.in(YamlRules.class, AllowRules.class));
        all.addAll(FieldTypes.rules());
        for (ManifestCheck product : products) {
            all.addAll(product.rules());
        }
        for (Rule rule : all) {
            rules.putIfAbsent(rule.id(), rule);
        }
        return rules;
    }

    /** Runs the checks. Invalid or unreadable input is reported in the result, and never throws. */
    public LintResult run() {
        Sources sources = new Sources();
        for (String path : paths) {
            sources.named(path);
        }
        for (Map.Entry<String, String> text : texts.entrySet()) {
            sources.add(text.getKey(), text.getValue().getBytes(StandardCharsets.UTF_8));
        }
        if (input != null) {
            sources.stream(STANDARD_INPUT, input);
        }
        Rendering rendering = new Rendering(sources.sources(), new DiskTree(paths), kustomize);
        Content content = new Content(rendering, namespace);
        ClusterFindings all = new ClusterFindings();
        List<Clusters.Cluster<Content.Manifest>> clusters = content.clusters();
        // Clusters share only immutable trees. Their findings are merged in order.
        List<Checked> checked = (clusters.size() > 1 ? clusters.parallelStream() : clusters.stream())
                .map(cluster -> check(content, cluster))
                .toList();
        checked.forEach(each -> all.add(each.cluster(), each.documents(), each.findings()));
        List<Finding> findings = all.findings();
        findings.addAll(content.unparsed());
        if (isIncomplete(findings)) {
            findings.removeIf(finding -> ABOUT_ABSENCE.contains(finding.id()));
        }
        findings.addAll(KustomizeRules.findings(rendering));
        Redactor redactor = redactor(all, rendering, findings);
        findings.replaceAll(finding -> Report.redacted(finding, redactor));
        findings.sort(ORDER);
        Baseline known = baseline == null ? Baseline.none() : Baseline.read(baseline);
        List<String> failures = new ArrayList<>(sources.failures());
        failures.addAll(known.failures());
        if (all.documents().isEmpty() && findings.isEmpty() && failures.isEmpty()) {
            failures.add((paths.isEmpty() ? STANDARD_INPUT : String.join(", ", paths)) + ": no manifests found");
        }
        return new LintResult(SameCause.merge(findings), known, failures, all, rendering, redactor);
    }

    /** A finding shows a line of its source file, which may have a password that Kustomize replaced. */
    private static Redactor redactor(ClusterFindings all, Rendering rendering, List<Finding> findings) {
        Set<MapNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<MapNode> roots = new ArrayList<>();
        all.documents().forEach(document -> roots.add(document.root()));
        seen.addAll(roots);
        for (List<Document> cluster : all.byFolder().values()) {
            for (Document document : cluster) {
                if (document.kustomized() != null && seen.add(document.root())) {
                    roots.add(document.root());
                }
            }
        }
        Set<String> shown = new HashSet<>();
        findings.forEach(finding -> shown.add(finding.position().file()));
        for (Source file : rendering.others()) {
            if (shown.contains(file.name())) {
                rendering.parsed(file).documents().forEach(document -> roots.add(document.root()));
            }
        }
        return Redactor.of(roots);
    }

    /** Whether some manifests could not be parsed. */
    private static boolean isIncomplete(List<Finding> findings) {
        for (Finding finding : findings) {
            if (YamlRules.INCOMPLETE.contains(finding.id())) {
                return true;
            }
        }
        return false;
    }

    private record Checked(String cluster, List<Document> documents, List<Finding> findings) {}

    private Checked check(Content content, Clusters.Cluster<Content.Manifest> cluster) {
        // Redacted later, with the secrets of all manifests.
        Report report = Report.unredacted();
        List<Document> documents = content.documents(cluster, root -> root, report);
        if (documents.stream().noneMatch(document -> UnknownReplicas.areIn(document.root()))) {
            check(documents);
            return new Checked(cluster.name(), documents, report.findings());
        }
        Report other = Report.unredacted();
        check(content.documents(cluster, root -> UnknownReplicas.assume(root, UnknownReplicas.FEW), report));
        check(content.documents(cluster, root -> UnknownReplicas.assume(root, UnknownReplicas.MANY), other));
        List<Finding> findings = new ArrayList<>(report.findings());
        findings.retainAll(new HashSet<>(other.findings()));
        return new Checked(cluster.name(), documents, findings);
    }

    private void check(List<Document> documents) {
        Inventory all = new Inventory(documents, version, products);
        GeneralChecks.runAll(all);
        for (ManifestCheck product : products) {
            GeneralChecks.run(product, all);
        }
        FieldTypes.check(documents);
        AllowAnnotations.check(documents, this::byId);
    }

    public List<String> paths() {
        return Collections.unmodifiableList(paths);
    }
}
