package dev.statefulstack.internal.manifest;

import java.util.List;
import java.util.stream.Stream;

/** Recognizes the objects that provide a Secret. */
public final class Secrets {
    private Secrets() {}

    /** Returns the name of the Secret that the object is, or that a controller creates from it; empty for other objects. */
    public static String providedBy(Document document) {
        if (isCertificate(document)) {
            return Nodes.text(document.root(), "spec", "secretName");
        }
        return switch (document.kind()) {
            case "Secret", "SealedSecret" -> document.name();
            case "ExternalSecret" -> {
                // Source: External Secrets Operator, ExternalSecretTarget.
                String target = Nodes.text(document.root(), "spec", "target", "name");
                yield target.isEmpty() ? document.name() : target;
            }
            default -> "";
        };
    }

    /** Whether it is an object of cert-manager or the External Secrets Operator, neither of which creates pods for it. */
    static boolean isOfSecretOperator(Document document) {
        return Nodes.text(document.root(), "apiVersion")
                .matches("(cert-manager|(generators\\.)?external-secrets)\\.io/.*");
    }

    /** Returns the DNS names and IP addresses that a Certificate of cert-manager requests. */
    public static List<String> requestedNames(Document certificate) {
        return Stream.of("dnsNames", "ipAddresses")
                .flatMap(field -> Nodes.items(certificate.root(), "spec", field).stream())
                .map(name -> Nodes.text(name))
                .toList();
    }

    /** Whether it is a Certificate of cert-manager. */
    public static boolean isCertificate(Document document) {
        return document.kind().equals("Certificate")
                && Nodes.text(document.root(), "apiVersion").startsWith("cert-manager.io/");
    }
}
