package dev.statefulstack.zookeeper;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.health.Fact;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.health.LogMessage;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.ServerFacts;
import dev.statefulstack.internal.model.stack.Advisory;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.systems.system.Probes;
import dev.statefulstack.internal.systems.system.SystemRule;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.regex.Pattern;

/** The system description of ZooKeeper, for the Docker official image. */
@Internal
public final class ZooKeeper {
    private static final String LOG = "ZOO_DATA_LOG_DIR";
    static final String EXTRA = "ZOO_CFG_EXTRA";

    /** Matches a probe that passes only with a quorum. */
    private static final Pattern HAS_LEADER = Pattern.compile("Mode|zkServer\\.sh status");

    static final Releases RELEASES = Releases.of("zookeeper:%s", "zookeeper", "3.9")
            .series("3.9.7", "")
            // Earlier images may have Java 8.
            .advisory(Advisory.JVM_BASE64.since("3.7"))
            // Apache's announcements of November 2026.
            .advisory(Advisory.of("CVE-2026-100300", "invalid quota data keeps a server from starting")
                    .fixedIn("3.8.8", "3.9.7"))
            .advisory(Advisory.of("CVE-2026-100302", "a small multi-read can stop a server")
                    .fixedIn("3.8.8", "3.9.7"))
            .advisory(Advisory.of("CVE-2026-115448", "deeply nested znodes keep a server from starting")
                    .fixedIn("3.8.8", "3.9.7"));

