package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.Credential.Read;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The passwords and certificates of Kafka nodes. A node reads its JAAS configuration at startup, and never finishes
 * starting if its inter-node password differs from the other nodes'. Source: tested on Kafka 4.4.0.
 */
public final class KafkaCredentials {
    private static final Credential CLUSTER_ID = Credential.of("cluster id", Read.BOOTSTRAP)
            .variables(Kafka.CLUSTER_VARIABLE + "|KAFKA_KRAFT_CLUSTER_ID")
            .generated(Format.BASE64_UUID)
            .how("keep the cluster id: the volumes store it, and a node with a different id exits");

    private static final Pattern SETTING = Pattern.compile("KAFKA_(?:CFG_)?(?:LISTENER_NAME_(\\w+?)_)?"
            + "(PLAIN_SASL_JAAS_CONFIG|SSL_(?:KEY|TRUST)STORE_(?:KEY|CERTIFICATE_CHAIN|CERTIFICATES|LOCATION))");

    private static final Pattern LOGIN = Pattern.compile("\\busername=\"([^\"]*)\"");
    private static final Pattern PASSWORD = Pattern.compile("\\bpassword=\"([^\"]*)\"");
    private static final Pattern USER = Pattern.compile("\\buser_([^=\\s]+)=\"([^\"]*)\"");
    private static final Pattern JAAS_FILE = Pattern.compile("-Djava\\.security\\.auth\\.login\\.config=(\\S+)");

    /** References that config providers and Kubernetes expand. Source: KIP-297. */
    private static final Pattern IN_DIRECTORY = Pattern.compile("\\$\\{\\w+:(/[^:]+):([^}]+)}");

    private static final Pattern IN_VARIABLE = Pattern.compile("\\$(?:\\(|\\{env:)(\\w+)[)}]");

    private final KafkaServer server;
    private final List<Credential> all = new ArrayList<>();

    private KafkaCredentials(KafkaServer server) {
        this.server = server;
    }

    static List<Credential> of(Workload workload, MapNode container) {
        List<Credential> all = new ArrayList<>();
        scramUsers(container)
                .forEach((user, variable) -> all.add(Credential.of("SCRAM password of the user " + user, Read.JOB)
                        .variables(Pattern.quote(variable))
                        .generated(Format.PASSWORD)
                        .ofClients()));
        if (Kafka.isKnownImage(container)) {
            all.add(CLUSTER_ID);
        }
        for (KafkaServer server : KafkaServer.in(List.of(workload.document()))) {
            if (server.text("name").equals(Nodes.text(container, "name"))) {
                all.addAll(new KafkaCredentials(server).find());
            }
        }
        return all;
    }

    /** The users that the container of {@link ScramUsers} writes, with the variables of their passwords. */
    public static Map<String, String> scramUsers(MapNode container) {
        Map<String, String> users = new LinkedHashMap<>();
        if (Nodes.text(container, "name").equals(ScramUsers.PURPOSE)) {
            List<String> arguments =
                    Nodes.items(container, "args").stream().map(Nodes::text).toList();
            for (int i = 0; i + 1 < arguments.size(); i += 2) {
                users.put(arguments.get(i), arguments.get(i + 1));
            }
        }
        return users;
    }

    private List<Credential> find() {
        for (MapNode variable : Nodes.maps(server.container(), "env")) {
            String name = Nodes.text(variable, "name");
            String value = Nodes.text(variable, "value");
            Matcher setting = SETTING.matcher(name);
            Matcher file = JAAS_FILE.matcher(value);
            if (setting.matches()) {
                String listener = setting.group(1) == null ? "" : setting.group(1);
                if (name.endsWith("JAAS_CONFIG")) {
                    jaas(listener, name, value);
                } else {
                    tls(listener, setting.group(2), value);
                }
            } else if (name.matches("KAFKA_(INTER_BROKER|CONTROLLER)_PASSWORD(_FILE)?")) {
                // Bitnami's image writes the JAAS configuration from these.
                String bare = name.replace("_FILE", "");
                all.add(shared(Credential.of(bare, Read.START)
                        .variables(bare)
                        .generated(Format.PASSWORD)
                        .shared()));
            } else if (file.find()) {
                Credential jaas = Credential.of("JAAS file", Read.START).files(file.group(1));
                all.add(membersUseSasl() ? shared(jaas.shared(KafkaCredentials::keepsLogin)) : jaas);
            }
        }
        return all;
    }

