package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.OwnedData;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.systems.postgresql.EtcdAccess;
import dev.statefulstack.internal.systems.postgresql.FailoverSlots;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.Pooler;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConfig;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlLogins;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How a change of the manifests affects a Patroni cluster. */
public final class PatroniChange {
    private static final OwnedData DATABASES = new OwnedData(
            "database",
            PostgreSqlLogins.STATE,
            Pattern.compile("\"database\":\\s*\"([a-z0-9-]+)\""),
            set -> Patroni.SPEC.servers(set),
            name -> List.of("sh", Patroni.FOLDER + "primary.sh", "psql", "-c", "DROP DATABASE \"" + name + "\""));

    private static final Rule DCS_CHANGED = Rule.error(
            "patroni-store-changed",
            "old and new pods do not share a leader lock, so a rolling restart can cause a split brain with two primaries",
            "patroni/patroni patroni/ha.py");

    private static final Rule ETCD = Rule.error(
            "patroni-etcd-replaced",
            "running members reject an etcd that has lost its data, and no failover is possible without it",
            "tried with Patroni 4.1.5");

    private static final Rule LEFT = Rule.info(
            "patroni-state-left",
            "Patroni's DCS still has the cluster's state, so members with empty volumes wait for a leader forever",
            "patroni/patroni patroni/ha.py bootstrap");

    private static final Rule ONLY_AT_BOOTSTRAP = Rule.warning(
            "patroni-only-at-founding",
            "this takes effect only when the cluster or the database is created",
            "patroni/patroni patroni/__main__.py apply_dynamic_configuration");

    private static final Rule LOWERED = Rule.info(
            "patroni-limit-lowered",
            "a standby starts with the primary's limit if that is higher, so the rollout alone does not lower it",
            "patroni/patroni patroni/postgresql/config.py effective_configuration");

    private static final Rule TLS = Rule.warning(
            "patroni-tls-changed",
            "the servers accept either only TLS or only plaintext connections, so a client that requires the other is rejected",
            "PostgreSQL: the pg_hba.conf file, sslmode");

    private static final Rule POOLER = Rule.info(
            "postgres-pooler-changed",
            "the pooler must work for as long as applications connect through it",
            "statefulstack");

    private final StatefulSetPair set;
    private final Versions versions;
    private final Verdicts verdicts;

    private PatroniChange(StatefulSetPair set, Versions versions, Verdicts verdicts) {
        this.set = set;
        this.versions = versions;
        this.verdicts = verdicts;
    }

    static void check(Versions versions, Verdicts verdicts) {
        DATABASES.check(versions, verdicts);
        for (StatefulSetPair set : versions.sets()) {
            new PatroniChange(set, versions, verdicts).compare();
        }
        for (Pair pair : versions.pairs()) {
            if (pair.before() == null) {
                continue;
            }
            if (pair.after() == null && pair.before().kind().equals("StatefulSet")) {
                removed(pair, new Workload(pair.before()), verdicts);
            } else if (pair.after() != null && pair.before().kind().equals("ConfigMap")) {
                bootstrap(pair, pair.before(), pair.after(), verdicts);
            }
        }
    }

    private void compare() {
        boolean isSameMajor = sameMajor();
        Server now = Patroni.ofStack(set.after());
        Server old = Patroni.ofStack(set.before());
        if (now == null) {
            return;
        }
        if (old == null) {
            if (isSameMajor) {
                takeOver(now);
            }
            return;
        }
        ExtensionChange.check(set, versions, verdicts);
        LocaleChange.check(set, versions, verdicts);
        if (isSameMajor) {
            ExtensionChange.checkImage(set, old, now, versions, verdicts);
        }
        pooler(now);
        if (!dcs(old).equals(dcs(now))) {
            add(
                    Effect.AT_RISK,
                    DCS_CHANGED,
                    "the leader lock moves from " + dcs(old) + " to " + dcs(now),
                    Fix.steps().stopFirst(set));
        } else {
            etcd(now);
        }
        MapNode was = Patroni.file(set.before(), versions.before());
        MapNode is = Patroni.file(set.after(), versions.after());
        if (was != null && is != null) {
            databases(PostgreSqlConfig.databasesIn(was), PostgreSqlConfig.databasesIn(is), now);
            limits(was, is, now);
            new ReplicationChange(set, verdicts).check(was, is);
            new SlotChange(set, versions, verdicts).check(was, is, isSameMajor);
            tls(
                    !Nodes.items(was, "certificate").isEmpty(),
                    !Nodes.items(is, "certificate").isEmpty());
        }
    }

    private void add(Effect effect, Rule rule, String what, Fix fix) {
        verdicts.add(effect, rule, set.pair().spot("spec", "template"), what, fix);
    }

