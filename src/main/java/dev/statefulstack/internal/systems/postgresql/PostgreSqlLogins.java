package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The Job that maintains the logins, their databases and extensions, and the users of the exporter and the pooler. */
public final class PostgreSqlLogins {
    public static final Set<String> RESERVED = Collections.unmodifiableSet(new TreeSet<>(
            List.of(PostgreSqlConfig.SUPERUSER, PostgreSqlConfig.STANDBY, "public", "none", "template0", "template1")));

    /** A grant's role is named after its database, and a role name has at most 63 bytes. */
    public static final int LONGEST_GRANT = 63 - ":write".length();

    public static final String MONITORING_PASSWORD = SecurePaths.MONITORING + "/" + SecurePaths.PASSWORD;

    /** The comment on the roles that {@link #PROGRAM} manages. */
    public static final String MARK = "managed by statefulstack";

    private static final String PROGRAM = "reconcile.py";

    public static final String STATE = "state.json";

    private final Settings settings;
    private final Security security;
    private final PostgreSqlSecurityMode mode;
    private final boolean hasMonitoringUser;

    public PostgreSqlLogins(Settings settings) {
        this.settings = settings;
        security = settings.security();
        mode = PostgreSqlSecurityMode.of(security);
        hasMonitoringUser = mode.managesRoles() && settings.monitoring() != null;
    }

    /** Returns the name of the database that a login owns. */
    public static String database(String login) {
        return login;
    }

    /** Returns the databases of the logins and of {@code database}, in a new sorted set. */
    public static Set<String> declaredDatabases(Settings settings) {
        Set<String> names = new TreeSet<>();
        settings.security().logins().forEach(login -> names.add(database(login.name())));
        settings.options().values(PostgreSqlOptions.DATABASE).forEach(database -> names.add(database.name()));
        return names;
    }

    /** Returns the {@link #STATE} in a stack's manifests; null if it has no Job. */
    public static @Nullable MapNode stateIn(Workload set, Documents manifests) {
        return manifests.named(set.namespace(), Task.name(set.name(), DesiredState.JOB)).stream()
                .filter(document -> document.kind().equals("ConfigMap"))
                .findFirst()
                .map(map -> Patroni.json(Nodes.text(map.root(), "data", STATE)))
                .orElse(null);
    }

    /** Returns null if the Job would have nothing to do. */
    public @Nullable DesiredState desiredState(StackModel model) {
        if (!mode.managesRoles()
                && security.logins().isEmpty()
                && DatabaseLocale.byDatabase(settings.options()).isEmpty()
                && !Pooler.isIn(settings)
                && !FailoverSlots.areIn(settings)
                && Extension.of(settings.options()).isEmpty()) {
            return null;
        }
        Map<String, String> files = new TreeMap<>();
        files.put(PROGRAM, Template.load("postgresql/" + PROGRAM).fill(Timeouts.PLACEHOLDER, Timeouts.PRINT_OPTIONS));
        files.put("scram.py", Template.load("postgresql/scram.py").fill());
        files.put(STATE, state());
        DesiredState logins = new DesiredState(
                client(model.groups().getFirst()), files, List.of("python3", "-u", DesiredState.path(PROGRAM)));
        return FailoverSlots.areIn(settings) ? FailoverSlots.addTo(logins, settings.options()) : logins;
    }

    private String state() {
        List<Object> logins = new ArrayList<>();
        for (Login login : security.logins()) {
            List<List<String>> grants = new ArrayList<>();
            for (Grant grant : login.grants()) {
                if (!grant.name().equals(login.name())) {
                    grants.add(List.of(database(grant.name()), grant.writes() ? "write" : "read"));
                }
            }
            logins.add(Json.object(
                    "secret",
                    SecurePaths.LOGINS + "/" + login.name(),
                    "database",
                    database(login.name()),
                    "owner",
                    login.name() + ":owner",
                    "attributes",
                    LoginOptions.of(settings.options(), login.name()),
                    "grants",
                    grants));
        }
        Map<String, String> databases = new TreeMap<>();
        settings.options()
                .values(PostgreSqlOptions.DATABASE)
                .forEach(database -> databases.put(database.name(), database.owner()));
        Map<String, Object> locales = new TreeMap<>();
        DatabaseLocale.byDatabase(settings.options())
                .forEach((database, locale) ->
                        locales.put(database, Json.object("provider", locale.provider(), "name", locale.name())));
        Map<String, @Nullable Object> state = Json.object(
                "adminPassword",
                SecurePaths.ADMIN_PASSWORD,
                "members",
                Json.object(
                        "dns",
                        settings.dns().service(Identity.headless(settings.name())),
                        "certificateName",
                        settings.dns().service(PostgreSqlModeler.readService(settings.name()))),
                "logins",
                logins,
                "monitoring",
                hasMonitoringUser ? Json.object(Security.MONITORING_USER, MONITORING_PASSWORD) : Json.object(),
                "databases",
                databases,
                "locales",
                locales,
                "closesAll",
                mode.restrictsAccess());

        state.put("pooler", Pooler.isIn(settings) ? Json.object(Pooler.USER, Pooler.PASSWORD) : Json.object());
        state.put(
                "extensions",
                Extension.of(settings.options()).stream()
                        .map(each ->
                                Json.object("in", each.database(), "name", each.name(), "libraries", each.libraries()))
                        .toList());
        return Json.write(state);
    }

    private AdminClient client(Group members) {
        List<Env> env = new ArrayList<>(List.of(
                Env.of("PGHOST", String.join(",", new PostgreSqlModeler(settings).primaryHosts())),
                Env.of("PGTARGETSESSIONATTRS", "primary"),
                Env.of("PGUSER", PostgreSqlConfig.SUPERUSER)));
        List<Storage.Files> files = new ArrayList<>(List.of(Security.adminPasswordFile(security.adminPassword())));
        if (mode.verifiesServer()) {
            env.add(Env.of("PGSSLMODE", "verify-full"));
            env.add(Env.of("PGSSLROOTCERT", SecurePaths.CA + "/ca.crt"));
            files.add(security.caFiles());
        } else if (mode.clientTls().acceptsTls()) {
            env.add(Env.of("PGSSLMODE", "require"));
        }
        if (hasMonitoringUser) {
            files.add(security.monitoringFiles());
        }
        if (Pooler.isIn(settings)) {
            files.add(Pooler.passwordFile(settings));
        }
        Container container = new Container(
                DesiredState.JOB,
                settings.image(),
                Container.Command.OF_IMAGE,
                env,
                new Resources("50m", null, "128Mi"),
                members.container().security());
        return new AdminClient(
                container, new Storage(List.of(), List.of(), files), Port.tcpClientPorts(members.ports()));
    }
}
