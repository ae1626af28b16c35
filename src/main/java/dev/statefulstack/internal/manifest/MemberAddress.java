package dev.statefulstack.internal.manifest;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An address that refers to a pod by its ordinal: {@code kafka-0.kafka-headless.production.svc}.
 *
 * @param use the string that contains it
 * @param index where it starts in that string
 * @param owner the StatefulSet or Deployment that it seems to refer to
 * @param labels its DNS labels
 * @param domain the cluster domain; empty if the address has none
 * @param ports the colon-separated parts after the host
 */
public record MemberAddress(
        Use use, int index, Workload owner, List<String> labels, String domain, List<String> ports) {
    /**
     * A string in a workload, or in a ConfigMap that its pods read.
     *
     * @param place the path up to the variable name, in the syntax of {@link FindingPaths}
     * @param variable the name of the variable; empty for other strings
     */
    public record Use(Workload workload, Document document, Node value, String place, String variable) {
        public void report(Rule rule, int index, String what, String fix) {
            document.report(rule, value, index, path(), what, fix);
        }

        String path() {
            return place + variable;
        }
    }

    /** Adds a finding about the address. */
    public void report(Rule rule, String why, String fix) {
        use.report(isRewritten() ? rule.as(Severity.INFO) : rule, index, this + ": " + why, fix);
    }

    /** Whether it is in a file that a script of the pod edits in place, so that the server may never see it. */
    private boolean isRewritten() {
        if (!use.document().isFromFile() || !use.document().kind().equals("ConfigMap")) {
            return false;
        }
        String file = use.variable();
        Pattern edit = Pattern.compile("\\bsed [^\\n]{0,20}-i[^\\n]{0,300}/" + Pattern.quote(file) + "\\b");
        return Nodes.count(use.document().root(), edit)
                        + Nodes.count(use.workload().document().root(), edit)
                > 0;
    }

    public int ordinal() {
        return Integer.parseInt(labels.getFirst().substring(labels.getFirst().lastIndexOf('-') + 1));
    }

    /** Whether the address is in the StatefulSet that it refers to, and not in a client. */
    public boolean isBetweenMembers() {
        return use.workload().document() == owner.document();
    }

    @Override
    public String toString() {
        return String.join(".", labels);
    }
}
