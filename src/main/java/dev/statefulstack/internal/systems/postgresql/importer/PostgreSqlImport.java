package dev.statefulstack.internal.systems.postgresql.importer;

import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.importer.Input;
import dev.statefulstack.internal.importer.KnownCluster;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConfig;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlReplication;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Translates a release of Bitnami's charts, or a stack's own manifests, into the stack's options. */
public final class PostgreSqlImport extends ImportBase<PostgreSqlStack> {
    public PostgreSqlImport() {
        super(
                Patroni.SPEC,
                PostgreSqlStack::named,
                PostgreSqlStack::takesOver,
                "(POSTGRES|POSTGRESQL|REPMGR)_.*|PGDATA",
                parameter("MAX_CONNECTIONS"),
                parameter("WAL_LEVEL"),
                parameter("STATEMENT_TIMEOUT"),
                parameter("TIMEZONE"),
                parameter("LOG_TIMEZONE"),
                parameter("LOG_LINE_PREFIX"),
                new OptionMapping("POSTGRESQL_SHARED_PRELOAD_LIBRARIES", "", PostgreSqlImport::libraries),
                OptionMapping.plain("POSTGRES_NUM_SYNCHRONOUS_REPLICAS", "synchronousReplication")
                        .inChart("0"),
                OptionMapping.plain("POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS", "synchronousReplication")
                        .inChart("0"),
                new OptionMapping(
                        "POSTGRESQL_ENABLE_TLS",
                        "no",
                        (member, calls, value) ->
                                calls.note("TLS: call .tls(secret) with a Secret that has tls.crt and tls.key")),
                new OptionMapping(
                        "POSTGRESQL_ENABLE_LDAP",
                        "no",
                        (member, calls, value) -> calls.note("LDAP: write its line with .hba(line)")),
                new OptionMapping(
                        "POSTGRESQL_PORT_NUMBER",
                        "5432",
                        (member, calls, value) -> calls.note("the port " + value + ": the stack listens on 5432")),
                new OptionMapping(
                        "PGDATA",
                        "/bitnami/postgresql/data",
                        (member, calls, value) -> calls.note("the directory " + value
                                + ": the stack expects the directory data at the root of the volume")),
                new OptionMapping(
                        Patroni.ETCD,
                        "",
                        (member, calls, value) ->
                                calls.note("the etcd " + value + ": call .leaderIn(etcd.clientView())")));
    }

    private static OptionMapping parameter(String name) {
        return new OptionMapping(
                "POSTGRESQL_" + name,
                "",
                (member, calls, value) -> calls.add("config", name.toLowerCase(Locale.ROOT), value));
    }

    /** The charts load pgaudit whether it logs or not. */
    private static void libraries(ImportedMember member, Calls calls, String value) {
        String audit = member.env("POSTGRESQL_PGAUDIT_LOG");
        List<String> libraries = new ArrayList<>(List.of(value.strip().split(" *, *")));
        libraries.removeIf(name -> name.equals("repmgr") || (name.equals("pgaudit") && audit.isEmpty()));
        if (!libraries.isEmpty()) {
            calls.add("config", "shared_preload_libraries", String.join(",", libraries));
        }
        if (!audit.isEmpty()) {
            calls.add("config", "pgaudit.log", audit);
        }
    }

    @Override
    protected List<String> labels() {
        return List.of("postgresql", "postgresql-ha");
    }

    @Override
    protected boolean fits(ImportedMember member) {
        return member.isBitnami() ? series(member) != null : Patroni.ofStack(member.set()) != null;
    }

    @Override
    protected boolean isFirst(ImportedMember member) {
        return !member.set().name().matches(".*-(read|witness)");
    }

    /** All minor versions share one data format, and the image has no tag for most of them. */
    @Override
    protected String image(ImportedMember release, ImageReference latest) {
        Releases.Series series = series(release);
        return series == null ? super.image(release, latest) : series.image();
    }

    private static Releases.@Nullable Series series(ImportedMember member) {
        Version version = Version.parse(member.version());
        return version == null ? null : Patroni.RELEASES.of(version);
    }

