package dev.statefulstack.internal.systems.elasticsearch.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchDistribution;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer Elasticsearch.
 *
 * <p>The client is curl. Shards replicate one by one, so a node has no lag.
 */
public record ElasticsearchOps(StackSpec spec) implements StackOps {
    private static final int PORT = 9200;

    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // elastic/elasticsearch BootstrapChecks.MaxMapCountCheck.
                new FatalMessage(
                        "max virtual memory areas vm.max_map_count",
                        "the Kubernetes node allows too few memory maps. Have an administrator set"
                                + " vm.max_map_count=1048576 on the Kubernetes nodes, or set it in a privileged init"
                                + " container with sysctl -w. If neither is possible, set node.store.allow_mmap to"
                                + " false, which is slower"),
                // elastic/elasticsearch NodeEnvironment; 8.3.1 on Kubernetes.
                new FatalMessage(
                        "failed to obtain node locks",
                        "the server's user 1000 cannot write to the volume, or another pod uses it. Set"
                                + " fsGroup: 1000 in the pod's securityContext (hostPath and NFS need chown in"
                                + " an init container), and give each pod its own PVC with volumeClaimTemplates"),
                // elastic/elasticsearch NodeMetadata.verifyUpgradeToCurrentVersion.
                new FatalMessage(
                        "grade a node from version",
                        "this image cannot read data of the first version in the message. Roll back to the"
                                + " old image. To upgrade, first move all pods to the intermediate version that the message"
                                + " names. Downgrades are not supported: restore an older snapshot into an empty cluster"),
                // elastic/elasticsearch TransportTLSBootstrapCheck.
                new FatalMessage(
                        "Transport SSL must be enabled if security is enabled",
                        "with security enabled, nodes must use TLS between each other. Set"
                                + " xpack.security.transport.ssl.enabled=true and mount certificates for it."
                                + " Only if no untrusted client can reach the cluster: set xpack.security.enabled=false,"
                                + " which also disables authentication"));
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return new ElasticsearchDiagnosis(SearchProduct.ELASTICSEARCH).questions(set);
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(ElasticsearchDiagnosis.logMessages());
    }

    @Override
    public Recovery recovery() {
        return loss -> new ElasticsearchDiagnosis(SearchProduct.ELASTICSEARCH).recovery(loss);
    }

    /** One Service, named after the stack, leads to the data nodes. The component of a stack's only StatefulSet is its name. */
    @Override
    public List<String> clientServices(Workload set, String group) {
        Map<String, String> labels = set.selector();
        boolean isWhole = labels.getOrDefault(Labels.COMPONENT, "").equals(labels.get(Labels.INSTANCE));
        return ElasticsearchServer.in(List.of(set.document())).stream().allMatch(ElasticsearchServer::isDedicatedMaster)
                ? List.of()
                : List.of(isWhole ? group : group.replaceFirst("-(master|data)$", ""));
    }

    /** The elected master has the asterisk. */
    private static final Pattern NODE = Pattern.compile("(?m)^(\\S+) +([*-]) +([a-z-]+) *$");

    @Override
    public boolean servesClients(Workload set) {
        return !server(set).isDedicatedMaster();
    }

    @Override
    public ReplacementSteps replacementSteps() {
        return new ElasticsearchReplacementSteps();
    }

    @Override
    public List<UsageCheck> usage(Workload set) {
        return List.of(ContainerUsage.of(set, "https?", Usage.NO_LIMIT), ElasticsearchDiagnosis.heap(server(set)));
    }

    @Override
    public UserComparison users() {
        return new ElasticsearchUserComparison();
    }

    @Override
    public Leader leader() {
        return Leader.ELECTED;
    }

    @Override
    public RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        HealthCheck nodes = ElasticsearchDiagnosis.ask(
                server(set),
                List.of("_cat/nodes?h=name,master,node.role&master_timeout=5s"),
                NODE.pattern(),
                answer -> List.of());
        return RoleCheck.ofCluster(
                nodes,
                answer -> NODE.matcher(answer)
                        .results()
                        .map(node -> role(node.group(2), node.group(3)).about(node.group(1)))
                        .toList());
    }

    private static Role role(String master, String letters) {
        return master.equals("*")
                ? Role.leader("master")
                : Role.other(letters.contains("m") ? "master-eligible" : "data");
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        return client(set, "elastic", "/_cat/indices?v");
    }

    /** The certificate covers localhost. */
    private static ClientShell client(Workload set, String user, String example) {
        String script = Template.load("elasticsearch/shell.sh")
                .fill(
                        "user",
                        KubectlText.word(user),
                        "url",
                        scheme(set) + "://localhost:" + PORT,
                        "ca",
                        ElasticsearchDistribution.CERTIFICATES + "/ca.crt");
        return ClientShell.bash(script, "es", example);
    }

    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        return LoginShell.inPod(client(set, account.user(), "/_security/_authenticate"))
                .with("ELASTIC_PASSWORD", account.proof());
    }

    @Override
    public String frameworkVariables() {
        return "(SPRING|QUARKUS).*_ELASTICSEARCH_.*";
    }

    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        String ca = server(set).isHttps() ? BackupJobs.secretAt(set, ElasticsearchDistribution.CERTIFICATES) : "";
        List<Forwarding.SecretValue> password = Forwarding.passwordIn(server(set), "ELASTIC_PASSWORD", account);
        List<String> client = new ArrayList<>(List.of("curl"));
        client.addAll(ca.isEmpty() ? List.of() : List.of("--cacert", Forwarding.CA));
        client.addAll(password.isEmpty() ? List.of() : List.of("--user", account == null ? "elastic" : account.user()));
        client.add(Forwarding.Endpoint.URL);
        return Forwarding.of(
                ca,
                password,
                new Forwarding.Endpoint(PORT, scheme(set) + "://localhost:" + Forwarding.PORT, client, ""));
    }

    private static String scheme(Workload set) {
        return server(set).isHttps() ? "https" : "http";
    }

    static ElasticsearchServer server(Workload set) {
        return ElasticsearchServer.in(List.of(set.document())).getFirst();
    }
}
