package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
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

/** The roles and users of the logins and of the exporter, and the Job that maintains them through the security API. */
public final class ElasticsearchUsers {
    public static final String ADMINISTRATOR = "elastic";

    private static final String SCRIPT = "users.sh";
    static final String ROLES = "roles";

    /** Clients ask for the version when they connect, and frameworks for the health. */
    static final String OF_CLUSTER = "\"cluster:monitor/main\",\"cluster:monitor/health\"";

    static final String OF_OWNER = "\"read\",\"write\",\"manage\"";
    static final String OF_READER = "\"read\",\"view_index_metadata\"";

    /** A write can create its index, and refresh it. */
    static final String OF_WRITER = OF_READER + ",\"write\",\"auto_configure\",\"maintenance\"";

    private ElasticsearchUsers() {}

    /** Returns the prefix of a login's indices, aliases and data streams. It also owns the one that has exactly its name. */
    public static String prefix(String login) {
        return login + "-";
    }

    /** A secure stack has the Job even without users, so that it disables the last one. */
    public static @Nullable DesiredState desiredState(Settings settings) {
        Security security = settings.security();
        ElasticsearchSecurityMode mode = ElasticsearchSecurityMode.of(security);
        if (!mode.managesUsers() && (!mode.isEnabled() || security.logins().isEmpty())) {
            return null;
        }
        List<Storage.Files> mounts =
                new ArrayList<>(List.of(security.caFiles(), Security.adminPasswordFile(security.adminPassword())));
        StringBuilder roles = new StringBuilder();
        for (Login login : security.logins()) {
            roles.append(SecurePaths.LOGINS + "/" + login.name() + " " + role(login) + "\n");
        }
        if (mode.managesUsers() && settings.monitoring() != null) {
            roles.append(SecurePaths.MONITORING + " {\"cluster\":[\"monitor\"]}\n");
            mounts.add(security.monitoringFiles());
        }
        Map<String, String> files = new TreeMap<>();
        files.put(ROLES, roles.toString());
        files.put(
                SCRIPT,
                Template.load("elasticsearch/" + SCRIPT)
                        .fill(
                                "admin-password",
                                SecurePaths.ADMIN_PASSWORD,
                                "ca",
                                SecurePaths.CA + "/ca.crt",
                                "logins",
                                SecurePaths.LOGINS,
                                "roles",
                                DesiredState.path(ROLES),
                                "url",
                                ElasticsearchModeler.url(settings)));
        Container container = new Container(
                DesiredState.JOB,
                settings.image(),
                Container.Command.OF_IMAGE,
                List.of(),
                new Resources("50m", null, "128Mi"),
                new Container.Security(settings.user(ElasticsearchDistribution.USER), true));
        return new DesiredState(
                new AdminClient(
                        container,
                        new Storage(List.of(), List.of(), mounts),
                        List.of(ElasticsearchModeler.http(settings))),
                files,
                List.of("bash", DesiredState.path(SCRIPT)));
    }

    /** The validators allow no character in a name that JSON escapes. */
    private static String role(Login login) {
        StringJoiner indices = new StringJoiner(",").add(indices(login.name(), OF_OWNER));
        for (Grant grant : login.namedGrants()) {
            indices.add(indices(grant.name(), grant.writes() ? OF_WRITER : OF_READER));
        }
        Map<String, StringJoiner> lists = new TreeMap<>();
        lists.put("cluster", new StringJoiner(",").add(OF_CLUSTER));
        lists.put("indices", indices);
        for (String text : login.permissions()) {
            new ElasticsearchPermission(text)
                    .lists()
                    .forEach((key, items) ->
                            items.forEach(lists.computeIfAbsent(key, first -> new StringJoiner(","))::add));
        }
        StringJoiner role = new StringJoiner(",", "{", "}");
        lists.forEach((key, items) -> role.add("\"" + key + "\":[" + items + "]"));
        return role.toString();
    }

    static String indices(String name, String privileges) {
        return "{\"names\":[\"" + name + "\",\"" + prefix(name) + "*\"],\"privileges\":[" + privileges + "]}";
    }
}
