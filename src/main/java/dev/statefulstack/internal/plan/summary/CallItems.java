package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.manifest.CallRecord.Calls;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.plan.diff.Values;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares two {@linkplain CallRecord records of calls}. */
final class CallItems {
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[^\\s\"(),]++");

    /** An escaped backslash, or a character that is escaped only for other tools. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u00(24|3c))");

    private static final Pattern DIGEST = Pattern.compile("#\\p{XDigit}{8}\\b");

    /** A call, split at its last argument. The value is empty if the call is only added or removed as a whole. */
    private record Call(String start, String value, String end) {
        static Call of(String line) {
            String text = ESCAPE.matcher(line)
                    .replaceAll(escape -> Matcher.quoteReplacement(
                            escape.group(1) == null
                                    ? escape.group()
                                    : Character.toString(Integer.parseInt(escape.group(1), 16))));
            MatchResult last = TOKEN.matcher(text).results().toList().getLast();
            return text.startsWith("(", last.end()) || isGrant(text)
                    ? new Call(text, "", "")
                    : new Call(text.substring(0, last.start()), last.group(), text.substring(last.end()));
        }

        String subject() {
            return value.isEmpty() ? start : start + "..." + end;
        }

        SummaryItem item(boolean isNew) {
            String text = start + value + end;
            return SummaryItem.thing(
                    isGrant(text) ? Kind.GRANT : Kind.CALL, text, isNew ? null : "", isNew ? "" : null);
        }
    }

    private CallItems() {}

    static List<SummaryItem> of(CallRecord old, CallRecord now) {
        List<SummaryItem> items = new ArrayList<>();
        for (String method : Groups.union(now.methods().keySet(), old.methods().keySet())) {
            Calls before = old.calls(method);
            Calls after = now.calls(method);
            if (before.digest().equals(after.digest()) && before.lines().equals(after.lines())) {
                continue;
            }
            if (before.areListed() && after.areListed()) {
                compare(method, before.lines(), after.lines(), items);
            } else {
                items.add(counted(method, before.count(), after.count()));
            }
        }
        return items;
    }

    /** Returns whether an item has only the digest of what changes. */
    static boolean hasDigest(SummaryItem item) {
        return DIGEST.matcher(item.subject() + " " + item.before() + " " + item.after())
                .find();
    }

    /** Another login or permission is no new value of the former one. */
    private static boolean isGrant(String call) {
        return call.startsWith(".login(") || call.contains(", Grant.");
    }

    private static SummaryItem counted(String method, int before, int after) {
        String calls = Counts.of(after, "call") + " of ." + method;
        return SummaryItem.value(Kind.CALL, "." + method, Integer.toString(before), Integer.toString(after))
                .worded(
                        before == 0
                                ? "adds " + calls
                                : before == after ? "changes some of " + calls : before + " -> " + calls);
    }

    private static void compare(String method, List<String> before, List<String> after, List<SummaryItem> items) {
        List<String> removed = new ArrayList<>();
        List<String> added = new ArrayList<>();
        boolean isReordered = !kept(before, after, removed).equals(kept(after, before, added));
        Map<String, List<Call>> gone = bySubject(removed);
        bySubject(added).forEach((subject, calls) -> {
            List<Call> former = gone.getOrDefault(subject, List.of());
            if (calls.size() == 1 && former.size() == 1) {
                items.add(changed(former.getFirst(), calls.getFirst()));
                gone.remove(subject);
            } else {
                calls.forEach(call -> items.add(call.item(true)));
            }
        });
        gone.values().forEach(calls -> calls.forEach(call -> items.add(call.item(false))));
        if (isReordered) {
            items.add(SummaryItem.of(Kind.CALL, "." + method, "reorders the calls of ." + method));
        }
    }

    /** Returns the lines that the others have too, and collects the rest. */
    private static List<String> kept(List<String> lines, List<String> others, List<String> rest) {
        Set<String> known = new HashSet<>(others);
        List<String> kept = new ArrayList<>();
        lines.forEach(line -> (known.contains(line) ? kept : rest).add(line));
        return kept;
    }

    private static Map<String, List<Call>> bySubject(List<String> lines) {
        Map<String, List<Call>> calls = new LinkedHashMap<>();
        lines.stream().map(Call::of).forEach(call -> Groups.add(calls, call.subject(), call));
        return calls;
    }

    private static SummaryItem changed(Call old, Call now) {
        return SummaryItem.value(Kind.CALL, now.subject(), old.value(), now.value())
                .worded(
                        DIGEST.matcher(now.value()).matches()
                                ? "changes " + now.subject()
                                : now.start() + Values.both(old.value(), now.value()) + now.end());
    }
}