    /** Also covers an old image without Patroni. Third-party tags may be Patroni versions, which are below 10. */
    private boolean sameMajor() {
        Version is = Patroni.SPEC.version(set.after());
        if (is == null || is.major() < 10) {
            return true;
        }
        Version was = Patroni.SPEC.version(set.before());
        if (was == null) {
            was = new WithoutPatroni().version(set.before());
        }
        if (was == null || was.major() < 9 || was.major() == is.major()) {
            return true;
        }
        Server old = Patroni.ofStack(set.before());
        Server now = Patroni.ofStack(set.after());
        if (old != null && now != null && is.major() > was.major()) {
            new MajorUpgrade(set, old, now, versions).addTo(verdicts, "postgresql " + was + " -> " + is);
            return false;
        }
        add(
                Effect.AT_RISK,
                SharedVerdicts.VERSION_REFUSED,
                "postgresql " + was + " -> " + is,
                // After pg_upgrade, Patroni's DCS and the standbys would still belong to the old cluster.
                Fix.of("keep the version: PostgreSQL " + is + " does not start on a data directory of " + was
                        + ". Create a new StatefulSet with another name and " + is
                        + ", and copy each database into it with pg_dump and pg_restore"
                        + (old == null ? "" : ". If the data was never upgraded, roll back with kubectl apply")));
        return false;
    }

    private void pooler(Server server) {
        String name = Pooler.name(set.after().name());
        versions.pairs().stream()
                .filter(pair -> !pair.isKept()
                        && pair.kind().equals("Deployment")
                        && pair.name().equals(name))
                .filter(pair ->
                        pair.document().stackId().equals(set.after().document().stackId())
                                && set.after().replicas() > 0)
                .forEach(pair -> {
                    if (pair.before() == null) {
                        verdicts.add(
                                Effect.CREATED,
                                POOLER,
                                pair.spot(),
                                "the applications follow when it is ready",
                                Fix.steps().then(List.of(Actions.rolled(pair.document()))));
                    } else {
                        verdicts.add(
                                Effect.IN_PLACE,
                                POOLER,
                                pair.spot(),
                                "its user " + Pooler.USER + " can still log in",
                                Fix.steps()
                                        .after(
                                                "disable-pooler-user",
                                                "Disable the user of the removed pooler.",
                                                sql(
                                                        server,
                                                        "ALTER ROLE " + quoted(Pooler.USER)
                                                                + " NOLOGIN PASSWORD NULL")));
                    }
                });
    }

    private void takeOver(Server now) {
        Fix steps = Fix.steps()
                .before("stop-writers", "Stop the applications that write.", List.of())
                .stopFirst(set);
        add(
                Effect.AT_RISK,
                DCS_CHANGED,
                "the stack's Patroni takes over the servers",
                steps.after(
                        "reindex",
                        "Rebuild the indexes of databases whose collations have another version in the new image. Then start the applications.",
                        List.of(Actions.exec(
                                set.after(),
                                set.after().firstPod(),
                                now.text("name"),
                                "bash",
                                Patroni.FOLDER + "collations.sh"))));
    }

    private static String dcs(Server server) {
        return server.env(Patroni.ETCD).isEmpty()
                ? "ConfigMaps"
                : "the etcd " + server.env(Patroni.ETCD) + (EtcdAccess.authenticates(server) ? " with a login" : "");
    }

    /** The etcd address is unchanged, but its StatefulSet is removed or gets new volumes. */
    private void etcd(Server server) {
        String[] address = server.env(Patroni.ETCD).split("\\.", -1);
        if (address.length < 2) {
            return;
        }
        for (Workload old : Workload.statefulSetsIn(versions.before().named(address[1], address[0]))) {
            List<Workload> now = Workload.in(versions.after().same(old.document()));
            if (now.isEmpty()) {
                add(
                        Effect.AT_RISK,
                        ETCD,
                        old.document() + " holds the leader lock, and is removed",
                        Fix.of("keep it, or pass another etcd to .leaderIn(...)"));
            } else if (Collections.disjoint(claims(old), claims(now.getFirst()))
                    && !claims(old).isEmpty()) {
                String restart = KubectlText.call(set.after().document(), "delete", "pod", "-l", selector(server));
                add(
                        Effect.AT_RISK,
                        ETCD,
                        old.document() + " holds the leader lock, and gets new volumes. The members then need: "
                                + restart,
                        Fix.steps()
                                .after(
                                        "restart-for-etcd",
                                        "Restart all members when the new etcd is ready.",
                                        List.of(Actions.delete(
                                                set.after().document(),
                                                Selection.matching(selector(server), ResourceType.POD)))));
            }
        }
    }

