package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.VersionComparison;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.connect.KafkaConnect;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The jobs of each system fit together. */
class SystemsTest {
    private static final Path PLAN_RULES = Path.of("src/main/texts/rules/plan.txt");

    @Test
    void everyJobListsTheSameServers() {
        List<String> servers =
                SystemChecks.lints().stream().map(lint -> key(lint.spec())).toList();

        assertThat(servers).doesNotHaveDuplicates();
        assertThat(Systems.plans()).map(plan -> key(plan.spec())).isEqualTo(servers);
        assertThat(Systems.operations()).map(ops -> key(ops.spec())).isEqualTo(servers);
    }

    private static String key(SystemSpec spec) {
        return spec.getClass().getName() + " " + spec.name() + " " + spec.images();
    }

    @ParameterizedTest
    @CsvSource({
        "scaling, scaleUp",
        "scaling, scaleDown",
        "scaling, standalone",
        "check, upgrade",
        "check, downgrade",
        "check, matchingSettings",
        "check, compare",
        "switchDowntime, stopToSecure"
    })
    void noPlanReplacesTheSharedVerdictsAndAlsoConfiguresThem(String replacing, String disabled) {
        assertThat(Systems.plans())
                .filteredOn(plan -> declares(plan, replacing))
                .isNotEmpty()
                .noneMatch(plan -> declares(plan, disabled) || declares(plan.spec(), disabled));
    }

    private static boolean declares(Object system, String method) {
        return Arrays.stream(system.getClass().getDeclaredMethods())
                .map(Method::getName)
                .anyMatch(method::equals);
    }

    /** {@code KnownRules} reads the file for {@code .allow}. */
    @Test
    void stacksKnowTheRulesOfPlan() throws IOException {
        Map<String, Set<String>> stacksById = new TreeMap<>();
        for (Systems.Known system : Systems.WITH_STACKS) {
            add(rulesOf(system.servers()), system.stack().apply("db").getClass(), stacksById);
        }
        add(rulesOf(KafkaConnect.SPEC), KafkaConnectStack.class, stacksById);
        add(SharedVerdicts.rulesWith(), CustomStack.class, stacksById);
        VersionComparison.rules().forEach(rule -> stacksById.put(id(rule), Set.of()));
        StringBuilder text = new StringBuilder();
        stacksById.forEach((id, stacks) ->
                text.append((id + " " + String.join(" ", stacks)).strip()).append('\n'));

        if ("accept".equals(System.getProperty("rules.page"))) {
            Files.writeString(PLAN_RULES, text);
        }
        assertThat(Files.readString(PLAN_RULES))
                .as("%s; regenerate it with: mvn test -Dtest=SystemsTest -Drules.page=accept", PLAN_RULES)
                .isEqualToNormalizingNewlines(text);
    }

    private static List<Rule> rulesOf(SystemSpec servers) {
        return Systems.plans().stream()
                .filter(plan -> plan.spec().equals(servers))
                .map(SystemPlan::rules)
                .findFirst()
                .orElseThrow();
    }

    private static void add(List<Rule> rules, Class<?> stack, Map<String, Set<String>> stacksById) {
        rules.forEach(rule ->
                stacksById.computeIfAbsent(id(rule), _ -> new TreeSet<>()).add(stack.getSimpleName()));
    }

    private static String id(Rule rule) {
        return (rule.canBeSilenced() ? "" : "!") + rule.id();
    }
}
