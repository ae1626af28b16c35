package dev.statefulstack.internal.findings;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects findings. */
public final class Report {
    /** Up to this size a linear scan is faster than a set, and loads no classes at startup. */
    private static final int FEW = 16;

    private final List<Finding> findings = new ArrayList<>();
    private final Set<Finding> known = new HashSet<>();

    /** Ids of general rules, each with the object for which a more specific rule supersedes it. */
    private final Set<String> replaced = new HashSet<>();

    private final boolean isRedacted;

    public Report() {
        this(true);
    }

    private Report(boolean isRedacted) {
        this.isRedacted = isRedacted;
    }

    /** For callers that compare findings by the values in them, and redact what they print themselves. */
    public static Report unredacted() {
        return new Report(false);
    }

    /** Returns a finding without the secrets of the manifests that it is about. */
    public static Finding redacted(Finding finding, Redactor manifests) {
        return new Finding(
                finding.rule(),
                manifests.message(finding.path()),
                finding.position(),
                manifests.message(finding.what(), finding.position()),
                manifests.message(finding.fix()),
                finding.origin());
    }

    /** Adds a finding that may quote the secrets of a manifest. */
    public void add(Finding finding, Redactor manifest) {
        add(isRedacted ? redacted(finding, manifest) : finding);
    }

    /** Adds a finding unless it is a duplicate: the groups of one stack share most of their settings. */
    public void add(Finding finding) {
        replace(finding.rule(), finding.object());
        if (findings.size() < FEW ? findings.contains(finding) : !isNew(finding)) {
            return;
        }
        findings.add(finding);
    }

    private boolean isNew(Finding finding) {
        if (known.isEmpty()) {
            known.addAll(findings);
        }
        return known.add(finding);
    }

    /** Suppresses the general rules that this rule supersedes, even if the user has silenced this rule. */
    public void replace(Rule rule, String object) {
        for (String id : rule.replaced()) {
            replaced.add(id + " of " + object);
        }
    }

    /** Whether the rule already has a finding, for example at a line of the user's code. */
    public boolean has(Rule rule) {
        for (Finding finding : findings) {
            if (finding.id().equals(rule.id())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the findings in the order of their detection, without the superseded ones. */
    public List<Finding> findings() {
        if (replaced.isEmpty()) {
            return List.copyOf(findings);
        }
        List<Finding> left = new ArrayList<>();
        for (Finding finding : findings) {
            if (!replaced.contains(finding.id() + " of " + finding.object())
                    && !replaced.contains(finding.id() + " of ")) {
                left.add(finding);
            }
        }
        return List.copyOf(left);
    }
}
