package dev.statefulstack.adopt;

import dev.statefulstack.check.Severity;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Names;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.system.SystemSpec;
import dev.statefulstack.tree.MapNode;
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
 * How {@code import} finds the options of a system's stack in manifests that run already. Each system with a stack has its
 * own, in its package.
 *
 * @param <S> the stack
 */
public abstract class ImportBase<S extends StackBase<S>> {
    private static final Pattern HEAP = Pattern.compile("(?:^|-Xmx)([0-9]+)([kKmMgG])");

    private final SystemSpec servers;
    private final Function<String, S> stack;
    private final @Nullable BiFunction<S, BitnamiRelease, S> takesOver;
    private final Pattern ofChart;
    private final List<Word> words;

    /**
     * Describes the stack.
     *
     * @param servers that it is of
     * @param stack makes one with a name
     * @param takesOver makes it go on with a release of Bitnami's chart; null where it cannot
     * @param ofChart variables that the templates of Bitnami's chart set, besides those that all its charts do
     * @param words options that stand for a variable or a flag
     */
    protected ImportBase(
            SystemSpec servers,
            Function<String, S> stack,
            @Nullable BiFunction<S, BitnamiRelease, S> takesOver,
            String ofChart,
            Word... words) {
        this.servers = servers;
        this.stack = stack;
        this.takesOver = takesOver;
        this.ofChart = Pattern.compile("(BITNAMI|MY|POD|ALLOW|JMX)_.*|" + ofChart);
        this.words = List.of(words);
    }

    /** Describes a stack that begins with new volumes. */
    protected ImportBase(SystemSpec servers, Function<String, S> stack, Word... words) {
        this(servers, stack, null, "", words);
    }

    /** Whether the stack has a place for the servers of a release. */
    boolean canTakeOver() {
        return takesOver != null;
    }

    /**
     * A variable or flag that an option of the stack stands for.
     *
     * @param ofChart the value that needs no call with Bitnami's chart: the stack of a release has it too, or knows better
     */
    public record Word(String name, String ofChart, Option option) {
        /** The option with the variable's value. */
        public static Word of(String name, String option) {
            return new Word(name, "", (member, calls, value) -> calls.add(option, value));
        }

        /** An option without a value. */
        public static Word plain(String name, String option) {
            return new Word(name, "", (member, calls, value) -> calls.add(option));
        }

        /** An option with a number. */
        public static Word number(String name, String option) {
            return new Word(
                    name,
                    "",
                    (member, calls, value) ->
                            calls.add(option, Names.isDecimal(value, 9) ? Integer.valueOf(value) : value));
        }

        /** The option {@code heap}, for a size alone or among options of the JVM. */
        public static Word heap(String name) {
            return new Word(name, "", (member, calls, value) -> {
                Matcher heap = HEAP.matcher(value);
                if (heap.find()) {
                    calls.add("heap", heap.group(1) + heap.group(2).toUpperCase(Locale.ROOT) + "i");
                }
            });
        }

        /** The official image reads the variable under another name. */
        public static Word env(String name, String official) {
            return new Word(name, "", (member, calls, value) -> calls.add("env", official, value));
        }

        /** With the value that needs no call with Bitnami's chart. */
        public Word inChart(String value) {
            return new Word(name, value, option);
        }
    }

    /** Adds the call, and says what it cannot say. */
    @FunctionalInterface
    public interface Option {
        void say(Member member, Calls calls, String value);
    }

    // ---- what systems say

    /** The labels by which charts call the system. */
    protected List<String> labels() {
        return List.of(servers.name());
    }

    /** The script's calls for all sets of a cluster. */
    protected Calls calls(List<Member> sets, Input input) {
        return new KnownCluster<>(this, sets).calls(input);
    }

    /** Whether all its stacks start the server by the same command. Then another one shows that {@code of} described it. */
    protected boolean hasOneCommand() {
        return false;
    }

    /** Whether the stack can stand for a set with one of its images. */
    protected boolean fits(Member member) {
        return true;
    }

