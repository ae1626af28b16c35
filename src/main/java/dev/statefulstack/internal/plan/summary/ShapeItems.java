package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.plan.Product;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares the facts by which a person knows a stack: its members, sizes, version and features. */
final class ShapeItems {
    private ShapeItems() {}

    /** @param hasCalls whether calls name the features */
    static List<SummaryItem> of(StackVersion old, StackVersion now, boolean hasCalls) {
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
        addFeatures(old, now, hasCalls, items);
        return items;
    }

    /** Returns whether an item of the shape says all that a field or a call says. */
    static boolean covers(SummaryItem shape, SummaryItem item) {
        return switch (item.kind()) {
            case FIELD -> coversField(shape, item);
            case CALL -> coversCall(shape, item);
            default -> false;
        };
    }

    private static boolean coversField(SummaryItem shape, SummaryItem field) {
        String after = Objects.toString(field.after(), "none");
        if (shape.kind() == Kind.VERSION) {
            // Another registry or repository is news.
            return FieldItems.isImage(field)
                    && after.contains(String.valueOf(shape.after()))
                    && directory(after).equals(directory(String.valueOf(field.before())));
        }
        String fields = switch (shape.subject()) {
            case "members" -> "replicas";
            case "memory" -> "resources\\.\\w+\\.memory";
            case "CPU" -> "resources\\.requests\\.cpu";
            case "storage" -> "volumeClaimTemplates.*\\.storage";
            case "StorageClass" -> "volumeClaimTemplates.*\\.storageClassName";
            default -> "";
        };
        return field.subject().matches(fields)
                && (shape.kind() == Kind.STACK
                        || shape.text().contains("autoscaled")
                        || after.equals(shape.after())
                        || fields.startsWith("volume"));
    }

    private static String directory(String image) {
        return image.substring(0, image.lastIndexOf('/') + 1);
    }

    private static boolean coversCall(SummaryItem shape, SummaryItem call) {
        String text = call.subject();
        if (shape.kind() == Kind.VERSION) {
            // The field shows what else changes in the image's name.
            return text.startsWith(".image(") && !text.contains(", ");
        }
        return switch (shape.subject()) {
            case "security" -> text.startsWith(".secure(");
            case "members" ->
                shape.kind() == Kind.STACK ? text.equals(".stopped()") : sets("replicas", "", shape, call);
            case "memory", "storage" -> sets(shape.subject(), "\"", shape, call);
            case "CPU" -> sets("cpu", "\"", shape, call);
            default -> false;
        };
    }

    /** Returns whether the call has one argument, with the values of the shape. */
    private static boolean sets(String method, String quote, SummaryItem shape, SummaryItem call) {
        String before = quote + shape.before() + quote;
        String after = quote + shape.after() + quote;
        String argument = call.before() == null ? after : call.after() == null ? before : "...";
        return call.subject().equals("." + method + "(" + argument + ")")
                && (!argument.equals("...") || (before.equals(call.before()) && after.equals(call.after())));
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

    private static void addFeatures(StackVersion old, StackVersion now, boolean hasCalls, List<SummaryItem> items) {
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
        for (String feature : Groups.union(has, had)) {
            if (had.contains(feature) != has.contains(feature)) {
                items.add(SummaryItem.thing(
                                Kind.FEATURE,
                                feature,
                                had.contains(feature) ? "" : null,
                                has.contains(feature) ? "" : null)
                        .derivedIf(hasCalls));
            }
        }
    }

    private static String orNone(String value) {
        return value.isEmpty() ? "none" : value;
    }
}
