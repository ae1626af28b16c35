package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Template;
import java.util.Collections;
import java.util.List;

/** Chooses {@code --initial-cluster-state} at each start of an empty member, with {@code templates/etcd/gate.sh}. */
public final class EtcdGate {
    public static final String STATE = "--initial-cluster-state";

    private static final Storage.Copy SHELL = Storage.Copy.ofShell("gate-shell", "/opt/statefulstack/gate");
    private static final String BUSYBOX = SHELL.mountPath() + "/busybox";

    private EtcdGate() {}

    /** A single member has nobody to ask, and needs no gate. */
    public static StackModel addTo(StackModel model) {
        Group members = model.groups().getFirst();
        if (members.identity().replicas() < 2) {
            return model;
        }
        String script = Template.load("etcd/gate.sh")
                .fill(
                        "busybox",
                        BUSYBOX,
                        "volume",
                        members.storage().claims().getFirst().mountPath(),
                        "marker",
                        BootstrapGate.MARKER,
                        "only-joins",
                        BackupPaths.ONLY_JOINS,
                        "all-empty",
                        BootstrapGate.ALL_EMPTY,
                        "gate-port",
                        Integer.toString(BootstrapGate.PORT.number()),
                        "metrics-port",
                        Integer.toString(EtcdConfig.METRICS_PORT));
        ConfigData files =
                new ConfigData(model.labels().stack() + "-gate", Collections.singletonMap("gate.sh", script));
        Group gated = BootstrapGate.behind(List.of(BUSYBOX, "sh", BootstrapGate.SCRIPT), files.name(), members);
        gated = gated.withStorage(gated.storage().with(new Storage(List.of(), List.of(), List.of(), List.of(SHELL))));
        return model.withGroups(List.of(gated))
                .withConfig(files.inPlace())
                .withMemberPort(BootstrapGate.PORT, List.of(gated));
    }

    /** Whether an empty member joins a running cluster, instead of bootstrapping a new one. */
    public static boolean joins(Server server) {
        return Etcd.setting(server, STATE).equals("existing")
                || (Etcd.setting(server, STATE).isEmpty() && Nodes.contains(server.container(), BootstrapGate.SCRIPT));
    }
}