    @Override
    protected void part(KnownCluster<PostgreSqlStack> cluster, ImportedMember part, Calls calls) {
        calls.note("the StatefulSet " + part.set().name()
                + ": delete it, and raise .replicas(n). New members clone the primary");
    }

    @Override
    protected void addExtraCalls(ImportedMember member, Map<String, String> lines, Input input, Calls calls) {
        if (member.isBitnami()) {
            passwords(member, calls);
            application(member, calls);
        } else {
            ofStack(member, Patroni.file(member.set(), input.inNamespaceOf(member.set(), "ConfigMap")), calls);
        }
    }

    /** If there is an application user, POSTGRES_PASSWORD belongs to that user. */
    private static void passwords(ImportedMember member, Calls calls) {
        Env.SecretKey superuser = key(
                member,
                member.env("POSTGRES_USER").matches("|postgres") ? "POSTGRES_PASSWORD" : "POSTGRES_POSTGRES_PASSWORD");
        Env.SecretKey replication =
                key(member, member.label("name").endsWith("-ha") ? "REPMGR_PASSWORD" : "POSTGRES_REPLICATION_PASSWORD");
        if (superuser == null) {
            calls.note(
                    "a password for postgres: create a Secret, and call .adminPassword(secret, key) and .replicationPassword(secret, key)");
        } else {
            passwords(superuser, replication == null ? superuser : replication, calls);
            if (replication == null) {
                calls.note(
                        "a replication password: the role standby shares the password of postgres. Give it a separate key");
            }
        }
    }

    /** Only a note: with the option, the stack would overwrite a password that was changed with ALTER ROLE. */
    private static void application(ImportedMember member, Calls calls) {
        String user = member.env("POSTGRES_USER");
        String database = member.env(member.variable("POSTGRES_DB") == null ? "POSTGRES_DATABASE" : "POSTGRES_DB");
        if (!user.matches("|postgres") && !database.isEmpty()) {
            calls.note("the database " + database + " and the role " + user
                    + ": both stay unchanged. To expose them in clientView(), call .database(\"" + database + "\", \""
                    + user + "\", secret, key): the role then gets the password of that key");
        }
    }

    private static void passwords(Env.SecretKey superuser, Env.SecretKey replication, Calls calls) {
        calls.add("adminPassword", superuser.secret(), superuser.key());
        calls.add("replicationPassword", replication.secret(), replication.key());
    }

    /** Older charts pass the Secret as an environment variable, newer ones as a file. */
    private static Env.@Nullable SecretKey key(ImportedMember member, String variable) {
        if (Nodes.find(member.variable(variable), "valueFrom", "secretKeyRef") instanceof MapNode reference) {
            return new Env.SecretKey(Nodes.text(reference, "name"), Nodes.text(reference, "key"));
        }
        String file = member.env(variable + "_FILE");
        for (MapNode mount : Nodes.maps(member.container(), "volumeMounts")) {
            String secret =
                    Nodes.text(Nodes.named(member.set().volumes(), Nodes.text(mount, "name")), "secret", "secretName");
            if (!secret.isEmpty() && file.startsWith(Nodes.text(mount, "mountPath"))) {
                return new Env.SecretKey(secret, file.substring(file.lastIndexOf('/') + 1));
            }
        }
        return null;
    }

    private static void ofStack(ImportedMember member, @Nullable MapNode file, Calls calls) {
        Workload set = member.set();
        passwords(Patroni.password(set, 0), Patroni.password(set, 1), calls);
        List<String> roles = new ArrayList<>(Nodes.strings(file, "passwords").keySet());
        PostgreSqlConfig.databasesIn(file).forEach((name, owner) -> {
            Env.SecretKey key = Patroni.password(set, roles.indexOf(owner));
            calls.add("database", name, owner, key.secret(), key.key());
        });
        if (file != null && PostgreSqlReplication.in(file) != PostgreSqlReplication.SYNCHRONOUS) {
            calls.add(
                    PostgreSqlReplication.in(file) == PostgreSqlReplication.STRICT
                            ? "synchronousReplication"
                            : "mayLoseWrites");
        }
        calls.note("custom parameters and pg_hba lines in " + PostgreSqlConfig.FILE
                + ": set them with .config(key, value) and .hba(line)");
    }
}