    private static List<String> claims(Workload set) {
        // A stopped StatefulSet keeps its PVCs.
        List<String> pods = set.replicas() == 0 ? List.of(set.firstPod()) : set.pods();
        List<String> claims = new ArrayList<>();
        for (MapNode claim : set.claimTemplates()) {
            pods.forEach(pod -> claims.add(Nodes.text(claim, "metadata", "name") + "-" + pod));
        }
        return claims;
    }

    static String selector(Server server) {
        return Patroni.SCOPE_LABEL + "=" + server.env(Patroni.SCOPE);
    }

    private void databases(Map<String, String> was, Map<String, String> is, Server server) {
        was.forEach((name, owner) -> {
            String next = is.get(name);
            if (next == null && DATABASES.isOwned(versions, set.after(), name)) {
                handOver(name, owner, server);
            } else if (next == null) {
                boolean isInUse = DATABASES.isNamed(versions, set.after(), name);
                add(
                        Effect.IGNORED,
                        ONLY_AT_BOOTSTRAP,
                        "the database " + name + " is not dropped, and " + owner + " can still log in",
                        Fix.steps()
                                .after(
                                        "retire-database:" + name,
                                        isInUse
                                                ? "Keep the database " + name + ": a grant names it. Disable " + owner
                                                        + " with ALTER ROLE ... NOLOGIN, once no application uses it."
                                                : "Drop the database " + name
                                                        + " and its owner with psql, when you have a backup and nobody needs the data.",
                                        List.of()));
            } else if (!next.equals(owner)) {
                add(
                        Effect.IGNORED,
                        ONLY_AT_BOOTSTRAP,
                        "the database " + name + " still belongs to " + owner,
                        Fix.steps()
                                .after(
                                        "change-owner:" + next,
                                        "Change the database's owner to " + next + ". Its tables keep their owners.",
                                        sql(server, "ALTER DATABASE " + quoted(name) + " OWNER TO " + quoted(next))));
            }
        });
    }

    /** The Job of the logins fails on a role or a database that it did not create. */
    private void handOver(String name, String owner, Server server) {
        String what = "the login " + name + " does not get the database " + name + " of " + owner + " by itself";
        if (!owner.equals(name)) {
            add(
                    Effect.AT_RISK,
                    ONLY_AT_BOOTSTRAP,
                    what,
                    Fix.of("keep .database, and give the application another login with a grant. Or run the statement"
                            + " in the log of the failing Job, and then REASSIGN OWNED in that database"));
            return;
        }
        add(
                Effect.IGNORED,
                ONLY_AT_BOOTSTRAP,
                what,
                Fix.steps()
                        .before(
                                "hand-over-user:" + owner,
                                "Hand the user " + owner
                                        + " and its database over to the login. Its former password stops working.",
                                sql(
                                        server,
                                        "COMMENT ON ROLE " + quoted(owner) + " IS '" + PostgreSqlLogins.MARK + "'")));
    }

    private List<Action> sql(Server server, String statement) {
        return List.of(Actions.exec(
                set.after(),
                set.after().firstPod(),
                server.text("name"),
                "sh",
                Patroni.FOLDER + "primary.sh",
                "psql",
                "-c",
                statement));
    }

    private void tls(boolean had, boolean has) {
        if (set.involvesPhase()) {
            return;
        }
        if (had != has) {
            add(
                    Effect.IN_PLACE,
                    TLS,
                    has
                            ? "clients without TLS are refused from now on"
                            : "clients that need TLS are refused from now on",
                    Fix.steps()
                            .before(
                                    "prepare-clients",
                                    "Configure all clients with sslmode=prefer, which works before and after the change.",
                                    List.of()));
        }
    }

    private static String quoted(String name) {
        return "\"" + name.replace("\"", "\"\"") + "\"";
    }

    private void limits(MapNode was, MapNode is, Server server) {
        List<String> lowered = PostgreSqlConfig.DCS_PARAMETERS.stream()
                .filter(name -> limit(is, name) < limit(was, name))
                .toList();
        if (lowered.isEmpty()) {
            return;
        }
        List<Action> commands = new ArrayList<>();
        for (String role : List.of("primary", "replica")) {
            commands.add(Actions.exec(
                            set.after(),
                            set.after().firstPod(),
                            server.text("name"),
                            "patronictl",
                            "restart",
                            server.env(Patroni.SCOPE),
                            "--force",
                            "--role",
                            role)
                    .disrupting());
            if (set.after().replicas() == 1) {
                break;
            }
            if (role.equals("primary")) {
                commands.add(Actions.sleep(15));
            }
        }
        add(
                Effect.IN_PLACE,
                LOWERED,
                String.join(" and ", lowered) + (lowered.size() == 1 ? " is lowered" : " are lowered"),
                Fix.steps()
                        .after(
                                "restart-postgresql",
                                "Restart PostgreSQL on the primary, and then on the standbys once they have received the new value.",
                                commands));
    }

