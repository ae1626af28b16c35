package dev.statefulstack.rabbitmq;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Advisory;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.systems.system.SystemRule;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The system description of RabbitMQ, for the Docker official image. */
@Internal
public final class RabbitMq {
    static final String NODE_NAME = "RABBITMQ_NODENAME";
    static final String LONG_NAMES = "RABBITMQ_USE_LONGNAME";
    static final String HOME = "/var/lib/rabbitmq";
    static final String COOKIE = HOME + "/.erlang.cookie";

    /** Variables that stop the image's entrypoint. Source: docker-library/rabbitmq docker-entrypoint.sh. */
    private static final Pattern REMOVED = Pattern.compile("RABBITMQ_(DEFAULT_(PASS|USER)_FILE|VM_MEMORY_HIGH_WATERMARK"
            + "|(MANAGEMENT_)?SSL_(CACERTFILE|CERTFILE|DEPTH|FAIL_IF_NO_PEER_CERT|KEYFILE|VERIFY))");

    /** Source: rabbitmq/rabbitmq-server pull request 15459; rabbitmq/rabbitmq-dotnet-client issue 1931. */
    private static final Version DENIES_DEPRECATED = Version.of(4, 3, 0);

    /** Source of the upgrade paths: rabbitmq/rabbitmq-website docs/upgrade.md; release notes of 4.3. */
    private static final Releases RELEASES = Releases.of("rabbitmq:%s-management", "rabbitmq", "3.10")
            .series("3.13.7", "2024-09-17")
            .series("4.0.9", "2025-04-15")
            .series("4.1.8", "2026-01-30")
            .series("4.2.9", "2026-07-31")
            // 4.4 has run in no test, and the scripts call internal functions of the server.
            .series("4.3.8", "2027-01-31")
            .upgradePath("3.9", "3.10")
            .upgradePath("3.10", "3.11")
            .upgradePath("3.11.18", "3.12")
            .upgradePath("3.12", "3.13")
            .upgradePath("3.13", "4.0")
            .upgradePath("4.2", "4.3")
            // CVEProject/cvelistV5 3ba26c14. Third parties report that earlier series are not affected.
            .advisory(Advisory.of("CVE-2026-67419", "a login can stall routing with a topic binding")
                    .since("4.3")
                    .fixedIn("4.3.5"));

