package dev.statefulstack.internal.importer;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.StackBase;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Derives the options of a system's stack from existing manifests, for {@code import}. Each system with a stack has a
 * subclass in its package.
 *
 * @param <S> the stack
 */
public abstract class ImportBase<S extends StackBase<S>> {
    private static final Pattern HEAP = Pattern.compile("(?:^|-Xmx)([0-9]+)([kKmMgG])");

    private final SystemSpec servers;
    private final Function<String, S> stack;
    private final BiFunction<S, BitnamiRelease, S> takesOver;
    private final Pattern ofChart;
    private final List<OptionMapping> mappings;

    /**
     * Describes the stack.
     *
     * @param servers the system
     * @param stack creates a stack from a name
     * @param takesOver makes the stack take over a Bitnami release
     * @param ofChart a pattern of the variables that this Bitnami chart sets, besides those common to all Bitnami charts
     * @param words the variables and flags that map to options
     */
    protected ImportBase(
            SystemSpec servers,
            Function<String, S> stack,
            BiFunction<S, BitnamiRelease, S> takesOver,
            String ofChart,
            OptionMapping... words) {
        this.servers = servers;
        this.stack = stack;
        this.takesOver = takesOver;
        this.ofChart = Pattern.compile("(BITNAMI|MY|POD|ALLOW|JMX)_.*|" + ofChart);
        this.mappings = List.of(words);
    }

    /**
     * Maps an environment variable or flag to an option of the stack.
     *
     * @param ofChart the Bitnami chart's default, which needs no call: the stack has the same default, or a better one
     */
    public record OptionMapping(String name, String ofChart, Option option) {
        /** The option with the variable's value. */
        public static OptionMapping of(String name, String option) {
            return new OptionMapping(name, "", (member, calls, value) -> calls.add(option, value));
        }

        /** An option without a value. */
        public static OptionMapping plain(String name, String option) {
            return new OptionMapping(name, "", (member, calls, value) -> calls.add(option));
        }

        /** An option with a number. */
        public static OptionMapping number(String name, String option) {
            return new OptionMapping(
                    name,
                    "",
                    (member, calls, value) ->
                            calls.add(option, Names.isDecimal(value, 9) ? Integer.valueOf(value) : value));
        }

        /** The option {@code heap}, from a plain size or from {@code -Xmx} in JVM options. */
        public static OptionMapping heap(String name) {
            return new OptionMapping(name, "", (member, calls, value) -> {
                Matcher heap = HEAP.matcher(value);
                if (heap.find()) {
                    calls.add("heap", heap.group(1) + heap.group(2).toUpperCase(Locale.ROOT) + "i");
                }
            });
        }

        /** The official image reads the variable under another name. */
        public static OptionMapping env(String name, String official) {
            return new OptionMapping(name, "", (member, calls, value) -> calls.add("env", official, value));
        }

        /** Sets the Bitnami chart's default, which needs no call. */
        public OptionMapping inChart(String value) {
            return new OptionMapping(name, value, option);
        }
    }

    /** Adds the call, and notes what it cannot convert. */
    @FunctionalInterface
    public interface Option {
        void addCall(ImportedMember member, Calls calls, String value);
    }

    // ---- overridden by systems
    /** The system's values of {@code app.kubernetes.io/name} in charts. */
    protected List<String> labels() {
        return List.of(servers.name());
    }

    /** Returns the calls for all StatefulSets of a cluster. */
    protected Calls calls(List<ImportedMember> sets, Input input) {
        return new KnownCluster<>(this, sets).calls(input);
    }

    /** Whether the system's stacks always use the same command. If so, a different command indicates a custom stack. */
    protected boolean hasOneCommand() {
        return false;
    }

    /** Whether the stack can replace this StatefulSet, which runs one of the system's images. */
    protected boolean fits(ImportedMember member) {
        return true;
    }

    /** Returns the official image that can reuse the release's data. */
    protected String image(ImportedMember release, ImageReference latest) {
        // Keeps the tag's prefix and suffix: v3.6.4, 4.3.2-management.
        return latest.repository() + ":"
                + String.valueOf(latest.tag()).replace(String.valueOf(latest.version()), release.version());
    }

    /** Whether this is the cluster's main StatefulSet, regardless of its name. */
    protected boolean isFirst(ImportedMember member) {
        return false;
    }

