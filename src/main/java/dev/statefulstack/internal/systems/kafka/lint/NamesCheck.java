package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.ImageFamily;
import dev.statefulstack.internal.systems.kafka.KafkaConfig;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Checks the DNS names of Kafka nodes, and Service names that collide with Kafka's variables, in manifests. */
final class NamesCheck implements ManifestCheck {
    private static final Rule SERVICE_LINKS = Rule.error(
                    "kafka-service-links",
                    "Kubernetes injects environment variables for every Service into each pod; the image reads some of"
                            + " them as settings and exits",
                    "confluentinc/cp-docker-images issue 388; helm/charts issue 5089")
            .replacing("service-link-collision");
    private static final Rule SERVICE_LINKS_READ = Rule.info(
            "kafka-service-links-read",
            "Kubernetes injects environment variables for every Service into each pod, and the image writes them into"
                    + " server.properties",
            "apache/kafka class kafka.docker.KafkaDockerWrapper");
    private static final Rule UNPUBLISHED = Rule.error(
                    "kafka-voters-not-published",
                    "controllers must connect to each other before any of them is ready, and the DNS names of pods that"
                            + " are not ready do not resolve",
                    "bitnami/charts issues 17715 and 17797; IBM/kraft-mode-kafka-on-kubernetes issue 3")
            .replacing("headless-missing-publish-not-ready");
    private static final Rule DOMAINS = Rule.error(
                    "kafka-cluster-domains-mixed",
                    "a Kubernetes cluster has only one DNS domain, so names in another domain never resolve",
                    "bitnami/charts issue 7053")
            .replacing("peer-cluster-domain-mixed")
            .fixInJava("call .clusterDomain(name), which applies to every DNS name");
    /** The variable that both images' script "launch" reads as the JMX port. */
    private static final String JMX_PORT = "KAFKA_JMX_PORT";

    /** Keys whose values contain fully qualified pod names. */
    private static final List<ConfigKey> WITH_NAMES = List.of(ConfigKey.VOTERS, ConfigKey.ADVERTISED);

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        List<Document> documents = all.documents();
        Set<String> domains = new LinkedHashSet<>();
        for (KafkaServer server : servers) {
            for (Document document : documents) {
                if (document.kind().equals("Service")
                        && document.namespace().equals(server.set().namespace())) {
                    check(server, document);
                }
            }
            domains(server, domains);
        }
    }

    private static void check(KafkaServer server, Document service) {
        boolean headless = Nodes.text(service.root(), "spec", "clusterIP").equals("None");
        boolean linked = !server.podText("enableServiceLinks").equals("false");
        // A headless Service has no cluster IP, so Kubernetes injects no variables for it.
        if (linked && !headless) {
            links(server, service.name());
        }
        boolean published =
                Nodes.text(service.root(), "spec", "publishNotReadyAddresses").equals("true");
        if (service.name().equals(server.set().serviceName())
                && server.isController()
                && server.replicas() > 1
                && !server.set().isReadyAtOnce()
                && !published) {
            service.report(
                    UNPUBLISHED,
                    "spec.publishNotReadyAddresses",
                    server.replicas() + " voters of " + server.set().name() + " are looked up through this Service,"
                            + " and publishNotReadyAddresses is not true",
                    "set publishNotReadyAddresses: true");
        }
    }

    private static void links(KafkaServer server, String service) {
        String variable = service.toUpperCase(Locale.ROOT).replace('-', '_') + "_PORT";
        if (!variable.startsWith(KafkaConfig.PREFIX)
                || server.variable(variable) != null
                || server.isAssigned(variable)) {
            return;
        }
        ImageFamily contract = server.contract();
        boolean stops = variable.equals(JMX_PORT)
                || contract == null
                || contract.refused().contains(variable);
        server.reportSet(
                stops ? SERVICE_LINKS : SERVICE_LINKS_READ,
                "spec.template.spec.enableServiceLinks",
                "the Service '" + service + "' becomes " + variable,
                "set enableServiceLinks: false");
    }

    private static void domains(KafkaServer server, Set<String> domains) {
        for (ConfigKey key : WITH_NAMES) {
            for (String item : server.items(key)) {
                int svc = item.indexOf(".svc.");
                int port = item.indexOf(':', Math.max(0, svc));
                String domain = svc < 0 ? "" : item.substring(svc + ".svc.".length(), port < 0 ? item.length() : port);
                if (!domain.isEmpty() && domains.add(domain) && domains.size() > 1) {
                    server.reportSetting(
                            DOMAINS,
                            key,
                            "the domains are " + String.join(" and ", domains),
                            "use the Kubernetes cluster's domain in all names: the kubelet's clusterDomain");
                }
            }
        }
    }
}
