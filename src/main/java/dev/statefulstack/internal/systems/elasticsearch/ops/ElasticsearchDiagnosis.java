package dev.statefulstack.internal.systems.elasticsearch.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchBackup;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchDistribution;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What {@code doctor} learns from Elasticsearch and OpenSearch nodes, and how it rebuilds a cluster from the survivor. */
final class ElasticsearchDiagnosis {
    private static final String COMPONENT = "app.kubernetes.io/component";
    private static final String INSTANCE = "app.kubernetes.io/instance";
    private static final String NO_MASTER = "(?:master|cluster_manager)_not_discovered_exception";
    private static final String HAS_MASTER = "master node changed \\{previous \\[[^\\]]*\\], current \\[\\{";

    /** The pod has no password, or the former one: a rotation changes it in the cluster before the pods restart. */
    private static final String REJECTED = "\"status\" ?: ?40[13]\\b|^Unauthorized";

    /** Elasticsearch 9.5 answers every request with this and status 503, while the index with its users has no primary shard. */
    private static final String NO_SECURITY_INDEX = "index \\[\\.security-\\d+\\] is unavailable";

    /** The default of {@code cluster.routing.allocation.disk.watermark.low}. */
    private static final int LOW_WATERMARK = 85;

    private static final int FLOOD_STAGE = 95;

    private final SearchProduct product;

    ElasticsearchDiagnosis(SearchProduct product) {
        this.product = product;
    }

    /** Source: elastic/elasticsearch 9.5, ClusterFormationFailureHelper, JoinValidationService and DiskThresholdMonitor. */
    static LogMessage[] logMessages() {
        Fact noMaster = Fact.problem("it has not discovered a master");
        return new LogMessage[] {
            LogMessage.of("has not previously joined a bootstrapped cluster", Fact.empty(), noMaster)
                    .until(HAS_MASTER),
            LogMessage.of("master not discovered yet: ", noMaster).until(HAS_MASTER),
            LogMessage.of("master not discovered or elected yet", ElasticsearchDiagnosis::election)
                    .until(HAS_MASTER),
            LogMessage.of(
                            "previously joined a cluster with UUID",
                            Fact.hasData(),
                            Fact.cause("its volume belongs to another cluster than the one that runs now")
                                    .why("empty nodes may have bootstrapped a new cluster, and then this volume has"
                                            + " the only copy of the old data: keep it"))
                    .until(HAS_MASTER),
            LogMessage.of("flood stage disk watermark .* exceeded on", ElasticsearchDiagnosis::floodStage)
                    .until("releasing read-only-allow-delete block")
        };
    }

    /** The best survivor has the highest term, and then the highest version. Version 0 is a cluster that is bootstrapping. */
    private static List<Fact> election(String line) {
        Fact problem = Fact.problem("no master is elected");
        Matcher state = Pattern.compile("last-accepted version ([1-9]\\d{0,10}) in term (\\d{1,7})\\b")
                .matcher(line);
        if (!line.contains("non-quorum") || !state.find()) {
            return List.of(problem);
        }
        long position = Long.parseLong(state.group(2)) * 100_000_000_000L + Long.parseLong(state.group(1));
        return List.of(problem, Fact.hasData(position, "cluster state " + state.group()));
    }

    /** The master logs this about any node. */
    private static List<Fact> floodStage(String line) {
        Matcher member =
                Pattern.compile("exceeded on \\[[^\\]]*\\]\\[([^\\]]+)\\]").matcher(line);
        return member.find() ? List.of(Fact.volumeFull("").about(member.group(1))) : List.of();
    }

    List<HealthCheck> questions(Workload set) {
        ElasticsearchServer server = server(set);
        return List.of(
                healthCheck(server),
                ask(
                        server,
                        List.of(
                                "_cluster/state/blocks?master_timeout=5s",
                                "_cat/allocation?h=node,disk.percent&master_timeout=5s"),
                        "\"blocks\"|" + NO_MASTER + "|" + NO_SECURITY_INDEX,
                        ElasticsearchDiagnosis::blocks));
    }

