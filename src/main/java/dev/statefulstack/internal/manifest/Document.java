package dev.statefulstack.internal.manifest;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One manifest, with its identity and the means to report findings about it. */
public final class Document {
    /** The prefix of the annotation that silences a rule for the object. The rule id follows; the value is the reason. */
    public static final String ALLOW = "statefulstack.dev/allow.";

    private final MapNode root;
    private final Object origin;
    private final String kind;
    private final String name;
    private final String namespace;
    private final @Nullable Kustomized kustomized;
    private final String appliedBy;
    private final @Nullable Report report;
    private @Nullable Redactor redactor;
    private @Nullable Placeholders placeholders;
    private @Nullable Description description;

    /**
     * Creates a document with the namespace in its metadata, if any.
     *
     * @param origin for findings: the user's line or the chart template that generated it, or empty. It is converted to a
     *     string only for a finding, because looking up a line number is slow
     */
    public Document(MapNode root, Object origin) {
        this(root, origin, Nodes.text(root, "metadata", "namespace"));
    }

    /**
     * Creates a document with an explicit namespace.
     *
     * @param namespace empty if unknown
     */
    public Document(MapNode root, Object origin, String namespace) {
        this(root, origin, namespace, null);
    }

    /**
     * Creates a document that Kustomize may have built.
     *
     * @param kustomized null if its file can be applied as it is
     */
    public Document(MapNode root, Object origin, String namespace, @Nullable Kustomized kustomized) {
        this(root, origin, namespace, kustomized, "");
    }

    /**
     * Creates a document that a kustomization may apply.
     *
     * @param appliedBy the outermost kustomization file that includes it; empty if there is none
     */
    public Document(MapNode root, Object origin, String namespace, @Nullable Kustomized kustomized, String appliedBy) {
        this.appliedBy = appliedBy;
        this.kustomized = kustomized;
        this.root = root;
        this.origin = origin;
        this.namespace = namespace;
        kind = Nodes.text(root, "kind");
        name = Nodes.text(root, "metadata", "name");
        report = null;
    }

    private Document(Document other, Report report) {
        root = other.root;
        origin = other.origin;
        kustomized = other.kustomized;
        appliedBy = other.appliedBy;
        namespace = other.namespace;
        kind = other.kind;
        name = other.name;
        this.report = report;
    }

    /** Returns a copy that adds its findings to the report. */
    public Document reportingTo(Report report) {
        return new Document(this, report);
    }

    /** Returns the same object with other content. */
    public Document withRoot(MapNode other) {
        Document copy = new Document(other, origin, namespace, kustomized, appliedBy);
        return report == null ? copy : copy.reportingTo(report);
    }

    /** Returns copies that add their findings to the report. */
    public static List<Document> reportingTo(Report report, List<Document> documents) {
        List<Document> reporting = new ArrayList<>(documents.size());
        for (Document document : documents) {
            reporting.add(document.reportingTo(report));
        }
        return reporting;
    }

    public MapNode root() {
        return root;
    }

    /** Returns a redactor for the secrets of this manifest. */
    public Redactor redactor() {
        if (redactor == null) {
            redactor = Redactor.of(List.of(root));
        }
        return redactor;
    }

    /** Returns a redactor for all these manifests: a message about one may quote a value of another. */
    public static Redactor redactor(List<Document> documents) {
        return Redactor.of(documents.stream().map(Document::root).toList());
    }

    /** Returns the values that a tool fills in later. */
    public Placeholders placeholders() {
        if (placeholders == null) {
            placeholders = new Placeholders(root);
        }
        return placeholders;
    }

    public String origin() {
        return origin.toString();
    }

    /** Returns the object's name in reports, followed by its origin if that is known. */
    public String title() {
        String line = origin();
        return this + (line.isEmpty() ? "" : "  (" + line + ")");
    }

    /** Returns the kustomization that transforms it, or null if its file can be applied as it is. */
    public @Nullable Kustomized kustomized() {
        return kustomized;
    }

    /** Whether the two documents come from kustomizations that are built and applied separately. */
    public boolean isBuiltApartFrom(Document other) {
        return !appliedBy.isEmpty() && !other.appliedBy.isEmpty() && !appliedBy.equals(other.appliedBy);
    }

    public String kind() {
        return kind;
    }

    public String name() {
        return name;
    }

    public String namespace() {
        return namespace;
    }

    /** Returns its API group; empty for the core group. */
    public String group() {
        String version = Nodes.text(root, "apiVersion");
        return version.substring(0, Math.max(0, version.indexOf('/')));
    }

    /** Returns what identifies it in a cluster. The API version is only a representation, and so not a part of it. */
    public String key() {
        return group() + "/" + kind + "/" + namespace + "/" + name;
    }

    /** Returns the value of one of its own labels; empty if it lacks that. */
    public String label(String key) {
        return Nodes.text(root, "metadata", "labels", key);
    }

    /** Returns what the generator has recorded about it. */
    public Description description() {
        if (description == null) {
            description = Description.parse(Description.textIn(root));
        }
        return description;
    }

    /** Returns the name of the stack or Helm release that it belongs to, or its own name. */
    public String stack() {
        return description().exists() ? description().stack() : Inference.stack(this);
    }

    /** Returns the system of its stack, such as {@code kafka}; empty if that is unknown. */
    public String system() {
        return description().exists() ? description().system() : Inference.system(this);
    }

    /** Returns the strings that programs in pods get from it: a pod spec, or a ConfigMap's data. Metadata is left out. */
    public List<String> runtimeTexts() {
        return Nodes.texts(kind.equals("ConfigMap") ? root.get("data") : Nodes.find(Workload.templateOf(root), "spec"));
    }

