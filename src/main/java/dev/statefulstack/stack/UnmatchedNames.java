package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ImageLine;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.monitoring.Monitoring;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.text.values.Registries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds environment options that name a registry, an image or an alert that no stack uses, and adds the {@link UnusedEdits}.
 *
 * <p>Environments often share their options but not all their stacks, so a name has to match in only one of them.
 */
final class UnmatchedNames {
    /** A stack without errors, and the source location that added it. */
    record Subject(AnyStack stack, String line) {}

    private record Call(Setting<?> setting, String line) {
        Finding finding(String what, String fix) {
            return StackGroup.locate(setting.finding(ChecksBase.NO_EFFECT, "environment", what, fix), line);
        }
    }

    private final List<StackBase<?>> stacks = new ArrayList<>();
    private final Map<String, Call> hosts = new LinkedHashMap<>();
    private final Map<ImageLine, Call> images = new LinkedHashMap<>();
    private final Map<String, Call> alerts = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    private UnmatchedNames() {}

    static List<Finding> check(List<Subject> subjects) {
        UnmatchedNames names = new UnmatchedNames();
        for (Subject subject : subjects) {
            if (subject.stack() instanceof StackBase<?> ours) {
                names.add(ours, subject.line());
            }
        }
        names.registries();
        names.images();
        names.alerts();
        names.findings.addAll(UnusedEdits.check(subjects));
        return names.findings;
    }

    private void add(StackBase<?> stack, String line) {
        stacks.add(stack);
        Options options = stack.options();
        for (KeyValue allowed : options.values(CommonOptions.ALLOW)) {
            if (allowed.key().equals(ChecksBase.NO_EFFECT.id())) {
                return;
            }
        }
        for (Setting<KeyValue> registry : options.given(CommonOptions.SINGLE_REGISTRY)) {
            hosts.putIfAbsent(registry.get().key(), new Call(registry, line));
        }
        for (Setting<String> image : options.given(ImageList.OPTION)) {
            images.putIfAbsent(Objects.requireNonNull(ImageLine.parse(image.get())), new Call(image, line));
        }
        Settings settings = new Settings(options);
        Setting<?> monitoring = settings.monitoring();
        PrometheusSettings watcher = settings.prometheus();
        if (monitoring != null && watcher != null && monitoring.isShared()) {
            for (String alert : watcher.disabledAlerts()) {
                alerts.putIfAbsent(alert, new Call(monitoring, line));
            }
        }
    }

    private void registries() {
        Set<String> used = new TreeSet<>();
        // Each stack is generated again for this, so stop as soon as all hosts are accounted for.
        for (int i = 0; i < stacks.size() && !used.containsAll(hosts.keySet()); i++) {
            StackBase<?> stack = stacks.get(i);
            Registries registries = new Settings(stack.options()).target().registries();
            if (!registries.single().isEmpty()) {
                ImageList list = new ImageList(new Settings(stack.options()));
                for (String image : stack.declaredImages()) {
                    used.add(registries.keyOf(list.upstream(image)));
                }
            }
        }
        for (Map.Entry<String, Call> host : hosts.entrySet()) {
            if (!used.contains(host.getKey())) {
                findings.add(host.getValue()
                        .finding(
                                "no image of a stack comes from '" + host.getKey() + "'",
                                "use one of " + String.join(", ", used) + ", or remove the call; images in .with(...)"
                                        + " are never rewritten"));
            }
        }
    }

    private void images() {
        for (int i = 0; i < stacks.size() && !images.isEmpty(); i++) {
            ImageList list = new ImageList(new Settings(stacks.get(i).options()));
            stacks.get(i).declaredImages().forEach(list::pulled);
            images.keySet().removeAll(list.matched());
        }
        for (Call unused : images.values()) {
            findings.add(
                    unused.finding(
                            "the line applies to no image of a stack",
                            "correct or remove it: statefulstack images lists the names. A stack's own digest and the images in .with(...) stay as they are"));
        }
    }

    private void alerts() {
        Set<String> unmatched = new HashSet<>(alerts.keySet());
        Set<String> known = new TreeSet<>();
        for (int i = 0; i < stacks.size() && !unmatched.isEmpty(); i++) {
            StackBase<?> stack = stacks.get(i);
            Settings settings = new Settings(stack.options());
            PrometheusSettings watcher = settings.prometheus();
            if (watcher != null) {
                Monitoring monitoring = Monitored.monitoring(stack, stack.completeModel(settings), watcher, settings);
                unmatched.removeIf(monitoring::hasAlert);
                known.addAll(monitoring.alertNames());
            }
        }
        for (Map.Entry<String, Call> alert : alerts.entrySet()) {
            if (unmatched.contains(alert.getKey())) {
                String meant = Nearest.to(alert.getKey(), known);
                findings.add(alert.getValue()
                        .finding(
                                "no stack has the alert '" + alert.getKey() + "'",
                                meant.isEmpty()
                                        ? "use one of " + String.join(", ", known)
                                        : "did you mean " + meant + "?"));
            }
        }
    }
}