    /** Uses Patroni's defaults; 0 for parameters that may be lower on a standby than on the primary. */
    private static int limit(MapNode file, String name) {
        int usual = switch (name) {
            case "max_connections" -> 100;
            case "max_locks_per_transaction" -> 64;
            case "max_wal_senders" -> 10;
            case "max_worker_processes" -> 8;
            case "max_prepared_transactions" -> 0;
            default -> -1;
        };
        String configured = Nodes.text(file, "shared", "postgresql", "parameters", name);
        return usual < 0 ? 0 : Names.isDecimal(configured, 9) ? Integer.parseInt(configured) : usual;
    }

    private static void removed(Pair pair, Workload set, Verdicts verdicts) {
        Server server = Patroni.ofStack(set);
        if (server == null) {
            return;
        }
        String command = server.env(Patroni.ETCD).isEmpty()
                ? KubectlText.call(set.document(), "delete", "configmap", "-l", selector(server))
                : "etcdctl del --prefix "
                        + KubectlText.word(
                                EtcdAccess.keys(set.name(), set.namespace(), EtcdAccess.authenticates(server))
                                        + server.env(Patroni.SCOPE) + "/");
        verdicts.add(
                Effect.IN_PLACE,
                LEFT,
                pair.spot("metadata", "name"),
                "Patroni's state stays in " + dcs(server) + ". If you delete the volumes, delete it too: " + command);
    }

    /** Third-party manifests contain Patroni's own configuration file. */
    private static void bootstrap(Pair pair, Document before, Document after, Verdicts verdicts) {
        Nodes.strings(before.root(), "data").forEach((key, was) -> {
            String is = Nodes.text(after.root(), "data", key);
            if (!was.equals(is)
                    && was.contains("dcs:")
                    && is.contains("dcs:")
                    && !bootstrap(was).equals(bootstrap(is))) {
                verdicts.add(
                        Effect.IGNORED,
                        ONLY_AT_BOOTSTRAP,
                        pair.spot("data", key),
                        "Patroni does not read the bootstrap section again",
                        Fix.steps()
                                .after(
                                        "edit-dcs",
                                        "Apply the changes in bootstrap.dcs with patronictl edit-config in one of the pods, unless a Job does that.",
                                        List.of()));
            }
        });
    }

    private static String bootstrap(String file) {
        return Nodes.find(Patroni.json(file), "bootstrap") instanceof MapNode section
                ? YamlWriter.write(List.of(section))
                : "";
    }

    /** The removed pods terminate together, so a primary among them might switch over to another removed pod. */
    static @Nullable Fix shrink(StatefulSetPair set) {
        if (set.keptPods() == 0 || set.before().containers().stream().noneMatch(Patroni::runsIn)) {
            return null;
        }
        Server server = Patroni.ofStack(set.before());
        List<String> kept = set.before().pods();
        kept.removeAll(set.removedPods());
        String pod = kept.getLast();
        List<Action> switchover = server == null ? List.of() : List.of(keepPrimaryAmong(server, kept));
        Consumer<Console> primaryStays = console -> switchover.forEach(console::run);
        return Fix.steps()
                .before(
                        "switch-over",
                        "If the primary is among the members to be removed, switch over to " + pod
                                + " with patronictl switchover.",
                        switchover)
                .withoutVolumes(set)
                .applyRequires(Preconditions.beforeStop(set.before(), set.removedPods(), primaryStays))
                .deletionRequires(Preconditions.ofServers(set.before(), primaryStays));
    }

    /** Switches over to the last of the pods, unless one of them is the primary. */
    public static Action keepPrimaryAmong(Server server, List<String> pods) {
        String stays = "patronictl list -f tsv | grep -w Leader | cut -f 2 | grep -x -e "
                + String.join(" -e ", pods.stream().map(KubectlText::word).toList());
        String hasSlots = FailoverSlots.areIn(server.set()) ? SlotCopies.test() + " && " : "";
        // patronictl exits with 0 even after a failed switchover.
        return Actions.exec(
                        server.set(),
                        pods.getLast(),
                        server.text("name"),
                        "sh",
                        "-c",
                        "stays() { " + stays + "; }; stays || { " + hasSlots
                                + "patronictl switchover --force --candidate $POD_NAME && stays; }")
                .disrupting();
    }

    /** The images from which a cluster may move to Patroni. */
    private static final class WithoutPatroni implements SystemSpec {
        @Override
        public String name() {
            return "postgresql";
        }

        @Override
        public List<String> images() {
            return List.of("postgres", "postgresql", "postgresql-repmgr");
        }
    }
}
