package dev.statefulstack.change;

import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.plan.Labels;
import dev.statefulstack.plan.Quantities;
import dev.statefulstack.plan.SecureState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Names what differs between two versions of a stack that exists in both. */
final class StackDifferences {
    /** The fields that only hold others. */
    private static final List<String> PARENTS = List.of("spec", "template", "metadata", "containers", "initContainers");

    /** The key of a ConfigMap with the content that a stack declares. */
    private static final String DECLARED = "declared";

    private StackDifferences() {}

    static List<String> of(StackVersion old, StackVersion now, List<Verdict> verdicts) {
        Set<String> items = facts(old, now);
        // A stack derives many fields from one option, and they would hide it.
        if (items.isEmpty() || (!old.isGenerated() && !now.isGenerated())) {
            boolean namesFacts = !items.isEmpty();
            Set<String> others = new LinkedHashSet<>();
            verdicts.stream()
                    .map(verdict -> verdict.spot().object())
                    .distinct()
                    .forEach(pair -> others.addAll(objects(pair)));
            if (namesFacts) {
                others.removeAll(List.of("image", "replicas", "resources", "volumeClaimTemplates"));
            }
            items.addAll(others);
        }
        if (items.isEmpty()) {
            verdicts.forEach(verdict -> items.add(subject(verdict)));
        }
        return List.copyOf(items);
    }

    private static String subject(Verdict verdict) {
        if (verdict.spot().object().kind().equals("Job")) {
            return "Jobs";
        }
        return verdict.rule().equals(CommonRules.METADATA) ? "annotations" : verdict.id();
    }

    /** What a change does besides stopping the stack. The pods get it all at once when they start again. */
    static List<String> besidesStop(StackVersion old, StackVersion now, List<Verdict> verdicts) {
        Set<String> items = facts(old, now);
        if (items.isEmpty()) {
            verdicts.stream()
                    .map(verdict -> verdict.spot().object())
                    .distinct()
                    .filter(pair -> pair.isKept() && StackVersion.runsPods(pair.document()))
                    .flatMap(pair ->
                            Comparison.of(Objects.requireNonNull(pair.before()), pair.document()).found().stream())
                    .filter(difference -> difference.startsWith("spec", "template"))
                    .map(StackDifferences::field)
                    .filter(field -> !field.isEmpty())
                    .forEach(items::add);
        }
        return List.copyOf(items);
    }

    private static Set<String> facts(StackVersion old, StackVersion now) {
        Set<String> items = new LinkedHashSet<>();
        if (!old.isGenerated() && now.isGenerated()) {
            items.add("takes over the running servers");
        }
        if (old.pods() == 0 && now.pods() > 0) {
            items.add("starts " + now.size());
        } else if ((old.pods() != now.pods() || old.isAutoscaled() != now.isAutoscaled()) && now.pods() > 0) {
            items.add((old.isAutoscaled() ? "autoscaled" : old.pods()) + " -> " + now.size());
        }
        Product was = old.product();
        Product is = now.product();
        if (was != null && is != null && !was.equals(is)) {
            items.add(was.name() + " " + was.version() + " -> " + (is.name().equals(was.name()) ? "" : is.name() + " ")
                    + is.version());
        } else if (!old.image().equals(now.image())) {
            items.add(old.image() + " -> " + now.image());
        }
        String from = old.externalAddress();
        String to = now.externalAddress();
        if (!from.equals(to)) {
            items.add("external address " + (from.isEmpty() ? "none" : from) + " -> " + (to.isEmpty() ? "none" : to));
        }
        Map<String, Map<String, String>> before = old.amounts();
        now.amounts()
                .forEach((workload, amounts) -> amounts.forEach((name, amount) -> {
                    String former = before.getOrDefault(workload, amounts).getOrDefault(name, "");
                    if (!former.equals(amount) && !Quantities.isEqual(former, amount)) {
                        items.add(name + " " + (former.isEmpty() ? "none" : former) + " -> "
                                + (amount.isEmpty() ? "none" : amount));
                    }
                }));
        List<String> had = old.features();
        List<String> has = now.features();
        if (old.secureState() != now.secureState()) {
            items.add(
                    now.secureState() == SecureState.NONE
                            ? "removes .secure()"
                            : now.secureState().call());
            had.remove("TLS");
            has.remove("TLS");
        }
        has.stream().filter(feature -> !had.contains(feature)).forEach(feature -> items.add("adds " + feature));
        had.stream().filter(feature -> !has.contains(feature)).forEach(feature -> items.add("removes " + feature));
        return items;
    }

    /** The changed fields of a workload, or else the object. */
    private static List<String> objects(Pair pair) {
        Document before = pair.before();
        Document after = pair.after();
        if (pair.document().isGenerated() && pair.kind().matches("Job|CronJob")) {
            // They follow from the rest.
            return List.of();
        }
        if (before == null || after == null) {
            return List.of((before == null ? "adds " : "removes ") + pair.kind() + " " + pair.name());
        }
        List<String> declared = after.isGenerated() ? declared(before, after) : List.of();
        if (!declared.isEmpty()) {
            return declared;
        }
        List<Difference> differences =
                Comparison.of(DescriptionChange.aligned(before, after), after).found();
        if (differences.isEmpty()
                || StackVersion.runsPods(after)
                || differences.stream().allMatch(each -> each.startsWith("metadata") && !pair.isRenamed())) {
            return differences.stream()
                    .map(StackDifferences::field)
                    .filter(field -> !field.isEmpty())
                    .toList();
        }
        return List.of(
                after.isGenerated() && pair.kind().equals("ConfigMap")
                        ? "configuration"
                        : pair.kind() + " " + pair.name());
    }

    /** The file has a line for each item, which starts with its kind and its name: {@code topic orders}. */
    private static List<String> declared(Document before, Document after) {
        List<String> old = Nodes.text(before.root(), "data", DECLARED).lines().toList();
        List<String> now = Nodes.text(after.root(), "data", DECLARED).lines().toList();
        return Stream.concat(now.stream(), old.stream())
                .filter(line -> !(old.contains(line) && now.contains(line)))
                .map(line -> line.replaceFirst("^(\\S+ \\S+) .*", "$1"))
                .toList();
    }

    /** Names the options of a stack that set a field of its StatefulSet, or else the field. */
    static String option(Difference difference) {
        String field = field(difference);
        return switch (field.isEmpty() && difference.path().contains("configMap") ? "configuration" : field) {
            case "configuration" -> "the configuration (such as .config)";
            case "volumeClaimTemplates" -> ".storage";
            case "replicas" -> ".replicas";
            case "resources" -> ".cpu or .memory";
            case "" -> difference.path(0);
            default -> field;
        };
    }

    /** {@code readinessProbe}, or {@code env TZ}; empty for a field that only follows another. */
    private static String field(Difference difference) {
        List<String> path = difference.path();
        if (path.contains(Labels.CONFIG_CHECKSUM)) {
            return "configuration";
        }
        if (path.contains(Labels.VERSION)
                || (path.contains("volumes") && path.contains("configMap") && path.contains("name"))) {
            return "";
        }
        for (int i = 0; i < path.size(); i++) {
            String key = path.get(i);
            if (!PARENTS.contains(key) && !key.startsWith("[")) {
                String item = difference.segment(i + 1);
                return key.equals("env") && item.startsWith("[") ? "env " + item.substring(1, item.length() - 1) : key;
            }
        }
        return path.contains("initContainers") ? "initContainers" : "containers";
    }
}
