package dev.statefulstack.internal.systems.postgresql;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** When commits wait for a standby, and when logical slots follow the primary. */
class PostgreSqlReplicationTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final PostgreSqlStack LOGICAL = DB.config("wal_level", "logical");

    private static final String LOSES = "writes-may-be-lost";
    private static final String WAITS = "automatic-failover-ends";
    private static final String ENDS = "postgres-strict-mode-ends";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members | mode | strict | not before | standby | synchronous_standby_names | patch
        3 | quorum | None  | 0   | db-1 streaming quorum          | ANY 1 (db-1) | {'synchronous_mode_strict': True}
        3 | quorum | False | 0   |                                |              | {}
        3 | quorum | False | 0   | db-1 catchup async             |              | {}
        3 | quorum | False | 0   | pg_basebackup streaming quorum |              | {}
        3 | quorum | True  | 0   |                                | ANY 1 (*)    | {}
        2 | quorum | False | 0   | db-1 streaming quorum          | ANY 1 (db-1) | {}
        2 | quorum | True  | 0   | db-1 streaming quorum          | ANY 1 (db-1) | {'synchronous_mode_strict': False}
        3 | quorum | False | 101 | db-1 streaming quorum          | ANY 1 (db-1) | {}
        3 | quorum | False | 99  | db-1 streaming quorum          | ANY 1 (db-1) | {'synchronous_mode_strict': True, 'strict_mode_not_before': None}
        1 | quorum | False | 101 |                                |              | {'strict_mode_not_before': None}
        1 | quorum | True  | 0   |                                | ANY 1 (*)    | {'synchronous_mode': 'off', 'synchronous_mode_strict': False}
        3 | quorum | False | 0   |                                | ANY 1 (*)    | {'synchronous_mode': 'off'}
        1 | off    | False | 0   |                                | ANY 1 (*)    | {}
        1 | off    | False | 0   |                                |              | {'synchronous_mode': 'quorum'}
        """, quoteCharacter = '"')
    void thePrimaryIsStrictOnlyWhereAStandbyCanConfirm(
            int members, String mode, String strict, int notBefore, String standby, String names, String patch)
            throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "python3 is not installed");
        String program = """
                import strict_mode
                config = {"synchronous_mode": "%s", "synchronous_mode_strict": %s, "strict_mode_not_before": %d or None}
                row = dict(zip(("application_name", "state", "sync_state"), "%s".split()))
                status = {"replication": [row]} if row else {}
                print(strict_mode.changes(config, status, [f"db-{i}" for i in range(%d)], "listen_addresses = '*'\\n%s", 100))
                """.formatted(
                        mode,
                        strict,
                        notBefore,
                        standby == null ? "" : standby,
                        members,
                        names == null ? "" : "synchronous_standby_names = '" + names + "'");
        ProcessBuilder python = new ProcessBuilder("python3", "-Bc", program)
                .directory(Path.of("templates/postgresql").toFile());
        assertThat(Processes.output(python).strip()).isEqualTo(patch);
    }

    @Test
    void theLastCallChoosesTheModeAndTheStackOverridesItsEnvironment() {
        assertThat(withoutCalls(DB.yaml()))
                .contains("\"synchronous_mode\": \"quorum\"")
                .doesNotContain("\"synchronous_mode_strict\":");
        assertThat(withoutCalls(DB.mayLoseWrites().yaml()))
                .contains("\"synchronous_mode\": \"off\"", "\"synchronous_mode_strict\": false")
                .isEqualTo(
                        withoutCalls(DB.synchronousReplication().mayLoseWrites().yaml()))
                .isEqualTo(withoutCalls(DB.synchronousReplication()
                        .withoutSynchronousReplication()
                        .yaml()))
                .isEqualTo(withoutCalls(Environment.only(DB).mayLoseWrites().yaml()));
        assertThat(withoutCalls(DB.synchronousReplication().yaml()))
                .contains("\"synchronous_mode_strict\": true")
                .isEqualTo(withoutCalls(Environment.only(DB.synchronousReplication())
                        .mayLoseWrites()
                        .yaml()));
        assertThat(withoutCalls(Environment.only(DB.withoutMayLoseWrites())
                        .mayLoseWrites()
                        .yaml()))
                .isEqualTo(withoutCalls(DB.yaml()));
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                arguments(DB, DB.mayLoseWrites(), LOSES),
                arguments(DB.synchronousReplication(), DB.mayLoseWrites(), LOSES),
                arguments(DB, DB.config("synchronous_commit", "local"), LOSES),
                arguments(DB.replicas(1), DB.replicas(1).config("fsync", "off"), LOSES),
                arguments(DB.replicas(1), DB.replicas(1).mayLoseWrites(), ""),
                arguments(DB.config("fsync", "off"), DB.config("fsync", "off").mayLoseWrites(), ""),
                arguments(DB.mayLoseWrites(), DB, WAITS),
                arguments(DB.mayLoseWrites().replicas(2), DB.replicas(2), WAITS),
                arguments(DB.mayLoseWrites().replicas(1), DB.replicas(1), ""),
                arguments(DB.mayLoseWrites(), DB.synchronousReplication(), ""),
                arguments(DB.synchronousReplication(), DB, ""),
                arguments(DB, DB.replicas(2), ENDS),
                arguments(DB.synchronousReplication(), DB.replicas(1), ENDS),
                arguments(DB.replicas(4), DB, ""),
                arguments(DB.replicas(1), DB, ""),
                arguments(DB, DB.stopped(), ""),
                arguments(DB.mayLoseWrites(), DB.mayLoseWrites().replicas(1), ""));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void planReportsAChangedGuarantee(PostgreSqlStack before, PostgreSqlStack after, String rule) {
        assertThat(plan(before, after).verdicts().stream()
                        .map(Verdict::id)
                        .filter(id -> id.matches(String.join("|", LOSES, WAITS, ENDS))))
                .containsExactlyElementsOf(rule.lines().toList());
    }

    @Test
    void aScaleDownEndsStrictModeFirst() {
        assertThat(plan(DB, DB.replicas(1)).procedure())
                .containsSubsequence("exec db-0", "synchronous_mode_strict=false", "kubectl apply");
    }

    @Test
    void aParameterThatUndoesTheDefaultIsAWarning() {
        assertThat(DB.config("synchronous_commit", "off").findings())
                .anyMatch(each -> each.id().equals("postgres-writes-unsafe") && each.severity() == Severity.WARNING);
        assertThat(DB.config("synchronous_commit", "off").mayLoseWrites().findings())
                .extracting(Finding::id)
                .doesNotContain("postgres-writes-unsafe");
    }

    @Test
    void logicalSlotsFollowThePrimaryFromVersion17() {
        assertThat(withoutCalls(LOGICAL.version("17").yaml()))
                .isEqualTo(withoutCalls(DB.version("17").failoverSlots().yaml()));
        assertThat(Stream.of(DB, LOGICAL.withoutFailoverSlots(), LOGICAL.mayLoseWrites()))
                .noneMatch(stack -> stack.yaml().contains("sync_replication_slots"));
        assertThat(LOGICAL.config("hot_standby_feedback", "off").findings())
                .anyMatch(each -> each.fix().contains(".withoutFailoverSlots()"));
    }

    @Test
    void anOlderVersionMustAcceptLostSlotsAndKeepsThatForItsUpgrade() {
        PostgreSqlStack accepted = LOGICAL.withoutFailoverSlots();
        assertThat(LOGICAL.version("16").findings())
                .anyMatch(each ->
                        each.id().equals("postgres-logical-slots-not-copied") && each.severity() == Severity.ERROR);
        assertThat(plan(accepted.version("16"), accepted.version("17")).isApplicable())
                .isTrue();
        assertThat(plan(accepted.version("16"), LOGICAL.version("17")).procedure())
                .contains(".withoutFailoverSlots()");
    }

    private static Change plan(PostgreSqlStack before, PostgreSqlStack after) {
        KubernetesVersion version = KubernetesVersion.parse(KubernetesVersion.DEFAULT);
        return Systems.change(
                Snapshot.ofText("old", before.yaml()), Snapshot.ofText("new", after.yaml()), version, version);
    }
}