    /** Counts only the old generation, because the young one is mostly garbage. */
    static UsageCheck heap(ElasticsearchServer server) {
        String path =
                "_nodes/_local/stats/jvm?filter_path=nodes.*.jvm.mem.heap_max_in_bytes,nodes.*.jvm.mem.pools.old.used_in_bytes";
        return new UsageCheck(
                ask(server, List.of(path), "\"heap_max_in_bytes\"", answer -> List.of()),
                answer -> List.of(new Usage(
                        Usage.Resource.HEAP,
                        UsageCheck.sum(answer, "\"used_in_bytes\":"),
                        UsageCheck.sum(answer, "\"heap_max_in_bytes\":"),
                        ".memory(size) or .heap(size)")));
    }

    private static HealthCheck healthCheck(ElasticsearchServer server) {
        List<String> request = request(server, List.of("_cluster/health?master_timeout=5s"));
        String script = Template.load("elasticsearch/health.sh")
                .fill("url", url(server), "scratch", ElasticsearchBackup.SCRATCH_INDEX);
        List<String> program = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        program.addAll(request);
        return check(
                        server,
                        program,
                        "\"cluster_name\"|" + NO_MASTER + "|" + NO_SECURITY_INDEX,
                        ElasticsearchDiagnosis::health)
                .typedAs(request.toArray(String[]::new));
    }

    static HealthCheck ask(
            ElasticsearchServer server, List<String> paths, String answer, Function<String, List<Fact>> facts) {
        return check(server, request(server, paths), answer, facts);
    }

    private static List<String> request(ElasticsearchServer server, List<String> paths) {
        List<String> program = server.curl("-sSk");
        paths.forEach(path -> program.add(url(server) + "/" + path));
        return program;
    }

    private static String url(ElasticsearchServer server) {
        return (server.isHttps() ? "https" : "http") + "://localhost:9200";
    }

    private static HealthCheck check(
            ElasticsearchServer server, List<String> program, String answer, Function<String, List<Fact>> facts) {
        HealthCheck check = HealthCheck.of(Nodes.text(server.container(), "name"), program, answer, facts)
                .unless(REJECTED);
        // OpenSearch has no stack, so its protocol is a guess.
        return server.isOpenSearch() ? check.unlessToolFails() : check;
    }

    /** The status describes the whole cluster, whichever node reports it. */
    private static List<Fact> health(String answer) {
        if (Pattern.compile(NO_SECURITY_INDEX).matcher(answer).find()) {
            return List.of(Fact.degraded("the security index is unavailable, so users cannot authenticate")
                    .aboutCluster()
                    .why("it returns when a node with a copy has started. If the disks of all copies are lost, follow"
                            + " 'Recover the security index' on the manual's page 'Lost disks'"));
        }
        if (!answer.contains("\"cluster_name\"")) {
            return List.of(Fact.degraded("it has not discovered a master")
                    .why("a majority of the master-eligible nodes must run"));
        }
        String status = field(answer, "status");
        if (status.equals("green")) {
            return List.of();
        }
        String what = "the cluster's health is " + status + "; unassigned shards: " + field(answer, "unassigned_shards")
                + ", nodes: " + field(answer, "number_of_nodes");
        long unassigned = count(answer, "unassigned_shards");
        MixedVersions upgrade = new MixedVersions(answer);
        if (status.equals("yellow") && isIdle(answer) && upgrade.explains(unassigned)) {
            List<Fact> facts = new ArrayList<>(upgrade.soleCopies());
            facts.add(Fact.problem(what)
                    .aboutCluster()
                    .why("a replica cannot run on an older node than its primary. Finish the upgrade"));
            return List.copyOf(facts);
        }
        return List.of(Fact.degraded(what).aboutCluster().behind(unassigned + count(answer, "initializing_shards")));
    }

    /** Returns whether no shard copy is recovering, or about to. */
    private static boolean isIdle(String health) {
        return Stream.of(
                        "initializing_shards",
                        "relocating_shards",
                        "delayed_unassigned_shards",
                        "number_of_in_flight_fetch")
                .allMatch(name -> field(health, name).equals("0"));
    }

    private static long count(String json, String name) {
        String value = field(json, name);
        return Names.isDecimal(value, 9) ? Long.parseLong(value) : 0;
    }

