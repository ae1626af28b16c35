package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.generate.CompanyRule;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of {@code Environment.require}. */
public class CompanyRulesTest {
    private static final String WHY = "every stack with data needs a backup";
    private static final Backup STORE = Backup.toS3("s3://backups/eu1", "s3-keys");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final KafkaStack EVENTS =
            StatefulStack.kafka("events").namespace("shop").topic("orders", 12);
    private static final ApplicationStack APP =
            StatefulStack.deployment("app").namespace("shop").image("example.com/app:1");

    @TempDir
    Path folder;

    /** Its database has no backup. */
    public static final class Unprotected implements StackProvider {
        @Override
        public List<Environment> environments() {
            return List.of(withRule(Environment.of("production", DB)));
        }
    }

    private static Environment withRule(Environment environment) {
        return environment.require(
                "backups", WHY, stack -> !stack.hasData() || stack.backup().isPresent());
    }

    private static List<Finding> errors(Environment environment) {
        return environment.findings().stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .toList();
    }

    @Test
    void aViolationIsOneErrorAtItsStack() {
        Environment environment = withRule(Environment.only(DB, APP.uses(DB)));

        assertThat(errors(environment)).singleElement().satisfies(error -> {
            assertThat(error.id()).isEqualTo("backups");
            assertThat(error.why()).isEqualTo(WHY);
            assertThat(error.what()).startsWith("PostgreSqlStack shop/db violates");
            assertThat(error.origin())
                    .isEqualTo(StackValues.options(DB).creationSite().toString());
            assertThat(error.fix())
                    .containsPattern("the rule at CompanyRulesTest.java:\\d+")
                    .doesNotContain(error.origin())
                    .contains(".allow(\"backups\", reason)");
        });
        assertThatThrownBy(environment::manifests).hasMessageContaining("error  backups  db");
        assertThatThrownBy(environment.stack(DB)::resources).isInstanceOf(InvalidStackException.class);
        assertThat(environment.stack(APP).variables()).containsKey("DB_PASSWORD");
    }

    @Test
    void rulesChangeNoManifest() {
        Environment plain = Environment.only(DB.backup(STORE), APP.uses(DB), StatefulStack.externalApplication("old"));

        assertThat(withRule(plain).yaml()).isEqualTo(plain.yaml());
        assertThat(withRule(plain).findings()).isEqualTo(plain.findings());
    }

    @Test
    void rulesSeeLaterSettingsAndApplications() {
        assertThat(errors(withRule(Environment.only(DB)).backup(STORE))).isEmpty();
        assertThat(errors(Environment.only(EVENTS, DB, APP.uses(EVENTS, Grant.ownPrefix("orders")))
                        .secure()
                        .require(
                                "no-prefixes",
                                "nobody owns a prefix",
                                KafkaStack.class,
                                kafka -> kafka.logins().stream()
                                        .flatMap(login -> login.grants().stream())
                                        .noneMatch(Grant::isPrefix))))
                .extracting(Finding::id, Finding::path)
                .containsExactly(tuple("no-prefixes", "events"));
    }

    @Test
    void rulesDoNotSeeCustomObjects() {
        assertThat(errors(Environment.only(DB.label("team", "shop"))
                        .with("{apiVersion: v1, kind: ConfigMap, metadata: {name: flags}}")
                        .require(
                                "team",
                                "every stack has a team",
                                stack -> stack.labels().containsKey("team"))))
                .isEmpty();
    }

    @Test
    void aConditionCanReadTheManifests() {
        Environment environment = Environment.only(EVENTS.allow("backups", "a cache"))
                .require(
                        "small",
                        "one object is enough",
                        stack -> stack.resources().size() == 1);

        assertThat(errors(withRule(environment))).extracting(Finding::id).containsExactly("small");
        assertThat(errors(Environment.only(EVENTS.replicas(2))
                        .require(
                                "some",
                                "there are objects",
                                stack -> !stack.resources().isEmpty())))
                .extracting(Finding::id)
                .contains("kafka-two-voters")
                .doesNotContain("require-failed");
    }

    @Test
    void anExceptionIsRecordedAndLintAcceptsIt() {
        String yaml = withRule(Environment.only(
                                EVENTS.allow("backups", "rebuilt from the database"),
                                APP.uses(EVENTS).allow("backups", "no data"))
                        .secure())
                .yaml();

        assertThat(yaml).contains("statefulstack.dev/allow.backups: rebuilt from the database");
        assertThat(StatefulStack.lint().text("all.yaml", yaml).run().findings())
                .noneMatch(finding -> finding.id().startsWith("allow-"));
    }

