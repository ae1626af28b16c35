package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Issuer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Validates the options for listeners, TLS and SASL. */
public final class KafkaSecurityValidator extends ChecksBase {
    private static final Rule LISTENER_NAME = Rule.fatal(
            "kafka-listener-name-illegal",
            "the listener name becomes part of environment variable names, and the images require keystore files"
                    + " if it contains a protocol name",
            "apache/kafka and confluentinc/kafka-images, configure; kafka.docker.KafkaDockerWrapper");
    private static final Rule CERTIFICATES_WITHOUT_TLS = Rule.fatal(
            "kafka-client-certificates-without-tls",
            "client certificates (mTLS) need a TLS listener",
            "Apache Kafka documentation: ssl.client.auth");
    private static final Rule SCRAM_USER = Rule.fatal(
            "kafka-scram-user-illegal",
            "the user name is a key of the Secret and an argument of kafka-configs.sh",
            "apimachinery pkg/util/validation/validation.go IsConfigMapKey; kafka-configs.sh --entity-name");
    private static final Rule SCRAM_WITHOUT_TLS = Rule.warning(
            "kafka-scram-without-tls",
            "anyone who captures the traffic can brute-force passwords offline, and can read all data",
            "Apache Kafka documentation, SASL/SCRAM: security considerations");
    private static final Rule PLAIN_USER = Rule.fatal(
            "kafka-plain-user-illegal",
            "the user name is a key of the Secret, and part of Kafka's JAAS configuration",
            "apimachinery pkg/util/validation/validation.go IsConfigMapKey; Apache Kafka documentation, SASL/PLAIN");
    private static final Rule PLAIN_WITHOUT_TLS = Rule.warning(
            "kafka-plain-without-tls",
            "SASL/PLAIN sends the password in clear text, so anyone on the network path can read it",
            "Apache Kafka documentation, SASL/PLAIN: use it with TLS");
    private static final Rule LISTENER_WITHOUT_USERS = Rule.warning(
            "kafka-listener-without-users",
            "this listener does not authenticate clients, so without ACLs anyone who can reach its port has full"
                    + " access",
            "Apache Kafka documentation: listener.security.protocol.map");

    private static final Rule SHARED_CA = Rule.warning(
            "kafka-members-share-ca",
            "brokers accept every client certificate of their CA as another broker, with access to all topics",
            "Apache Kafka documentation: ssl.client.auth");
    private static final Rule CONTROLLER_PASSWORD = Rule.warning(
            "kafka-controller-password-in-clear",
            "SASL/PLAIN sends the password in clear text, and with it anyone can change the cluster's metadata",
            "Apache Kafka documentation, SASL/PLAIN: use it with TLS");
    private static final Rule USER_TAKEN = Rule.fatal(
            "kafka-user-declared-twice",
            "a user has one password and one set of ACLs",
            "Apache Kafka documentation, SASL/SCRAM: creating credentials");
    private static final Rule LOGIN_WITHOUT_SCRAM = Rule.error(
            "kafka-login-without-scram", "a login is a SCRAM user, so it could not connect", "statefulstack");
    private static final Rule LOGIN_WITHOUT_ACLS = Rule.warning(
            "kafka-login-without-acls",
            "without an authorizer, every user can read, write and delete all topics",
            "Apache Kafka documentation: authorization and ACLs");

    private static final Rule LAG = Rule.fatal(
            "kafka-consumer-lag-without-login",
            "the exporter connects as a client, with a SCRAM user that only a secure stack creates",
            "statefulstack");

    private final KafkaSecurityMode mode;

    KafkaSecurityValidator(Settings settings, Report report) {
        super(settings, report);
        mode = KafkaSecurityMode.of(settings);
    }

    void run() {
        listeners();
        scram();
        plain();
        members();
        logins();
        checkLagExporter();
        if (mode.hasSecureListeners()) {
            secure();
        } else {
            reportNoEffect(
                    settings.adminPasswordSetting(), "only a secure stack has an administrator", "call .secure()");
            sharedCa();
        }
    }

    private void checkLagExporter() {
        Setting<Boolean> lag = settings.options().setting(KafkaOptions.CONSUMER_LAG);
        if (lag == null) {
            return;
        }
        if (settings.options().find(KafkaOptions.CLIENT_CERTIFICATES) != null) {
            add(
                    LAG,
                    lag,
                    "the exporter has no client certificate",
                    "replace .clientCertificates() with .secure() and .certificateLogin(name)");
        } else if (!mode.hasSecureListeners() && KafkaState.authenticates(settings)) {
            add(LAG, lag, "clients must authenticate, and the exporter has no user", "call .secure()");
        } else if (Passwords.users(settings).containsKey(Security.MONITORING_USER)) {
            add(
                    USER_TAKEN,
                    lag,
                    "the user '" + Security.MONITORING_USER + "' is also that of the exporter",
                    "rename your user");
        }
    }