    /** Health stays green while indices are read-only. The watermarks can be changed, so the fullest disks count too. */
    private static List<Fact> blocks(String answer) {
        List<Fact> facts = new ArrayList<>();
        String uuid = field(answer, "cluster_uuid");
        if (!uuid.isEmpty() && !uuid.equals("_na_")) {
            facts.add(Fact.memberOf(uuid));
        }
        if (!answer.contains("flood-stage")) {
            return facts;
        }
        List<MatchResult> disks = Pattern.compile("(?m)(?:^|\\})([\\w.-]+) +(\\d{1,3}) *$")
                .matcher(answer)
                .results()
                .toList();
        int fullest = disks.stream()
                .mapToInt(disk -> Integer.parseInt(disk.group(2)))
                .max()
                .orElse(0);
        String blocked = "indices are read-only, because disk usage exceeded the flood-stage watermark";
        for (MatchResult disk : disks) {
            if (fullest >= LOW_WATERMARK && Integer.parseInt(disk.group(2)) >= Math.min(fullest, FLOOD_STAGE)) {
                facts.add(Fact.volumeFull(blocked).about(disk.group(1)));
            }
        }
        facts.add(Fact.problem(blocked)
                .aboutCluster()
                .why("the master removes the block when disk usage is below the high watermark"));
        return facts;
    }

    private static String field(String json, String name) {
        Matcher value = Pattern.compile("\"" + name + "\":\"?([^\",}]*)").matcher(json);
        return value.find() ? value.group(1) : "";
    }

    /**
     * {@code unsafe-bootstrap} gives the cluster a new UUID, so all other members with data are detached from the old one. Source:
     * elastic/elasticsearch UnsafeBootstrapMasterCommand.java.
     */
    List<String> recovery(Recovery.Loss loss) {
        Workload set = loss.set();
        ElasticsearchServer server = server(set);
        String roles = Objects.requireNonNullElse(server.value("node.roles"), "master");
        if (!roles.contains("master") || loss.survivors().stream().anyMatch(loss.ready()::contains)) {
            return List.of();
        }
        if (loss.empty().stream().anyMatch(loss.ready()::contains)) {
            return List.of(
                    "# The other members run a new cluster, which may have taken writes. Save these with a snapshot.",
                    "# Then delete the PVCs and pods of those members, and run doctor again.");
        }
        if (Nodes.items(server.container(), "command").stream()
                .noneMatch(
                        word -> word instanceof ScalarNode text && text.text().contains("unsafe-bootstrap"))) {
            return List.of(
                    "# Stop the server of " + loss.survivor()
                            + ", and run elasticsearch-node unsafe-bootstrap on its volume.",
                    "# Run elasticsearch-node detach-cluster likewise for every other member with data.");
        }
        String container = Nodes.text(server.container(), "name");
        List<String> commands = new ArrayList<>();
        for (String pod : loss.survivors()) {
            String repair = pod.equals(loss.survivor()) ? "/unsafe-bootstrap" : "/detach-cluster";
            commands.add(KubectlText.exec(set, pod, container, "touch", ElasticsearchDistribution.DATA + repair));
            commands.add(KubectlText.call(set.document(), "delete", "pod", pod));
        }
        if (roles.equals("master") && server.variable("node.roles") != null) {
            String kubectl = KubectlText.call(set.document());
            String dataPods = KubectlText.word(INSTANCE + "=" + set.podLabels().get(INSTANCE) + "," + COMPONENT + "="
                    + set.podLabels().getOrDefault(COMPONENT, "").replaceFirst("master$", "data"));
            commands.add("for pod in $(" + kubectl + " get pods -l " + dataPods + " -o name); do");
            commands.add("  " + kubectl + " exec \"$pod\" -c " + KubectlText.word(container) + " -- touch "
                    + ElasticsearchDistribution.DATA + "/detach-cluster");
            commands.add("  " + kubectl + " delete \"$pod\"");
            commands.add("done");
        }
        return List.copyOf(commands);
    }

    private ElasticsearchServer server(Workload set) {
        return Objects.requireNonNull(product.serverIn(set.document()));
    }
}
