package dev.statefulstack.internal.systems.cassandra.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import java.util.List;

/** Checks the start order, probes and shutdown of Cassandra pods in manifests. */
final class LifecycleCheck implements ManifestCheck {
    private static final Rule PARALLEL = Rule.warning(
            "cassandra-parallel-bootstrap",
            "only one node can join at a time; the others exit and restart",
            "apache/cassandra service/StorageService.java; jaegertracing/helm-charts issue 555");
    private static final Rule LIVENESS = Rule.error(
            "cassandra-liveness-needs-cql",
            "the CQL port opens only after the node has joined, so the probe kills a node that is still streaming,"
                    + " and version 5.0 then stays stuck",
            "apache/cassandra service/CassandraDaemon.java and dht/RangeStreamer.java; helm/charts pull request 1227");
    private static final Rule NODETOOL = Rule.warning(
            "cassandra-nodetool-probe",
            "each call starts a JVM, which takes one to five seconds of CPU, so the probe times out under load",
            "bitnami/charts issue 14162; sky-uk/cassandra-operator issue 30");
    private static final Rule DECOMMISSION = Rule.error(
            "cassandra-decommission-in-prestop",
            "every restart would remove the node from the cluster and stream all its data to the others",
            "statefulstack");
    private static final Rule GRACE = Rule.warning(
            "cassandra-grace-too-short",
            "the node first flushes its memtables; if it is killed earlier, it replays its commit log at the"
                    + " next start",
            "apache/cassandra service/StorageService.java, StorageServiceShutdownHook");

    /** The minimum timeout in seconds for a nodetool probe on a busy node. */
    private static final int NODETOOL_TIMEOUT = 10;

    private static final int MIN_GRACE = 60;

    private static final int DEFAULT_GRACE = 30;

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        for (CassandraNode node : CassandraNode.in(documents)) {
            start(node);
            liveness(node);
            for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
                nodetool(node, probe);
            }
            stop(node);
        }
    }

    private static void start(CassandraNode node) {
        if (node.set().replicas() > 1
                && Nodes.text(node.document().root(), "spec", "podManagementPolicy")
                        .equals("Parallel")) {
            node.reportSet(
                    PARALLEL,
                    "spec.podManagementPolicy",
                    node.set().replicas() + " pods start at the same time",
                    "set podManagementPolicy: OrderedReady");
        }
    }

    private static void liveness(CassandraNode node) {
        String port = Nodes.text(node.container(), "livenessProbe", "tcpSocket", "port");
        String command = node.command("livenessProbe", "exec", "command");
        boolean asksClients = port.equals(CassandraModeler.CQL.name())
                || port.equals(Integer.toString(CassandraModeler.CQL.number()));
        // nodetool is fine here: it already responds while a node joins.
        if (asksClients || command.contains("cqlsh")) {
            node.reportSet(
                    LIVENESS,
                    "container " + CassandraModeler.CONTAINER + " livenessProbe",
                    command.isEmpty() ? "the probe checks port " + port : "the probe runs " + command.strip(),
                    "probe port " + CassandraModeler.INTRA.name() + ", or remove the liveness probe");
        }
    }

    private static void nodetool(CassandraNode node, String probe) {
        int timeout = Nodes.integer(node.container(), 1, probe, "timeoutSeconds");
        if (node.command(probe, "exec", "command").contains("nodetool") && timeout < NODETOOL_TIMEOUT) {
            node.reportSet(
                    NODETOOL,
                    "container " + CassandraModeler.CONTAINER + " " + probe,
                    "the probe runs nodetool and waits only " + timeout + " s",
                    "use a tcpSocket probe on port " + CassandraModeler.CQL.name()
                            + ", or set timeoutSeconds to at least " + NODETOOL_TIMEOUT);
        }
    }

    private static void stop(CassandraNode node) {
        String command = node.command("lifecycle", "preStop", "exec", "command");
        if (command.contains("decommission")) {
            node.reportSet(
                    DECOMMISSION,
                    "container " + CassandraModeler.CONTAINER + " lifecycle.preStop",
                    "preStop runs " + command.strip(),
                    "run nodetool drain there, and decommission manually before you scale down");
        }
        int grace = Nodes.integer(
                node.document().root(), DEFAULT_GRACE, "spec", "template", "spec", "terminationGracePeriodSeconds");
        if (grace < MIN_GRACE) {
            node.reportSet(
                    GRACE,
                    "spec.template.spec.terminationGracePeriodSeconds",
                    "terminationGracePeriodSeconds is " + grace,
                    "use 120 or more");
        }
    }
}