    private void secure() {
        Options options = settings.options();
        for (Setting<?> listener : options.all(KafkaOptions.LISTENER)) {
            refuseInSecureStack(listener, "opens a listener without authentication");
        }
        // .tls(secret) sets both, and means only the clients' certificate here.
        if (!Objects.equals(
                options.find(KafkaOptions.INTERNAL_TLS), settings.security().givenTls())) {
            refuseInSecureStack(options.setting(KafkaOptions.INTERNAL_TLS), "replaces the members' certificate");
        }
        if (!KafkaOptions.MemberPasswords.NONE.equals(options.find(KafkaOptions.MEMBER_PASSWORDS))) {
            refuseInSecureStack(
                    options.setting(KafkaOptions.MEMBER_PASSWORDS), "replaces the members' certificate by passwords");
        }
        if (settings.security().membersSecret().equals(settings.security().givenTls())) {
            refuseInSecureStack(settings.tlsSetting(), "gives clients the members' certificate");
        }
    }

    /** A CA signs other certificates if it is a cert-manager issuer, or if clients have certificates from it. */
    private void sharedCa() {
        Options options = settings.options();
        Setting<String> internal = options.setting(KafkaOptions.INTERNAL_TLS);
        String secret = internal == null ? null : internal.value();
        if (secret == null || Passwords.ofBrokers(settings) != null) {
            return;
        }
        Issuer issuer = settings.certificate(secret, List.of(), EnumSet.noneOf(Certificate.Need.class))
                .issuer();
        if (issuer != null
                || (options.find(KafkaOptions.CLIENT_CERTIFICATES) != null
                        && secret.equals(settings.security().givenTls()))) {
            add(
                    SHARED_CA,
                    internal,
                    "the listener INTERNAL trusts every certificate of "
                            + (issuer == null ? "the clients' CA" : "the issuer " + issuer.name()),
                    "call .secure(), which gives the members their own CA, or add" + " .memberPasswords(secret)");
        }
    }

    private void logins() {
        Set<String> taken = new HashSet<>();
        if (mode.managesAcls()) {
            taken.add(Passwords.ADMIN);
        }
        // During the phases of secure(), such a login gets another user name.
        if (!mode.keepsFormerUsers()) {
            settings.security().logins().forEach(login -> taken.add(login.name()));
        }
        Setting<KafkaOptions.Scram> scram = settings.options().setting(KafkaOptions.SCRAM);
        Setting<KafkaOptions.Plain> plain = settings.options().explicit(KafkaOptions.PLAIN);
        for (Setting<?> setting : Arrays.asList(scram, plain)) {
            List<String> words = setting == null ? List.of() : setting.texts(0);
            for (String user : words.stream().skip(1).filter(taken::contains).toList()) {
                add(
                        USER_TAKEN,
                        setting,
                        "the user '" + user + "' is also "
                                + (user.equals(Passwords.ADMIN) ? "the administrator" : "a login"),
                        user.equals(Passwords.ADMIN)
                                ? "remove it here"
                                : "if the user is in use, add the login together with .secure(Phase.PREPARE). Otherwise remove it here");
            }
        }
        if (!settings.loginSettings().isEmpty() && KafkaState.authenticates(settings)) {
            Setting<Login> first = settings.loginSettings().getFirst();
            if (!Passwords.offersScram(settings)) {
                add(LOGIN_WITHOUT_SCRAM, first, "the listener CLIENT does not offer SCRAM", "call .secure()");
            } else if (!KafkaState.hasAuthorizer(settings)) {
                add(LOGIN_WITHOUT_ACLS, first, "logins are not limited to their topics", "call .secure()");
            }
        }
    }

    private void listeners() {
        for (Setting<KafkaOptions.ExtraListener> setting : settings.options().given(KafkaOptions.LISTENER)) {
            KafkaOptions.ExtraListener extra = setting.get();
            listenerName(setting, extra.name());
            if (extra.secret() != null) {
                objectName(setting, extra.secret());
            }
        }
        Setting<String> internal = settings.options().setting(KafkaOptions.INTERNAL_TLS);
        if (internal != null && internal.value() != null) {
            objectName(internal, internal.value());
        }
        Setting<Boolean> certificates = settings.options().setting(KafkaOptions.CLIENT_CERTIFICATES);
        if (certificates != null && isPlaintext()) {
            add(
                    CERTIFICATES_WITHOUT_TLS,
                    certificates,
                    "the listener CLIENT is plaintext",
                    "call .clientTls(\"" + settings.name() + "-tls\") with a Secret that holds tls.crt, tls.key and"
                            + " ca.crt");
        }
    }

