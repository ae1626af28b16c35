package dev.statefulstack.internal.systems.elasticsearch.importer;

import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.importer.Input;
import dev.statefulstack.internal.importer.KnownCluster;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.elasticsearch.Elasticsearch;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.Map;

/** Translates existing Elasticsearch manifests into the stack's options. */
public final class ElasticsearchImport extends ImportBase<ElasticsearchStack> {
    public ElasticsearchImport() {
        super(
                Elasticsearch.SPEC,
                name -> ElasticsearchStack.named(name).insecure(),
                ElasticsearchStack::takesOver,
                "ELASTICSEARCH_.*",
                OptionMapping.of("cluster.name", "clusterName").inChart("elastic"),
                OptionMapping.of("ELASTICSEARCH_CLUSTER_NAME", "clusterName").inChart("elastic"),
                OptionMapping.heap("ELASTICSEARCH_HEAP_SIZE").inChart("1024m"),
                OptionMapping.heap("ES_JAVA_OPTS"),
                OptionMapping.plain("node.store.allow_mmap", "withoutMemoryMap"));
    }

    @Override
    protected ElasticsearchStack beside(ElasticsearchStack first, KnownCluster<ElasticsearchStack> cluster) {
        ImportedMember masters = cluster.set("master");
        return masters == null || masters == cluster.main() ? first : first.dedicatedMasters(masters.replicas());
    }

    @Override
    protected void part(KnownCluster<ElasticsearchStack> cluster, ImportedMember part, Calls calls) {
        if (part == cluster.set("master")) {
            calls.add("dedicatedMasters", part.replicas());
            calls.join("masterCpu", part.text("resources", "requests", "cpu"));
            calls.join("masterMemory", part.memory());
            calls.join("masterStorage", part.storage());
        } else if (cluster.main().isBitnami() && part.set().name().matches(".*-(coordinating|ingest)")) {
            // They hold no data.
            calls.note("the StatefulSet " + part.set().name()
                    + ": the data nodes take over its role. Delete it after its clients have migrated");
        } else {
            super.part(cluster, part, calls);
        }
    }

    @Override
    protected boolean isComputed(String line) {
        return line.matches("(discovery|cluster\\.initial_master_nodes|xpack\\.security)(\\..*)?");
    }

    @Override
    protected boolean secret(String variable, MapNode source, Calls calls) {
        if (!variable.equals("ELASTIC_PASSWORD")) {
            return false;
        }
        calls.add(
                "adminPassword", Nodes.text(source, "secretKeyRef", "name"), Nodes.text(source, "secretKeyRef", "key"));
        return true;
    }

    @Override
    protected void addExtraCalls(ImportedMember member, Map<String, String> lines, Input input, Calls calls) {
        boolean encrypted =
                (member.env("ELASTICSEARCH_ENABLE_SECURITY") + member.env("xpack.security.enabled")).contains("true");
        if (encrypted) {
            calls.note("TLS: .tls(secret) needs a Secret with one PEM key and certificate for all nodes");
        }
        String secret = member.set().volumes().stream()
                .map(volume -> Nodes.text(volume, "secret", "secretName"))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(member.set().name() + "-tls");
        if (!member.isBitnami()) {
            calls.note("whether the cluster has formed: if it has, call .bootstrapped()");
        }
        calls.add(encrypted ? "tls" : "insecure", encrypted ? new Object[] {secret} : new Object[0]);
        if (encrypted && member.isBitnami()) {
            password(member, calls);
        }
    }

    /**
     * The chart's password is not stored on a volume: each start writes it to the pod's keystore, and it is valid until it is
     * changed through the API. Source: bitnami/containers elasticsearch, libelasticsearch.sh.
     */
    private static void password(ImportedMember member, Calls calls) {
        MapNode variable = member.variable("ELASTICSEARCH_PASSWORD");
        if (variable != null && Nodes.find(variable, "valueFrom", "secretKeyRef") instanceof MapNode key) {
            calls.add("adminPassword", Nodes.text(key, "name"), Nodes.text(key, "key"));
            return;
        }
        for (MapNode volume : member.set().volumes()) {
            List<MapNode> sources = Nodes.maps(volume, "projected", "sources");
            if (Nodes.text(volume, "name").equals("elasticsearch-secrets") && !sources.isEmpty()) {
                // The later sources hold keystore passwords.
                calls.add("adminPassword", Nodes.text(sources.getFirst(), "secret", "name"), "elasticsearch-password");
            }
        }
    }
}
