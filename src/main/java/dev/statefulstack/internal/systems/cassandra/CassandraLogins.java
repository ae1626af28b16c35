package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The Job that maintains the logins' keyspaces and, in a secure stack, their roles and the replication of {@code system_auth}. */
public final class CassandraLogins {
    /** Source: apache/cassandra schema/SchemaConstants.java. */
    public static final List<String> SYSTEM_KEYSPACES = List.of(
            "system",
            "system_auth",
            "system_distributed",
            "system_schema",
            "system_traces",
            "system_views",
            "system_virtual_schema");

    /** The fewest replicas with which a quorum survives the loss of a node or a rack. */
    private static final int REPLICATION_FACTOR = 3;

    private static final String PROGRAM = "reconcile.py";

    private static final String PHASE_PROGRAM = "prepare.py";
    private static final String READER = "[\"SELECT\"]";
    private static final String WRITER = "[\"MODIFY\", \"SELECT\"]";
    private static final String OWNER = "[\"ALTER\", \"CREATE\", \"DROP\", \"MODIFY\", \"SELECT\"]";

    private CassandraLogins() {}

    /** Returns the keyspace that a login owns or a grant names. No login has an underscore, so two never share a keyspace. */
    public static String keyspace(String name) {
        return name.replace('-', '_');
    }

    /** Returns null if there is nothing to maintain, or if the user configured the authentication, for which the Job has no password. */
    public static @Nullable DesiredState desiredState(Settings settings) {
        Security security = settings.security();
        CassandraSecurityMode mode = CassandraSecurityMode.of(security);
        if (!mode.managesRoles() && (security.logins().isEmpty() || CassandraModeler.hasCustomAccess(settings))) {
            return null;
        }
        Map<String, String> files = new TreeMap<>();
        files.put("state.json", state(settings));
        files.put(
                PROGRAM,
                Template.load("cassandra/" + PROGRAM)
                        .fill(
                                "state", SecurePaths.DESIRED_STATE,
                                "logins", SecurePaths.LOGINS,
                                "password", SecurePaths.ADMIN_PASSWORD,
                                "ca", SecurePaths.CA + "/ca.crt"));
        boolean prepares = mode.roles() == CassandraSecurityMode.Roles.PREPARED;
        if (prepares) {
            files.put(
                    PHASE_PROGRAM,
                    Template.load("cassandra/" + PHASE_PROGRAM)
                            .fill(
                                    "authenticates",
                                    Boolean.toString(CassandraModeler.hasCustomAuthenticator(settings))));
        }
        return new DesiredState(
                client(settings), files, List.of("python3", DesiredState.path(prepares ? PHASE_PROGRAM : PROGRAM)));
    }

    /** The validators allow no name that needs escaping. Only a datacenter below three nodes changes it by scaling. */
    private static String state(Settings settings) {
        List<RingLayout.Center> centers = RingLayout.of(settings).centers();
        StringJoiner services = new StringJoiner(", ", "[", "]");
        StringJoiner replication = new StringJoiner(", ", "{", "}");
        for (RingLayout.Center center : centers) {
            services.add(quoted(settings.dns().service(Identity.headless(center.objectName()))));
            replication.add(quoted(center.name()) + ": " + Math.min(REPLICATION_FACTOR, center.pods()));
        }
        StringJoiner logins = new StringJoiner(",\n    ", "{\n    ", "\n  }").setEmptyValue("{}");
        for (Login login : settings.security().logins()) {
            logins.add(quoted(login.name()) + ": {\"keyspace\": " + quoted(keyspace(login.name()))
                    + ", \"permissions\": " + permissions(login) + "}");
        }
        CassandraSecurityMode mode = CassandraSecurityMode.of(settings.security());
        String tlsName = mode.clientTls().acceptsTls()
                ? settings.dns().service(centers.getFirst().objectName())
                : "";
        return "{\n  \"secure\": " + mode.managesRoles()
                + ",\n  \"tlsName\": " + quoted(tlsName)
                + ",\n  \"services\": " + services
                + ",\n  \"replication\": " + replication
                + ",\n  \"logins\": " + logins + "\n}\n";
    }

    private static String permissions(Login login) {
        Map<String, String> byKeyspace = new TreeMap<>();
        for (Grant grant : login.grants()) {
            if (grant.writes()) {
                byKeyspace.put(keyspace(grant.name()), WRITER);
            } else {
                byKeyspace.putIfAbsent(keyspace(grant.name()), READER);
            }
        }
        byKeyspace.put(keyspace(login.name()), OWNER);
        StringJoiner json = new StringJoiner(", ", "{", "}");
        byKeyspace.forEach((keyspace, permissions) -> json.add(quoted(keyspace) + ": " + permissions));
        return json.toString();
    }

    public static String quoted(String text) {
        return '"' + text + '"';
    }

    private static AdminClient client(Settings settings) {
        Security security = settings.security();
        CassandraSecurityMode mode = CassandraSecurityMode.of(security);
        List<Storage.Files> files = new ArrayList<>();
        if (mode.clientTls().acceptsTls()) {
            files.add(security.caFiles());
        }
        if (mode.managesRoles()) {
            files.add(Security.adminPasswordFile(security.adminPassword()));
        }
        Container container = new Container(
                DesiredState.JOB,
                settings.image(),
                Container.Command.OF_IMAGE,
                List.of(),
                new Resources("100m", null, "512Mi"),
                new Container.Security(settings.user(CassandraDistribution.USER), true));
        return new AdminClient(container, new Storage(List.of(), List.of(), files), List.of(CassandraModeler.CQL));
    }
}
