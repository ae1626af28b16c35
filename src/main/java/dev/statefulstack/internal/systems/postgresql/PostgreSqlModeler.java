package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.MembersFile;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Rbac;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.SqlAddresses;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Plans the members, their Services and their RBAC permissions. */
public final class PostgreSqlModeler {
    public static final String SQL = "postgresql";
    public static final String API = "patroni";

    /** The Role lists at least this many pods, so that after a scale-down the terminating pods keep their permissions. */
    private static final int NAMED_PODS = 9;

    private final Settings settings;
    private final PostgreSqlConfig config;
    private final @Nullable ClientView etcd;
    private final Security security;
    private final PostgreSqlSecurityMode mode;
    private final @Nullable String tls;
    private final String reads;

    public PostgreSqlModeler(Settings settings) {
        this.settings = settings;
        config = new PostgreSqlConfig(settings);
        etcd = settings.options().find(PostgreSqlOptions.ETCD);
        security = settings.security();
        mode = PostgreSqlSecurityMode.of(security);
        tls = security.tlsSecret();
        reads = readService(settings.name());
    }

    public static String readService(String stack) {
        return stack + "-read";
    }

    public CustomStack members(CustomStack members) {
        Probe alive = probe("/liveness");
        CustomStack member = MemberScripts.addTo(members, config, mode, FailoverSlots.areIn(settings))
                .user(settings.user(1000))
                .readOnlyRoot()
                .data(Patroni.VOLUME)
                .scratch("/tmp")
                .port(SQL, Patroni.SQL_PORT)
                .port(API, Patroni.API_PORT, Port.Role.PEER)
                .command("python3", Patroni.SCRIPT)
                // Members connect by IP address, so they need no DNS during an outage of the control plane.
                .env("POD_IP", Env.Self.ADDRESS)
                .env(Patroni.SCOPE, Patroni.scope(settings.name()))
                .env("PATRONICTL_CONFIG_FILE", PostgreSqlConfig.RUN + "/patroni.yml")
                .env("PGDATA", Patroni.VOLUME + "/data")
                .env("PGUSER", PostgreSqlConfig.SUPERUSER)
                // Patroni responds during recovery or a base backup, but not before it has reached its DCS.
                .startup(alive.every(5).failures(180))
                // A standby is ready while it streams. The threshold outlasts a failover, so reads continue during one.
                .readiness(probe("/readiness?lag=" + ReadLag.of(settings.options()))
                        .every(5)
                        .failures(9))
                .liveness(alive.failures(6))
                // before_stop.py takes up to 200 s for the checkpoint and the switchover.
                .grace(300);
        member = tls == null ? member : member.secretFolder(PostgreSqlConfig.TLS_FOLDER, tls);
        return etcd == null ? member : EtcdAccess.addTo(member, etcd, settings.name());
    }

    private Probe probe(String path) {
        return mode.membersUseTls() ? Probe.https(API, path) : Probe.http(API, path);
    }

    public StackModel complete(StackModel members) {
        Group group = members.groups().getFirst();
        PodRole all = group.identity().role();
        List<Port> ports = Port.withRole(group.ports(), Port.Role.CLIENT);
        StackModel model = members.withGroups(List.of(group.withStorage(storage(group.storage()))))
                .without(ServiceModel.Kind.CLIENTS)
                .withRbac(etcd == null ? permissions() : List.of());
        model = MembersFile.mountIn(model, group.identity());
        if (etcd == null) {
            model = model.withService(new ServiceModel(
                    settings.name(), ServiceModel.Kind.CLIENTS, all.with(Labels.STATE, Labels.PRIMARY), ports));
        }
        PodRole readers = etcd == null && settings.replicas() > 1 ? all.with(Labels.STATE, "replica") : all;
        return model.withService(new ServiceModel(reads, ServiceModel.Kind.CLIENTS, readers, ports));
    }

    private Storage storage(Storage usual) {
        List<Storage.Scratch> scratch = new ArrayList<>(usual.scratch());
        scratch.add(Storage.Scratch.ofMemory("run", PostgreSqlConfig.RUN, "16Mi"));
        // Parallel queries share their hash tables there, and a container has only 64 MB by default.
        scratch.add(
                Storage.Scratch.ofMemory("shm", "/dev/shm", settings.resources().memory()));
        List<Storage.Files> files = new ArrayList<>(usual.files());
        files.addAll(config.passwordFiles().values());
        if (mode.hasMembersCertificate()) {
            files.add(security.membersFiles());
        }
        if (etcd != null) {
            files.addAll(EtcdAccess.files(etcd));
        }
        return new Storage(usual.claims(), scratch, files);
    }

    /** Kubernetes cannot limit list, watch and create to names. Source: patroni/patroni patroni/dcs/kubernetes.py. */
    private List<Rbac.Grant> permissions() {
        List<String> maps = new ArrayList<>();
        for (String key : List.of("config", "failover", "leader", "sync")) {
            maps.add(Patroni.scope(settings.name()) + "-" + key);
        }
        List<String> pods = new ArrayList<>();
        for (int i = 0; i < Math.max(NAMED_PODS, settings.replicas()); i++) {
            pods.add(settings.name() + "-" + (settings.firstOrdinal() + i));
        }
        return List.of(
                new Rbac.Grant("configmaps", List.of("create", "list", "watch"), List.of()),
                new Rbac.Grant("configmaps", List.of("get", "patch"), maps),
                new Rbac.Grant("pods", List.of("list", "watch"), List.of()),
                new Rbac.Grant("pods", List.of("patch"), pods));
    }

    public List<String> certificateNames() {
        return settings.dns().certificateNames(List.of(Identity.headless(settings.name())), settings.name(), reads);
    }

    /** Drivers verify that they have reached the primary, so no pool connects to a former one. */
    public ClientNeeds clientNeeds() {
        Map<String, ClientNeeds.User> users = security.users(null);
        config.passwords().forEach((role, password) -> users.put(role, new ClientNeeds.User(null, password)));
        users.remove(PostgreSqlConfig.STANDBY);
        String port = ":" + Patroni.SQL_PORT;
        SqlAddresses pooled = Pooler.isIn(settings)
                ? addresses(settings.dns().service(Pooler.name(settings.name())) + ":" + Pooler.PORT, "any", "any")
                : null;
        return ClientNeeds.of(SQL, tls, users, "call .secure() or .tls(secret) to encrypt, .login(name) for a user")
                .with(addresses(String.join(port + ",", primaryHosts()) + port, "primary", "read-write")
                        .with(addresses(settings.dns().service(reads) + port, "any", "any"), pooled));
    }

    /** Returns the primary's Service, or all members if there is none. */
    public List<String> primaryHosts() {
        return etcd == null
                ? List.of(settings.dns().service(settings.name()))
                : Identity.only(settings.name(), settings.replicas(), settings.firstOrdinal())
                        .members(settings.dns())
                        .stream()
                        .map(Member::host)
                        .toList();
    }

    private SqlAddresses addresses(String hosts, String jdbc, String libpq) {
        String verify = tls == null ? "" : "&sslmode=verify-full";
        return new SqlAddresses(
                hosts,
                "targetServerType=" + jdbc + verify,
                "target_session_attrs=" + libpq + PostgreSqlConnection.LIBPQ_TIMEOUT + verify,
                null,
                null);
    }
}
