package dev.statefulstack.internal.ops.live;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Sha256;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is unfinished in one stack. It is a ConfigMap without the stack's labels, so that no tool prunes it, and exists only until the
 * operation has finished or was abandoned.
 *
 * <p>Each command has a section, whose keys start with its name. A record has several sections if one operation is a part of another,
 * such as the replacement of a member while {@code apply} moves the volumes.
 *
 * @param data the keys of all sections
 * @param sources the ConfigMaps that it was read from
 */
public record OperationRecord(StackName stack, Map<String, String> data, List<String> sources) {
    public static final String FORMAT = "1";
    public static final String PREFIX = "statefulstack-operation-";
    public static final String LABEL = Labels.PREFIX + "operation";

    /** The key for what the operation is to reach, in words. */
    public static final String TARGET = "target";

    /** The key for where it is, in words. */
    public static final String PHASE = "phase";

    /** The key that is {@code true} until the point of no return of an {@code apply}. */
    public static final String ABANDONABLE = "abandonable";

    /** The key for the command's arguments, one on each line. */
    public static final String ARGUMENTS = "arguments";

    /** The key of {@code replace} with the pod on one line, then a line for each old PVC with its UID and its PersistentVolume. */
    public static final String MEMBER = "member";

    /** The sections, the outermost operation first. */
    public enum Section {
        APPLY(""),
        ROTATE("the spare credential"),
        REPLACE("the retained PVs"),
        REBALANCE("throttles and temporary topic settings"),
        RESTART("");

        private final String cleanup;

        Section(String cleanup) {
            this.cleanup = cleanup;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static OperationRecord empty(StackName stack) {
        return new OperationRecord(stack, Collections.emptyMap(), List.of());
    }

    /** Returns the name of a stack's ConfigMap and Secret. A third-party instance label may be no valid name. */
    public static String name(StackName stack) {
        String name = PREFIX + stack.name();
        return Names.isSubdomain(name) ? name : PREFIX + HexFormat.of().formatHex(Sha256.of(name), 0, 8);
    }

    /** Returns the keys of a section, without its name. */
    public Map<String, String> section(Section section) {
        String prefix = section + ".";
        Map<String, String> found = new TreeMap<>();
        data.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }

    public boolean has(Section section) {
        return !section(section).isEmpty();
    }

    /** Returns an empty string for a missing key. */
    public String get(Section section, String key) {
        return data.getOrDefault(section + "." + key, "");
    }

    /** Returns a copy in which the section has only these keys. */
    public OperationRecord with(Section section, Map<String, String> keys) {
        Map<String, String> changed = new TreeMap<>(data);
        changed.keySet().removeIf(key -> key.startsWith(section + "."));
        keys.forEach((key, value) -> changed.put(section + "." + key, value));
        return new OperationRecord(stack, changed, sources);
    }

    /** Returns the outermost operation; empty if nothing is unfinished. */
    public Optional<Section> operation() {
        return Stream.of(Section.values()).filter(this::has).findFirst();
    }

    /** Returns the pod whose replacement is unfinished; empty for none. */
    public String replacedPod() {
        return get(Section.REPLACE, MEMBER).lines().findFirst().orElse("");
    }

    /** Returns what the end of the operation removes; empty for nothing. */
    public String cleanup() {
        return Stream.of(Section.values())
                .filter(section -> has(section) && !section.cleanup.isEmpty())
                .map(section -> section.cleanup)
                .collect(Collectors.joining(", "));
    }

    /** Describes the unfinished operation in one line. */
    public String problem() {
        Section section = operation().orElseThrow();
        String subject = switch (section) {
            case APPLY -> "an apply of " + stack;
            case ROTATE -> "a rotation in " + stack;
            case REPLACE -> "the replacement of " + replacedPod();
            case REBALANCE, RESTART -> "a " + section + " of " + stack;
        };
        String details = Stream.of(
                        get(section, TARGET),
                        get(section, PHASE),
                        get(section, ABANDONABLE).equals("false") ? "past the point of no return" : "",
                        cleanup().isEmpty() ? "" : "to clean up: " + cleanup())
                .filter(detail -> !detail.isEmpty())
                .collect(Collectors.joining("; "));
        return Printable.line(subject + " has not finished" + (details.isEmpty() ? "" : " (" + details + ")"));
    }

    /** Returns the problem and its fix, in two lines. */
    public String report() {
        return problem() + "\n  fix: " + fix() + "\n";
    }

    /** Whether an unfinished {@code apply} is past its point of no return. */
    public boolean isCommitted() {
        return get(Section.APPLY, ABANDONABLE).equals("false");
    }

    /** Returns the advice that ends the operation. */
    public String fix() {
        Section section = operation().orElseThrow();
        List<String> arguments = get(section, ARGUMENTS).lines().toList();
        String rest = arguments.isEmpty() ? "" : " " + KubectlText.line(arguments);
        return switch (section) {
            case APPLY ->
                "run statefulstack apply" + rest + " with the same manifests"
                        + (get(section, ABANDONABLE).equals("true")
                                ? ", or apply the former manifests to abandon it"
                                : "");
            case ROTATE -> "run statefulstack secrets --rotate" + rest + " with the manifests that the cluster runs";
            case REPLACE ->
                "run " + KubectlText.statefulstack(stack.namespace(), "replace", replacedPod())
                        + " --finish --delete-data";
            case REBALANCE, RESTART ->
                "run " + KubectlText.statefulstack(stack.namespace(), section.toString(), stack.name()) + rest;
        };
    }
}
