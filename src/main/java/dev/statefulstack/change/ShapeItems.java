package dev.statefulstack.change;

import dev.statefulstack.internal.analysis.report.SummaryItem;
import dev.statefulstack.internal.analysis.report.SummaryItem.Kind;
import dev.statefulstack.internal.model.manifest.Groups;
import dev.statefulstack.internal.model.stack.SecureState;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares the facts by which a person knows a stack: its members, sizes, version and features. */
final class ShapeItems {
    private ShapeItems() {}

    static List<SummaryItem> of(StackVersion old, StackVersion now) {
        List<SummaryItem> items = new ArrayList<>();
        if (!old.isGenerated() && now.isGenerated()) {
            items.add(SummaryItem.of(Kind.STACK, "takeover", "takes over the running servers"));
        }
        if (old.pods() != now.pods() || old.isAutoscaled() != now.isAutoscaled()) {
            SummaryItem members = SummaryItem.value(Kind.SIZE, "members", count(old), count(now));
            items.add(
                    old.pods() == 0 || now.pods() == 0
                            ? members.as(Kind.STACK)
                                    .worded(old.pods() == 0 ? "starts " + now.size() : "stops " + old.size())
                            : members.worded(count(old) + " -> " + now.size()));
        }
        addSizes(old, now, items);
        addVersion(old, now, items);
        addFeatures(old, now, items);
        return items;
    }

    private static String count(StackVersion stack) {
        return stack.isAutoscaled() ? "autoscaled" : Integer.toString(stack.pods());
    }

    private static void addSizes(StackVersion old, StackVersion now, List<SummaryItem> items) {
        Map<String, Map<String, String>> before = old.amounts();
        Map<String, Map<String, String>> after = now.amounts();
        Map<SummaryItem, List<String>> workloads = new LinkedHashMap<>();
        after.forEach((workload, amounts) -> amounts.forEach((name, amount) -> {
            String former = before.getOrDefault(workload, amounts).getOrDefault(name, "");
            if (!former.equals(amount) && !Quantities.isEqual(former, amount)) {
                Groups.add(workloads, SummaryItem.value(Kind.SIZE, name, orNone(former), orNone(amount)), workload);
            }
        }));
        workloads.forEach((item, names) -> items.add(
                names.size() == after.size() ? item : item.worded(item.text() + " in " + String.join(", ", names))));
    }

    private static void addVersion(StackVersion old, StackVersion now, List<SummaryItem> items) {
        Product was = old.product();
        Product is = now.product();
        if (was != null && is != null && !was.equals(is)) {
            items.add(SummaryItem.value(
                    Kind.VERSION,
                    was.name(),
                    was.version(),
                    (is.name().equals(was.name()) ? "" : is.name() + " ") + is.version()));
        } else if (!old.image().equals(now.image())
                && !old.image().isEmpty()
                && !now.image().isEmpty()) {
            items.add(SummaryItem.value(Kind.VERSION, "image", old.image(), now.image())
                    .worded(old.image() + " -> " + now.image()));
        }
    }

    private static void addFeatures(StackVersion old, StackVersion now, List<SummaryItem> items) {
        String from = old.externalAddress();
        String to = now.externalAddress();
        if (!from.equals(to)) {
            items.add(SummaryItem.value(Kind.FEATURE, "external address", orNone(from), orNone(to)));
        }
        List<String> had = old.features();
        List<String> has = now.features();
        if (old.secureState() != now.secureState()) {
            items.add(SummaryItem.of(
                    Kind.FEATURE,
                    "security",
                    now.secureState() == SecureState.NONE
                            ? "removes .secure()"
                            : now.secureState().call()));
            had.remove("TLS");
            has.remove("TLS");
        }
        for (String feature : ContentItems.union(has, had)) {
            if (had.contains(feature) != has.contains(feature)) {
                items.add(SummaryItem.thing(
                        Kind.FEATURE, feature, had.contains(feature) ? "" : null, has.contains(feature) ? "" : null));
            }
        }
    }

    private static String orNone(String value) {
        return value.isEmpty() ? "none" : value;
    }
}
