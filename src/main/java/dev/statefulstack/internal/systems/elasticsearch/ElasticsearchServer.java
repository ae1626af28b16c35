package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerContainer;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A container in manifests that runs Elasticsearch or OpenSearch. */
public final class ElasticsearchServer extends ServerContainer {
    /** Bitnami's image uses a different variable for the roles. */
    private static final String ROLES = "node.roles";

    private static final String SEEDS = "discovery.seed_hosts";

    /** Marks a configuration file whose content is not in the manifests. */
    private static final String UNSEEN = "?";

    private final SearchProduct product;

    /** The content of the mounted configuration file; empty if none is mounted. */
    private final String file;

    private ElasticsearchServer(Workload workload, MapNode container, SearchProduct product, List<Document> documents) {
        super(workload, container);
        this.product = product;
        this.file = file(documents);
    }

    public static List<ElasticsearchServer> in(List<Document> documents) {
        List<ElasticsearchServer> servers = new ArrayList<>();
        for (Workload workload : Workload.in(documents)) {
            for (MapNode container : workload.serverCandidates()) {
                SearchProduct product = SearchProduct.of(container);
                // The Jobs for users and backups have the image only for its curl.
                if (product != null
                        && !Nodes.contains(container, SecurePaths.DESIRED_STATE)
                        && BackupJobs.purpose(workload).isEmpty()) {
                    servers.add(new ElasticsearchServer(workload, container, product, documents));
                }
            }
        }
        return servers;
    }

    public SearchProduct product() {
        return product;
    }

    public boolean isOpenSearch() {
        return product.equals(SearchProduct.OPENSEARCH);
    }

    /** The product's variant of a rule, for a mistake that may stay harmless for a long time. */
    public Rule variantOf(Rule rule) {
        return product.rule(rule, false);
    }

    /** The product's variant of a rule, for a mistake that prevents the server or a new cluster from starting. */
    public Rule fatalVariantOf(Rule rule) {
        return product.rule(rule, true);
    }

    /** Whether the mounted file may replace the image's heap. */
    public boolean hasJvmOptions() {
        for (MapNode mount : Nodes.maps(container(), "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath");
            if (path.equals(product.config()) || path.startsWith(product.config() + "/jvm.options")) {
                return true;
            }
        }
        return false;
    }

    /** Whether the server certainly rejects the probe, because the probe has no credentials. */
    public boolean rejectsUnauthenticated(Node probe) {
        if (Nodes.contains(probe, "Authorization")) {
            return false;
        }
        return isOpenSearch()
                ? requiresAuthentication()
                        && !file.equals(UNSEEN)
                        && !Nodes.contains(probe, "_plugins/_security/health")
                : !is("xpack.security.enabled", "false");
    }

    /** Null if it is unknown. */
    public @Nullable Version version() {
        return (isOpenSearch() ? SearchSpecBase.OPENSEARCH : Elasticsearch.SPEC).exactVersion(this);
    }

    /** Init containers may copy the file from a ConfigMap to where it is mounted. */
    private String file(List<Document> documents) {
        String otherwise = "";
        boolean mounted = false;
        for (MapNode mount : Nodes.maps(container(), "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath");
            boolean alone = path.equals(product.config() + "/" + product.file());
            if (alone || path.equals(product.config())) {
                mounted = true;
                MapNode volume = Nodes.named(set().volumes(), Nodes.text(mount, "name"));
                // An emptyDir over the whole directory is filled with the image's own files.
                otherwise = alone || volume == null || volume.get("emptyDir") == null ? UNSEEN : otherwise;
            }
        }
        StringBuilder text = new StringBuilder();
        for (Document document : documents) {
            if (mounted
                    && document.kind().equals("ConfigMap")
                    && document.namespace().equals(set().namespace())) {
                text.append(Nodes.text(document.root(), "data", product.file())).append('\n');
            }
        }
        return text.toString().isBlank() ? otherwise : text.toString();
    }

    /**
     * Whether the mounted file has, or may have, such a setting.
     *
     * @param words parts of its name, because the file may nest the keys
     */
    public boolean mayHaveInFile(String... words) {
        if (file.equals(UNSEEN)) {
            return true;
        }
        for (String line : file.split("\\R", -1)) {
            for (String word : words) {
                if (!line.strip().startsWith("#") && line.contains(word)) {
                    return true;
                }
            }
        }
        return false;
    }

    public List<MapNode> variables() {
        return Nodes.maps(container(), "env");
    }

    public boolean has(String name) {
        return variable(name) != null;
    }

    /** The value of the variable; null if it is not set or comes from {@code valueFrom}. */
    public @Nullable String value(String name) {
        MapNode variable = variable(name);
        if (variable == null && name.equals(ROLES)) {
            variable = variable(product.bitnami("NODE_ROLES"));
        }
        String text = variable == null ? null : literal(variable);
        // OpenSearch's image ignores a variable with an empty value.
        return isOpenSearch() && text != null && text.isEmpty() ? null : text;
    }

    /** The name that these manifests use for the initial master nodes setting; the current name if it is not set. */
    public String initialMastersSetting() {
        for (String name : product.initialMastersSettings()) {
            if (has(name)) {
                return name;
            }
        }
        return product.initialMastersSettings().getFirst();
    }

    /** Whether no seed hosts are configured. OpenSearch still reads the older Zen setting. */
    public boolean hasNoSeeds() {
        return !has(SEEDS)
                && !(isOpenSearch()
                        && (has("discovery.zen.ping.unicast.hosts")
                                || has("discovery.seed_providers")
                                || mayHaveInFile("seed_", "unicast")));
    }

