package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The SASL settings of each listener, and the Secrets with the passwords. */
public final class Passwords {
    /** The Secret keys for the brokers' and controllers' passwords, as in Bitnami's chart. */
    static final String BROKER_KEY = "inter-broker-password";

    static final String CONTROLLER_KEY = "controller-password";

    /** The super user of a secure stack. */
    public static final String ADMIN = "admin";

    private static final String BROKER_USER = "inter_broker_user";
    private static final String CONTROLLER_USER = "controller_user";
    private static final String DIRECTORY = "/etc/statefulstack/passwords/";

    private Passwords() {}

    /** Null where clients need no password. */
    static @Nullable Sasl ofClients(Settings settings) {
        KafkaOptions.Plain plain = settings.options().find(KafkaOptions.PLAIN);
        boolean scram = KafkaSecurityMode.of(settings).hasSecureListeners()
                || settings.options().find(KafkaOptions.SCRAM) != null;
        if (plain == null || plain.users().isEmpty()) {
            return scram ? Sasl.scramOnly() : null;
        }
        List<String> mechanisms =
                settings.release() == null ? scram ? Sasl.SCRAM_MECHANISMS : List.of() : BitnamiChart.SCRAM_MECHANISMS;
        KafkaOptions.MemberPasswords members = members(settings);
        boolean same = members != null && members.secret().equals(plain.secret());
        return Sasl.clients(plain, mechanisms, mount(same ? "members" : "clients", plain.secret()));
    }

    /** Whether the clients' listener accepts the SCRAM users that logins become. */
    static boolean offersScram(Settings settings) {
        Sasl sasl = ofClients(settings);
        return sasl != null && !sasl.scram().isEmpty();
    }

    /** The client users. SCRAM wins if a user has both mechanisms, because it never sends the password. */
    static Map<String, ClientNeeds.User> users(Settings settings) {
        Map<String, ClientNeeds.User> users = new TreeMap<>();
        KafkaOptions.Plain plain = settings.options().find(KafkaOptions.PLAIN);
        if (plain != null) {
            plain.users()
                    .forEach((user, key) ->
                            users.put(user, new ClientNeeds.User(Sasl.PLAIN, new Env.SecretKey(plain.secret(), key))));
        }
        KafkaOptions.Scram scram = settings.options().find(KafkaOptions.SCRAM);
        if (scram != null) {
            for (String user : scram.users()) {
                users.put(
                        user,
                        new ClientNeeds.User(
                                Sasl.SCRAM_MECHANISMS.getFirst(), new Env.SecretKey(scram.secret(), user)));
            }
        }
        KafkaSecurityMode mode = KafkaSecurityMode.of(settings);
        if (offersScram(settings)) {
            // A login replaces a user of its name only when the applications switch.
            settings.security()
                    .users(Sasl.SCRAM_MECHANISMS.getFirst())
                    .forEach(mode.hasSecureListeners() ? users::put : users::putIfAbsent);
        }
        if (mode.managesAcls()) {
            users.put(
                    ADMIN,
                    new ClientNeeds.User(
                            Sasl.SCRAM_MECHANISMS.getFirst(),
                            settings.security().adminPassword()));
        }
        return users;
    }

    /** During the phases of {@code secure}: the users of the former listeners that are no logins. */
    static Set<String> formerUsers(Settings settings) {
        Set<String> users = new TreeSet<>();
        users(settings.withoutSecure()).forEach((name, user) -> {
            if (user.username() == null) {
                users.add(name);
            }
        });
        if (members(settings) != null) {
            users.addAll(List.of(BROKER_USER, CONTROLLER_USER));
        }
        return users;
    }

    /** Null where brokers need no password. */
    static @Nullable Sasl ofBrokers(Settings settings) {
        return ofMembers(settings, BROKER_USER, BROKER_KEY, "sasl.mechanism.inter.broker.protocol");
    }

    /** Null if the controller listener has no SASL. */
    static @Nullable Sasl ofControllers(Settings settings) {
        return ofMembers(settings, CONTROLLER_USER, CONTROLLER_KEY, "sasl.mechanism.controller.protocol");
    }

    private static @Nullable Sasl ofMembers(Settings settings, String user, String key, String protocolKey) {
        KafkaOptions.MemberPasswords members = members(settings);
        return members == null ? null : Sasl.members(user, mount("members", members.secret()), key, protocolKey);
    }

    private static KafkaOptions.@Nullable MemberPasswords members(Settings settings) {
        KafkaOptions.MemberPasswords members = settings.options().find(KafkaOptions.MEMBER_PASSWORDS);
        return members == null || members.secret().isEmpty() ? null : members;
    }

    private static Storage.Files mount(String whose, String secret) {
        return new Storage.Files("passwords-" + whose, DIRECTORY + whose, Storage.Files.Source.SECRET, secret);
    }
}
