package dev.statefulstack.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.lint.Baseline;
import dev.statefulstack.internal.lint.ClusterFindings;
import dev.statefulstack.internal.lint.CodeQuality;
import dev.statefulstack.internal.lint.KustomizeRules;
import dev.statefulstack.internal.lint.Sarif;
import dev.statefulstack.internal.lint.ValueKeys;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.diagram.Diagram;
import dev.statefulstack.internal.manifest.kustomize.Rendering;
import dev.statefulstack.internal.text.redact.RedactedSource;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The findings of a lint run, and their output formats. */
public final class LintResult {
    private static final String BOLD = "1";
    private static final String RED = "1;31";
    private static final String YELLOW = "1;33";
    private static final String BLUE = "1;34";

    /** Longer lines are truncated around the finding's column. */
    private static final int LINE = 160;

    private final List<Finding> findings;
    private final String known;
    private final String baseline;
    private final List<String> failures;
    private final List<String> notes;
    private final Redactor redactor;
    private final List<Document> manifests;
    private final Map<String, List<Document>> clusters;
    private final Map<String, byte[]> texts = new HashMap<>();

    LintResult(
            List<Finding> all,
            Baseline baseline,
            List<String> failures,
            ClusterFindings clusters,
            Rendering rendering,
            Redactor redactor) {
        this.redactor = redactor;
        notes = KustomizeRules.notes(rendering);
        List<Source> sources = new ArrayList<>(rendering.unchanged());
        sources.addAll(rendering.others());
        List<String> files = new ArrayList<>();
        for (Source source : sources) {
            files.add(source.name());
        }
        Baseline.Outcome outcome = baseline.apply(all, new ValueKeys(all, clusters.documents(), redactor), files);
        this.findings = List.copyOf(outcome.findings());
        this.known = outcome.known();
        this.baseline = outcome.text();
        this.failures = List.copyOf(failures);
        this.manifests = clusters.documents();
        this.clusters = clusters.byFolder();
        for (Source source : sources) {
            texts.putIfAbsent(source.name(), source.bytes());
        }
    }

    /** Returns the findings, sorted by file and line. */
    public List<Finding> findings() {
        return findings;
    }

    /** Returns the inputs that could not be read, each with the reason. */
    public List<String> failures() {
        return failures;
    }

    /** Returns why kustomizations were not built, one line for each cause. */
    public List<String> notes() {
        return notes;
    }

    /**
     * Returns the content of a {@linkplain Lint#baseline baseline file} that silences all warnings and errors of this run.
     * Reasons in the current file are kept.
     */
    public String baseline() {
        return baseline;
    }

    /** Returns the manifests that were checked. */
    public List<Document> documents() {
        return List.copyOf(manifests);
    }

    /** Returns the number of checked manifests. Each item of a List counts as one. */
    public int manifests() {
        return manifests.size();
    }

    /**
     * Returns 2 if an input could not be read, 1 if a finding is at least as severe as {@code failOn}, and 0 otherwise.
     *
     * @param failOn {@code error} or {@code warning}; a finding of severity info never counts
     */
    public int exitCode(Severity failOn) {
        if (!failures.isEmpty()) {
            return 2;
        }
        for (Finding finding : findings) {
            if (finding.severity() != Severity.INFO && finding.severity().compareTo(failOn) <= 0) {
                return 1;
            }
        }
        return 0;
    }

    /** One line for each finding of severity info. */
    public String infos(boolean colour) {
        StringBuilder out = new StringBuilder();
        for (Finding finding : findings) {
            if (finding.severity() == Severity.INFO) {
                head(finding, colour, out);
            }
        }
        return out.toString();
    }

    /** Formats the findings like compiler diagnostics, each with its source line. Infos are only counted. */
    public String text(boolean colour) {
        Map<String, RedactedSource> lines = new HashMap<>();
        StringBuilder out = new StringBuilder();
        for (Finding finding : findings) {
            if (finding.severity() != Severity.INFO) {
                if (out.length() > 0) {
                    out.append('\n');
                }
                head(finding, colour, out);
                if (!SettingRules.hidesValue(finding.rule())) {
                    excerpt(finding, lines, colour, out);
                }
                out.append("  in:  ").append(Printable.line(finding.path()));
                if (!finding.origin().isEmpty()) {
                    out.append(", from ").append(Printable.line(finding.origin()));
                }
                out.append("\n  why: ").append(finding.why());
                out.append("\n  fix: ").append(Printable.line(finding.fix()));
                out.append("\n  source: ").append(finding.source()).append('\n');
            }
        }
        for (String failure : failures) {
            out.append("cannot read ").append(Printable.line(failure)).append('\n');
        }
        out.append(out.length() == 0 || notes.isEmpty() ? "" : "\n");
        for (String note : notes) {
            out.append("note: ").append(Printable.line(note)).append('\n');
        }
        return out.append(out.length() == 0 ? "" : "\n")
                .append(summary())
                .append('\n')
                .toString();
    }

