package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodConfiguration;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** EMQX, with the official image. */
public final class Emqx extends OtherServerBase {
    /** Each of these variables may set the node name, directly or through a file. */
    private static final Pattern NAMES =
            Pattern.compile("EMQX_(HOST|NODE_NAME|NODE__NAME|CLUSTER__K8S__.*|CLUSTER__DNS__.*)");

    private static final int NEW_FORMAT = 5;

    // EMQX documentation: dashboard, default_password; command line interface, admins.
    private static final List<Credential> CREDENTIALS = List.of(
            Credential.initialPassword(
                    "EMQX_DASHBOARD__DEFAULT_PASSWORD",
                    "The command reads the new password without echoing it.",
                    "sh",
                    "-c",
                    "stty -echo; read -r new; stty echo; emqx ctl admins passwd"
                            + " \"${EMQX_DASHBOARD__DEFAULT_USERNAME:-admin}\" \"$new\""),
            // Erlang nodes with different cookies reject each other.
            Credential.of("Erlang cookie", Credential.Read.START)
                    .variables("EMQX_NODE__?COOKIE")
                    .shared());

    public Emqx() {
        super("emqx", "emqx", "emqx-enterprise", "emqx-ee");
    }

    // EMQX documentation: upgrade from 4.2 to 4.3, data migration.
    @Override
    public Data data() {
        return new Data("/opt/emqx/data", List.of("EMQX_NODE__DATA_DIR", "data_dir"));
    }

    // The dashboard, with the HTTP API.
    @Override
    public List<Integer> ports() {
        return List.of(18083);
    }

    // EMQX documentation: create a cluster, node names.
    @Override
    public List<String> identities() {
        return List.of("EMQX_NODE__NAME", "EMQX_NODE_NAME", "EMQX_HOST");
    }

    // EMQX documentation: create a cluster. Without a strategy, each node must be joined manually.
    @Override
    public Standalone standalone() {
        return new Standalone(
                "(?i)discovery|cluster__",
                "keep one pod: the manifests configure no node discovery. Set"
                        + " EMQX_CLUSTER__DISCOVERY_STRATEGY=dns, with the name of the headless Service, when you scale"
                        + " up");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return CREDENTIALS;
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new UnstableNodeName());
    }

    /** Needs all manifests, because a configuration file may also set the node name. */
    private final class UnstableNodeName implements ManifestCheck {
        private static final Pattern IN_FILE = Pattern.compile("node\\.name|node\\s*\\{[^}]*\\bname\\b");

        private static final Rule RULE = Rule.warning(
                "emqx-known-by-address",
                "the image names the node after its pod IP, which changes when the pod is replaced; the node then cannot"
                        + " find its data, and peers cannot find it by name",
                "emqx/emqx deploy/docker/docker-entrypoint.sh; EMQX documentation: create a cluster, node names");

        @Override
        public List<Rule> rules() {
            return List.of(RULE);
        }

        @Override
        public void check(Inventory all) {
            for (Server server : Server.in(all.documents(), Emqx.this::runs)) {
                if (hasNoName(server) && !PodConfiguration.mayContain(IN_FILE, server.set(), all.documents())) {
                    server.report(
                            RULE,
                            "env",
                            "the EMQX node has no stable name",
                            "set EMQX_NODE__NAME=emqx@$(POD_NAME).HEADLESS-SERVICE.NAMESPACE.svc.cluster.local");
                }
            }
        }

        private static boolean hasNoName(Server server) {
            return !server.set().claimTemplates().isEmpty()
                    && server.placeOfAny(NAMES.asMatchPredicate()).isEmpty()
                    && Nodes.items(server.container(), "envFrom").isEmpty()
                    && Nodes.items(server.container(), "command").isEmpty();
        }
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return manualSteps(
                    set, "", "In a remaining pod, run emqx ctl cluster force-leave with the node name of %s.");
        }

        // EMQX documentation: upgrade a cluster from 4.4 to 5.x.
        @Override
        public Fix upgrade(StatefulSetPair set) {
            Version was = Objects.requireNonNull(spec.version(set.before()));
            Version is = Objects.requireNonNull(spec.version(set.after()));
            return was.major() < NEW_FORMAT && is.major() >= NEW_FORMAT
                    ? Fix.of("keep the version: nodes of " + is + " and " + was
                            + " cannot form a cluster. Create a new StatefulSet with " + is
                            + ", and migrate the clients to it")
                    : Fix.steps();
        }

        // EMQX documentation: create a cluster, query the status.
        @Override
        public HealthCheck health(Server server) {
            return new HealthCheck(
                            server.text("name"),
                            List.of("emqx", "ctl", "cluster", "status"),
                            "running_nodes",
                            answer -> server.replicas() > 1 && !answer.matches("(?s).*running_nodes[^]]*@[^]]*@.*")
                                    ? "it sees no other node"
                                    : "")
                    .unlessToolFails();
        }
    }
}