    public static final SystemSpec SPEC = SystemSpec.of("rabbitmq")
            .titles("RabbitMQ")
            // rabbitmq/rabbitmq-website docs/clustering.md, docs/quorum-queues and docs/upgrade.md.
            .scaleUp(RabbitMqScaling::grow)
            .scaleDown(RabbitMqScaling::shrink)
            .relocation(RabbitMq::relocation)
            .upgrading(RabbitMq::upgrade)
            .downgrading(set -> Remedy.fix("keep the version: RabbitMQ does not support downgrades"))
            .health(RabbitMqHealth::question)
            .healthChecks((set, pod) -> QueueReplicas.healthChecks(set))
            .administration(new RabbitMqAdministration())
            .logMessages(RabbitMqHealth.logMessages())
            .recovery(RabbitMqRecovery::commands)
            .releases(RELEASES)
            .data(HOME, "MNESIA", "mnesia")
            // The data directory is named after the node.
            .identities(NODE_NAME)
            .matchingSettings(Distribution::protocol)
            .stoppingToSecure(server -> "nodes with and without TLS cannot connect to each other")
            // The management and Prometheus plugins.
            .ports(15672, 15692)
            .comparing(RabbitMq::compare, Rule.in(DefinitionsChange.class))
            .clientService()
            .credentials(container -> RabbitMqCredentials.ALL)
            .fatalMessages(
                    // rabbitmq/rabbitmq-server rabbit_ff_registry_factory.erl.
                    new FatalMessage(
                            "It must be enabled before upgrading RabbitMQ",
                            "the old version ran without a feature flag that this version requires. Roll back to the old"
                                    + " image, wait until all pods are running, run rabbitmqctl enable_feature_flag all in"
                                    + " one of them, and then upgrade one minor version at a time",
                            "rabbitmqctl",
                            "list_feature_flags"),
                    // erlang/otp lib/kernel/src/auth.erl check_attributes.
                    new FatalMessage(
                            "must be accessible by owner only",
                            "fsGroup made the Erlang cookie file group-accessible, which Erlang rejects. Add an"
                                    + " init container with the same volume and the same user that runs chmod 600"
                                    + " /var/lib/rabbitmq/.erlang.cookie"),
                    // rabbitmq/rabbitmq-server rabbit_prelaunch_errors.erl, rabbit_mnesia.erl; cluster-operator pull
                    // request 1205.
                    new FatalMessage(
                                    "timeout_waiting_for_tables|Timeout contacting cluster nodes|you should start the other nodes first, then",
                                    "it waits for pods that Kubernetes starts only when this one is ready. Set"
                                            + " podManagementPolicy: Parallel: kubectl delete statefulset <name>"
                                            + " --cascade=orphan, then apply it again",
                                    "rabbitmqctl",
                                    "cluster_status")
                            .when(set -> !Nodes.text(set.document().root(), "spec", "podManagementPolicy")
                                    .equals("Parallel")),
                    // rabbitmq/rabbitmq-server rabbit_khepri.erl format_inconsistent_cluster_message.
                    new FatalMessage(
                                    "thinks it's clustered with node",
                                    "the other node no longer lists this one: this node was removed, or the other one lost its"
                                            + " volume",
                                    "rabbitmqctl",
                                    "cluster_status")
                            .destructive(
                                    "{copy} has the cluster's data: delete {pod} and its PVC, and it rejoins as a new node;"
                                            + " queues that exist only on it are lost"))
            .check(new RabbitMqCheck())
            .rules(
                    new SystemRule(
                            Rule.error(
                                    "rabbitmq-variable-removed",
                                    "the container exits: 'deprecated environment variables detected'",
                                    "docker-library/rabbitmq docker-entrypoint.sh"),
                            server -> server.placeOfAny(REMOVED.asMatchPredicate()),
                            "the image no longer reads this variable",
                            "move the setting to a file in /etc/rabbitmq/conf.d"),
                    new SystemRule(
                            Rule.warning(
                                    "rabbitmq-short-node-name",
                                    "nodes address each other as rabbit@POD, which does not resolve in DNS, so they do not form a cluster",
                                    "RabbitMQ documentation: clustering, node names; docker-library/rabbitmq"
                                            + " docker-entrypoint.sh"),
                            server -> hasShortName(server) ? "env " + NODE_NAME : "",
                            "the node's name has no domain",
                            "set " + LONG_NAMES + "=true and " + NODE_NAME
                                    + "=rabbit@$(POD_NAME).HEADLESS-SERVICE.NAMESPACE.svc.cluster.local"),
                    new SystemRule(
                            Rule.error(
                                    "rabbitmq-long-name-refused",
                                    "Erlang accepts fully qualified node names only with long names enabled, so the nodes do not form a cluster",
                                    "RabbitMQ documentation: clustering, node names"),
                            server -> lacksLongNames(server) ? "env " + NODE_NAME : "",
                            "the node's name has a domain, and " + LONG_NAMES + " is not true",
                            "set " + LONG_NAMES + "=true"),
                    new SystemRule(
                            Rule.warning(
                                    "rabbitmq-cookie-missing",
                                    "each node generates its own cookie, and nodes with different cookies reject each"
                                            + " other",
                                    "RabbitMQ documentation: clustering, Erlang cookie"),
                            server -> lacksCookie(server) ? "volumeMounts" : "",
                            "the nodes have no shared Erlang cookie",
                            "mount one at " + COOKIE + " with mode 0600, or set RABBITMQ_ERLANG_COOKIE from a Secret"));

    private RabbitMq() {}

    private static void compare(Versions versions, Verdicts verdicts) {
        RabbitMqLogins.VIRTUAL_HOSTS.check(versions, verdicts);
        DefinitionsChange.check(versions, verdicts);
    }

    /** Tested on 4.2.5: a renamed node starts without the old one's virtual hosts, queues and policies. */
    private static Relocation relocation(Workload set) {
        return Relocation.withNewVolumes(
                "copy the definitions with rabbitmqctl export_definitions and import_definitions, and move the messages"
                        + " with shovels: a backup of the definitions has no messages",
                "node names contain the pod's DNS name, and a node with a new name starts empty");
    }

