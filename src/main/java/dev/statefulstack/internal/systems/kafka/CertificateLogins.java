package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The logins that authenticate with a client certificate. Their listeners trust a CA that signs nothing else, and map every subject to
 * a principal that no member or SCRAM user can have. Kafka checks no revocation list, so the principal includes the certificate's
 * generation, and only the current one has ACLs.
 */
public final class CertificateLogins {
    static final String LISTENER = "MTLS";
    public static final Port PORT = new Port("mtls", 9099, Port.Role.CLIENT, "tcp");

    private static final String PREFIX = "_certificate.";

    private CertificateLogins() {}

    /** Returns them; none unless the stack is secure. */
    static List<Login> of(Settings settings) {
        List<Login> logins = new ArrayList<>();
        for (Login login : settings.security().logins()) {
            if (login.hasCertificate() && !KafkaSecurityMode.of(settings).hasBasicListeners()) {
                logins.add(login);
            }
        }
        return logins;
    }

    /** Returns whether EXTERNAL asks for certificates. It does so without a login too, so that it never falls back to passwords. */
    static boolean areExternal(Settings settings) {
        return settings.options().find(KafkaOptions.EXTERNAL_CERTIFICATES) != null
                && !KafkaSecurityMode.of(settings).hasBasicListeners();
    }

    static String principal(Login login) {
        return PREFIX + login.commonName();
    }

    static Listener.Security security(Settings settings) {
        return new Listener.Security(settings.security().tlsSecret(), false, null, false, trustSecret(settings));
    }

    private static String trustSecret(Settings settings) {
        return settings.name() + "-logins-trust";
    }

    /** Adds a listener's settings. The truststore is a path, because {@link CertificateRenewal} would store a reference in Kafka for good. */
    static void configure(Map<String, String> config, String prefix) {
        config.put(prefix + "truststore.type", "PEM");
        config.put(prefix + "truststore.location", SecurePaths.LOGINS_TRUST + "/ca.crt");
        config.put(prefix + "client.auth", "required");
        config.put(prefix + "principal.mapping.rules", "RULE:^CN=([a-z0-9.-]+)$/" + PREFIX + "$1/,RULE:^.*$/_unknown/");
    }

    public static Map<String, ClientNeeds.User> users(Settings settings) {
        Map<String, ClientNeeds.User> users = new TreeMap<>();
        for (Login login : of(settings)) {
            users.put(
                    login.name(),
                    ClientNeeds.User.ofCertificate(settings.security().certificateSecret(login)));
        }
        return users;
    }

    static List<Certificate> certificates(Settings settings) {
        Set<Certificate.Need> needs = EnumSet.of(
                Certificate.Need.LOGIN, Certificate.Need.PKCS8, Certificate.Need.ISSUER, Certificate.Need.COMBINED);
        List<Certificate> all = new ArrayList<>();
        for (Login login : of(settings)) {
            all.add(new Certificate(
                    settings.security().certificateSecret(login), List.of(login.commonName()), needs, null));
        }
        if (!all.isEmpty() || areExternal(settings)) {
            all.add(new Certificate(trustSecret(settings), List.of(SecurePaths.NOBODY), needs, null));
        }
        return all;
    }
}
