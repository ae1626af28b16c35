package dev.statefulstack.internal.manifest.credential;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Files with the certificates of CAs, in PEM. */
final class CaBundles {
    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END");

    private CaBundles() {}

    /** Whether both have a CA in common. A CA that was renewed with its old key is the same one. */
    static boolean overlap(String one, String other) {
        return !Collections.disjoint(publicKeys(one), publicKeys(other));
    }

    private static Set<Object> publicKeys(String bundle) {
        Set<Object> keys = new HashSet<>();
        Matcher certificates = CERTIFICATE.matcher(bundle);
        while (certificates.find()) {
            keys.add(publicKey(certificates.group(1)));
        }
        return keys;
    }

    /** A certificate that cannot be parsed equals only itself. */
    private static Object publicKey(String base64) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64)))
                    .getPublicKey();
        } catch (CertificateException | IllegalArgumentException e) {
            return base64.strip();
        }
    }
}
