package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.plan.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A stack with only empty volumes waits for a restore if its store has backups of it. */
class EmptyStartTest {
    private static final Backup STORE = Backup.toS3("s3://backups/eu1", "s3-keys");

    @TempDir
    Path folder;

    static Stream<ServerBase<?>> stacks() {
        return Stream.of(
                StatefulStack.postgresql("db").backup(STORE),
                StatefulStack.etcd("db").backup(STORE),
                StatefulStack.valkey("db").backup(STORE),
                StatefulStack.valkey("db").replicas(1).backup(STORE),
                StatefulStack.zookeeper("db").backup(STORE),
                StatefulStack.rabbitmq("db").definitionsBackup(STORE),
                StatefulStack.elasticsearch("db").secure().backup(STORE),
                StatefulStack.cassandra("db").replicas(3).backup(STORE));
    }

    private static Workload members(ServerBase<?> stack) {
        return Workload.statefulSetsIn(
                        Snapshot.ofText("db.yaml", stack.namespace("shop").yaml())
                                .documents())
                .stream()
                .filter(set -> set.name().equals("db"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> statefulSets(ServerBase<?> stack) {
        return Stream.of(stack.namespace("shop").yaml().split("(?m)^---\n", -1))
                .filter(object -> object.contains("\nkind: StatefulSet\n"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void everyMemberChecksAndTheOptionRestartsNone(ServerBase<?> stack) {
        Workload set = members(stack);

        assertThat(Nodes.named(set.initContainers(), BackupPaths.CHECK) != null
                        || Nodes.contains(set.mainContainer(), BackupPaths.SCRIPTS + "/restore.sh"))
                .isTrue();
        assertThat(statefulSets(stack.startsEmpty())).isNotEmpty().isEqualTo(statefulSets(stack));
        assertThat(stack.namespace("shop").yaml()).contains("starts_empty=''");
        assertThat(Environment.only(stack.namespace("shop")).startsEmpty().yaml())
                .contains("starts_empty='yes'");
        assertThat(Environment.only(stack.namespace("shop").withoutStartsEmpty())
                        .startsEmpty()
                        .yaml())
                .contains("starts_empty=''");
    }

    @Test
    void aServerThatDoesNotUseTheStoreNeitherGetsNorNeedsItsKeys() {
        Workload set = members(StatefulStack.valkey("db").backup(STORE));

        assertThat(Nodes.contains(set.mainContainer(), BackupPaths.STORE)).isFalse();
        assertThat(set.volumes())
                .filteredOn(volume -> Nodes.text(volume, "secret", "secretName").equals("s3-keys"))
                .extracting(volume -> Nodes.text(volume, "secret", "optional"))
                .containsExactly("true", "true", "true");
    }

    @Test
    void theOptionNeedsBackupsAndNoRestore() {
        var etcd = StatefulStack.etcd("db").namespace("shop").startsEmpty();
        var restored = etcd.backup(STORE).restoredFrom(STORE.of("shop", "db").at("2026-12-26T07:44:13Z"));

        for (ServerBase<?> idle : List.of(etcd, restored)) {
            assertThat(idle.findings().toString()).contains("remove .startsEmpty()");
        }
        assertThat(etcd.backup(STORE).findings().toString()).doesNotContain("startsEmpty");
    }

    /** In the store "unused", any call of restic is an error. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource(delimiter = '|', textBlock = """
            data    | empty | unused     | this member has data: nothing is restored
            empty   | data  | unused     | .* gets its data from the others: .* only-joins
            allowed | empty | unused     | this stack may start empty
            empty   | empty | no catalog | .* looking for backups
            empty   | empty | no backup  | .* looking for backups
            empty   | empty | backups    | .* error: this stack would start empty, but s3://backups/eu1/shop/db has its backups, up to 2026-12-27T02:00:00Z.*startsEmpty.*
            empty   |       | backups    | .* error: this stack would start empty.*
            empty   | empty | no answer  | .* error: cannot reach .*
            empty   | empty | other key  | .* error: the passphrase .* does not decrypt .*
            empty   | empty | no Secret  | .* error: the Secret s3-keys or the store's CA lacks a key.*
            old pod | empty | unused     | error: this pod is older than .restoredFrom: delete all pods .*
            """)
    void onlyAnEmptyMemberWithoutAPeerAsksTheStore(String own, String peer, String store, String outcome)
            throws IOException, InterruptedException {
        var etcd = StatefulStack.etcd("db").namespace("shop").backup(STORE.endpoint("https://s3.example.com"));
        var stack = switch (own) {
            case "allowed" -> etcd.startsEmpty();
            case "old pod" -> etcd.restoredFrom(STORE.of("shop", "db").at("2026-12-26T07:44:13Z"));
            default -> etcd;
        };
        String restic = switch (store) {
            case "no catalog" -> "exit 10";
            case "no backup" -> "echo '[]'";
            case "backups" ->
                "for day in 7 6; do echo '\"tags\":[\"time=2026-12-2'$day'T02:00:00Z\",\"ref='$day'\"]'; done";
            case "other key" -> "exit 12";
            default -> "exit 1";
        };
        String keys = store.equals("no Secret") ? "missing" : "key";
        Files.writeString(folder.resolve("key"), "x");
        String commands = """
                POD_NAME=db-0 only_joins=only-joins volume=$PWD data=%s
                state_of() { echo %s; }
                eval "generated_$(declare -f store_settings)"
                store_settings() { generated_store_settings; passphrase_file=key key_file=%s secret_key_file=key ca_file=key; }
                command_restore
                [ ! -e only-joins ] || echo only-joins
                """.formatted(own.equals("data") ? "key" : "missing", peer == null ? "" : peer, keys);

        assertThat(new BackupScripts(folder).run(stack.yaml(), restic, commands).replace('\n', ' '))
                .matches(outcome);
    }
}
