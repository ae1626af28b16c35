package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Identity;
import java.util.ArrayList;
import java.util.List;

/** Checks the numbers and roles of the nodes in a stack's options. */
public final class MemberValidator extends ChecksBase {
    private static final Rule MASTERS = Rule.fatal(
            "es-masters-out-of-range",
            "a cluster needs at least one master-eligible node, and thousands are most likely a typo",
            "statefulstack");
    private static final Rule SINGLE_NODE = Rule.info(
            "es-single-node",
            "nothing is replicated, each restart causes downtime, and discovery.type=single-node prevents other nodes from"
                    + " joining",
            "statefulstack");
    private static final Rule SINGLE_MASTER = Rule.warning(
            "es-single-master",
            "while the only master restarts, no index can be created and no shard can be allocated",
            "elastic/elasticsearch cluster/coordination/Reconfigurator.java");
    private static final Rule TWO_MASTERS = Rule.warning(
            "es-two-masters",
            "only one of two master-eligible nodes votes, so losing that one stops the cluster",
            "elastic/elasticsearch cluster/coordination/Reconfigurator.java; bitnami/charts pull request 6587");
    private static final Rule EVEN_MASTERS = Rule.warning(
            "es-even-masters",
            "the voting configuration has an odd number of nodes, so the last one adds no fault tolerance",
            "elastic/elasticsearch cluster/coordination/Reconfigurator.java");
    private static final Rule MANY_MASTERS = Rule.warning(
            "es-many-masters", "every cluster state update waits for a majority of the voting nodes", "statefulstack");
    private static final Rule FEW_DATA = Rule.warning(
            "es-one-data-node",
            "a replica shard is never allocated to the same node as its primary, so nothing is replicated",
            "statefulstack");
    private static final Rule SINGLE_INITIAL_MASTER = Rule.warning(
            "es-single-initial-master",
            "if this node ever starts with an empty volume while cluster.initial_master_nodes is set, it bootstraps a second, empty"
                    + " cluster alone",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java");
    public static final Rule SCALE_DOWN = Rule.error(
            "es-masters-scale-down",
            "half or more of the voting nodes would be removed at once, and the rest could not elect a master",
            "elastic/elasticsearch cluster/coordination/Reconfigurator.java; elastic/cloud-on-k8s issues 3399,"
                    + " 4630, 1986");
    private static final Rule ROLES = Rule.fatal(
            "es-roles-illegal",
            "the server rejects unknown roles, and a cluster needs data nodes",
            "elastic/elasticsearch cluster/node/DiscoveryNodeRole.java; statefulstack");
    private static final Rule WITHOUT_MASTERS = Rule.warning(
            "es-option-without-masters",
            "the option applies only to a cluster with dedicated masters",
            "statefulstack");
    private static final Rule RESTORE_BOOTSTRAPPED = Rule.warning(
            "es-restore-bootstrapped",
            "a restore needs a new cluster, and nodes without cluster.initial_master_nodes never form one",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java");
    /** More voting nodes cost more than they add in fault tolerance. */
    private static final int MAX_MASTERS = 7;

    /** The roles that data nodes can have. Source: elastic/elasticsearch DiscoveryNodeRole.java. */
    private static final List<String> KNOWN_ROLES = List.of(
            "data",
            "data_content",
            "data_hot",
            "data_warm",
            "data_cold",
            "data_frozen",
            "ingest",
            "ml",
            "remote_cluster_client",
            "transform");

    public MemberValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        masters();
        initialMasters();
        restore();
        dataRoles();
    }

    private void masters() {
        Setting<Integer> replicas = settings.replicasSetting();
        Setting<Integer> dedicated = settings.options().setting(ElasticsearchOptions.MASTERS);
        Setting<Integer> setting = dedicated == null ? replicas : dedicated;
        Integer masters = setting == null ? null : setting.value();
        if (masters == null) {
            return;
        }
        if (dedicated != null && (masters < 1 || masters > Identity.MAX_REPLICAS)) {
            add(MASTERS, dedicated, masters + " masters", "use .dedicatedMasters(3)");
        } else if (masters == 1 && dedicated != null) {
            add(SINGLE_MASTER, setting, "one master", "use .dedicatedMasters(3)");
        } else if (masters == 1) {
            add(
                    SINGLE_NODE,
                    setting,
                    "one node",
                    "use .replicas(3) for anything but development; to add nodes later, call"
                            + " .initialReplicas(1) now, and .replicas(3).bootstrapped() when you scale up");
        } else if (masters == 2) {
            add(
                    TWO_MASTERS,
                    setting,
                    "two masters",
                    dedicated == null ? "use .replicas(3)" : "use .dedicatedMasters(3)");
        } else if (masters > MAX_MASTERS) {
            add(
                    MANY_MASTERS,
                    setting,
                    masters + " masters",
                    dedicated == null
                            ? "call .dedicatedMasters(3), which turns these nodes into data nodes"
                            : "use .dedicatedMasters(3) or .dedicatedMasters(5)");
        } else if (masters % 2 == 0) {
            add(
                    EVEN_MASTERS,
                    setting,
                    masters + " masters, of which " + (masters - 1) + " vote",
                    dedicated == null
                            ? "use an odd number, or .dedicatedMasters(3)"
                            : "use .dedicatedMasters(" + (masters - 1) + ")");
        }
        if (dedicated != null && replicas != null && Integer.valueOf(1).equals(replicas.value())) {
            add(FEW_DATA, replicas, "there is only one data node", "use .replicas(2) or more");
        }
    }

    private void initialMasters() {
        Setting<Integer> setting = settings.options().setting(ElasticsearchOptions.INITIAL_REPLICAS);
        boolean founded = Boolean.TRUE.equals(settings.options().find(ElasticsearchOptions.BOOTSTRAPPED));
        Integer founders = setting == null ? null : setting.value();
        Integer dedicated = settings.options().find(ElasticsearchOptions.MASTERS);
        Setting<Integer> replicas = settings.replicasSetting();
        Integer masters = dedicated != null || replicas == null ? dedicated : replicas.value();
        if (masters == null) {
            return;
        }
        if (founders != null && founders < 1) {
            add(
                    ElasticsearchRules.INITIAL_UNKNOWN,
                    setting,
                    founders + " masters cannot bootstrap a cluster",
                    "use a number from 1 to " + masters);
        } else if (founders != null && founders > masters && !founded) {
            add(
                    ElasticsearchRules.INITIAL_UNKNOWN,
                    setting,
                    "the stack has " + Counts.of(masters, "master") + ", but cluster.initial_master_nodes would list "
                            + founders,
                    "use a number from 1 to " + masters + ", or call .bootstrapped() if the cluster has formed");
        } else if (founders != null && founded && (founders - masters) * 2 >= founders) {
            add(
                    SCALE_DOWN,
                    setting,
                    "bootstrapped by " + founders + " masters, of which " + Counts.of(masters, "is", "are") + " left",
                    "remove one master at a time, and wait for green in between; if fewer than"
                            + " half remain, POST /_cluster/voting_config_exclusions?node_names=... first");
        } else if (!founded && (founders == null ? dedicated != null && masters == 1 : founders == 1)) {
            add(
                    SINGLE_INITIAL_MASTER,
                    setting,
                    "one master bootstraps the cluster alone",
                    "call .bootstrapped() as soon as the cluster has formed, and delete the ConfigMap "
                            + settings.name() + "-bootstrap");
        }
    }

    private void restore() {
        Setting<Boolean> bootstrapped = settings.options().setting(ElasticsearchOptions.BOOTSTRAPPED);
        if (bootstrapped != null && Boolean.TRUE.equals(bootstrapped.value()) && settings.restore() != null) {
            add(
                    RESTORE_BOOTSTRAPPED,
                    bootstrapped,
                    "the stack is restored from a backup, but cannot bootstrap",
                    "remove .bootstrapped() until the restore is complete. If it is, remove .restoredFrom");
        }
    }

    private void dataRoles() {
        Setting<List<String>> setting = settings.options().setting(ElasticsearchOptions.DATA_ROLES);
        List<String> roles = setting == null ? null : setting.value();
        if (roles != null) {
            List<String> unknown = new ArrayList<>(roles);
            unknown.removeAll(KNOWN_ROLES);
            if (!unknown.isEmpty()) {
                add(
                        ROLES,
                        setting,
                        unknown + " cannot be roles of data nodes",
                        unknown.contains("master")
                                ? "remove .dedicatedMasters(n) if the data nodes should be master-eligible"
                                : "use some of " + String.join(", ", KNOWN_ROLES));
            } else if (!roles.contains("data") && !(roles.contains("data_content") && roles.contains("data_hot"))) {
                add(ROLES, setting, roles + " lacks the data roles", "add data, or both data_content and data_hot");
            }
        }
        if (settings.options().setting(ElasticsearchOptions.MASTERS) == null) {
            withoutMasters(ElasticsearchOptions.MASTER_MEMORY);
            withoutMasters(ElasticsearchOptions.MASTER_CPU);
            withoutMasters(ElasticsearchOptions.MASTER_STORAGE);
            withoutMasters(ElasticsearchOptions.MASTER_NODES);
            withoutMasters(ElasticsearchOptions.DATA_ROLES);
        }
    }

    private void withoutMasters(Option<?> option) {
        Setting<?> setting = settings.options().setting(option);
        if (setting != null) {
            add(
                    WITHOUT_MASTERS,
                    setting,
                    "there are no dedicated masters",
                    "call .dedicatedMasters(3), or remove the call");
        }
    }
}