    /** Adds to the stack the other StatefulSets that affect the main one's settings. */
    protected S beside(S first, KnownCluster<S> cluster) {
        return first;
    }

    /** Adds calls for a StatefulSet other than the main one. */
    protected void part(KnownCluster<S> cluster, ImportedMember part, Calls calls) {
        calls.note("the StatefulSet " + part.set().name() + ": the stack has no equivalent, so keep its YAML");
    }

    /** Whether the importer converts Service types to options. */
    protected boolean convertsServiceTypes() {
        return false;
    }

    /** Whether the stack generates a replacement for this container. */
    protected boolean replacesContainer(String container) {
        return false;
    }

    /** The configuration key that an environment variable maps to, or null. */
    protected @Nullable String line(String variable, boolean ofRelease) {
        return null;
    }

    /** Returns the argument of {@code config} with which the server gets what it gets from this text of a variable. */
    protected String configValue(String text) {
        return EnvReferences.unescape(text);
    }

    /** Whether the stack computes this configuration key. */
    protected boolean isComputed(String line) {
        return false;
    }

    /** The variable that the official image reads in place of a flag; empty for none. */
    protected String variable(String flag) {
        return "";
    }

    /** The settings that a release stores in another object, such as a ConfigMap. */
    protected Map<String, String> linesOfRelease(
            ImportedMember member, ImportedMember usual, Input input, Calls calls) {
        return Collections.emptyMap();
    }

    /** Adds the call for a variable that takes its value from a Secret; false where there is no option for it. */
    protected boolean secret(String variable, MapNode source, Calls calls) {
        return false;
    }

    /** Adds calls for what is not in variables or flags, such as certificates. */
    protected void addExtraCalls(ImportedMember member, Map<String, String> lines, Input input, Calls calls) {}

    /** Adds notes on settings that the stack manages. */
    protected void others(Set<String> settings, Calls calls) {}

    // ---- called by import

    String name() {
        return servers.name();
    }

    boolean supports(List<ImportedMember> sets) {
        return fits(sets.getFirst()) && new KnownCluster<>(this, sets).fits();
    }

    boolean runs(Workload set) {
        return servers.owns(set);
    }

    @Nullable
    OptionMapping mapping(String name) {
        for (OptionMapping word : mappings) {
            if (word.name().equals(name)) {
                return word;
            }
        }
        return null;
    }

    boolean isOfChart(String variable) {
        return ofChart.matcher(variable).matches();
    }

    /** Returns the stack with default options. The release name affects no setting, so a placeholder is enough. */
    S empty(String name, boolean ofRelease) {
        S empty = stack.apply(name);
        return ofRelease
                ? takesOver.apply(empty.image(generated(empty).text("image")), BitnamiRelease.named(name))
                : empty;
    }

    /** Whether the stack rejects the image, regardless of other options. */
    boolean refuses(String image) {
        return errors(stack.apply("a").image(image)) > errors(stack.apply("a"));
    }

    /** Whether the stack manages the variable, and so rejects every value for it. */
    boolean managesVariable(ImportedMember member, String variable, String value) {
        S empty = stack.apply("a");
        S same = member.isBitnami() ? empty : empty.image(member.text("image"));
        long errors = errors(same);
        return errors(same.env(variable, "1")) > errors && errors(same.env(variable, value)) > errors;
    }

    private static long errors(StackBase<?> stack) {
        return stack.findings().stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .count();
    }

    /** Returns what the stack generates when only its size is set. A takeover has different defaults. */
    ImportedMember defaults(KnownCluster<S> cluster) {
        ImportedMember main = cluster.main();
        S usual = beside(empty(cluster.name(), main.isBitnami()).image(cluster.image()), cluster);
        usual = main.set().namespace().isEmpty()
                ? usual
                : usual.namespace(main.set().namespace());
        usual = main.memory().isEmpty() ? usual : usual.memory(main.memory());
        usual = main.storage().isEmpty() ? usual : usual.storage(main.storage());
        try {
            return generated(usual.replicas(main.replicas()));
        } catch (InvalidStackException unusable) {
            // The user sees these errors when running the printed script.
            return generated(empty(cluster.name(), main.isBitnami()));
        }
    }

    static ImportedMember generated(StackBase<?> stack) {
        List<Workload> made = Workload.statefulSetsIn(
                Lint.of().text("usual", stack.yaml()).run().documents());
        return ImportedMember.of(made.getLast(), List.of());
    }
}
