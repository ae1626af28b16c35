package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.plan.checks.OptionCalls;
import dev.statefulstack.internal.plan.checks.OptionCalls.Call;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No call is dropped silently: two options give the same manifests in both orders, and these show both, or a finding names the loss.
 * {@code -Dseed} selects another sample.
 */
class OptionPairsTest {
    private static final long SEED = Long.getLong("seed", 1);

    private static final String ENVIRONMENT = "Environment.only(etcd)";
    private static final List<String> RECEIVERS = List.of(
            "etcd", "kafka", "db", "mq", "cache", "ring", "search", "zk", "connect", "own", "app", "grpc", ENVIRONMENT);

    /** The record of the calls shows a call even if it has no effect. */
    private static final Pattern RECORD = Pattern.compile("(?m)^( +)statefulstack\\.dev/calls:.*\n(\\1 .*\n)*+");

    /** Methods that set the same value, or add to the same ordered list: the manual says that their order matters. */
    private static final List<String> ONE_OPTION = List.of(
            "env.*",
            ".*NodeSpread",
            ".*ZoneSpread",
            ".*lientsFromAnywhere",
            "nodeSelector.*",
            "clusterId.*",
            "tls|clientTls",
            "tls|internalTls",
            "admin|adminPassword",
            "(icuL|l)ocale",
            "definitions.*RestoredFrom",
            "racks?|laterRack",
            "repairInterval|withoutRepairs",
            "beforeStart.*",
            "job.*",
            "secretF.*");

    private static OptionCalls table;
    private static final List<Pair> PAIRS = new ArrayList<>();
    private static final Map<String, Object> BASES = new HashMap<>();
    private static final Map<String, Outcome> OUTCOMES = new HashMap<>();

    /** @param source a stack or an environment with the prerequisites of both calls */
    private record Pair(String source, Call first, Call second) {
        Object base() {
            return BASES.computeIfAbsent(source, table::value);
        }

        Object with(String calls) {
            return table.apply(base(), calls);
        }

        String forward() {
            return first.text() + second.text();
        }

        String backward() {
            return second.text() + first.text();
        }

        Outcome outcome(String calls) {
            return OUTCOMES.computeIfAbsent(source + calls, missing -> Outcome.of(with(calls)));
        }
    }

    /** @param digest of the manifests; 0 after an error */
    private record Outcome(long digest, List<Finding> findings) {
        static Outcome of(Object value) {
            try {
                Manifests manifests = switch (value) {
                    case Environment environment -> environment.manifests();
                    case WorkerBase<?> worker ->
                        Environment.only((AnyStack) table.value("kafka"), worker)
                                .manifests();
                    default -> ((AnyStack) value).manifests();
                };
                String yaml = RECORD.matcher(manifests.yaml()).replaceAll("");
                return new Outcome(((long) yaml.length() << 32) + yaml.hashCode(), manifests.findings());
            } catch (InvalidStackException e) {
                return new Outcome(0, e.findings());
            }
        }

        boolean isRefused() {
            return digest == 0;
        }
    }

    @BeforeAll
    static void combine() throws IOException {
        table = new OptionCalls();
        for (String receiver : RECEIVERS) {
            List<Call> calls = callsOn(receiver);
            for (int i = 0; i < calls.size(); i++) {
                for (Call second : calls.subList(i + 1, calls.size())) {
                    Call first = calls.get(i);
                    // Two options that all systems share are combined only on the first receiver.
                    if ((first.receiver().equals(receiver) || second.receiver().equals(receiver))
                            && !areOneOption(first.method(), second.method())) {
                        PAIRS.add(new Pair(source(receiver, first, second), first, second));
                    }
                }
            }
        }
        Collections.shuffle(PAIRS, new Random(SEED));
    }

