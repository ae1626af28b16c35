package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The names that differ between Elasticsearch and OpenSearch. OpenSearch was forked from Elasticsearch 7.10, and discovery,
 * elections and storage still work the same way, so both share their rules.
 *
 * @param name the product name in messages
 * @param image the last segment of its image name, and the name of its directory, files and tools
 * @param master its term for a master-eligible node
 * @param masterRoles the names of that role in {@code node.roles}, the current one first
 * @param initialMastersSettings the settings that list the initial master nodes, the current one first
 * @param javaOptions the environment variable for JVM options
 * @param ignoredOptions similar variables that the image ignores
 * @param admin the built-in administrator
 * @param probe the fix for a probe that checks the whole cluster
 * @param releases the supported upgrade paths
 */
public record SearchProduct(
        String name,
        String image,
        String master,
        List<String> masterRoles,
        List<String> initialMastersSettings,
        String javaOptions,
        List<String> ignoredOptions,
        String admin,
        String probe,
        Releases releases) {
    public static final SearchProduct ELASTICSEARCH = new SearchProduct(
            "Elasticsearch",
            "elasticsearch",
            "master",
            List.of("master"),
            List.of("cluster.initial_master_nodes"),
            "ES_JAVA_OPTS",
            List.of("JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JAVA_HOME"),
            "elastic",
            "use a TCP probe on readiness.port",
            ElasticsearchDistribution.RELEASES);

    /**
     * Sources: opensearch-project/OpenSearch distribution/src/bin/opensearch-env; the classes of 2.19.3; OpenSearch
     * documentation: rolling upgrade.
     */
    public static final SearchProduct OPENSEARCH = new SearchProduct(
            "OpenSearch",
            "opensearch",
            "cluster manager",
            List.of("cluster_manager", "master"),
            List.of("cluster.initial_cluster_manager_nodes", "cluster.initial_master_nodes"),
            "OPENSEARCH_JAVA_OPTS",
            List.of("JAVA_OPTS", "JAVA_TOOL_OPTIONS", "ES_JAVA_OPTS"),
            "admin",
            "use a TCP probe on the port 9200",
            Releases.of("opensearchproject/opensearch:%s", "opensearch", "1.0")
                    .upgradePath("1.0", "2.0")
                    .upgradePath("2.19", "3.0"));

    /** The rules whose explanation differs for OpenSearch, by id. */
    private static final Map<String, String> REASONS = new TreeMap<>();

    static {
        REASONS.put(
                "es-version-skipped",
                "data can be upgraded only one major version at a time, and 3.x nodes work only with 2.19 and newer");
        REASONS.put(
                "es-zen-settings",
                "these settings were removed, and the server does not start with an unknown setting");
        REASONS.put(
                "es-roles-empty-string", "the image ignores a setting with an empty value, so the node gets all roles");
        REASONS.put("es-heap-unset", "the image has a fixed heap size, regardless of the container's memory");
        REASONS.put(
                "es-sysctl-init-not-root",
                "only a privileged container that runs as root can change the Kubernetes node's sysctls");
        REASONS.put(
                "es-transport-security-changed",
                "nodes with the security plugin use TLS, and reject nodes without it: a rolling restart leaves the"
                        + " cluster without a majority");
    }

    /** The product that a container runs; null if it runs neither. */
    public static @Nullable SearchProduct of(MapNode container) {
        ImageReference image = Workload.image(container);
        if (image != null && OPENSEARCH.hasImageName(image)) {
            return OPENSEARCH;
        }
        boolean named = Nodes.text(container, "name").equals(ELASTICSEARCH.image);
        return named || (image != null && ELASTICSEARCH.hasImageName(image)) ? ELASTICSEARCH : null;
    }

    /** Returns null unless the document runs this product. */
    public @Nullable ElasticsearchServer serverIn(Document document) {
        for (ElasticsearchServer server : ElasticsearchServer.in(List.of(document))) {
            if (server.product().equals(this)) {
                return server;
            }
        }
        return null;
    }

    public boolean hasImageName(ImageReference reference) {
        return reference.lastSegment().equals(image);
    }

    /** The data directory of the official image. */
    public String data() {
        return "/usr/share/" + image + "/data";
    }

    public String config() {
        return "/usr/share/" + image + "/config";
    }

    /** The name of the configuration file. */
    public String file() {
        return image + ".yml";
    }

    /** A variable of Bitnami's image, which is prefixed with the product name. */
    String bitnami(String variable) {
        return image.toUpperCase(Locale.ROOT) + "_" + variable;
    }

    /**
     * The rule in this product's terms. Existing programs generated OpenSearch manifests before these checks existed, so for
     * OpenSearch a rule is an error only if the server or the cluster certainly does not start.
     */
    public Rule rule(Rule rule, boolean stops) {
        if (equals(ELASTICSEARCH)) {
            return rule;
        }
        String why = REASONS.get(rule.id());
        Severity severity = rule.severity() == Severity.ERROR && !stops ? Severity.WARNING : rule.severity();
        return new Rule(
                rule.id(),
                severity,
                why == null ? inProductTerms(rule.why()) : why,
                rule.source(),
                true,
                "",
                rule.replaced());
    }

    private String inProductTerms(String why) {
        return why.replace("master not discovered", "cluster-manager not discovered")
                .replace("master-eligible", "cluster-manager-eligible")
                .replace("master", master)
                .replace(ELASTICSEARCH.javaOptions, javaOptions)
                .replace(ELASTICSEARCH.name, name);
    }
}