    @Test
    void aStackWithAnExceptionHasItsAddressOutsideTheEnvironment() {
        KafkaStack allowed = EVENTS.allow("backups", "a cache");

        assertThat(allowed.bootstrapServers()).isEqualTo(EVENTS.bootstrapServers());
        assertThat(allowed.clientView().address()).isEqualTo(EVENTS.clientView().address());
    }

    static Stream<Arguments> mistakes() {
        Environment two = Environment.only(DB, EVENTS);
        return Stream.of(
                arguments(two.require("Our Rule", WHY, _ -> true), "require-illegal", "'Our Rule' is not"),
                arguments(two.require("", WHY, _ -> true), "require-illegal", "'' is not"),
                arguments(two.require("a".repeat(58), WHY, _ -> true), "require-illegal", "up to 57"),
                arguments(two.require("ours", " ", _ -> true), "require-illegal", "the reason is empty"),
                arguments(two.require("stack-without-backup", WHY, _ -> true), "require-id-taken", "company-stack"),
                // A rule of plan, and one of a system that the environment lacks.
                arguments(two.require("writes-may-be-lost", WHY, _ -> true), "require-id-taken", "built-in"),
                arguments(
                        Environment.only(DB).require("kafka-two-voters", WHY, _ -> true),
                        "require-id-taken",
                        "built-in"),
                arguments(Environment.only(DB).require(null, WHY, _ -> true), "null-argument", ".require(null, "),
                arguments(Environment.only(DB).require("ours", null, _ -> true), "null-argument", "null, ...)"),
                arguments(Environment.only(DB).require("ours", WHY, null), "null-argument", "backup\", null)"),
                arguments(
                        Environment.only(DB).<AnyStack>require("ours", WHY, null, _ -> true),
                        "null-argument",
                        "null, ...)"),
                arguments(
                        Environment.only(DB)
                                .require(
                                        "ours",
                                        WHY,
                                        stack -> stack.backup().orElseThrow().isComplete()),
                        "require-failed",
                        "for PostgreSqlStack shop/db, the condition threw java.util.NoSuchElementException"),
                arguments(withRule(Environment.only(DB.allow("backup", "x"))), "allow-unknown-rule", "\"backups\""),
                arguments(withRule(Environment.only(DB.allow("backups", ""))), "allow-without-reason", "is empty"),
                arguments(Environment.only(DB.allow("backups", "x")), "allow-unknown-rule", "calls .require"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsOneErrorAtItsLine(Environment environment, String id, String text) {
        assertThat(errors(environment)).singleElement().satisfies(error -> {
            assertThat(error.id()).isEqualTo(id);
            assertThat(error.origin()).startsWith("CompanyRulesTest.java:");
            assertThat(error.toString()).contains(text);
        });
        assertThatThrownBy(environment::manifests).hasMessageContaining(text);
    }

    @Test
    void theLongestIdFitsIntoAnAnnotation() {
        String id = "a".repeat(57);

        assertThat(errors(Environment.only(DB.allow(id, "x")).require(id, WHY, _ -> false)))
                .isEmpty();
    }

    @Test
    void joinedOptionsKeepTwoRulesWithOneId() {
        Options first =
                CompanyRule.addTo(Options.shared(), "ours", "one", AnyStack.class, _ -> false, CallSite.ofUser());
        Options second =
                CompanyRule.addTo(Options.shared(), "ours", "two", AnyStack.class, _ -> false, CallSite.ofUser());
        StackBase<?> stack = DB;
        for (Options shared : List.of(first, second, first)) {
            stack = stack.within(shared);
        }

        assertThat(stack.findings())
                .filteredOn(finding -> finding.id().equals("ours"))
                .extracting(Finding::why)
                .containsExactlyInAnyOrder("one", "two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"generate", "check", "plan", "print"})
    void everyCommandEnforcesThem(String command) {
        String provider = "--provider=" + Unprotected.class.getName();
        String printed = switch (command) {
            case "print" -> fail(command, provider);
            case "plan" -> fail(command, provider, folder.toString());
            default -> fail(command, provider, "--output=" + folder);
        };

        assertThat(printed).contains("error  backups  db  (CompanyRulesTest.java:");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aScriptGetsBothLines() throws IOException {
        Path script = Files.writeString(folder.resolve("shop.jsh"), """
                var db = StatefulStack.postgresql("db").namespace("shop");
                var all = Environment.only(db);
                all = all.require("backups", "data needs a backup", stack -> stack.backup().isPresent());
                emit(all);
                """);

        assertThat(fail("run", script.toString()))
                .containsPattern("error  backups  db  \\(.*shop.jsh:1\\)")
                .containsPattern("the rule at .*shop.jsh:3")
                .doesNotContain("apiVersion");
    }

    private static String fail(String... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Main.run(both, both, words);
        String printed = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(printed).isNotZero();
        return printed;
    }
}
