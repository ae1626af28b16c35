package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.stack.StackBase;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What stacks of all systems write, with any options and some edits, is what the API server takes. */
class RandomStacksTest {
    /** Pass another seed to explore other stacks. */
    private static final long SEED = Long.getLong("stacks.seed", 1);

    private static final int COUNT = Integer.getInteger("stacks.count", 300);

    /** More say the same again. */
    private static final int MOST_FAILURES = 5;

    /** Left out are the ways to a {@link ClientView}: stacks give it, and the address of any port is a text. */
    private static final Pattern OURS = Pattern.compile("dev\\.statefulstack\\.[a-zA-Z.$]+");

    /** So many stacks have every option several times. */
    private static final int MOST_SEEDS = 3000;

    /** The version of {@link ApiServer#OLDEST}. */
    private static final KubernetesVersion OLDEST = new KubernetesVersion(29);

    @Test
    @NeedsApiServer
    void whatAStackWritesIsTaken() {
        checkStacks(ApiServer.NEWEST);
    }

    @Test
    @Tag("extended")
    void theOldestVersionAcceptsWhatAStackWrites() {
        checkStacks(ApiServer.OLDEST);
    }

    private static void checkStacks(ApiServer server) {
        List<String> failures = new ArrayList<>();
        int emitted = 0;
        for (long seed = SEED; seed < SEED + COUNT && failures.size() < MOST_FAILURES; seed++) {
            RandomStack stack = RandomStack.of(seed);
            if (stack.isEmitted()) {
                emitted++;
                List<String> refusals = refusals(server, stack);
                if (!refusals.isEmpty()) {
                    failures.add("mvn test -Dtest=RandomStacksTest -Dstacks.count=1 -Dstacks.seed=" + seed
                            + (server == ApiServer.OLDEST ? " -Dleft.out=none\n" : "\n")
                            + stack + "\n" + String.join("\n", refusals));
                }
            }
        }
        assertThat(failures).as("refused stacks").isEmpty();
        assertThat(emitted).as("stacks without an error, of " + COUNT).isGreaterThan(COUNT / 2);
    }

    @Test
    @Tag("exhaustive")
    void everyOptionIsInAStackThatIsWritten() throws ClassNotFoundException {
        Map<Method, Set<Method>> bySystem = new LinkedHashMap<>();
        Set<Method> missing = new LinkedHashSet<>();
        for (Method system : RandomStack.systems()) {
            bySystem.put(system, options(system));
            missing.addAll(bySystem.get(system));
        }
        // The systems take turns, because some refuse a shared option, such as storage or a grant by prefix.
        for (long seed = 0; seed < MOST_SEEDS && !missing.isEmpty(); seed++) {
            for (var system : bySystem.entrySet()) {
                system.getValue().retainAll(missing);
                if (!system.getValue().isEmpty()) {
                    tryOptions(RandomStack.of(system.getKey(), seed), system.getValue(), seed, missing);
                }
            }
        }
        assertThat(missing)
                .as("options that no random stack has; say in arguments.yaml what fits their parameters")
                .isEmpty();
    }

    private static void tryOptions(RandomStack begun, Set<Method> options, long seed, Set<Method> missing) {
        for (Method option : options) {
            RandomStack stack = missing.contains(option) ? begun.towards(option, seed) : begun;
            if (stack.isEmitted()) {
                stack.calls().stream().flatMap(Call::methods).forEach(missing::remove);
            }
        }
    }

    /** Every method that describes a stack of the system, or something that is given to one. */
    private static Set<Method> options(Method system) throws ClassNotFoundException {
        Set<Method> options = new LinkedHashSet<>();
        Deque<Method> unseen = new ArrayDeque<>(List.of(system));
        while (!unseen.isEmpty()) {
            Method method = unseen.remove();
            if (options.add(method)) {
                Matcher types =
                        OURS.matcher(method.getReturnType() + Arrays.toString(method.getGenericParameterTypes()));
                while (types.find()) {
                    Class<?> type = Class.forName(types.group());
                    if (type != ClientView.class && !type.isEnum()) {
                        unseen.addAll(RandomCalls.fluent(type));
                        unseen.addAll(StackBase.class.isAssignableFrom(type) ? List.of() : RandomCalls.factories(type));
                    }
                }
            }
        }
        return options;
    }

    private static List<String> refusals(ApiServer server, RandomStack random) {
        if (server == ApiServer.OLDEST
                && random.kubernetesVersion().isAtLeast(new KubernetesVersion(OLDEST.minor() + 1))) {
            return List.of();
        }
        String yaml = random.stack().yaml();
        List<String> refusals = new ArrayList<>(Refusals.of(server, yaml));
        // These API servers have only IPv4 addresses for Services.
        refusals.removeIf(refusal -> refusal.contains("\"IPv6\": not configured on this cluster"));
        return List.copyOf(refusals);
    }
}
