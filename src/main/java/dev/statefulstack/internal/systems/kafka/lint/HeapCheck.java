package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.JvmSizes;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the heap fits into the memory limit in manifests. */
public final class HeapCheck implements ManifestCheck {
    public static final Rule HEAP_OVER_MEMORY = Rule.error(
            "kafka-heap-over-memory",
            "the container is OOMKilled if heap, threads and buffers exceed the memory limit",
            "Linux control groups: memory.max");

    private static final String OPTIONS = "KAFKA_HEAP_OPTS";

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        for (KafkaServer server : servers) {
            long heap = JvmSizes.maxHeap(server.env(OPTIONS));
            String memory = server.text("resources", "limits", "memory");
            Long limit = Quantities.parseBytes(memory);
            if (limit != null && !server.set().document().isReportedByStack(HEAP_OVER_MEMORY)) {
                server.reportEnv(OPTIONS, checkFit(heap, (heap >> 20) + " MiB", limit, memory));
            }
        }
    }

    /** Checks a heap against the memory limit. Each is given in bytes, and as the message shows it. */
    public static @Nullable Violation checkFit(long heap, String heapText, long memory, String memoryText) {
        if (heap < memory) {
            return null;
        }
        return new Violation(
                HEAP_OVER_MEMORY,
                "the heap is " + heapText + " and the memory " + memoryText,
                "use a heap of about half of the memory, or raise the limit");
    }
}
