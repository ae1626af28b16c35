package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The TLS settings and the certificates. A login is a client certificate, because ZooKeeper has no users that can change while it runs.
 * Source: ZooKeeper Administrator's Guide, encryption and authentication options; tested on ZooKeeper 3.9.7.
 */
public record ZooKeeperTls(Security security, ZooKeeperSecurityMode mode) {
    public static final int CLIENT_PORT = 2181;

    /** With TLS on the client port, probes use this one. It listens on loopback only, and a secure stack allows no session on it. */
    static final int LOCAL_PORT = 2180;

    private static final String ADMIN = "admin";

    public ZooKeeperTls(Security security) {
        this(security, ZooKeeperSecurityMode.of(security));
    }

    public boolean isEnabled() {
        return mode.clientTls().acceptsTls();
    }

    public int probePort() {
        return mode.clientTls().acceptsPlaintext() ? CLIENT_PORT : LOCAL_PORT;
    }

    /** The lines of {@code zoo.cfg}. */
    public List<String> config() {
        List<String> lines = new ArrayList<>();
        if (!isEnabled()) {
            return lines;
        }
        lines.addAll(
                mode.clientTls().acceptsPlaintext()
                        ? List.of("client.portUnification=true")
                        : List.of(
                                "secureClientPort=" + CLIENT_PORT,
                                "clientPort=" + LOCAL_PORT,
                                "clientPortAddress=127.0.0.1"));
        lines.addAll(List.of(
                "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory", "client.certReload=true"));
        lines.addAll(keyStore("ssl.", SecurePaths.TLS));
        if (mode.hasUsers()) {
            lines.addAll(trustStore("ssl.", SecurePaths.ADMIN_CERTIFICATE));
            lines.addAll(List.of(
                    "authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider",
                    "X509AuthenticationProvider.superUser=CN=" + ADMIN));
        }
        lines.addAll(
                switch (mode.clientAuth()) {
                    case NONE -> List.of("ssl.clientAuth=none");
                    case WANT -> List.of("ssl.clientAuth=want");
                    case NEED -> List.of("enforce.auth.enabled=true", "enforce.auth.schemes=x509");
                });
        if (mode.portUnification()) {
            lines.add("portUnification=true");
        }
        if (mode.hasQuorumTls()) {
            lines.add("sslQuorum=" + mode.sslQuorum());
            // A pod's address does not always resolve to the name in the members' certificate.
            lines.add("ssl.quorum.clientHostnameVerification=false");
            lines.addAll(keyStore("ssl.quorum.", SecurePaths.MEMBERS));
            lines.addAll(trustStore("ssl.quorum.", SecurePaths.MEMBERS));
        }
        return lines;
    }

    private static List<String> keyStore(String prefix, String directory) {
        return List.of(
                prefix + "keyStore.location=" + directory + "/" + Certificate.COMBINED_PEM,
                prefix + "keyStore.type=PEM");
    }

    private static List<String> trustStore(String prefix, String directory) {
        return List.of(prefix + "trustStore.location=" + directory + "/ca.crt", prefix + "trustStore.type=PEM");
    }

    /** The variable with which {@code zkCli.sh} uses TLS, as the administrator if there is one. */
    public Env clientFlags(String caDirectory) {
        List<String> flags = new ArrayList<>(
                List.of("client.secure=true", "clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty"));
        flags.addAll(trustStore("ssl.", caDirectory));
        flags.addAll(mode.hasUsers() ? keyStore("ssl.", SecurePaths.ADMIN_CERTIFICATE) : List.of());
        return Env.of("CLIENT_JVMFLAGS", "-Dzookeeper." + String.join(" -Dzookeeper.", flags));
    }

    /** The mounts of a server. The administrator's Secret has the CA of all logins. */
    public List<Storage.Files> files() {
        List<Storage.Files> files = new ArrayList<>();
        if (isEnabled()) {
            files.add(security.tlsFiles());
        }
        if (mode.hasQuorumTls()) {
            files.add(security.membersFiles());
        }
        if (mode.hasUsers()) {
            files.add(adminFiles());
        }
        return files;
    }

    public Storage.Files adminFiles() {
        return new Storage.Files(
                "admin-certificate", SecurePaths.ADMIN_CERTIFICATE, Storage.Files.Source.SECRET, adminSecret());
    }

    private String adminSecret() {
        return security.stack() + "-" + ADMIN;
    }

    /** The Secret with the certificate of each user. */
    private Map<String, String> secrets() {
        Map<String, String> secrets = new TreeMap<>();
        secrets.put(ADMIN, adminSecret());
        security.logins().forEach(login -> secrets.put(login.name(), security.loginSecret(login.name())));
        return secrets;
    }

    public List<Certificate> userCertificates() {
        Set<Certificate.Need> needs = EnumSet.of(
                Certificate.Need.LOGIN, Certificate.Need.PKCS8, Certificate.Need.ISSUER, Certificate.Need.COMBINED);
        List<Certificate> all = new ArrayList<>();
        if (mode.hasUsers()) {
            secrets().forEach((user, secret) -> all.add(new Certificate(secret, List.of(user), needs, null)));
        }
        return all;
    }

    public ClientNeeds clientNeeds() {
        Map<String, ClientNeeds.User> users = new TreeMap<>();
        secrets().forEach((user, secret) -> users.put(user, ClientNeeds.User.ofCertificate(secret)));
        return new ClientNeeds(
                null,
                isEnabled(),
                Env.SecretKey.of(security.tlsSecret(), "ca.crt"),
                mode.hasUsers() ? users : null,
                "call .secure() and .login(name), or .tls(secret) for encryption alone");
    }

    /** The files that a server reads in addition to those that all systems declare by their paths. */
    static List<Credential> credentials(MapNode container) {
        String config = Nodes.text(Nodes.named(Nodes.maps(container, "env"), ZooKeeper.EXTRA), "value");
        List<Credential> all = new ArrayList<>();
        if (config.contains(SecurePaths.TLS + "/")) {
            all.add(Credential.of("certificate", Credential.Read.RELOAD)
                    .files(Stream.of("tls.crt", "tls.key", Certificate.COMBINED_PEM)
                            .map(key -> SecurePaths.TLS + "/" + key)
                            .toList())
                    .how("the servers use it for new connections when the kubelet has updated the files")
                    .reloadedWithin(10)
                    .generated(Credential.Format.CERTIFICATE));
        }
        if (config.contains(SecurePaths.MEMBERS + "/")) {
            all.add(Credential.of("members' key and certificate", Credential.Read.START)
                    .files(SecurePaths.MEMBERS + "/" + Certificate.COMBINED_PEM)
                    .signedByMembersCa());
        }
        return all;
    }
}
