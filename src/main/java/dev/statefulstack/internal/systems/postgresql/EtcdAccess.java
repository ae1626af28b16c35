package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How Patroni reaches the etcd of {@code leaderIn}. If that has authentication, Patroni uses the login with the stack's name. */
public final class EtcdAccess {
    private static final String CA_FOLDER = Patroni.FOLDER + "etcd";
    private static final String USERNAME = "PATRONI_ETCD3_USERNAME";

    private EtcdAccess() {}

    public static boolean authenticates(ClientView etcd) {
        return etcd.needs().users() != null;
    }

    /** Returns the same for a member in any manifests. */
    public static boolean authenticates(Server member) {
        return member.variable(USERNAME) != null;
    }

    /** Returns null if the etcd has no login with this name. */
    public static ClientNeeds.@Nullable User login(ClientView etcd, String stack) {
        Map<String, ClientNeeds.User> users = etcd.needs().users();
        ClientNeeds.User user = users == null ? null : users.get(stack);
        return user == null || user.username() == null ? null : user;
    }

    /** Returns the prefix to which Patroni appends its scope. A login can use only the keys below its name. */
    public static String keys(String stack, String namespace, boolean hasLogin) {
        return (hasLogin ? "/" + stack : "") + "/patroni/" + namespace + "/";
    }

    /** Source: patroni/patroni patroni/config.py, patroni/dcs/etcd.py get_etcd_client. */
    static CustomStack addTo(CustomStack members, ClientView etcd, String stack) {
        CustomStack member = members.env(Patroni.ETCD, etcd.address());
        Env.SecretKey ca = etcd.needs().ca();
        if (ca != null) {
            member = member.env("PATRONI_ETCD3_PROTOCOL", "https")
                    .env("PATRONI_ETCD3_CACERT", CA_FOLDER + "/" + ca.key());
        }
        ClientNeeds.User login = login(etcd, stack);
        return login == null || login.username() == null
                ? member
                : member.env(USERNAME, login.username()).env("PATRONI_ETCD3_PASSWORD", login.password());
    }

    /** Returns the mount of the etcd's CA, if it has TLS. */
    static List<Storage.Files> files(ClientView etcd) {
        Env.SecretKey ca = etcd.needs().ca();
        return ca == null
                ? List.of()
                : List.of(new Storage.Files(
                        "etcd-ca", CA_FOLDER, Storage.Files.Source.WATCHED_SECRET, ca.secret(), ca.key()));
    }
}