    /** Whether the node becomes ready only together with others, because its probe fails without an elected master. */
    public boolean waitsForOthers() {
        for (String probe : List.of("startupProbe", "readinessProbe")) {
            if (container().get(probe) instanceof MapNode map && checksClusterHealth(map)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the probe checks the health of the whole cluster, as opposed to the node's local state. */
    public boolean checksClusterHealth(Node probe) {
        return Nodes.contains(probe, "wait_for_status")
                || (Nodes.contains(probe, "_cluster/health")
                        && !(isOpenSearch() && Nodes.contains(probe, "local=true")));
    }

    /** The value of a variable; null if it comes from {@code valueFrom}. */
    public static @Nullable String literal(MapNode variable) {
        return Nodes.find(variable, "valueFrom") == null ? Nodes.text(variable, "value") : null;
    }

    /** The items of a list in either of the forms that settings may have: {@code a,b} and {@code [a, b]}. */
    public static List<String> items(String list) {
        return Lists.tokens(list, "[], ");
    }

    public boolean is(String setting, String value) {
        return value.equals(value(setting));
    }

    public boolean isSingleNode() {
        return is("discovery.type", "single-node");
    }

    /**
     * Whether a failed bootstrap check stops the server. A single node, or one whose transport is on loopback, only logs it.
     * Source: opensearch-project/OpenSearch bootstrap/BootstrapChecks.java, enforceLimits.
     */
    public boolean enforcesBootstrapChecks() {
        if (env(product.javaOptions()).contains(".enforce.bootstrap.checks=true")) {
            return true;
        }
        String host = setting("transport.host").isEmpty() ? setting("network.host") : setting("transport.host");
        return !(setting("discovery.type").equals("single-node")
                || List.of("localhost", "127.0.0.1", "::1", "_local_").contains(host)
                || (set().replicas() == 1 && !file.equals(UNSEEN) && mayHaveInFile("single-node")));
    }

    /** The value of a setting under any of the variable names that the image accepts; empty if there is none. */
    private String setting(String key) {
        for (MapNode variable : variables()) {
            String name = Nodes.text(variable, "name");
            if (key.equals(isOpenSearch() ? name : ElasticsearchConfig.key(name))) {
                return Nodes.text(variable, "value");
            }
        }
        return "";
    }

    /** Whether transport traffic between nodes is encrypted. */
    public boolean isEncrypted() {
        return is("xpack.security.transport.ssl.enabled", "true")
                || (isSecuredByBitnami()
                        ? !isYes(product.bitnami("SKIP_TRANSPORT_TLS"))
                        : isOpenSearch() && requiresAuthentication());
    }

    /** Whether clients connect by https. */
    public boolean isHttps() {
        return is("xpack.security.http.ssl.enabled", "true")
                || (isSecuredByBitnami()
                        ? isYes(product.bitnami("ENABLE_REST_TLS"))
                        : isOpenSearch()
                                && requiresAuthentication()
                                && !is("plugins.security.ssl.http.enabled", "false"));
    }

    /** Whether clients must authenticate. Security is enabled by default, except in Bitnami's image. */
    public boolean requiresAuthentication() {
        if (isSecuredByBitnami()) {
            return true;
        }
        boolean off = isOpenSearch()
                ? is("DISABLE_SECURITY_PLUGIN", "true")
                        || is("plugins.security.disabled", "true")
                        || (!file.equals(UNSEEN) && mayHaveInFile("plugins.security.disabled: true"))
                : is("xpack.security.enabled", "false");
        return !(off || has(product.bitnami("CLUSTER_NAME")));
    }

    /**
     * Whether Bitnami's image writes the security settings. Its chart always sets these variables. Source:
     * bitnami/containers elasticsearch, libelasticsearch.sh; bitnami/charts elasticsearch/templates/_helpers.tpl.
     */
    public boolean isSecuredByBitnami() {
        return isYes(product.bitnami("ENABLE_SECURITY"));
    }

    /** The values that Bitnami's scripts treat as true. */
    private boolean isYes(String variable) {
        return env(variable).matches("(?i)true|yes|1");
    }

    /** Whether the node is master-eligible. Up to version 7, each role is a separate setting. */
    public boolean isMasterEligible() {
        String roles = value(ROLES);
        return roles == null ? !is("node.master", "false") : hasMasterRole(roles);
    }

    private boolean hasMasterRole(String roles) {
        return !Collections.disjoint(items(roles), product.masterRoles());
    }

    /** Whether the node holds shards of any data tier. */
    public boolean isData() {
        String roles = value(ROLES);
        if (roles == null) {
            return !is("node.data", "false");
        }
        for (String role : items(roles)) {
            if (role.equals("data") || role.startsWith("data_")) {
                return true;
            }
        }
        return false;
    }

    /** Whether the node has no role but master. */
    public boolean isDedicatedMaster() {
        String roles = value(ROLES);
        return roles != null && product.masterRoles().containsAll(items(roles)) && hasMasterRole(roles);
    }

    /** Whether {@link #curl} can authenticate. */
    public boolean knowsPassword() {
        return variable("ELASTIC_PASSWORD") != null;
    }

    /** curl in a pod, ready for more arguments. The password stays in the pod, and out of the arguments of programs. */
    public List<String> curl(String options) {
        String login = "echo \"Authorization: Basic $(printf elastic:%s \"$ELASTIC_PASSWORD\" | base64 -w0)\"";
        return new ArrayList<>(
                knowsPassword()
                        ? List.of("sh", "-c", login + " | curl " + options + " -H @- \"$@\"", "sh")
                        : List.of("curl", options));
    }
}
