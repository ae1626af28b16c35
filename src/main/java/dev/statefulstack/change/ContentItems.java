package dev.statefulstack.change;

import dev.statefulstack.internal.analysis.report.SummaryItem;
import dev.statefulstack.internal.analysis.report.SummaryItem.Kind;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the {@link StackContent} of two versions. */
final class ContentItems {
    private ContentItems() {}

    static List<SummaryItem> of(StackContent old, StackContent now, Redactor redactor) {
        List<SummaryItem> items = new ArrayList<>();
        for (StackContent.Entry entry :
                union(now.entries().keySet(), old.entries().keySet())) {
            String before = old.valueOf(entry);
            String after = now.valueOf(entry);
            if ((before + " " + after).contains("\n") && !onlyIn(before, after).equals(onlyIn(after, before))) {
                // A setting with several lines, such as access rules.
                onlyIn(after, before)
                        .forEach(line -> items.add(SummaryItem.thing(
                                entry.kind(), entry.name(), null, masked(entry.name(), line, redactor))));
                onlyIn(before, after)
                        .forEach(line -> items.add(SummaryItem.thing(
                                entry.kind(), entry.name(), masked(entry.name(), line, redactor), null)));
            } else if (!Objects.equals(before, after)) {
                items.add(item(entry, masked(entry.name(), before, redactor), masked(entry.name(), after, redactor)));
            }
        }
        for (String file : union(now.unread().keySet(), old.unread().keySet())) {
            List<String> before = old.unread().getOrDefault(file, List.of());
            List<String> after = now.unread().getOrDefault(file, List.of());
            if (!new HashSet<>(before).equals(new HashSet<>(after))) {
                // The format is unknown, and so is what is secret in it.
                SummaryItem item = SummaryItem.thing(
                        LibraryUpgrade.isProgram(file) ? Kind.PROGRAM : Kind.FIELD,
                        "file " + file,
                        before.isEmpty() ? null : "",
                        after.isEmpty() ? null : "");
                String path = (after.isEmpty() ? old : now).pathOf(file);
                items.add(item.worded(item.text().replace(item.subject(), "file " + path)));
            }
        }
        return items;
    }

    private static List<String> onlyIn(@Nullable String lines, @Nullable String others) {
        Set<String> known = Objects.toString(others, "").lines().collect(Collectors.toSet());
        return Objects.toString(lines, "")
                .lines()
                .filter(line -> !known.contains(line))
                .toList();
    }

    private static SummaryItem item(StackContent.Entry entry, @Nullable String before, @Nullable String after) {
        String name = Redactor.text(entry.name());
        return switch (entry.kind()) {
            case GRANT ->
                new SummaryItem(
                        Kind.GRANT,
                        entry.owner(),
                        before == null ? null : name,
                        after == null ? null : name,
                        entry.owner() + (before == null ? " may now " : " may no longer ") + name,
                        false);
            case SETTING -> SummaryItem.value(Kind.SETTING, (entry.owner() + " " + name).strip(), before, after);
            default -> SummaryItem.thing(entry.kind(), name, before, after);
        };
    }

    /** Masks a value before it is shortened, because the redactor does not recognize a part of a secret. */
    private static @Nullable String masked(String name, @Nullable String value, Redactor redactor) {
        return value == null
                ? null
                : value.lines()
                        .map(line -> redactor.message(
                                Redactor.masked(line, Redactor.secrets(name.contains(" ") ? "" : name, line))))
                        .collect(Collectors.joining(", "));
    }

    static <T> Set<T> union(Collection<T> first, Collection<T> second) {
        Set<T> all = new LinkedHashSet<>(first);
        all.addAll(second);
        return all;
    }
}
