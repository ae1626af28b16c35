package dev.statefulstack.internal.systems.rabbitmq.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.OwnedData;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.rabbitmq.Distribution;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqLogins;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** What a change means for the members of RabbitMQ. */
public record RabbitMqPlan(SystemSpec spec) implements SystemPlan {
    static final OwnedData VIRTUAL_HOSTS = new OwnedData(
            "virtual host",
            RabbitMqLogins.STATE,
            Pattern.compile("\\{\"([a-z0-9-]+)\", own}"),
            set -> RabbitMq.SPEC.servers(set),
            name -> List.of("rabbitmqctl", "delete_vhost", name));

    /** Source: rabbitmq/rabbitmq-server pull request 15459; rabbitmq/rabbitmq-dotnet-client issue 1931. */
    private static final Version DENIES_DEPRECATED = Version.of(4, 3, 0);

    // rabbitmq/rabbitmq-website docs/clustering.md, docs/quorum-queues and docs/upgrade.md.
    @Override
    public Fix scaleUp(StatefulSetPair set) {
        return RabbitMqScaling.grow(set);
    }

    @Override
    public Fix scaleDown(StatefulSetPair set) {
        return RabbitMqScaling.shrink(set);
    }

    /** Tested on 4.2.5: a renamed node starts without the old one's virtual hosts, queues and policies. */
    @Override
    public Relocation relocation(Workload set) {
        return Relocation.withNewVolumes(
                "copy the definitions with rabbitmqctl export_definitions and import_definitions, and move the messages"
                        + " with shovels: a backup of the definitions has no messages",
                "node names contain the pod's DNS name, and a node with a new name starts empty");
    }

    @Override
    public Fix upgrade(StatefulSetPair set) {
        Version was = Objects.requireNonNull(spec.version(set.before()));
        Version is = Objects.requireNonNull(spec.version(set.after()));
        Fix steps = Fix.steps();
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

    @Override
    public Fix downgrade(StatefulSetPair set) {
        return Fix.of("keep the version: RabbitMQ does not support downgrades");
    }

    @Override
    public String matchingSettings(Server server) {
        return Distribution.protocol(server);
    }

    @Override
    public String stopToSecure(Server server) {
        return "nodes with and without TLS cannot connect to each other";
    }

    @Override
    public List<Rule> rules() {
        return SharedVerdicts.rulesWith(DefinitionsChange.class);
    }

    @Override
    public void compare(Versions versions, Verdicts verdicts) {
        VIRTUAL_HOSTS.check(versions, verdicts);
        DefinitionsChange.check(versions, verdicts);
    }

    /** Returns the pod's node name for a script, or ends the procedure. */
    public static String knownNode(Console console, Workload set, String pod) {
        String node = RabbitMq.node(set, pod);
        if (!node.matches("[\\w.@-]+")) {
            throw console.failure("the node name of " + pod + " is unknown", "do not override " + RabbitMq.NODE_NAME);
        }
        return node;
    }

    /** Runs a command in the pod; returns no action if an argument is unknown. */
    static List<Action> run(StatefulSetPair set, String pod, UnaryOperator<Action> how, String... words) {
        List<Action> commands = new ArrayList<>();
        if (!List.of(words).contains("")) {
            RabbitMq.SPEC
                    .servers(set.before())
                    .forEach(server ->
                            commands.add(how.apply(Actions.exec(set.before(), pod, server.text("name"), words))));
        }
        return commands;
    }
}
