package dev.statefulstack.internal.systems.elasticsearch.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.JvmSizes;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchRules;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.Heap;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;

/** Checks that the heap fits the memory limit. */
final class HeapCheck implements ManifestCheck {
    private static final Rule UNSET = Rule.warning(
            "es-heap-unset",
            "the server then computes the heap from the roles that it assumes, which may be wrong",
            "elastic/elasticsearch MachineDependentHeap.java; elastic/cloud-on-k8s issue 1821");
    private static final Rule UNEVEN = Rule.error(
            "es-heap-uneven",
            "the server does not start if they differ",
            "elastic/elasticsearch bootstrap/BootstrapChecks.java");
    private static final Rule NO_LIMIT = Rule.warning(
            "es-memory-limit-missing",
            "the node can take memory from other pods, and the heap cannot be checked against a limit",
            "statefulstack");

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        for (ElasticsearchServer server : ElasticsearchServer.in(documents)) {
            check(server);
        }
    }

    private static void check(ElasticsearchServer server) {
        String memory = Nodes.text(server.container(), "resources", "limits", "memory");
        if (memory.isEmpty()) {
            server.report(server.variantOf(NO_LIMIT), "resources", "there is no memory limit", "set one");
        }
        String name = server.product().javaOptions();
        String options = server.value(name);
        if (options == null && server.has(name)) {
            return;
        }
        long least = JvmSizes.initialHeap(options == null ? "" : options);
        long most = JvmSizes.maxHeap(options == null ? "" : options);
        if (most < 0 || least < 0) {
            if (server.isOpenSearch() ? server.hasJvmOptions() : !memory.isEmpty()) {
                // Elasticsearch then uses half of the limit. Source: Elastic documentation, heap size settings.
                return;
            }
            server.report(
                    server.variantOf(UNSET),
                    "env " + name,
                    options == null ? name + " is not set" : "'" + options + "' does not set both -Xms and -Xmx",
                    "set both to half of the memory");
        } else if (most < least || (most > least && server.enforcesBootstrapChecks())) {
            // The JVM itself refuses an initial heap above the maximum.
            server.report(
                    server.fatalVariantOf(UNEVEN),
                    "env " + name,
                    "-Xms is " + least + " bytes and -Xmx " + most,
                    "set both to the same size");
        }
        Long limit = Quantities.parseBytes(memory);
        if (most < 0 || limit == null) {
            return;
        }
        Heap heap = Heap.of(most);
        Violation over = ElasticsearchRules.checkHeap(heap, heap.mebibytes() + " MiB", limit, memory);
        if (over != null && !server.set().document().isReportedByStack(over.rule())) {
            server.reportEnv(
                    name, over.as(most >= limit ? server.fatalVariantOf(over.rule()) : server.variantOf(over.rule())));
        }
    }
}