    public static final SystemSpec SPEC = SystemSpec.of("zookeeper")
            .titles("ZooKeeper")
            // Tested on ZooKeeper 3.9.4: 1 -> 3 lost all data, 1 -> 2 -> 3 kept it.
            .scaleUp(ZooKeeper::scale)
            .scaleDown(ZooKeeper::scale)
            .relocation(set -> Relocation.orReuseVolumes(
                    Relocation.restore(
                            set, "start its servers from a copy of the leader's snapshot and transaction logs"),
                    " with the same server ids, unless a dynamicConfigFile on them lists the old addresses"))
            // zookeeper.apache.org, news: the end of life of 3.5, 3.6 and 3.7. A downgrade needs no steps: 3.8.4 reads
            // the
            // data of 3.9.4 (tested).
            .upgrading(ZooKeeper::upgrade)
            .comparing(
                    (versions, verdicts) -> new ZooKeeperCapacity().compare(versions, verdicts),
                    List.of(ZooKeeperCapacity.RULE))
            .health(ZooKeeper::health)
            .administration(new ZooKeeperAdministration())
            .credentials(ZooKeeperTls::credentials)
            .releases(RELEASES)
            .data("/data", "DATA_DIR", "dataDir")
            // The AdminServer.
            .ports(8080)
            .clientService()
            .voters(new ServerFacts.Voters(
                    List.of(
                            ServerFacts.ListedIn.of("ZOO_SERVERS"),
                            // Confluent's image separates servers with a semicolon, which others put before the client
                            // port. Source: confluentinc/kafka-images zookeeper.properties.template.
                            new ServerFacts.ListedIn(
                                    "ZOOKEEPER_SERVERS",
                                    ";",
                                    new ServerFacts.ListSyntax(
                                            "cp-zookeeper",
                                            "[^\\s=,:]+(:[^\\s=,:]*){2,16}",
                                            "HOST:2888:3888;HOST:2888:3888;HOST:2888:3888"))),
                    List.of("zookeeper", "cp-zookeeper"),
                    false))
            .readiness(new ServerFacts.Readiness(List.of("zkServer.sh status"), ""))
            .fatalMessages(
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
                            .destructive(
                                    "{copy} has the data: delete {pod} and its PVCs, and it syncs from the leader"))
            .replicated(set -> true)
            // apache/zookeeper Learner.registerWithLeader.
            .logMessages(LogMessage.of(
                    "Leaders epoch, \\w+ is less than accepted epoch",
                    Fact.cause("it rejects a leader whose epoch is older than its own")
                            .why("servers that lost their volumes have formed a new ensemble, and this one may have"
                                    + " the only copy of the data. Keep its volume, and see 'Most disks are lost' on"
                                    + " the manual's page 'Lost disks'")))
            // Only the bootstrap gate reports empty members, and it rebuilds the ensemble too.
            .recovery(loss -> List.of())
            .otherImages("cp-zookeeper")
            .check(new ZooKeeperCheck())
            .rules(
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
                            server -> bindsToName(server) ? "env " + EXTRA : "",
                            "quorumListenOnAllIPs is not true",
                            "add quorumListenOnAllIPs=true"));

    private ZooKeeper() {}

    /**
     * The old and the new quorum must overlap, or they can elect two leaders, one of which may lack data. They always overlap
     * if the ensemble size changes by one.
     */
    private static Remedy scale(StatefulSetPair set) {
        Server now = SPEC.servers(set.after()).getFirst();
        int was = set.before().replicas();
        int is = set.after().replicas();
        // A single server refuses reconfig.
        if (was > 1 && (now.mayBeSetElsewhere(EXTRA) || now.env(EXTRA).contains("reconfigEnabled=true"))) {
            return Remedy.steps()
                    .before(
                            "reconfigure-ensemble",
                            "Change the ensemble with reconfig in zkCli.sh. The dynamicConfigFile must be on the PVC.",
                            List.of());
        }
        int next = is > was ? was + 1 : was - 1;
        if (is != next) {
            return Remedy.fix("scale one server at a time: apply " + next + " replicas"
                    + (set.after().document().isGenerated()
                            ? ", with .allow(\"quorum-too-small\", reason) for two"
                            : ", and as many servers in ZOO_SERVERS")
                    + "; continue when all pods are ready. Otherwise, empty servers can form a quorum, and all data is"
                    + " lost");
        }
        if (is > was && is % 2 == 0 && set.after().isParallel() && Probes.matches(now, Probes.READINESS, HAS_LEADER)) {
            // Tested on ZooKeeper 3.9.7: two of three kept the old server list, and the other two never joined them.
            return Remedy.steps()
                    .before(
                            "expect-downtime",
                            "Expect downtime. " + is + " servers need a larger quorum than " + was
                                    + ", so in a rolling update those with the new server list can wait forever.",
                            List.of(Actions.notice()))
                    .stopFirst(set);
        }
        // Until a server restarts, it counts only the votes of its old list. Tested on ZooKeeper 3.9.7, from four to
        // three.
        boolean keepsQuorum = Math.min(was, is) - 1 > was / 2;
        return Remedy.steps().withDowntime(keepsQuorum ? "" : "no quorum while the servers restart");
    }

    /** Source: apache/zookeeper FileTxnSnapLog.restore, since 3.5. */
    private static Remedy upgrade(StatefulSetPair set) {
        Version was = SPEC.version(set.before());
        Remedy steps = Remedy.steps()
                .before("upgrade-path", "Upgrade one minor version at a time, to its latest patch release.", List.of());
        return was == null || was.isAtLeast(Version.of(3, 5, 0))
                ? steps
                : steps.before(
                        "check-snapshots",
                        "Check that each server has a file snapshot.* in its version-2 directory: newer versions do not start without one."
                                + " If there is none, start the new version once with"
                                + " JVMFLAGS=-Dzookeeper.snapshot.trust.empty=true.",
                        List.of());
    }

    /**
     * Returns the program that sends a four-letter command.
     *
     * <p>The command has no line end. If that stays unread, closing the socket resets the connection, and {@code nc} can drop the
     * answer (measured on 3.9.7; pravega/zookeeper-operator#475 has the symptom).
     */
    static List<String> command(Server server, String word) {
        int port = server.env(EXTRA).contains("clientPort=" + ZooKeeperTls.LOCAL_PORT)
                ? ZooKeeperTls.LOCAL_PORT
                : ZooKeeperTls.CLIENT_PORT;
        return List.of("sh", "-c", "printf " + word + " | nc localhost " + port);
    }

    /** A server without a quorum reports that it is not currently serving requests (tested on 3.9.4). */
    static HealthCheck health(Server server) {
        return new HealthCheck(
                server.text("name"),
                command(server, "srvr"),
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

    private static boolean isOfEnsemble(Server server) {
        return server.replicas() > 1 && !server.env("ZOO_SERVERS").isEmpty();
    }

    private static boolean losesLog(Server server) {
        String directory = server.variable(LOG) == null ? "/datalog" : server.env(LOG);
        return isOfEnsemble(server) && !server.mayBeSetElsewhere(LOG) && !server.isOnPersistentVolume(directory);
    }

    private static boolean bindsToName(Server server) {
        return isOfEnsemble(server)
                && !server.mayBeSetElsewhere(EXTRA)
                && !server.env(EXTRA).contains("quorumListenOnAllIPs=true");
    }
}