    /** Returns a copy with this annotation, or without it if the value is empty. */
    public Document withAnnotation(String key, String value) {
        if (!(root.get("metadata") instanceof MapNode metadata)) {
            return this;
        }
        MapNode annotations = (metadata.get("annotations") instanceof MapNode map ? map : new MapNode(List.of()))
                .withEntry(key, value.isEmpty() ? null : ScalarNode.string(value));
        return withRoot(root.with(
                "metadata",
                metadata.withEntry("annotations", annotations.entries().isEmpty() ? null : annotations)));
    }

    /** Returns its {@link #stack} with the namespace: {@code production/kafka}. */
    public String stackId() {
        return namespace + "/" + stack();
    }

    /** Returns how far its stack is on the way to {@code secure()}. */
    public SecureState secureState() {
        return SecureState.ofAnnotation(Nodes.text(root, "metadata", "annotations", Labels.SECURE));
    }

    /** Whether it was read from a file, and not generated in this run. */
    public boolean isFromFile() {
        return root.position().line() > 0;
    }

    /**
     * Whether a string in it is a template without placeholders, generated in this run. Checks need not search it for secrets or
     * addresses, because {@code FixedTextsTest} does.
     */
    public boolean isFixedText(String text) {
        return !isFromFile() && Template.isFixed(text);
    }

    /** Whether a stack generated it, in this run or earlier. Its mistakes must then be fixed in Java. */
    public boolean isGenerated() {
        String manager = label(Labels.MANAGED_BY);
        // Overlays and Helm overwrite the label. Whoever removes it takes the object over.
        return manager.equals(Labels.MANAGER)
                || (!manager.isEmpty() && description().exists());
    }

    /** {@code StatefulSet production/kafka}. */
    @Override
    public String toString() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }

    /**
     * Adds a finding here, unless an annotation allows it.
     *
     * @param path of the value, in the syntax of {@link FindingPaths}. Baselines match on it, so do not reword it
     * @param fix what to change in the manifest; {@link Rule#fixInJava} replaces it for a generated manifest
     */
    public void report(Rule rule, String path, String what, String fix) {
        if (!isAllowed(rule)) {
            add(rule, isFromFile() ? FindingPaths.find(root, path) : Position.NONE, path, what, fix);
        }
    }

    /**
     * Adds a finding about a value, unless an annotation allows it.
     *
     * @param path of the value, shown if there is no file position
     */
    public void report(Rule rule, Node value, String path, String what, String fix) {
        if (!isAllowed(rule)) {
            add(rule, value.position(), path, what, fix);
        }
    }

    /** Adds the violation at this path, if there is one. */
    public void report(String path, @Nullable Violation violation) {
        if (violation != null) {
            report(violation.rule(), path, violation.what(), violation.fix());
        }
    }

    /** Adds the violation at this value, if there is one. */
    public void report(Node value, String path, @Nullable Violation violation) {
        if (violation != null) {
            report(violation.rule(), value, path, violation.what(), violation.fix());
        }
    }

    /**
     * Adds a finding about a part of a string, unless an annotation allows it.
     *
     * @param index where the part starts in the string
     */
    public void report(Rule rule, Node text, int index, String path, String what, String fix) {
        if (!isAllowed(rule)) {
            Position position = text instanceof ScalarNode scalar ? scalar.positionOf(index) : text.position();
            add(rule, position, path, what, fix);
        }
    }

    private void add(Rule rule, Position position, String path, String what, String fix) {
        if (isFromFile() && placeholders().explain(position, what)) {
            return;
        }
        boolean isCertain = kustomized == null || kustomized.leaves(rule);
        String shownFix = !rule.fixInJava().isEmpty() && isGenerated() ? rule.fixInJava() : fix;
        String place = path.isEmpty() ? toString() : this + " " + path;
        Rule reported = isCertain ? rule : rule.as(Severity.INFO);
        report().add(new Finding(reported, place, position, what, shownFix, origin()), redactor());
    }

    private boolean isAllowed(Rule rule) {
        boolean allowed =
                rule.canBeSilenced() && Nodes.find(root, "metadata", "annotations", ALLOW + rule.id()) != null;
        if (allowed) {
            report().replace(rule, root.position().file() + " " + this);
        }
        return allowed;
    }

    /** Whether the rule already has a finding in this run, for example at a line of the user's code. */
    public boolean isReported(Rule rule) {
        return report().has(rule);
    }

    private Report report() {
        return Objects.requireNonNull(report, "call reportingTo before running checks");
    }

    /** Returns the UID of a live object; empty for a manifest. */
    public String uid() {
        return Nodes.text(root(), "metadata", "uid");
    }

    /** Whether a stack has reported the rule at the user's line. Files have no such line, so each of their mistakes is reported. */
    public boolean isReportedByStack(Rule rule) {
        return !isFromFile() && isReported(rule);
    }

    /** Whether the live pod, or another object with this condition, is ready. */
    public boolean isReady() {
        return hasCondition("Ready");
    }

    /** Whether the live object has this condition with the status {@code True}. */
    public boolean hasCondition(String type) {
        return hasCondition(type, "True");
    }

    public boolean hasCondition(String type, String status) {
        return Nodes.maps(root, "status", "conditions").stream()
                .anyMatch(each -> Nodes.text(each, "type").equals(type)
                        && Nodes.text(each, "status").equals(status));
    }

    /** Whether the live object's status describes its current spec. */
    public boolean isObserved() {
        return Nodes.text(root, "status", "observedGeneration").equals(Nodes.text(root, "metadata", "generation"));
    }
}