    private static Remedy upgrade(StatefulSetPair set) {
        Version was = Objects.requireNonNull(SPEC.version(set.before()));
        Version is = Objects.requireNonNull(SPEC.version(set.after()));
        Remedy steps = Remedy.steps();
        if (was.major() < 4 && is.major() >= 4) {
            // Source: rabbitmq/rabbitmq-server release-notes/4.0.1.md.
            steps.before(
                    "check-khepri",
                    "Check whether 3.13 stores its metadata in Khepri. If khepri_db is enabled, stop here: 4.x cannot read the"
                            + " data. Create a new cluster, and migrate the messages to it.",
                    run(
                            set,
                            set.before().firstPod(),
                            Action::manual,
                            "rabbitmqctl",
                            "list_feature_flags",
                            "name",
                            "state"));
            steps.before(
                    "replace-mirrored-queues",
                    "Replace classic mirrored queues, which have a policy with ha-mode, with quorum queues: 4.0 removes mirroring,"
                            + " and keeps one copy of each.",
                    List.of());
        }
        if (!was.isAtLeast(DENIES_DEPRECATED) && is.isAtLeast(DENIES_DEPRECATED)) {
            String key = "deprecated_features.permit.transient_nonexcl_queues";
            steps.before(
                    "check-deprecated-features",
                    "Check the clients: 4.3 rejects queues that are neither durable nor exclusive, global QoS, and x-queue-master-locator."
                            + " To keep such queues, first apply "
                            + (set.after().document().isGenerated()
                                    ? ".config(\"" + key + "\", \"true\")"
                                    : key + " = true")
                            + " with " + was + "; likewise global_qos and queue_master_locator.",
                    List.of());
        }
        return steps.before(
                "enable-feature-flags",
                "Enable all feature flags: a newer version does not start without those of older ones.",
                run(set, set.before().firstPod(), Action::endingRollback, "rabbitmqctl", "enable_feature_flag", "all"));
    }

    /** The pod's RabbitMQ node name; empty if the manifest does not show it. */
    static String node(Workload set, String pod) {
        for (Server server : SPEC.servers(set)) {
            String node = server.env(NODE_NAME).replace("$(POD_NAME)", pod);
            if (node.matches("[^$@]+@[^$]+")) {
                return node;
            }
        }
        return "";
    }

    /** Returns the pod's node name for a script, or ends the procedure. */
    static String knownNode(Console console, Workload set, String pod) {
        String node = node(set, pod);
        if (!node.matches("[\\w.@-]+")) {
            throw console.failure("the node name of " + pod + " is unknown", "do not override " + NODE_NAME);
        }
        return node;
    }

    /** Runs a command in the pod; returns no action if an argument is unknown. */
    static List<Action> run(StatefulSetPair set, String pod, UnaryOperator<Action> how, String... words) {
        List<Action> commands = new ArrayList<>();
        if (!List.of(words).contains("")) {
            SPEC.servers(set.before())
                    .forEach(server ->
                            commands.add(how.apply(Actions.exec(set.before(), pod, server.text("name"), words))));
        }
        return commands;
    }

    private static boolean hasShortName(Server server) {
        return server.replicas() > 1
                && !server.mayBeSetElsewhere(NODE_NAME)
                && !server.usesPodIp(NODE_NAME)
                && !server.env(NODE_NAME).contains(".")
                && !server.podText("setHostnameAsFQDN").equals("true");
    }

    private static boolean lacksLongNames(Server server) {
        return server.replicas() > 1
                && server.env(NODE_NAME).contains(".")
                && !server.mayBeSetElsewhere(LONG_NAMES)
                && !server.env(LONG_NAMES).matches("true|yes|1");
    }

    /** An init container may write it to a volume of the home directory. */
    private static boolean lacksCookie(Server server) {
        boolean inHome = false;
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath");
            inHome |= path.equals(COOKIE)
                    || (path.equals(HOME) && !server.set().initContainers().isEmpty());
        }
        return server.replicas() > 1
                && !inHome
                && server.variable("RABBITMQ_ERLANG_COOKIE") == null
                && !server.mayBeSetElsewhere("RABBITMQ_ERLANG_COOKIE");
    }
}
