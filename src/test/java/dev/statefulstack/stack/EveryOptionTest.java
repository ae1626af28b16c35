package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.PublicOptions;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.DataCenter;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaMetrics;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.NodePool;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Prometheus;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds all public options to the same conventions. It finds them by reflection, so a new option must follow them or be listed here. */
public class EveryOptionTest {

    /** The options whose undoing method has another name than {@code withoutX}. */
    private static final Map<String, String> UNDONE_BY = Map.ofEntries(
            Map.entry("envFrom.*", "withoutEnv"),
            Map.entry("requireZoneSpread", "preferZoneSpread"),
            Map.entry("requireNodeSpread", "preferNodeSpread"),
            Map.entry("nodeSelector.+", "withoutNodeSelector"),
            Map.entry("clientTls|internalTls|alsoWithoutTls", "withoutTls"),
            Map.entry(".*[rR]estoredFrom", "withoutRestore"),
            Map.entry("definitionsBackup", "withoutBackup"),
            Map.entry("controller(Size|Nodes|StorageClass)", "withoutDedicatedControllers"),
            Map.entry("externalPort", "withoutExternal"),
            Map.entry("pooler(Cpu|Memory)", "withoutPooler"),
            Map.entry("icuLocale", "withoutLocale"),
            Map.entry("master(Memory|Cpu|Storage|Nodes)", "withoutDedicatedMasters"),
            Map.entry("rack|laterRack", "withoutRacks"),
            Map.entry("beforeStartWith", "withoutBeforeStart"),
            Map.entry("jobWith", "withoutJob"),
            Map.entry("secretFolder", "withoutSecretFile"));

    /** The options that need no undoing method. A parameter count selects one overload. */
    private static final String NOT_UNDONE = String.join(
            "|",
            // The stack always has a value, which another call replaces.
            "namespace|clusterDomain|kubernetesVersion|replicas|firstOrdinal|image|version|storage|cpu|memory|prefer.*Spread",
            "clusterId|clusterIdFrom|clusterName|(client|internal|controller)Port|dataCenter/1|numTokens|repairInterval",
            "synchronousReplication|replicationPassword|cookie|history|user|grace|minReady|drain|login/1",
            // The state or the origin of one installation, which a shared stack does not have.
            "secure|insecure|stopped|ipv6|takesOver|bootstrapped|initialReplicas",
            // Facts about the image, which are the same in every environment.
            "data|majority|startInOrder|springBoot|quarkus",
            // They take something away themselves.
            "without.*|bare");

    /** They set one value; the words of a command mean nothing by themselves. */
    private static final String SINGLE_VALUE = "image|takesOver|.*[bB]ackup|.*[rR]estoredFrom|certificateFrom|leaderIn"
            + "|startup|readiness|liveness|command|beforeStop|(controller|master)Nodes";

    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka");

    /** An option, and a valid stack that has it. */
    record Case(StackBase<?> stack, Method option) {
        boolean is(String names) {
            return option.getName().matches(names)
                    || (option.getName() + "/" + option.getParameterCount()).matches(names);
        }

        @Override
        public String toString() {
            return stack.getClass().getSimpleName() + "." + option.getName() + "/" + option.getParameterCount();
        }
    }

    public static List<StackBase<?>> servers() {
        return Systems.WITH_STACKS.stream()
                .<StackBase<?>>map(system -> system.stack().apply("x").namespace("prod"))
                .<StackBase<?>>map(stack -> stack instanceof ElasticsearchStack search ? search.secure() : stack)
                .toList();
    }

    private static Stream<Case> cases() {
        List<StackBase<?>> stacks = new ArrayList<>(List.of(
                StatefulStack.of("x").image("example.com/x:1").port("http", 8080),
                StatefulStack.headlessDeployment("x").image("example.com/x:1").port("http", 8080),
                StatefulStack.deployment("x").image("example.com/x:1").port("http", 8080)));
        stacks.addAll(servers());
        stacks.add(StatefulStack.kafkaConnect("x").uses(KAFKA));
        return PublicOptions.byType().entrySet().stream()
                .filter(type -> StackBase.class.isAssignableFrom(type.getKey()))
                .flatMap(type -> type.getValue().stream()
                        .map(option -> new Case(
                                stacks.stream()
                                        .filter(type.getKey()::isInstance)
                                        .findFirst()
                                        .orElseThrow(),
                                option)));
    }

    static Stream<Case> undoable() {
        return cases().filter(each -> !each.is(NOT_UNDONE));
    }

