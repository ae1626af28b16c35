package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The status as tables. With short stack names, they fit into 80 columns. */
final class StatusText {
    private static final int WIDTH = 80;

    private final Instant now;
    private final String context;

    StatusText(Instant now, String context) {
        this.now = now;
        this.context = context;
    }

    String of(List<StackStatus> stacks, boolean withMembers) {
        boolean isOneNamespace =
                stacks.stream().map(each -> each.stack().namespace()).distinct().count() == 1;
        Function<StackStatus, String> name =
                each -> isOneNamespace ? each.stack().name() : each.stack().toString();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NAME", "SYSTEM", "READY", "LEADER", "LAG", "DISK", "BACKUP", "TESTED", "CERT"));
        stacks.forEach(each -> rows.add(row(name.apply(each), each)));
        StringBuilder text = new StringBuilder(table(rows));
        for (StackStatus each : stacks) {
            text.append(withMembers && !each.members().isEmpty() ? "\n" + members(each) : "");
            text.append(each.consumers().text());
        }
        String drift = stacks.stream()
                .flatMap(each -> each.drift().parts().stream())
                .distinct()
                .collect(Collectors.joining());
        text.append(drift.isEmpty() ? "" : "\n" + drift);
        String warnings = stacks.stream()
                .flatMap(each -> each.warnings().stream()
                        .map(line -> Printable.line(name.apply(each) + ": warning: " + line) + "\n"))
                .collect(Collectors.joining());
        text.append(warnings.isEmpty() ? "" : "\n" + warnings);
        List<StackStatus> unwell = stacks.stream()
                .filter(each -> !each.allProblems().isEmpty() || !each.unseen().isEmpty())
                .toList();
        text.append(unwell.isEmpty() ? "" : "\n");
        for (StackStatus each : unwell) {
            each.allProblems().forEach(line -> text.append(Printable.line(name.apply(each) + ": " + line) + "\n"));
            each.unseen().forEach(line -> text.append(Printable.line(name.apply(each) + ": unknown: " + line) + "\n"));
        }
        unwell.stream()
                .filter(each -> !each.needsNoDiagnosis()
                        && !each.isAbsent()
                        && !each.stack().sets().isEmpty())
                .map(each -> each.stack().namespace())
                .distinct()
                .forEach(namespace -> text.append("next: "
                        + KubectlText.inContext(
                                context, KubectlText.statefulstack(namespace, "doctor", "--ask-servers"))
                        + "\n"));

        return text.toString();
    }

    private List<String> row(String name, StackStatus each) {
        String version = each.version().known();
        return List.of(
                name,
                each.stack().system() + (version == null ? "" : " " + version),
                each.isAbsent() ? "absent" : each.stack().isStopped() ? "stopped" : each.ready() + "/" + each.wanted(),
                each.leader().text(pod -> pod),
                each.lag().text(lag -> lag(lag, each.lagUnit())),
                each.disk().text(used -> used + "%"),
                each.backup().text(this::age),
                each.restoreTest().text(this::age),
                each.certificate().text(end -> end.isBefore(now) ? "expired" : span(Duration.between(now, end))));
    }

    private static String members(StackStatus stack) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("MEMBER", "STATE", "ROLE", "LAG", "DISK", "RESTARTS", "NODE"));
        for (StackStatus.MemberStatus each : stack.members()) {
            LiveStack.Member member = each.member();
            rows.add(List.of(
                    member.name(),
                    member.state(),
                    each.role().text(role -> role),
                    each.lag().text(lag -> lag(lag, stack.lagUnit())),
                    each.disk().text(used -> used + "%"),
                    Integer.toString(member.restarts()),
                    member.node().isEmpty() ? "-" : member.node()));
        }
        String usage = stack.usage().stream().map(Usage::text).collect(Collectors.joining(", "));
        return table(rows) + (usage.isEmpty() ? "" : "\nused: " + usage + "\n");
    }

    /** Only bytes have a unit here, because the others do not fit. */
    private static String lag(long amount, String unit) {
        if (amount == 0 || !unit.equals("bytes")) {
            return Long.toString(amount);
        }
        List<String> units = List.of("B", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei");
        int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(amount)) / 10;
        return (amount >> (10 * power)) + units.get(power);
    }

    private String age(Instant time) {
        return time.equals(StackStatus.NEVER) ? "never" : span(Duration.between(time, now));
    }

    /** The clock of a laptop may be behind that of the cluster. */
    private static String span(Duration span) {
        return span.toDays() >= 2
                ? span.toDays() + "d"
                : span.toHours() >= 2 ? span.toHours() + "h" : Math.max(0, span.toMinutes()) + "m";
    }

    static String table(List<List<String>> rows) {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            Arrays.setAll(
                    widths, column -> Math.max(widths[column], row.get(column).length()));
        }
        int gap = Arrays.stream(widths).sum() + 2 * (widths.length - 1) <= WIDTH ? 2 : 1;
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                line.append(row.get(column))
                        .append(" ".repeat(widths[column] - row.get(column).length() + gap));
            }
            text.append(Printable.line(line.toString().stripTrailing())).append('\n');
        }
        return text.toString();
    }
}