    /** Returns the receiver's own calls, and those of other rows whose methods it inherits. */
    private static List<Call> callsOn(String receiver) {
        Class<?> type = table.value(receiver).getClass();
        Set<String> inherited = new HashSet<>();
        Stream.of(type.getMethods())
                .filter(method ->
                        method.getDeclaringClass() != type && !method.getName().matches("image|edit|keepConfigMap"))
                // Every stack has the getter backup(), but not every one has the option.
                .filter(method -> method.getReturnType() != Optional.class)
                .map(Method::getName)
                .forEach(inherited::add);
        Map<String, Call> calls = new LinkedHashMap<>();
        table.all().stream()
                .filter(call -> call.receiver().equals(receiver))
                .forEach(call -> calls.putIfAbsent(call.text(), call));
        table.all().stream()
                .filter(call -> call.receiver().matches("etcd|db|kafka")
                        && inherited.contains(call.method())
                        && call.prerequisites().isEmpty()
                        && calls.values().stream()
                                .noneMatch(own -> own.receiver().equals(receiver)
                                        && own.method().equals(call.method())))
                .forEach(call -> calls.putIfAbsent(call.text(), call));
        return List.copyOf(calls.values());
    }

    private static boolean areOneOption(String first, String second) {
        return first.equals(second)
                || ONE_OPTION.stream().anyMatch(names -> first.matches(names) && second.matches(names));
    }

    private static String source(String receiver, Call first, Call second) {
        String one = first.prerequisites();
        String other = second.prerequisites();
        String both = one.startsWith(other) ? one : other.startsWith(one) ? other : one + other;
        return receiver + (receiver.equals("search") && both.isEmpty() ? ".secure()" : both);
    }

    /** Comparing options is far cheaper than generating, so this covers every pair. */
    @Test
    void pairsWhoseOptionsDependOnTheOrderAgreeOrGetAFinding() {
        assertThat(PAIRS).hasSizeGreaterThan(5000);
        assertThat(PAIRS.stream()
                        .filter(pair -> pair.base() instanceof StackBase
                                && !settings(pair.with(pair.forward())).equals(settings(pair.with(pair.backward()))))
                        .flatMap(pair -> silentLosses(pair, List.of(pair.forward(), pair.backward()))))
                .isEmpty();
    }

    private static Map<Option<?>, List<String>> settings(Object stack) {
        Map<Option<?>, List<String>> settings = new HashMap<>();
        for (Setting<?> call : ((StackBase<?>) stack).options().everything()) {
            settings.computeIfAbsent(call.key(), first -> new ArrayList<>())
                    .add(call.methodName() + call.arguments() + (call.value() instanceof String text ? text : ""));
        }
        return settings;
    }

    @Test
    void theManifestsShowBothCallsOrAFindingNamesTheLoss() {
        checkManifests(Samples.size(60, 500));
    }

    @Test
    @Tag("extended")
    void theManifestsOfManyPairsShowBothCalls() {
        checkManifests(3000);
    }

    private static void checkManifests(int count) {
        assertThat(PAIRS.stream()
                        .limit(Integer.getInteger("pairs", count))
                        .flatMap(pair -> silentLosses(
                                pair,
                                pair.base() instanceof StackBase
                                        ? List.of(pair.forward())
                                        : List.of(pair.forward(), pair.backward()))))
                .as("seed %d", SEED)
                .isEmpty();
    }

    private static Stream<String> silentLosses(Pair pair, List<String> orders) {
        List<String> losses = new ArrayList<>();
        Set<Long> unexplained = new HashSet<>();
        for (String order : orders) {
            Outcome both = pair.outcome(order);
            if (both.isRefused() || namesLoss(pair, both)) {
                continue;
            }
            unexplained.add(both.digest());
            for (Call call : List.of(pair.first(), pair.second())) {
                Call other = call.equals(pair.first()) ? pair.second() : pair.first();
                if (both.digest() == pair.outcome(other.text()).digest()
                        && pair.outcome(call.text()).digest()
                                != pair.outcome("").digest()
                        && !pair.outcome(call.text()).isRefused()
                        && !isImplied(call, other)) {
                    losses.add(pair.source() + order + " loses " + call.text());
                }
            }
        }
        if (unexplained.size() > 1) {
            losses.add(pair.source() + pair.forward() + " depends on the order");
        }
        return losses.stream();
    }

