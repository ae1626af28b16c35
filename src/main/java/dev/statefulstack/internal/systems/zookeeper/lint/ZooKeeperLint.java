package dev.statefulstack.internal.systems.zookeeper.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import java.util.List;

/** The lint rules of ZooKeeper. */
public record ZooKeeperLint(SystemSpec spec) implements SystemLint {
    private static final String LOG = "ZOO_DATA_LOG_DIR";

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ZooKeeperCheck());
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(
                new SystemRule(
                        Rule.error(
                                "zookeeper-log-lost",
                                "the transaction logs are lost with the pod, and with them the latest"
                                        + " acknowledged writes",
                                "31z4/zookeeper-docker Dockerfile: VOLUME /datalog"),
                        server -> losesLog(server) ? "env " + LOG : "",
                        "the transaction log directory is not on a PVC",
                        "set " + LOG + " to a directory on the PVC, such as /data/log"),
                new SystemRule(
                        Rule.warning(
                                "zookeeper-binds-to-name",
                                "a server that binds to its own DNS name exits if the name does not resolve yet",
                                "tested on ZooKeeper 3.9.4: exit code 14; confluentinc/cp-helm-charts issue 205"),
                        server -> bindsToName(server) ? "env " + ZooKeeper.EXTRA : "",
                        "quorumListenOnAllIPs is not true",
                        "add quorumListenOnAllIPs=true"));
    }

    private static boolean isOfEnsemble(Server server) {
        return server.replicas() > 1 && !server.env("ZOO_SERVERS").isEmpty();
    }

    private static boolean losesLog(Server server) {
        String directory = server.variable(LOG) == null ? "/datalog" : server.env(LOG);
        return isOfEnsemble(server) && !server.mayBeSetElsewhere(LOG) && !server.isOnPersistentVolume(directory);
    }

    private static boolean bindsToName(Server server) {
        return isOfEnsemble(server)
                && !server.mayBeSetElsewhere(ZooKeeper.EXTRA)
                && !server.env(ZooKeeper.EXTRA).contains("quorumListenOnAllIPs=true");
    }
}
