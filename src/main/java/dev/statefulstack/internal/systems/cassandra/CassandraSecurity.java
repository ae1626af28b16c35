package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** TLS and authentication in the pods of a Cassandra stack. Without {@code tls} or {@code secure}, every part is empty. */
public final class CassandraSecurity {
    /** The superuser that replaces {@link #DEFAULT_ROLE}. */
    static final String ADMIN = "admin";

    /** The superuser of a new cluster. Its password is its name. */
    public static final String DEFAULT_ROLE = "cassandra";

    private static final String KEYSTORE = SecurePaths.TLS + "/" + Certificate.COMBINED_PEM;
    private static final String MEMBERS_KEYSTORE = SecurePaths.MEMBERS + "/" + Certificate.COMBINED_PEM;

    private static final List<Credential> CREDENTIALS = List.of(
            Credential.of("certificate", Credential.Read.RELOAD)
                    .files(SecurePaths.TLS + "/tls.crt", SecurePaths.TLS + "/tls.key", KEYSTORE)
                    .generated(Credential.Format.CERTIFICATE)
                    .how("nodes reload it within ten minutes")
                    .reloadedBy("nodetool", "reloadssl"),
            Credential.of("members' keystore", Credential.Read.START)
                    .files(MEMBERS_KEYSTORE)
                    .reloadedBy("nodetool", "reloadssl"),
            Credential.of("password of " + ADMIN, Credential.Read.BOOTSTRAP)
                    .files(SecurePaths.ADMIN_PASSWORD)
                    .generated(Credential.Format.PASSWORD)
                    .how("At its prompt, type ALTER ROLE " + ADMIN + " WITH PASSWORD = 'the new password';", "cqlsh")
                    .setBy("ALTER ROLE " + ADMIN + " WITH PASSWORD = '%s';", "password are incorrect", "cqlsh"));

    private final Security security;
    private final CassandraSecurityMode mode;
    private final boolean hasTls;

    CassandraSecurity(Security security) {
        this.security = security;
        this.mode = CassandraSecurityMode.of(security);
        this.hasTls = mode.clientTls().acceptsTls();
    }

    /** Cassandra's PEM reader takes key and certificate from one file. Source: apache/cassandra security/PEMReader.java. */
    public static Encryption encryption(Settings settings) {
        List<String> services = RingLayout.of(settings).centers().stream()
                .map(RingLayout.Center::objectName)
                .toList();
        List<String> headless = services.stream().map(Identity::headless).toList();
        return new Encryption(
                settings.dns().certificateNames(headless, services.toArray(String[]::new)),
                EnumSet.of(Certificate.Need.PKCS8, Certificate.Need.COMBINED, Certificate.Need.ISSUER),
                true);
    }

    /** Returns whether a stack has enabled TLS for clients in this container. */
    public static boolean hasTls(MapNode container) {
        return Nodes.maps(container, "volumeMounts").stream()
                .anyMatch(mount -> Nodes.text(mount, "mountPath").equals(SecurePaths.TLS));
    }

    static List<Credential> credentials(MapNode container) {
        return hasTls(container) ? CREDENTIALS : List.of();
    }

    Map<String, ClientNeeds.User> users() {
        Map<String, ClientNeeds.User> users = security.users(null);
        users.put(ADMIN, new ClientNeeds.User(null, security.adminPassword()));
        return users;
    }

    /**
     * The text for the end of {@code cassandra.yaml}, where the last of two equal keys wins. A system property could not remove the
     * image's keystore password, which would make Cassandra decrypt the key.
     */
    String settings() {
        StringBuilder text = new StringBuilder();
        if (hasTls) {
            text.append(Template.load("cassandra/client-tls.yaml")
                    .fill(
                            "keystore",
                            KEYSTORE,
                            "optional",
                            Boolean.toString(mode.clientTls().acceptsPlaintext())));
        }
        if (mode.internodeTls().acceptsTls()) {
            text.append(Template.load("cassandra/secure.yaml")
                    .fill(
                            "encryption",
                            mode.internodeEncryption(),
                            "optional",
                            Boolean.toString(mode.internodeTls().acceptsPlaintext()),
                            "keystore",
                            MEMBERS_KEYSTORE,
                            "truststore",
                            SecurePaths.MEMBERS + "/ca.crt"));
        }
        if (mode.roles() == CassandraSecurityMode.Roles.ENFORCED) {
            text.append(Template.load("cassandra/authentication.yaml").fill());
        }
        return text.toString();
    }

    List<Storage.Files> files() {
        List<Storage.Files> files = new ArrayList<>();
        if (hasTls) {
            files.add(security.tlsFiles());
        }
        if (mode.internodeTls().acceptsTls()) {
            files.add(security.membersFiles());
        }
        if (mode.managesRoles()) {
            files.add(Security.adminPasswordFile(security.adminPassword()));
        }
        return files;
    }

    /** cqlsh reads its configuration from the home directory, which the image's user cannot write. */
    List<Env> env() {
        return hasTls ? List.of(Env.of("HOME", "/tmp")) : List.of();
    }

    /** The part of the start script that configures cqlsh. */
    String script() {
        return hasTls
                ? Template.load("cassandra/cqlsh.sh")
                        .fill("ca", SecurePaths.TLS + "/ca.crt", "password", SecurePaths.ADMIN_PASSWORD)
                : "";
    }
}
