package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** TLS and the administrator of an etcd stack: the flags, mounts and variables of its members. */
public final class EtcdSecurity {
    /** etcd enables authentication only if a user has this name. */
    public static final String ROOT = "root";

    private static final String CA_VARIABLE = "ETCDCTL_CACERT";
    public static final String PASSWORD_VARIABLE = "ETCDCTL_PASSWORD";
    private static final String CA = SecurePaths.TLS + "/ca.crt";
    private static final String CERTIFICATE = SecurePaths.TLS + "/tls.crt";
    private static final String KEY = SecurePaths.TLS + "/tls.key";

    private static final List<Credential> CREDENTIALS = List.of(
            Credential.of("certificate", Credential.Read.RELOAD)
                    .files(CERTIFICATE, KEY)
                    .generated(Credential.Format.CERTIFICATE)
                    .how("members reload it without a restart"),
            // etcdctl's prompt needs stty, which the image lacks.
            Credential.of("password of root", Credential.Read.BOOTSTRAP)
                    .variables(PASSWORD_VARIABLE)
                    .generated(Credential.Format.PASSWORD)
                    .how(
                            "There is no prompt: type the new password. etcdctl in a pod has the old one until the pod restarts.",
                            "etcdctl",
                            "user",
                            "passwd",
                            ROOT,
                            "--interactive=false")
                    .setBy("%s", "authentication failed", "etcdctl", "user", "passwd", ROOT, "--interactive=false"));

    private EtcdSecurity() {}

    /** etcdctl in a pod connects to 127.0.0.1. ETCDCTL_ENDPOINTS is no alternative: etcdctl would then reject {@code --endpoints}. */
    public static Encryption encryption(Settings settings) {
        List<String> names = new ArrayList<>(
                settings.dns().certificateNames(List.of(Identity.headless(settings.name())), settings.name()));
        names.add("127.0.0.1");
        return new Encryption(names, EnumSet.of(Certificate.Need.ISSUER), true);
    }

    public static ClientNeeds clientNeeds(Security security) {
        EtcdSecurityMode mode = EtcdSecurityMode.of(security);
        Map<String, ClientNeeds.User> users = security.users(null);
        users.put(ROOT, new ClientNeeds.User(null, security.adminPassword()));
        return ClientNeeds.of(
                mode.preferredScheme(),
                security.tlsSecret(),
                mode.hasUsers() ? users : null,
                "call .secure() and .login(name)");
    }

    /**
     * The client port has no trusted CA, because etcd would then require client certificates. Peers are not checked against the names in
     * their certificate, because a wildcard would depend on reverse DNS. Source: etcd-io/etcd client/pkg/transport.
     */
    public static List<String> flags(Settings settings) {
        EtcdSecurityMode mode = EtcdSecurityMode.of(settings.security());
        List<String> flags = new ArrayList<>();
        if (mode.hasClientTls()) {
            flags.addAll(List.of("--cert-file=" + CERTIFICATE, "--key-file=" + KEY));
        }
        if (mode.hasPeerTls()) {
            Version version = settings.imageVersion();
            boolean isExperimental = version != null && !version.isAtLeast(Version.of(3, 6, 0));
            flags.addAll(List.of(
                    "--peer-cert-file=" + SecurePaths.MEMBERS + "/tls.crt",
                    "--peer-key-file=" + SecurePaths.MEMBERS + "/tls.key",
                    "--peer-trusted-ca-file=" + SecurePaths.MEMBERS + "/ca.crt",
                    "--peer-client-cert-auth=true",
                    (isExperimental ? "--experimental-" : "--") + "peer-skip-client-san-verification=true"));
        }
        return flags;
    }

    /** Mounts the certificates, and configures etcdctl for people and for {@code doctor} and {@code apply}. */
    public static StackModel addTo(StackModel model, Security security) {
        EtcdSecurityMode mode = EtcdSecurityMode.of(security);
        if (!mode.hasClientTls()) {
            return model;
        }
        Group members = model.groups().getFirst();
        Storage storage = members.storage();
        List<Storage.Files> files = new ArrayList<>(storage.files());
        files.add(security.tlsFiles());
        if (mode.hasPeerTls()) {
            files.add(security.membersFiles());
        }
        List<Env> env = new ArrayList<>(members.container().env());
        env.addAll(etcdctlVariables(security, CA));
        return model.withGroups(
                List.of(members.withEnv(env).withStorage(new Storage(storage.claims(), storage.scratch(), files))));
    }

    public static List<Env> etcdctlVariables(Security security, String ca) {
        List<Env> env = new ArrayList<>(List.of(Env.of(CA_VARIABLE, ca)));
        if (EtcdSecurityMode.of(security).hasUsers()) {
            env.add(Env.of("ETCDCTL_USER", ROOT));
            env.add(new Env(PASSWORD_VARIABLE, security.adminPassword()));
            // It includes the authentication, for which a busy member needs more than the default of two seconds.
            env.add(Env.of("ETCDCTL_DIAL_TIMEOUT", "10s"));
        }
        return env;
    }

    /** Returns whether a stack has configured etcdctl in this container for TLS. */
    static boolean configuresEtcdctl(MapNode container) {
        return Nodes.text(Nodes.named(Nodes.maps(container, "env"), CA_VARIABLE), "value")
                .equals(CA);
    }

    static List<Credential> credentials(MapNode container) {
        return configuresEtcdctl(container) ? CREDENTIALS : List.of();
    }
}
