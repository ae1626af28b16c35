package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.Issuer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Builds a cert-manager Certificate, as a generic resource because it is a custom resource. Source:
 * cert-manager/cert-manager deploy/crds/cert-manager.io_certificates.yaml, cert-manager.io/v1.
 */
final class CertificateObjects {
    /** Matches IP addresses: no DNS name contains a colon or consists of numbers. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    private final ResourceFactory factory;
    private final StackModel model;

    CertificateObjects(ResourceFactory factory, StackModel model) {
        this.factory = factory;
        this.model = model;
    }

    GenericKubernetesResource build(Certificate certificate, Issuer issuer) {
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("secretName", certificate.secret());
        Map<String, Object> reference = new LinkedHashMap<>();
        reference.put("kind", issuer.kind());
        reference.put("name", issuer.name());
        spec.put("issuerRef", reference);
        if (certificate.needs().contains(Certificate.Need.PKCS8)) {
            Map<String, Object> key = new LinkedHashMap<>();
            key.put("encoding", "PKCS8");
            spec.put("privateKey", key);
        }
        List<String> usages = new ArrayList<>(List.of("server auth"));
        if (certificate.needs().contains(Certificate.Need.CLIENT)) {
            usages.add("client auth");
        }
        spec.put("usages", usages);
        List<String> names = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (String name : certificate.names()) {
            (ADDRESS.matcher(name).matches() ? addresses : names).add(name);
        }
        // Some issuers, such as Vault, require a common name. Without it the subject is empty, which Java rejects
        // unless the
        // SAN extension is critical. Source: JDK X509CertInfo.verifyCert; smallstep/certificates issue 302.
        spec.put("commonName", model.labels().stack());
        spec.put("dnsNames", names);
        if (!addresses.isEmpty()) {
            spec.put("ipAddresses", addresses);
        }
        if (certificate.needs().contains(Certificate.Need.COMBINED)) {
            spec.put("additionalOutputFormats", List.of(Collections.singletonMap("type", "CombinedPEM")));
        }
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setApiVersion("cert-manager.io/v1");
        resource.setKind("Certificate");
        resource.setMetadata(factory.metadata(certificate.secret(), PodRole.ALL));
        resource.setAdditionalProperty("spec", spec);
        return resource;
    }
}
