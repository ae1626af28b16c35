package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodEdits;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.tree.Trees;
import dev.statefulstack.internal.text.values.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs Patroni in Compose, which has no Kubernetes API for its leader lock. The lock moves to an etcd without a volume: Patroni
 * restores its keys from the member's data.
 */
final class LocalLockStore {
    private static final int PORT = 2379;

    private LocalLockStore() {}

    static List<Document> addTo(List<Document> stack, LocalHost host) {
        List<Document> all = new ArrayList<>();
        for (Document each : stack) {
            if (each.kind().equals("StatefulSet")) {
                // No stack's name has an underscore.
                String store = each.name() + "_lock";
                all.add(etcd(each, store, host.image("etcd")));
                all.add(member(new Workload(each), store + "." + each.namespace()));
            } else {
                all.add(each.kind().equals("ConfigMap") ? withoutKubernetes(each) : each);
            }
        }
        return all;
    }

    /** With one member, short timeouts only make the first election quick. */
    private static Document etcd(Document member, String name, String image) {
        MapNode container = Trees.map(
                "name",
                "etcd",
                "image",
                image,
                "command",
                List.of(
                        "/usr/local/bin/etcd",
                        "--data-dir=/tmp/data",
                        "--unsafe-no-fsync",
                        "--heartbeat-interval=10",
                        "--election-timeout=50",
                        "--listen-client-urls=http://0.0.0.0:" + PORT,
                        "--advertise-client-urls=http://" + name + "." + member.namespace() + ":" + PORT),
                "securityContext",
                Trees.map("capabilities", Trees.map("drop", List.of("ALL"))));
        MapNode pods = Trees.map(
                "securityContext", new Workload(member).pod("securityContext"), "containers", List.of(container));
        return new Document(
                Trees.map(
                        "apiVersion",
                        "apps/v1",
                        "kind",
                        "Deployment",
                        "metadata",
                        Trees.map("name", name, "namespace", member.namespace()),
                        "spec",
                        Trees.map("template", Trees.map("spec", pods))),
                member.origin());
    }

    private static Document member(Workload set, String store) {
        Workload withoutToken = PodEdits.withField(set, "automountServiceAccountToken", ScalarNode.bool(false));
        return PodEdits.withMainContainer(
                        withoutToken,
                        container -> PodEdits.withVariable(container, Patroni.ETCD, store + ":" + PORT)
                                .withEntry("readinessProbe", probe(container)))
                .document();
    }

    private static MapNode probe(MapNode container) {
        boolean hasTls =
                Nodes.text(container, "readinessProbe", "httpGet", "scheme").equals("HTTPS");
        String api = (hasTls ? "https" : "http") + "://127.0.0.1:" + Patroni.API_PORT;
        String script = EnvReferences.escape(Texts.of("postgresql/local-ready.sh"));
        return Trees.map("exec", Trees.map("command", List.of("sh", "-c", script, "ready", api)), "timeoutSeconds", 60);
    }

    private static Document withoutKubernetes(Document configMap) {
        MapNode root = configMap.root();
        for (Map.Entry<String, String> file : Nodes.strings(root, "data").entrySet()) {
            MapNode settings =
                    file.getKey().endsWith("stack.json") ? EmbeddedJson.object(file.getKey(), file.getValue()) : null;
            if (settings != null) {
                // A new member bootstraps in Patroni's second cycle.
                String text = EmbeddedJson.line(settings.withAt(null, "patroni", "kubernetes")
                        .withAt(ScalarNode.integer(1), "shared", "loop_wait"));
                root = root.withAt(ScalarNode.string(text), "data", file.getKey());
            }
        }
        return configMap.withRoot(root);
    }
}
