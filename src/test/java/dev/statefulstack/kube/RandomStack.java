package dev.statefulstack.kube;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.WorkerBase;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stack of any system with any options, the same for the same seed.
 *
 * <p>It grows call by call. Where a call is an error, the calls that the error asks for are added; where that does not
 * help, the call is taken back. So nearly all stacks can be written, without a word here about what goes together.
 */
record RandomStack(StackBase<?> stack, List<Call> calls, List<Finding> errors) {
    private static final int MOST_CALLS = 16;

    /** An image, a port and a user are what some systems ask for; each may need another attempt. */
    private static final int ATTEMPTS = 12;

    private static final Pattern CALL = Pattern.compile("\\.([a-zA-Z]+)\\(");

    static RandomStack of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        RandomCalls calls = new RandomCalls(random);
        return of(calls.any(systems()), random, calls);
    }

    /** One of the system that begins with the method. */
    static RandomStack of(Method system, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return of(system, random, new RandomCalls(random));
    }

    private static RandomStack of(Method system, SplittableRandom random, RandomCalls calls) {
        Call begin = calls.call(system);
        RandomStack stack = of((StackBase<?>) begin.on(null), List.of(begin)).mended(calls);
        for (int count = random.nextInt(MOST_CALLS); count > 0 && stack.isEmitted(); count--) {
            RandomStack changed = stack.then(calls.any(random.nextBoolean() ? stack.own() : stack.options()), calls)
                    .mended(calls);
            stack = changed.isEmitted() ? changed : stack;
        }
        return stack;
    }

    private static RandomStack of(StackBase<?> stack, List<Call> calls) {
        return new RandomStack(
                stack,
                calls,
                stack.findings().stream()
                        .filter(finding -> finding.severity() == Severity.ERROR)
                        .toList());
    }

    /** The methods that stacks begin with. */
    static List<Method> systems() {
        return Arrays.stream(StatefulStack.class.getMethods())
                .filter(method -> StackBase.class.isAssignableFrom(method.getReturnType()))
                // Workers need an environment.
                .filter(method -> !WorkerBase.class.isAssignableFrom(method.getReturnType()))
                .sorted(Comparator.comparing(Method::toString))
                .toList();
    }

    private List<Method> options() {
        return RandomCalls.fluent(stack.getClass());
    }

    /** The options that not every system has, which would be rare among the others; all where there are none. */
    private List<Method> own() {
        List<Method> own = options().stream()
                .filter(option -> option.getDeclaringClass() != StackBase.class)
                .toList();
        return own.isEmpty() ? options() : own;
    }

    /** With one more call: the method, or an option that takes what the method belongs to. Chance alone needs long for rare ones. */
    RandomStack towards(Method wanted, long seed) {
        RandomCalls random = new RandomCalls(new SplittableRandom(seed));
        List<Method> ways = options().stream()
                .filter(option -> option.equals(wanted)
                        || Arrays.toString(option.getGenericParameterTypes())
                                .contains(wanted.getDeclaringClass().getName()))
                .toList();
        if (ways.isEmpty() || !isEmitted()) {
            return this;
        }
        Method way = random.any(ways);
        if (way.equals(wanted)) {
            return then(way, random).mended(random);
        }
        // Drawing a call costs far less than generating its stack, and further arguments may not fit the system.
        return Stream.generate(() -> random.call(way))
                .limit(50)
                .filter(call -> call.methods().anyMatch(wanted::equals))
                .min(Comparator.comparingLong(call -> call.methods().count()))
                .map(call -> then(call).mended(random))
                .orElse(this);
    }

    /** Whether it can be written. */
    boolean isEmitted() {
        return errors.isEmpty();
    }

    /** The oldest that it is for. */
    KubernetesVersion kubernetesVersion() {
        String version = "1.28";
        for (Call call : calls) {
            if (call.method().getName().equals("kubernetesVersion")) {
                version = (String) call.arguments().getFirst().value();
            }
        }
        return Objects.requireNonNull(KubernetesVersion.parse(version));
    }

    private RandomStack then(Method option, RandomCalls random) {
        return then(namesAnObject(option) ? edit(option, random) : random.call(option));
    }

    private RandomStack then(Call call) {
        List<Call> more = new ArrayList<>(calls);
        more.add(call);
        return of((StackBase<?>) call.on(stack), more);
    }

    private static boolean namesAnObject(Method option) {
        return List.of(option.getParameterTypes()).contains(Class.class);
    }

    /** Returns a call of {@code edit} or {@code withoutEdit} for one of the stack's objects. */
    private Call edit(Method method, RandomCalls random) {
        HasMetadata object = random.any(stack.resources());
        String type = object.getClass().getSimpleName();
        HarmlessEdit edit = random.any(Arrays.stream(HarmlessEdit.values())
                .filter(harmless -> harmless.fits(object))
                .toList());
        String name = object.getMetadata().getName();
        return new Call(
                method,
                List.of(
                                new Call.Argument(object.getClass(), type + ".class"),
                                new Call.Argument(name, '"' + name + '"'),
                                new Call.Argument(edit, "HarmlessEdit." + edit))
                        .subList(0, method.getParameterCount()));
    }

    /** With the calls that errors ask for. */
    private RandomStack mended(RandomCalls random) {
        RandomStack mended = this;
        for (int attempts = 0; attempts < ATTEMPTS && !mended.isEmitted(); attempts++) {
            List<Method> advised = mended.advised();
            if (advised.isEmpty()) {
                return mended;
            }
            RandomStack changed = mended.then(random.any(advised), random);
            if (changed.errors.size() <= mended.errors.size()) {
                mended = changed;
            }
        }
        return mended;
    }

    private List<Method> advised() {
        List<String> names = new ArrayList<>();
        for (Finding error : errors) {
            Matcher call = CALL.matcher(error.fix());
            while (call.find()) {
                names.add(call.group(1));
            }
        }
        return options().stream()
                .filter(option -> names.contains(option.getName()) && !namesAnObject(option))
                .toList();
    }

    /** The Java that makes it. */
    @Override
    public String toString() {
        return calls.stream().map(Call::toString).collect(Collectors.joining("\n    ."));
    }
}
