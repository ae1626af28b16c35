package dev.statefulstack.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.systems.valkey.plan.ValkeyCapacities;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the command that counts connections on the generated files, so that it keeps finding the limit in them. */
class ValkeyConnectionsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"db, 2730", "db-sentinel, 2218"})
    void theLimitIsReadFromThePodsFiles(String name, long limit) throws IOException {
        List<Document> documents = Snapshot.ofText(
                        "db",
                        StatefulStack.valkey("db")
                                .replicas(3)
                                .memory("1Gi")
                                .secure()
                                .yaml())
                .documents();
        Workload set = Workload.statefulSetsIn(documents).stream()
                .filter(each -> each.document().name().equals(name))
                .findFirst()
                .orElseThrow();
        List<String> mounted = set.volumes().stream()
                .flatMap(volume -> ConfigNames.ofVolume(volume).stream())
                .toList();
        for (Document document : documents) {
            if (mounted.contains(document.name()) && document.root().get("data") instanceof MapNode data) {
                for (MapNode.Entry file : data.entries()) {
                    Files.writeString(
                            folder.resolve(file.key().text()),
                            Nodes.text(data, file.key().text()));
                }
            }
        }
        UsageCheck usage = ValkeyCapacities.connections(set, "");
        List<String> command = usage.check().program().stream()
                .map(word -> word.replace("/etc/valkey", folder.toString()))
                .toList();

        String answer = Processes.run(new ProcessBuilder(command)).out();

        assertThat(usage.read(answer)).map(Usage::limit).containsExactly(limit);
    }
}