    /** The version of the stack's image that goes on with the data of a release. */
    protected String version(Member release) {
        return release.version();
    }

    /** Whether the set is the cluster's first one, whatever it is called. */
    protected boolean isFirst(Member member) {
        return false;
    }

    /** The stack with those sets beside the first one that change what its members say. */
    protected S beside(S first, KnownCluster<S> cluster) {
        return first;
    }

    /** Adds calls for a set beside the first one. */
    protected void part(KnownCluster<S> cluster, Member part, Calls calls) {
        calls.note("the set " + part.set().name() + ": the stack has none like it, so keep its YAML");
    }

    /** Whether options say of which type the Services are. */
    protected boolean saysTypes() {
        return false;
    }

    /** Whether the stack has a container of its own for this one. */
    protected boolean hasOwn(String container) {
        return false;
    }

    /** The line of the system's own configuration that a variable stands for; null for none. */
    protected @Nullable String line(String variable, boolean ofRelease) {
        return null;
    }

    /** Whether the stack computes the line. */
    protected boolean isComputed(String line) {
        return false;
    }

    /** The variable that the official image reads in place of a flag; empty for none. */
    protected String variable(String flag) {
        return "";
    }

    /** Lines of the system's own configuration that a release has in another object. */
    protected Map<String, String> linesOfRelease(Member member, Member usual, Input input, Calls calls) {
        return Collections.emptyMap();
    }

    /** Adds the call for a variable that takes its value from a Secret; false where there is no option for it. */
    protected boolean secret(String variable, MapNode source, Calls calls) {
        return false;
    }

    /** Adds what neither variables nor flags say, such as certificates. */
    protected void more(Member member, Map<String, String> lines, Input input, Calls calls) {}

    /** Says what to do about settings that the stack has its own of. */
    protected void others(Set<String> settings, Calls calls) {}

    // ---- what import asks

    String name() {
        return servers.name();
    }

    boolean knows(List<Member> sets) {
        return fits(sets.get(0)) && new KnownCluster<>(this, sets).fits();
    }

    boolean runs(Workload set) {
        return servers.changes().owns(set);
    }

    @Nullable
    Word word(String name) {
        for (Word word : words) {
            if (word.name().equals(name)) {
                return word;
            }
        }
        return null;
    }

    boolean isOfChart(String variable) {
        return ofChart.matcher(variable).matches();
    }

    /** The stack where nobody says anything. A release's own name changes no setting, and may be missing here. */
    S empty(String name, boolean ofRelease) {
        S empty = stack.apply(name);
        return ofRelease && takesOver != null
                ? takesOver.apply(empty.image(made(empty).text("image")), BitnamiRelease.named(name))
                : empty;
    }

    /** Whether the stack has no place for the image, whatever else is said. */
    boolean refuses(String image) {
        return errors(stack.apply("a").image(image)) > errors(stack.apply("a"));
    }

    /** Whether the stack refuses the variable with every value, since it says the same itself. */
    boolean hasOwnOf(Member member, String variable, String value) {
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

    /** What the stack makes where only its size is said. For a release it has defaults of its own. */
    Member usual(KnownCluster<S> cluster) {
        Member main = cluster.main();
        S usual = beside(empty(cluster.name(), main.isBitnami()).image(cluster.image()), cluster);
        usual = main.set().namespace().isEmpty()
                ? usual
                : usual.namespace(main.set().namespace());
        usual = main.memory().isEmpty() ? usual : usual.memory(main.memory());
        usual = main.storage().isEmpty() ? usual : usual.storage(main.storage());
        try {
            return made(usual.replicas(main.replicas()));
        } catch (InvalidStackException unusable) {
            // What is wrong with it the user learns from the printed stack.
            return made(empty(cluster.name(), main.isBitnami()));
        }
    }

    static Member made(StackBase<?> stack) {
        List<Workload> made = Workload.statefulSetsIn(
                Lint.of().text("usual", stack.yaml()).run().documents());
        return Member.of(made.get(made.size() - 1), List.of());
    }
}
