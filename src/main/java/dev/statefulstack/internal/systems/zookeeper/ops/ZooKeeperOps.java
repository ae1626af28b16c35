package dev.statefulstack.internal.systems.zookeeper.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import java.util.List;

/** How to check, diagnose and administer ZooKeeper. */
public record ZooKeeperOps(SystemSpec spec) implements SystemOps {
    @Override
    public HealthCheck health(Server server) {
        return mode(server);
    }

    @Override
    public Administration administration() {
        return new ZooKeeperAdministration();
    }

    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // apache/zookeeper QuorumPeerConfig.checkValidity.
                new FatalMessage(
                        "myid file is missing",
                        "the dataDir of zoo.cfg has no myid file. The image writes that file to"
                                + " ZOO_DATA_DIR (/data), with the number in ZOO_MY_ID: set dataDir=/data, and"
                                + " ZOO_MY_ID to the pod's ordinal + 1"),
                // apache/zookeeper FileTxnSnapLog.restore.
                new FatalMessage(
                                "No snapshot found, but there are log entries. Something is broken",
                                "the snapshots in /data are gone: /data and /datalog both need a volume. After an"
                                        + " upgrade from 3.4: start once with JVMFLAGS=-Dzookeeper.snapshot.trust.empty=true",
                                "zkServer.sh",
                                "status")
                        .destructive("{copy} has the data: delete {pod} and its PVCs, and it syncs from the leader"));
    }

    @Override
    public boolean isReplicated(Workload set) {
        return true;
    }

    // apache/zookeeper Learner.registerWithLeader.
    @Override
    public List<LogMessage> logMessages() {
        return List.of(LogMessage.of(
                "Leaders epoch, \\w+ is less than accepted epoch",
                Fact.cause("it rejects a leader whose epoch is older than its own")
                        .why("servers that lost their volumes have formed a new ensemble, and this one may have"
                                + " the only copy of the data. Keep its volume, and see 'Most disks are lost' on"
                                + " the manual's page 'Lost disks'")));
    }

    // Only the bootstrap gate reports empty members, and it rebuilds the ensemble too.
    @Override
    public Recovery recovery() {
        return loss -> List.of();
    }

    /** A server without a quorum reports that it is not currently serving requests (tested on 3.9.4). */
    static HealthCheck mode(Server server) {
        return new HealthCheck(
                server.text("name"),
                ZooKeeper.command(server, "srvr"),
                "Mode: |not currently serving",
                answer -> problem(answer, server.replicas()));
    }

    /** A follower has that mode only once it has synced with the leader. */
    private static String problem(String answer, int replicas) {
        if (answer.contains("Mode: read-only")) {
            return "it is read-only, because it has no quorum";
        }
        if (answer.contains("Mode: standalone") && replicas > 1) {
            return "it runs in standalone mode, outside the ensemble";
        }
        return answer.contains("Mode: ") ? "" : answer;
    }
}
