package dev.statefulstack.internal.ops.secrets;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and writes PEM with the JDK alone, so that only signing loads Bouncy Castle. */
final class Pem {
    /** The subject of a CA that this program has generated. */
    static final Pattern GENERATED_CA = Pattern.compile("CN=([^,]+),OU=[0-9a-f]{32}");

    private static final int LONGEST_COMMON_NAME = 64;
    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]*");

    /** The tags of dNSName and iPAddress, as {@link X509Certificate#getSubjectAlternativeNames} lists them. */
    private static final List<Integer> HOST_TAGS = List.of(2, 7);

    private Pem() {}

    static String write(String label, byte[] der) {
        String lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    static String write(X509Certificate certificate) {
        try {
            return write("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
    }

    /** Returns no certificate at all if one cannot be parsed. */
    static List<X509Certificate> certificates(String text) {
        List<X509Certificate> all = new ArrayList<>();
        Matcher blocks = CERTIFICATE.matcher(text);
        try {
            while (blocks.find()) {
                byte[] der = Base64.getMimeDecoder().decode(blocks.group(1));
                all.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            return List.of();
        }
        return List.copyOf(all);
    }

    static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Whether the certificate's issuer is a CA that was generated for the Secret with this name. */
    static boolean isOfGeneratedCa(X509Certificate certificate, String secret) {
        Matcher issuer =
                GENERATED_CA.matcher(certificate.getIssuerX500Principal().getName());
        return issuer.matches() && issuer.group(1).equals(commonName(secret));
    }

    static String commonName(String name) {
        return name.substring(0, Math.min(name.length(), LONGEST_COMMON_NAME));
    }

    /** The DNS names and IP addresses of a certificate. */
    static Set<String> names(X509Certificate certificate) {
        Set<String> names = new LinkedHashSet<>();
        try {
            Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
            for (List<?> entry : entries == null ? List.<List<?>>of() : entries) {
                if (entry.get(0) instanceof Integer tag && HOST_TAGS.contains(tag)) {
                    names.add(String.valueOf(entry.get(1)));
                }
            }
        } catch (CertificateParsingException e) {
            names.clear();
        }
        return names;
    }

    /** Spells an IPv6 address as {@link #names} does. In brackets, it is never looked up in DNS. */
    static String canonical(String name) {
        try {
            return IPV6.matcher(name).matches()
                    ? InetAddress.getByName("[" + name + "]").getHostAddress()
                    : name;
        } catch (UnknownHostException e) {
            return name;
        }
    }
}