    @ParameterizedTest
    @MethodSource("undoable")
    void anOptionCanBeUndone(Case each) throws ReflectiveOperationException {
        String name = UNDONE_BY.entrySet().stream()
                .filter(entry -> each.is(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("without" + each.option().getName());
        StackBase<?> changed = call(each.stack(), each.option(), "one");
        StackBase<?> undone = call(changed, method(changed, name, each.option()), "one");

        assertThat(calls(undone)).doesNotContainAnyElementsOf(added(each.stack(), changed));
        assertThat(undone.options().all(CommonOptions.NOTHING_TO_REMOVE)).isEmpty();
        assertThat(yaml(undone)).isEqualTo(yaml(each.stack()));
    }

    private static String yaml(StackBase<?> stack) {
        return stack instanceof WorkerBase ? Environment.only(stack, KAFKA).yaml() : stack.yaml();
    }

    static Stream<Case> removals() {
        return cases().filter(each -> each.is("without.*/[1-9]"));
    }

    @ParameterizedTest
    @MethodSource("removals")
    void removingAnUnknownItemKeepsTheOthersAndIsReported(Case each) throws ReflectiveOperationException {
        StackBase<?> one =
                call(each.stack(), method(each.stack(), each.option().getName().substring("without".length())), "one");
        StackBase<?> removed = call(one, each.option(), "two");
        Object ofNull = each.option().invoke(one, new Object[each.option().getParameterCount()]);

        assertThat(calls(removed)).containsAll(calls(one));
        assertThat(removed.findings())
                .anyMatch(finding -> finding.id().equals("option-without-effect")
                        && finding.where().contains(each.option().getName()));
        assertThat(((AnyStack) ofNull).findings()).extracting(Finding::id).contains("null-argument");
    }

    /** Each system's own checks read the common options too, so each system gets all of its options. */
    static Stream<Case> ofEachServerWithStrings() {
        return servers().stream()
                .flatMap(server -> PublicOptions.byType().entrySet().stream()
                        .filter(type -> type.getKey().isInstance(server))
                        .flatMap(type -> type.getValue().stream())
                        .filter(option -> option.getParameterCount() > 0
                                && Stream.of(option.getParameterTypes()).allMatch(String.class::equals))
                        .map(option -> new Case(server, option)));
    }

    @ParameterizedTest
    @MethodSource("ofEachServerWithStrings")
    void aNullStringIsReported(Case each) throws ReflectiveOperationException {
        Object ofNull =
                each.option().invoke(each.stack(), new Object[each.option().getParameterCount()]);

        assertThat(((AnyStack) ofNull).findings()).extracting(Finding::id).contains("null-argument");
    }

    static Stream<Case> withItems() {
        return cases().filter(each -> !each.is(SINGLE_VALUE + "|without.*") && hasItems(each.option()));
    }

    private static boolean hasItems(Method option) {
        return !Stream.of(option.getParameterTypes())
                .allMatch(type -> type.isPrimitive() || type.isEnum() || type == String.class);
    }

    @ParameterizedTest
    @MethodSource("withItems")
    void aSecondCallAddsToTheFirstOrWarns(Case each) throws ReflectiveOperationException {
        StackBase<?> once = call(each.stack(), each.option(), "one");
        StackBase<?> twice = call(once, each.option(), "two");

        assertThat(twice.findings().stream().anyMatch(finding -> finding.id().equals("option-drops-earlier")))
                .as("declare the option with Option.holding, or list it in SINGLE_VALUE")
                .isNotEqualTo(calls(twice).containsAll(added(each.stack(), once)));
    }

    /** {@code RepeatedCallsTest} has the environment's {@code monitoring}, and calls of the others add up. */
    @Test
    void fewOptionsOutsideStacksTakeItems() {
        assertThat(PublicOptions.byType().values().stream().flatMap(List::stream))
                .filteredOn(option -> !StackBase.class.isAssignableFrom(option.getDeclaringClass())
                        && hasItems(option)
                        && !option.getName().matches(SINGLE_VALUE))
                .extracting(option -> option.getDeclaringClass().getSimpleName() + "." + option.getName())
                .isSubsetOf(
                        "Environment.monitoring",
                        "Environment.with",
                        "Environment.editPods",
                        "Environment.require",
                        "Environment.nodeSelectorIn",
                        "NodePool.nodeSelectorIn",
                        "DataCenter.racks",
                        "LoadBalancer.ports");
    }

    @ParameterizedTest
    @MethodSource("servers")
    void everySystemHasConfigAndEveryJvmHasJvmOption(StackBase<?> stack) throws ReflectiveOperationException {
        assertThat(method(stack, "config").getParameterTypes()).containsExactly(String.class, String.class);
        if (!stack.getClass().getSimpleName().matches("(PostgreSql|RabbitMq|Valkey|Etcd)Stack")) {
            Method option = method(stack, "jvmOption");
            assertThat(call(call(stack, option, "-Db=1"), option, "-Da=2").yaml())
                    .contains("-Db=1 -Da=2");
            for (String wrong : List.of("-Xmx1g", "-Da=1 -Db=2", "Da=1", "", "-Da=\"b\"", "-Da=1\n")) {
                assertThat(call(stack, option, wrong).findings())
                        .as(wrong)
                        .anyMatch(finding -> finding.severity() == Severity.ERROR
                                && finding.where().contains(".jvmOption("));
            }
        }
    }

    @Test
    void theReferenceListsEveryOption() throws IOException {
        List<String> reference = Files.readAllLines(Path.of("src/doc/reference/api.md"));
        PublicOptions.byType()
                .forEach((type, options) -> assertThat(reference)
                        .filteredOn(line -> line.startsWith("| [`" + type.getSimpleName() + "`]"))
                        .as(type.getSimpleName())
                        .singleElement()
                        .asString()
                        .contains(options.stream()
                                .map(option -> "`." + option.getName() + "`")
                                .toList()));
    }

    /** Prefers the overload whose parameters are those of the option, or else its first ones. */
    private static Method method(StackBase<?> stack, String name, Method option) {
        return Stream.of(stack.getClass().getMethods())
                .filter(each -> each.getName().equalsIgnoreCase(name)
                        && Arrays.equals(
                                each.getParameterTypes(),
                                Arrays.copyOf(option.getParameterTypes(), each.getParameterCount())))
                .max(Comparator.comparingInt(Method::getParameterCount))
                .orElseGet(() -> method(stack, name));
    }

    private static Method method(StackBase<?> stack, String name) {
        return Stream.of(stack.getClass().getMethods())
                .filter(method -> method.getName().equalsIgnoreCase(name))
                .max(Comparator.comparingInt(Method::getParameterCount).thenComparing(Method::toString))
                .orElseThrow(() ->
                        new AssertionError(stack + " lacks ." + name + ": add it, or list the option in this test"));
    }

    private static List<Setting<?>> calls(StackBase<?> stack) {
        return stack.options().everything().stream().filter(Setting::isExplicit).toList();
    }

    private static List<Setting<?>> added(StackBase<?> before, StackBase<?> after) {
        List<Setting<?>> added = new ArrayList<>(calls(after));
        added.removeAll(calls(before));
        assertThat(added).isNotEmpty();
        return added;
    }

    /** Calls an option with arguments that are all named after the word. They need not be valid, because validation is lazy. */
    private static StackBase<?> call(StackBase<?> stack, Method option, String word)
            throws ReflectiveOperationException {
        return (StackBase<?>) option.invoke(
                stack,
                Stream.of(option.getParameterTypes())
                        .map(type -> type == Map.class && stack instanceof WorkerBase
                                ? Map.of(word, word)
                                : sample(type, word))
                        .toArray());
    }

    private static Object sample(Class<?> type, String word) {
        if (type.isArray()) {
            Object array = Array.newInstance(type.getComponentType(), 1);
            Array.set(array, 0, sample(type.getComponentType(), word));
            return array;
        }
        return type.isEnum()
                ? type.getEnumConstants()[0]
                : switch (type.getSimpleName()) {
                    case "String" -> word;
                    case "int" -> 3;
                    case "Class" -> Service.class;
                    case "Map" -> Map.of(word, Peers.all("{host}"));
                    case "Consumer" ->
                        (Consumer<Service>) service -> service.getMetadata().setLabels(Map.of(word, word));
                    case "UnaryOperator" -> (UnaryOperator<DataCenter>) center -> center.rack(word);
                    case "Source", "SecretKey" -> new Env.SecretKey(word, word);
                    case "Peers" -> Peers.all("{host}");
                    case "Probe" -> Probe.exec(word);
                    case "Grant" -> Grant.read(word);
                    case "NodePool" -> NodePool.any().nodeSelectorExists(word);
                    case "Issuer" -> Issuer.named(word);
                    case "AnyStack", "ServerBase", "StackBase" ->
                        StatefulStack.etcd(word).namespace(word);
                    case "Environment" -> Environment.of(word, StatefulStack.kafka(word));
                    case "KafkaStack" -> StatefulStack.kafka(word);
                    case "PostgreSqlStack" -> StatefulStack.postgresql(word);
                    case "ClientView" -> StatefulStack.etcd(word).clientView();
                    case "Backup" -> Backup.toS3("s3://" + word, word);
                    case "BackupSource" -> Backup.toS3("s3://" + word, word).of(word, word);
                    case "Prometheus" -> Prometheus.operator().scrapedFrom(word);
                    case "KafkaMetrics" ->
                        KafkaMetrics.agent("agent:1", "/agent.jar").scrapedFrom(word);
                    case "LoadBalancer" -> LoadBalancer.of(word, word);
                    case "ExternalAccess" ->
                        ExternalAccess.loadBalancers("kafka-{id}.example.com").annotation(word, word);
                    default -> throw new AssertionError("add a sample of " + type);
                };
    }
}
