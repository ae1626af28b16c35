package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.etcd.EtcdGate;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * Recovers etcd after most disks are lost. An empty member with {@code --initial-cluster-state=existing} gets its old ID from the
 * survivor. It has no voter list, so it cannot campaign, but it votes for the survivor, which then sends it the data. Source:
 * etcd-io/etcd server/etcdserver/bootstrap.go bootstrapExistingClusterNoWAL.
 */
final class EtcdRecovery {
    private static final String STATE = EtcdGate.STATE;

    private EtcdRecovery() {}

    static List<String> commands(Recovery.Loss loss) {
        Workload set = loss.set();
        Server server = Etcd.SPEC.servers(set).getFirst();
        if (EtcdGate.joins(server)) {
            return List.of();
        }
        List<String> commands = new ArrayList<>();
        commands.add(
                set.document().isGenerated()
                        ? "# Then apply the manifests of this release, which have the bootstrap gate."
                        : "# Also set " + STATE + "=existing in the manifest, or the next apply reverts this.");
        commands.add(setExisting(set, server));
        // A pod that is not ready keeps the old template until it is deleted.
        List<String> delete = new ArrayList<>(List.of("delete", "pod"));
        delete.addAll(loss.empty());
        // kubectl can miss the deletion of a pod that is recreated at once, and then waits forever.
        delete.add("--wait=false");
        commands.add(KubectlText.call(set.document(), delete.toArray(String[]::new)));
        commands.addAll(KubectlText.rolled(set));
        return List.copyOf(commands);
    }

    private static String setExisting(Workload set, Server server) {
        String name = "statefulset/" + set.name();
        Nodes.Argument flag = Nodes.argument(server.container(), STATE);
        if (flag == null && Nodes.contains(server.container(), STATE)) {
            return KubectlText.call(set.document(), "edit", name) + " # set " + STATE + "=existing in its script";
        }
        if (flag == null) {
            return KubectlText.call(
                    set.document(), "set", "env", name, "-c", server.text("name"), Etcd.variable(STATE) + "=existing");
        }
        List<Node> words = Nodes.items(server.container(), flag.field());
        String path = "/spec/template/spec/containers/"
                + Nodes.maps(set.template(), "spec", "containers").indexOf(server.container()) + "/" + flag.field()
                + "/" + words.indexOf(flag.word());
        String value = Nodes.text(flag.word()).startsWith(STATE) ? STATE + "=existing" : "existing";
        String patch = "[{\"op\":\"replace\",\"path\":\"" + path + "\",\"value\":\"" + value + "\"}]";
        return KubectlText.call(set.document(), "patch", name, "--type=json", "-p", patch);
    }
}