    private void scram() {
        Setting<KafkaOptions.Scram> setting = settings.options().setting(KafkaOptions.SCRAM);
        KafkaOptions.Scram scram = setting == null ? null : setting.value();
        if (setting == null || scram == null) {
            return;
        }
        secretName(setting, scram.secret());
        users(SCRAM_USER, setting, scram.users());
        for (Setting<KafkaOptions.ExtraListener> listener : settings.options().given(KafkaOptions.LISTENER)) {
            add(
                    LISTENER_WITHOUT_USERS,
                    listener,
                    setting + " authenticates clients on CLIENT and EXTERNAL only",
                    "move these clients to the listener CLIENT, or .allow(\"kafka-listener-without-users\", reason)");
        }
        unencrypted(SCRAM_WITHOUT_TLS, setting);
    }

    private void plain() {
        Setting<KafkaOptions.Plain> setting = settings.options().explicit(KafkaOptions.PLAIN);
        KafkaOptions.Plain plain = setting == null ? null : setting.value();
        if (setting == null || plain == null || plain.equals(KafkaOptions.Plain.NONE)) {
            return;
        }
        secretName(setting, plain.secret());
        users(PLAIN_USER, setting, setting.texts(1));
        unencrypted(PLAIN_WITHOUT_TLS, setting);
    }

    private void members() {
        Setting<KafkaOptions.MemberPasswords> setting = settings.options().explicit(KafkaOptions.MEMBER_PASSWORDS);
        KafkaOptions.MemberPasswords members = setting == null ? null : setting.value();
        if (setting != null && members != null && !members.equals(KafkaOptions.MemberPasswords.NONE)) {
            secretName(setting, members.secret());
            if (!mode.hasSecureListeners()) {
                add(
                        CONTROLLER_PASSWORD,
                        setting,
                        "the listener CONTROLLER is not encrypted",
                        "call .secure(); or encrypt the pod network, and call"
                                + " .allow(\"kafka-controller-password-in-clear\", reason)");
            }
        }
    }

    private void users(Rule rule, Setting<?> setting, List<String> users) {
        if (users.isEmpty()) {
            add(rule, setting, "there is no user", "add a user name, such as \"alice\", after the Secret");
        }
        Set<String> seen = new HashSet<>();
        for (String user : users) {
            if (user.isEmpty() || !Names.isLabelValue(user)) {
                add(
                        rule,
                        setting,
                        "'" + user + "' is not a valid user name",
                        "use up to 63 letters, digits, '-', '_' and '.', beginning and ending with a letter or digit");
            } else if (!seen.add(user)) {
                add(rule, setting, "'" + user + "' appears twice", "list each user once");
            }
        }
    }

    private boolean isPlaintext() {
        return settings.tlsSetting() == null && !mode.hasSecureListeners();
    }

    private void unencrypted(Rule rule, Setting<?> setting) {
        if (isPlaintext()) {
            add(
                    rule,
                    setting,
                    "the listener CLIENT is not encrypted",
                    "call .clientTls(\"" + settings.name() + "-tls\") too");
        }
    }

    private void listenerName(Setting<?> setting, String name) {
        String problem = null;
        if (!isListenerName(name)) {
            problem = "'" + name + "' is not a valid listener name";
        } else if (Listener.RESERVED.contains(name) || (mode.standby() != null && Listener.OF_SECURE.contains(name))) {
            problem = "the name " + name + " is reserved";
        } else if (name.endsWith("SSL")) {
            problem = "'" + name + "' ends in SSL";
        }
        if (problem != null) {
            add(
                    LISTENER_NAME,
                    setting,
                    problem,
                    "use 2 to " + Names.PORT
                            + " upper-case letters or digits, starting with a letter, that describe the clients, such as ANALYTICS");
        }
    }

    /**
     * At least two upper-case letters or digits, starting with a letter, and short enough for a port name. Kafka
     * accepts any name, such as {@code TLS1}. Source: apache/kafka SocketServerConfigs listenerListToEndPoints.
     */
    private static boolean isListenerName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if ((c < 'A' || c > 'Z') && (i == 0 || c < '0' || c > '9')) {
                return false;
            }
        }
        return name.length() >= 2 && name.length() <= Names.PORT;
    }
}
