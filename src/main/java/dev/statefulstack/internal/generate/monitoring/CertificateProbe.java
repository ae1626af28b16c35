package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Port;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the servers' certificates through a TLS handshake. This also covers certificates that are not renewed automatically, and renewed
 * ones that a server has not reloaded.
 */
final class CertificateProbe {
    /** Source: prometheus/blackbox_exporter v0.28.0 README.md, Dockerfile. */
    private static final String IMAGE = "quay.io/prometheus/blackbox-exporter:v0.28.0";

    private static final String PURPOSE = "tls-probe";
    private static final String FOLDER = "/etc/tls-probe";
    private static final String FILE = "modules.yaml";

    private final StackModel model;
    private final String service;
    private final Port port;

    private CertificateProbe(StackModel model, String service, Port port) {
        this.model = model;
        this.service = service;
        this.port = port;
    }

    /** Returns a probe of the first client port with TLS, or null if there is none. */
    static @Nullable CertificateProbe of(StackModel model, Predicate<Port> hasTls) {
        for (ServiceModel access : model.parts().services()) {
            for (Port port : access.ports()) {
                if (access.kind() == ServiceModel.Kind.CLIENTS && hasTls.test(port)) {
                    return new CertificateProbe(model, access.name(), port);
                }
            }
        }
        return null;
    }

    /** By default, cert-manager renews only when 30 days are left, so its certificates are late only after that. */
    Alert alert() {
        int days = model.parts().certificates().stream().anyMatch(certificate -> certificate.issuer() != null) ? 7 : 30;
        // Each probe reaches only one member, so the query covers several minutes.
        return Alert.warning(
                "CertificateEndsSoon",
                15,
                "min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{$own}[15m])) - time() < " + days
                        + " * 86400",
                "A server's TLS certificate expires in less than " + days + " days.",
                "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew."
                        + " If the Secret is already up to date, restart the pods.");
    }

    Exporter exporter(String beforeTls) {
        return Exporter.of(PURPOSE, 9115, IMAGE, List.of(), List.of(), List.of(), port)
                .withConfig(config(beforeTls), "modules", FOLDER, "--config.file=" + FOLDER + "/" + FILE);
    }

    Monitor.Endpoint endpoint() {
        return new Monitor.Endpoint(PURPOSE, new Dns(model.target()).service(service) + ":" + port.number());
    }

    private ConfigData config(String beforeTls) {
        String text = Template.load("monitoring/tls-probe.yaml")
                .fill(
                        "module",
                        Monitor.Endpoint.MODULE,
                        "start",
                        beforeTls.isEmpty() ? "tls: true" : "query_response: [" + beforeTls + ", {starttls: true}]");
        return new ConfigData(name(), Collections.singletonMap(FILE, text));
    }

    private String name() {
        return Task.name(model.labels().stack(), PURPOSE);
    }
}