    /**
     * Returns one directory per Kubernetes cluster if the same object is defined in several directories; otherwise none.
     */
    public List<String> clusters() {
        return clusters.size() == 1 ? List.of() : List.copyOf(clusters.keySet());
    }

    /**
     * Returns a Mermaid diagram of the manifests: Services, workloads, their connections, and what NetworkPolicies allow.
     * Each Kubernetes cluster has its own subgraph.
     */
    public String diagram() {
        return Diagram.of(clusters);
    }

    /** {@code 2 errors, 1 warning, 0 infos in 12 manifests}. */
    public String summary() {
        return count(Severity.ERROR) + ", " + count(Severity.WARNING) + ", " + count(Severity.INFO) + " in "
                + Counts.of(manifests(), "manifest")
                + known;
    }

    private String count(Severity severity) {
        int number = 0;
        for (Finding finding : findings) {
            number += finding.severity() == severity ? 1 : 0;
        }
        return Counts.of(number, severity.toString());
    }

    private static void head(Finding finding, boolean colour, StringBuilder out) {
        String severity = finding.severity().toString();
        String shade =
                finding.severity() == Severity.ERROR ? RED : finding.severity() == Severity.WARNING ? YELLOW : BLUE;
        out.append(coloured(Printable.line(finding.where()), BOLD, colour))
                .append(": ")
                .append(coloured(severity, shade, colour))
                .append(": ")
                .append(Printable.line(finding.what()))
                .append(" [")
                .append(finding.id())
                .append("]\n");
    }

    private void excerpt(Finding finding, Map<String, RedactedSource> lines, boolean colour, StringBuilder out) {
        RedactedSource text = lines.computeIfAbsent(finding.position().file(), this::linesOf);
        int line = finding.position().line();
        if (line < 1 || line > text.size()) {
            return;
        }
        String content = text.line(line - 1);
        int at = text.before(line - 1, finding.position().column() - 1).length();
        // The caret points at the start of a mask.
        at -= content.startsWith(Redactor.MASK, at - Redactor.MASK.length()) ? Redactor.MASK.length() : 0;
        int start = content.length() <= LINE ? 0 : Math.clamp(at - LINE / 2, 0, content.length() - LINE);
        int end = Math.min(content.length(), start + LINE);
        String number = String.valueOf(line);
        out.append("  ")
                .append(number)
                .append(" | ")
                .append(Printable.line(content.substring(start, end)))
                .append('\n');
        out.append("  ")
                .append(" ".repeat(number.length()))
                .append(" | ")
                .append(" ".repeat(Printable.line(content.substring(start, at)).length()))
                .append(coloured("^", BOLD, colour))
                .append('\n');
    }

    private RedactedSource linesOf(String file) {
        byte[] bytes = texts.get(file);
        String text = bytes == null ? "" : SourceText.lenient(bytes);
        // In another encoding, NUL characters would hide secrets from the redactor.
        return new RedactedSource(text.indexOf(0) >= 0 ? "" : text, redactor);
    }

    private static String coloured(String text, String shade, boolean colour) {
        return colour ? "\u001B[" + shade + "m" + text + "\u001B[0m" : text;
    }

    /** Returns the findings and the unreadable inputs as JSON. */
    public String json() {
        List<Object> list = new ArrayList<>();
        for (Finding finding : findings) {
            list.add(Json.object(
                    "id", finding.id(),
                    "severity", finding.severity().toString(),
                    "file", finding.position().file(),
                    "line", finding.position().line(),
                    "column", finding.position().column(),
                    "path", finding.path(),
                    "template", finding.origin(),
                    "what", finding.what(),
                    "why", finding.why(),
                    "fix", finding.fix(),
                    "source", finding.source()));
        }
        return Json.write(Json.object("manifests", manifests(), "findings", list, "unreadable", failures));
    }

    /** Findings as SARIF 2.1.0. */
    public String sarif() {
        return Sarif.write(findings);
    }

    /** Findings as GitLab's Code Quality report. */
    public String gitlab() {
        return CodeQuality.write(findings);
    }

    /** One of {@code text}, {@code json}, {@code sarif}, {@code gitlab}; colour is for text only. */
    public String as(String format, boolean colour) {
        return switch (format.toLowerCase(Locale.ROOT)) {
            case "text" -> text(colour);
            case "json" -> json();
            case "sarif" -> sarif();
            case "gitlab" -> gitlab();
            default ->
                throw new IllegalArgumentException(
                        "'" + format + "' is not a valid format: use text, json, sarif or gitlab");
        };
    }
}