    /** Returns whether the other call does all that this one asks for, or overrides it as its documentation says. */
    private static boolean isImplied(Call call, Call other) {
        return switch (other.method()) {
            case "bare" ->
                call.method().matches("withoutNetworkPolicy|withoutDisruptionBudget|clientsFromAnywhere|insecure");
            case "withoutNetworkPolicy" -> call.method().matches("clientsFromAnywhere|insecure");
            // Either call waives the probe of NetworkPolicies.
            case "clientsFromAnywhere" -> call.method().equals("insecure");
            // The number then decides only whether the pods have a PodDisruptionBudget.
            case "autoscaled" -> call.method().equals("replicas");
            // These rows have the same class, and the default exporter.
            case "storageClass" -> call.method().equals("controllerStorageClass");
            case "monitoring" -> call.method().equals("metrics");
            case "bootstrapped" -> call.method().equals("initialReplicas");
            case "storage" -> call.method().equals("storageClass");
            // A cache that evicts keys may lose writes anyway.
            case "config" ->
                other.text().contains("maxmemory-policy") && call.method().equals("mayLoseWrites");
            case "withoutDisk" ->
                call.method().equals("mayLoseWrites") || call.text().contains("allkeys-lru");
            case "defaultReplicationFactor" -> call.method().equals("minInSyncReplicas");
            // The image of that row has no automatic repairs.
            case "image" -> call.method().equals("withoutRepairs");
            case "withoutClientService" -> call.method().equals("ipv6");
            case "development" -> call.method().matches("backup|requireNodeSpread");
            default -> false;
        };
    }

    /** Returns whether a finding mentions one of the calls, and that call alone does not get it. */
    private static boolean namesLoss(Pair pair, Outcome both) {
        return Stream.of(pair.first(), pair.second())
                .anyMatch(call -> both.findings().stream()
                        .filter(finding -> (finding.where() + finding.what()).contains("." + call.method() + "("))
                        .anyMatch(finding -> pair.outcome(call.text()).findings().stream()
                                .noneMatch(alone -> alone.id().equals(finding.id()))));
    }

    @Test
    void callsInsideUsesAreNamedAndACopyMayLackThem() {
        checkUses(Samples.size(30, 100));
    }

    @Test
    @Tag("extended")
    void manyCallsInsideUsesAreNamed() {
        checkUses(500);
    }

    private static void checkUses(int count) {
        PAIRS.stream()
                .filter(pair ->
                        pair.base() instanceof ServerBase && !pair.forward().contains(".namespace("))
                .limit(count)
                .forEach(pair -> {
                    String lost = lostInUses(pair.base(), pair.with(pair.forward()));
                    for (Call call : List.of(pair.first(), pair.second())) {
                        if (pair.outcome(call.text()).isRefused()) {
                            continue;
                        }
                        boolean onlyRemoves = call.method().equals("withoutRepairs");
                        if (!onlyRemoves
                                && lostInUses(pair.base(), pair.with(call.text()))
                                        .isEmpty()) {
                            assertThat(pair.outcome(call.text()).digest())
                                    .as("%s%s in .uses, seed %d", pair.source(), call.text(), SEED)
                                    .isEqualTo(pair.outcome("").digest());
                        } else if (!onlyRemoves) {
                            assertThat(lost).as(pair.source() + pair.forward()).isNotEmpty();
                        }
                    }
                    assertThat(lostInUses(
                                    pair.with(pair.forward()),
                                    pair.with(pair.first().text())))
                            .as(pair.source() + pair.forward())
                            .isEmpty();
                });
    }

    private static String lostInUses(Object declared, Object passed) {
        AnyStack application = StatefulStack.deployment("app").namespace("shop").uses((ServerBase<?>) passed);
        StackBase<?> wired = (StackBase<?>)
                Environment.only((AnyStack) declared, application).stacks().getLast();
        return wired.options().get(ApplicationOptions.WIRING).findings().stream()
                .map(Finding::what)
                .findFirst()
                .orElse("");
    }
}
