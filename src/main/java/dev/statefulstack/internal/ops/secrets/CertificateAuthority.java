package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/**
 * A private CA in a Secret. The only class that uses Bouncy Castle, which encodes the certificates; keys and signatures come
 * from the JDK. A server's key is RSA in PKCS#8, which every system reads. The CA's key is ECDSA: no server reads it, and an
 * RSA key of the same strength takes seconds to generate.
 */
final class CertificateAuthority {
    private static final Duration CA_LIFETIME = Duration.ofDays(3650);
    private static final Duration LIFETIME = Duration.ofDays(365);

    /** The clocks of the Kubernetes nodes may be behind this one. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private final Secret secret;
    private final X509Certificate certificate;
    private final PrivateKey key;

    private CertificateAuthority(Secret secret, X509Certificate certificate, PrivateKey key) {
        this.secret = secret;
        this.certificate = certificate;
        this.key = key;
    }

    /** Fills an empty Secret with a new, self-signed CA. */
    static Secret create(Secret empty, Instant now) {
        KeyPair pair = KeyPairs.forCa();
        Secret withKey = empty.with(SecretNeed.PRIVATE_KEY, pem(pair.getPrivate()));
        // Stacks of one name exist in many clusters, and some clients find a CA by its subject alone.
        X500Name subject = new X500NameBuilder()
                .addRDN(BCStyle.OU, RandomValues.serialNumber().toString(16))
                .addRDN(BCStyle.CN, Pem.commonName(empty.name()))
                .build();
        return selfSigned(withKey, subject, pair, now);
    }

    /** @throws UnusableInputException if the Secret holds no CA with its key */
    static CertificateAuthority of(Secret secret) {
        List<X509Certificate> chain = Pem.certificates(secret.text(SecretNeed.CERTIFICATE));
        if (chain.isEmpty() || chain.getFirst().getBasicConstraints() < 0) {
            throw unusable(secret, "tls.crt is not the certificate of a CA");
        }
        PrivateKey key = privateKey(secret.text(SecretNeed.PRIVATE_KEY));
        if (key == null) {
            throw unusable(secret, "tls.key is not an unencrypted RSA or ECDSA key in PEM");
        }
        return new CertificateAuthority(secret, chain.getFirst(), key);
    }

    private static UnusableInputException unusable(Secret secret, String why) {
        return new UnusableInputException("the Secret " + secret + " cannot sign certificates: " + why
                + "\n  fix: put a CA and its key there, or create the server's certificate yourself");
    }

    private static @Nullable PrivateKey privateKey(String pem) {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                Object found = block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block;
                if (found instanceof PrivateKeyInfo info) {
                    PrivateKey key = new JcaPEMKeyConverter().getPrivateKey(info);
                    return key.getAlgorithm().matches("RSA|EC|ECDSA") ? key : null;
                }
            }
            return null;
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            // The parser's message could quote the key.
            return null;
        }
    }

    /**
     * Returns the Secret with a new certificate for the same key and subject if the CA would expire before a certificate that
     * it signs now; otherwise null. What the old one has signed stays valid. A CA of the user's own is never changed.
     */
    @Nullable
    Secret extended(Instant now) {
        if (!isOurs() || certificate.getNotAfter().toInstant().isAfter(now.plus(LIFETIME))) {
            return null;
        }
        return selfSigned(secret, subject(certificate), new KeyPair(certificate.getPublicKey(), key), now);
    }

    /** Whether {@link #create} has made it. */
    boolean isOurs() {
        return Pem.isSignedBy(certificate, certificate)
                && Pem.GENERATED_CA
                        .matcher(certificate.getSubjectX500Principal().getName())
                        .matches();
    }

    private static Secret selfSigned(Secret secret, X500Name subject, KeyPair pair, Instant now) {
        try {
            X509v3CertificateBuilder builder = builder(subject, subject, pair.getPublic(), now, now.plus(CA_LIFETIME))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            String pem = sign(builder, pair.getPrivate());
            return secret.with(SecretNeed.CERTIFICATE, pem).with(SecretNeed.CA, pem);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("this JDK cannot sign a certificate", e);
        }
    }

    /**
     * Puts a new key and certificate into a Secret. Members present it to each other, so it is for clients too.
     *
     * @param previous the certificate that it replaces, whose subject it keeps: Kafka reloads no other
     */
    Secret issue(
            Secret target,
            KeyPair pair,
            String commonName,
            Collection<String> names,
            @Nullable X509Certificate previous,
            Instant now,
            Duration lifetime) {
        Instant caEnd = certificate.getNotAfter().toInstant();
        if (!caEnd.isAfter(now)) {
            throw unusable(secret, "its certificate has expired");
        }
        X500Name subject = previous != null
                ? subject(previous)
                : new X500NameBuilder()
                        .addRDN(BCStyle.CN, Pem.commonName(commonName))
                        .build();
        GeneralName[] hosts = names.stream()
                .map(name ->
                        new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toArray(GeneralName[]::new);
        Instant end = caEnd.isBefore(now.plus(lifetime)) ? caEnd : now.plus(lifetime);
        String pem;
        try {
            X509v3CertificateBuilder builder = builder(subject(certificate), subject, pair.getPublic(), now, end)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(
                            Extension.keyUsage,
                            true,
                            new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                        KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                    }));
            if (hosts.length > 0) {
                builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(hosts));
            }
            SubjectKeyIdentifier caKey =
                    SubjectKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(certificate).getExtensions());
            if (caKey != null) {
                builder.addExtension(
                        Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(caKey.getKeyIdentifier()));
            }
            pem = sign(builder, key);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw unusable(secret, e.toString());
        }
        if (!Pem.isSignedBy(Pem.certificates(pem).getFirst(), certificate)) {
            throw unusable(secret, "tls.key does not belong to tls.crt");
        }
        boolean isRoot = Pem.isSignedBy(certificate, certificate);
        return target.with(SecretNeed.CERTIFICATE, isRoot ? pem : pem + secret.text(SecretNeed.CERTIFICATE))
                .with(SecretNeed.PRIVATE_KEY, pem(pair.getPrivate()));
    }

    /** What clients must trust. */
    String trusted() {
        return secret.text(secret.has(SecretNeed.CA) ? SecretNeed.CA : SecretNeed.CERTIFICATE);
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, PublicKey key, Instant now, Instant end)
            throws IOException, GeneralSecurityException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        RandomValues.serialNumber(),
                        Date.from(now.minus(CLOCK_SKEW)),
                        Date.from(end),
                        subject,
                        key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static String sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws IOException, OperatorCreationException {
        String algorithm = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
        return Pem.write(
                "CERTIFICATE",
                builder.build(new JcaContentSignerBuilder(algorithm).build(key)).getEncoded());
    }

    private static X500Name subject(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    private static String pem(PrivateKey key) {
        return Pem.write("PRIVATE KEY", key.getEncoded());
    }
}
