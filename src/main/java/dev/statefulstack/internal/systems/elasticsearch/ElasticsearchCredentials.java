package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.Credential.Read;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The passwords and certificates of Elasticsearch and OpenSearch. */
final class ElasticsearchCredentials {
    /** Source: Elastic documentation: elasticsearch-setup-passwords, elasticsearch-reset-password. */
    private static final Credential PASSWORD = Credential.initialPassword(
                    "ELASTIC_PASSWORD|ELASTICSEARCH_PASSWORD",
                    "The command prompts for the new password twice. Elasticsearch 7 lacks this command: use the change password API there.",
                    "elasticsearch-reset-password",
                    "--interactive",
                    "--username",
                    "elastic")
            .generated(Format.PASSWORD);

    /** The password is the body on standard input. The former one reaches curl through a pipe. */
    private static final Credential PASSWORD_OF_STACK = PASSWORD.setBy(
            "{\"password\": \"%s\"}",
            "error: 401",
            "bash",
            "-c",
            "curl -fsSk -H @<(echo \"Authorization: Basic $(printf %s \"elastic:$ELASTIC_PASSWORD\" | base64 -w0)\")"
                    + " -H 'Content-Type: application/json' --data-binary @- https://localhost:9200/_security/user/elastic/_password");

    /** Source: opensearch-project/security SecuritySettingsConfigurer.java, AccountApiAction.java. */
    private static final Credential OPENSEARCH_PASSWORD = Credential.initialPassword(
            "OPENSEARCH_INITIAL_ADMIN_PASSWORD",
            "keep the old password. To rotate it, generate its hash with plugins/opensearch-security/tools/hash.sh, write it to"
                    + " internal_users.yml, load the file with securityadmin.sh, and then update the Secret");

    private static final String MONITORING_USER = "remote_monitoring_user";

    /** Only the exporter reads it. */
    private static final Credential MONITORING = Credential.of("password of " + MONITORING_USER, Read.STORED_IN_SERVER)
            .variables("ES_PASSWORD")
            .how(
                    "set it in the Elasticsearch cluster first, with elasticsearch-reset-password --interactive --username "
                            + MONITORING_USER);

    private static final Pattern TLS_FILE =
            Pattern.compile("xpack\\.security\\.(transport|http)\\.ssl\\.(key|certificate|certificate_authorities)");

    private ElasticsearchCredentials() {}

    static List<Credential> of(SearchProduct product, MapNode container) {
        boolean runs = product.equals(SearchProduct.of(container));
        if (product.equals(SearchProduct.OPENSEARCH)) {
            return runs ? List.of(OPENSEARCH_PASSWORD) : List.of();
        }
        boolean isOfStack = Nodes.contains(container, ElasticsearchDistribution.CERTIFICATES + "/tls.crt");
        List<Credential> all = new ArrayList<>(runs ? List.of(isOfStack ? PASSWORD_OF_STACK : PASSWORD) : List.of());
        for (MapNode variable : Nodes.maps(container, "env")) {
            String name = Nodes.text(variable, "name");
            String value = Nodes.text(variable, "value");
            if (name.equals("ES_USERNAME") && value.equals(MONITORING_USER)) {
                all.add(MONITORING);
            } else if (runs && TLS_FILE.matcher(name).matches()) {
                for (String file : value.split(",", -1)) {
                    all.add(tlsFile(name, file.startsWith("/") ? file : product.config() + "/" + file));
                }
            }
        }
        // In Phase.PREPARE, the nodes only trust the members' CA. It is generated together with their certificate.
        String members = ElasticsearchDistribution.MEMBERS_CERTIFICATES;
        if (runs
                && Nodes.contains(container, members + "/ca.crt")
                && !Nodes.contains(container, members + "/tls.crt")) {
            all.add(tlsFile("members' next certificate", members + "/tls.crt"));
            all.add(tlsFile("members' next key", members + "/tls.key"));
        }
        return all;
    }

    private static Credential tlsFile(String setting, String path) {
        Credential file = Credential.of(setting, Read.RELOAD)
                .generated(Format.CERTIFICATE)
                .files(path)
                .how("nodes reload it without a restart")
                // Source: Elastic documentation: resource.reload.interval.high is five seconds.
                .reloadedWithin(15);
        if (path.startsWith(ElasticsearchDistribution.MEMBERS_CERTIFICATES + "/")) {
            file = file.signedByMembersCa();
        }
        return setting.endsWith("transport.ssl.certificate_authorities") ? file.membersCa() : file;
    }
}