    private void jaas(String listener, String variable, String text) {
        Matcher password = PASSWORD.matcher(text);
        String login = first(LOGIN, text);
        if (isOfMembers(listener)) {
            // With another user name, members can roll: the listener accepts both users for a while.
            Credential own = Credential.of(
                    "password " + (login.isEmpty() ? "" : "of the user " + login + " ") + "on the listener " + listener,
                    Read.START);
            boolean isReference = password.find() && password.group(1).startsWith("$");
            all.add(shared(
                    isReference
                            ? locate(password.group(1))
                                    .apply(own)
                                    .generated(Format.PASSWORD)
                                    .shared()
                            : own.variables(variable).shared(KafkaCredentials::keepsLogin)));
        }
        Matcher users = USER.matcher(text);
        while (users.find()) {
            if (!users.group(1).equals(login)) {
                all.add(locate(users.group(2))
                        .apply(Credential.of("PLAIN password of the user " + users.group(1), Read.START))
                        .generated(Format.PASSWORD)
                        .ofClients());
            }
        }
    }

    /** Brokers need their controllers for a controlled shutdown. */
    private Credential shared(Credential credential) {
        return server.isController() ? credential.stopsLast() : credential;
    }

    /** Whether two JAAS configurations differ in something else than the password of the same user. */
    private static boolean keepsLogin(String old, String now) {
        return !first(LOGIN, old).equals(first(LOGIN, now))
                || first(PASSWORD, old).equals(first(PASSWORD, now));
    }

    private static String first(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }

    private void tls(String listener, String setting, String value) {
        if (value.contains(SecurePaths.MEMBERS + ":") || value.startsWith(SecurePaths.LOGINS_TRUST + "/")) {
            // It is declared for all systems, by its path.
            return;
        }
        // The CronJob of CertificateRenewal reloads what the listeners of a stack refer to.
        boolean isRenewed = server.set().document().isGenerated() && Listener.isFile(value);
        Credential credential = Credential.of(
                        setting.toLowerCase(Locale.ROOT).replace('_', '.')
                                + (listener.isEmpty() ? "" : " of the listener " + listener),
                        isRenewed ? Read.RELOAD : Read.START)
                .how("the CronJob reloads it within a day");
        if (isRenewed) {
            credential = credential.reloadedByCronJob(CertificateRenewal.PURPOSE);
        }
        if (!setting.endsWith("LOCATION")) {
            credential = credential.certificateFor((stack, dns) -> ExternalNames.of(server, stack));
        }
        credential =
                value.startsWith("/") ? credential.files(value) : locate(value).apply(credential);
        // The content of a JKS or PKCS#12 truststore is not inspected.
        all.add(setting.endsWith("CERTIFICATES") && isOfMembers(listener) ? credential.membersCa() : credential);
    }

    /** Adds where a value of a setting comes from; nothing for a literal. */
    private static UnaryOperator<Credential> locate(String value) {
        Matcher file = IN_DIRECTORY.matcher(value);
        if (file.matches()) {
            String path = file.group(1);
            return credential -> credential.files(value.startsWith("${file:") ? path : path + "/" + file.group(2));
        }
        Matcher variable = IN_VARIABLE.matcher(value);
        return variable.matches() ? credential -> credential.variables(variable.group(1)) : UnaryOperator.identity();
    }

    private List<String> memberListeners() {
        List<String> listeners = new ArrayList<>(server.items(ConfigKey.CONTROLLER_LISTENERS));
        listeners.addAll(server.items(ConfigKey.INTER_BROKER_LISTENER));
        listeners.addAll(server.items(ConfigKey.of("security.inter.broker.protocol")));
        return listeners;
    }

    private boolean isOfMembers(String listener) {
        return memberListeners().stream().anyMatch(listener::equalsIgnoreCase);
    }

    private boolean membersUseSasl() {
        return memberListeners().stream()
                .anyMatch(listener -> server.protocol(listener).startsWith("SASL"));
    }
}
