package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.plan.Exclusion;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.FieldValue;
import dev.statefulstack.internal.plan.action.Gauge;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.systems.postgresql.FailoverSlots;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlReplication;
import dev.statefulstack.internal.systems.postgresql.Timeouts;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The steps from one major version to a later one: {@code pg_upgrade --link} on the first member, and new copies for the others. They run
 * before the manifests are applied, so no other change can prolong the downtime. Source: patroni/patroni docs/existing_data.rst.
 */
public final class MajorUpgrade {
    private static final Rule UPGRADE = Rule.error(
            "postgres-major-upgrade",
            "the new version does not start on the old data, and only statefulstack apply runs pg_upgrade",
            "PostgreSQL: pg_upgrade");

    /** What {@code doctor} says about a member whose image does not fit its data. */
    public static final String WRONG_IMAGE =
            "if statefulstack status shows an unfinished apply, finish it. If the primary runs the new version, run statefulstack replace"
                    + " for this member. Only if no member has new data, roll back to the old tag with kubectl, Argo CD or Flux, and then run statefulstack apply with the new one";

    private static final int FREE_MEGABYTES = 500;

    /** Deletes the result of pg_upgrade while the old server runs. Its hard links would keep dropped files from being freed. */
    private static final String REMOVE_RESULT =
            "test -f \"$PGDATA/postmaster.pid\" && rm -rf \"${PGDATA%/*}/data.new\" && echo removed";

    private static final String END_OF_OBSTACLES = "end of obstacles";

    /**
     * Ends the clients' sessions, and waits until the replicas have their commits. The keyword all does not match replication. Patroni
     * rewrites the file when the member starts, and the timer opens it if the procedure is abandoned before that.
     */
    private static final String REJECT_CLIENTS =
            "set -e; cd \"$PGDATA\"; sed -i \"1i host all all all reject #$$#\" pg_hba.conf;"
                    + " setsid -f sh -c \"sleep 180; sed -i '/#$$#/d' pg_hba.conf; pg_ctl reload\" </dev/null >/dev/null 2>&1;"
                    + " pg_ctl reload; sleep 1; psql -XAtc \"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
                    + " WHERE client_addr IS NOT NULL AND backend_type = 'client backend'\"; sleep 1;"
                    + " end=$(psql -XAtc 'SELECT pg_current_wal_lsn()'); for i in $(seq 60); do"
                    + " psql -XAtc \"SELECT count(*) FROM pg_stat_replication WHERE usename = 'standby' AND flush_lsn < '$end'\" | grep -x 0 && exit; sleep 1; done;"
                    + " echo 'a replica lacks the last commits'; false";

    private final StatefulSetPair pair;
    private final Workload set;
    private final Server now;
    private final UpgradeJobs jobs;
    private final int major;
    private final String name;

    /** The stack's objects in the new manifests. */
    private final List<Document> manifests;

    /** The highest ordinal first. */
    private final List<String> replicas;

    MajorUpgrade(StatefulSetPair pair, Server old, Server now, Versions versions) {
        this.pair = pair;
        this.now = now;
        set = pair.after();
        jobs = new UpgradeJobs(old, now);
        major = Objects.requireNonNull(Patroni.SPEC.version(set)).major();
        name = set.document().stackId();
        manifests = versions.after().in(set.namespace()).stream()
                .filter(document -> document.stackId().equals(name))
                .toList();
        replicas =
                set.pods().stream().filter(pod -> !pod.equals(set.firstPod())).toList();
    }

    void addTo(Verdicts verdicts, String what) {
        Spot spot = pair.pair().spot("spec", "template");
        String obstacle = obstacle();
        if (obstacle.isEmpty()) {
            verdicts.add(
                    Effect.AT_RISK,
                    UPGRADE,
                    spot,
                    what + ": pg_upgrade links the files, and needs about " + FREE_MEGABYTES + " MB free on "
                            + jobs.claim(set.firstPod()),
                    steps());
        } else {
            verdicts.add(Effect.AT_RISK, SharedVerdicts.VERSION_REFUSED, spot, what, obstacle);
        }
    }

    /** Returns the fix for a change that cannot be upgraded; empty if it can. */
    private String obstacle() {
        List<String> others = pair.changesBesidesImages();
        if (pair.before().replicas() == 0) {
            return "start the stack with the old image first: the upgrade needs a running primary";
        } else if (FailoverSlots.areIn(set) && !FailoverSlots.areIn(pair.before())) {
            return "change only the image in a major upgrade. Call .withoutFailoverSlots() for it, and enable failover slots in the next change";
        } else if (!others.isEmpty()) {
            return "change only the image in a major upgrade. First apply the other changes with the old image: "
                    + String.join(", ", others);
        } else if (set.serverVolumes().size() != 1 || set.losesVolumesWhenScaled() || set.isOnDelete()) {
            return "the upgrade needs one PVC for each member, whenScaled: Retain, and RollingUpdate. First apply those with the old image";
        }
        return Patroni.file(set, manifests) == null
                ? "pass all manifests of the stack: the upgrade needs its ConfigMaps"
                : "";
    }

    private Fix steps() {
        Fix fix = Fix.steps()
                .partOf(ProcedureKind.UPGRADE)
                .excluding(new Exclusion(
                        ProcedureKind.BACKUP_LOCATION,
                        "the backup that replaces the last old volume could be split between both locations"))
                .first(
                        "upgrade-rehearse",
                        "Rehearse the upgrade of " + name + " on a copy of its schema.",
                        List.of(hasFreeSpace(), jobs.rehearsal()))
                .before(
                        Fix.MANUAL_BACKUP,
                        "Back up the cluster: dump the databases of " + name + ", which has no .backup.",
                        List.of())
                .withDowntime("about a minute plus the time of pg_upgrade, which the rehearsal prints"
                        + (isStrict() ? "; writes also wait until a replica has copied the data" : ""));
        fix.justBefore(
                "upgrade-stop",
                "Switch over to " + set.firstPod() + ", and stop " + name + ". The downtime begins.",
                stop());
        fix.justBefore(
                "upgrade-link",
                "Run pg_upgrade for " + name + ". The old manifests still roll back.",
                List.of(jobs.onVolume("upgrade").undoneBy(exec("sh", "-c", REMOVE_RESULT))));
        fix.justBefore(
                "upgrade-cut-over",
                "Start PostgreSQL " + major + " on the data of " + name + " for the first time.",
                cutOver());
        fix.justBefore(
                "upgrade-start",
                "Start " + name + (replicas.isEmpty() ? "" : " without " + replicas.getFirst())
                        + ". The downtime ends.",
                start());
        fix.justBefore("upgrade-analyze", "Refresh the statistics of " + name + ".", refresh());
        fix.justBefore(
                "upgrade-backup", "Take the first backup of " + name + " with PostgreSQL " + major + ".", backUp());
        for (String last : replicas.stream().limit(1).toList()) {
            fix.justBefore(
                    "upgrade-last-volume",
                    "Delete the last old volume of " + name + ", now that the new backup has its data.",
                    List.of(deleteVolume(last).requiring(Preconditions.ofServers(set, console -> {
                        console.run(Actions.rolled(set.document()));
                        checkPrimaryIsUpgraded(console);
                    }))));
        }
        // These can fail for good, which must not hold back the backup or the last member.
        return fix.after(
                "upgrade-extensions",
                "Check the collations of " + name + ", and update its extensions.",
                List.of(
                        exec("bash", Patroni.FOLDER + "collations.sh")
                                .detached(
                                        gauge("create_index", "blocks_done || ' blocks, ' || tuples_done || ' rows'")),
                        atPrimary("bash", "-c", UpgradeScripts.updateExtensions())
                                .detached(gauge(
                                        "create_index", "blocks_done || ' blocks, ' || tuples_done || ' rows'"))));
    }

    private boolean isStrict() {
        return PostgreSqlReplication.in(Patroni.file(set, manifests)) == PostgreSqlReplication.STRICT;
    }

    private Action hasFreeSpace() {
        return exec(
                "sh",
                "-c",
                "df -Pm \"$PGDATA\" | awk 'END { print $4 \" MB are free, and " + FREE_MEGABYTES
                        + " are needed\"; exit $4 < " + FREE_MEGABYTES + " }'");
    }

    /** The replicas stop first, with all commits. Otherwise one could take over from the stopping primary, and get commits that the upgrade would lose. */
    private List<Action> stop() {
        List<Action> actions = new ArrayList<>();
        if (!replicas.isEmpty()) {
            actions.add(PatroniChange.keepPrimaryAmong(now, List.of(set.firstPod())));
            // A former primary needs a moment to stream again. After an interruption, the replicas may have stopped
            // already.
            String streaming =
                    "for i in $(seq 60); do grep -q 'reject #' \"$PGDATA/pg_hba.conf\" || psql -XAtc \"SELECT count(*)"
                            + " FROM pg_stat_replication WHERE usename = 'standby'\" | grep -qx " + replicas.size()
                            + " && break; sleep 1; done; ";
            actions.add(exec("sh", "-c", Timeouts.LIFT + streaming + REJECT_CLIENTS)
                    .disrupting()
                    .needingPrevious());
            actions.add(Actions.scale(set, 1).disrupting().needingPrevious());
            actions.add(Actions.gone(set, replicas));
        }
        actions.add(Actions.scale(set, 0).disrupting().beginningDowntime());
        actions.add(Actions.gone(set, List.of(set.firstPod())));
        actions.set(
                0,
                actions.getFirst()
                        .requiring(Preconditions.beforeStop(set, List.of(set.firstPod()), this::checkNoObstacles)));
        return actions;
    }

    /** Patroni's state has the old system identifier and timelines. */
    private List<Action> cutOver() {
        List<Action> actions =
                new ArrayList<>(List.of(jobs.onVolume("start").endingRollback().pointOfNoReturn()));
        if (now.variable(Patroni.ETCD) == null) {
            actions.add(Actions.delete(
                            set.document(), Selection.matching(PatroniChange.selector(now), ResourceType.CONFIG_MAP))
                    .requiring(List.of(Preconditions.stopped(set, set.pods()))));
        }
        replicas.stream()
                .skip(1)
                .forEach(pod -> actions.add(
                        deleteVolume(pod).requiring(List.of(Preconditions.of(set, this::checkCopiesRemain)))));
        return actions;
    }

    /** Waits only for the primary. The replicas copy its data while the next steps run. */
    private List<Action> start() {
        List<FieldValue> images = new ArrayList<>();
        for (String list : List.of("initContainers", "containers")) {
            List<MapNode> containers = Nodes.maps(set.template(), "spec", list);
            List<MapNode> former = Nodes.maps(pair.before().template(), "spec", list);
            for (int i = 0; i < former.size(); i++) {
                String image = Nodes.text(Nodes.named(containers, Nodes.text(former.get(i), "name")), "image");
                if (!image.isEmpty() && !image.equals(Nodes.text(former.get(i), "image"))) {
                    images.add(FieldValue.of(image, "spec", "template", "spec", list, Integer.toString(i), "image"));
                }
                // A correction of an unfinished upgrade may bring more memory.
                for (String bound : List.of("requests", "limits")) {
                    String memory = Nodes.text(
                            Nodes.named(containers, Nodes.text(former.get(i), "name")), "resources", bound, "memory");
                    String was = Nodes.text(former.get(i), "resources", bound, "memory");
                    if (!memory.isEmpty() && !was.isEmpty() && !Quantities.isEqual(memory, was)) {
                        images.add(FieldValue.of(
                                memory,
                                "spec",
                                "template",
                                "spec",
                                list,
                                Integer.toString(i),
                                "resources",
                                bound,
                                "memory"));
                    }
                }
            }
        }
        List<Action> actions = new ArrayList<>(List.of(
                Actions.jsonPatch(set.document(), images),
                Actions.scale(set, 1),
                Actions.of(set, new Wait.PodReady(set.firstPod()))));
        // A member with an empty volume fails its backup check unless a member with data answers.
        if (replicas.size() > 1) {
            actions.add(Actions.scale(set, replicas.size()));
        }
        return List.copyOf(actions);
    }

    /** From 18 on, pg_upgrade keeps most of the planner's statistics, which a quick first pass would make worse. */
    private List<Action> refresh() {
        // Its commits must not wait for a synchronous replica that is still copying.
        return List.of(exec(
                        "env",
                        "PGOPTIONS=-csynchronous_commit=local",
                        "sh",
                        Patroni.FOLDER + "primary.sh",
                        "vacuumdb",
                        "--all",
                        major < 18 ? "--analyze-in-stages" : "--analyze-only")
                .requiring(Preconditions.ofServers(set, this::checkPrimaryIsUpgraded))
                .detached(gauge("analyze", "sample_blks_scanned || ' blocks'")));
    }

    /** The backup's scripts record the version, so they are applied first. */
    private List<Action> backUp() {
        for (Workload cronJob : Workload.in(manifests)) {
            if (cronJob.document().kind().equals("CronJob")
                    && BackupJobs.purpose(cronJob).equals(BackupPaths.BACKUP)) {
                List<Document> needed = manifests.stream()
                        .filter(document -> document.kind().equals("ConfigMap")
                                || document.key().equals(cronJob.document().key()))
                        .toList();
                List<Action> actions = new ArrayList<>(List.of(Actions.apply("", "", needed)));
                actions.addAll(Actions.runOnce(cronJob.document(), "-upgraded"));
                return List.copyOf(actions);
            }
        }
        return List.of(Actions.manual(""));
    }

    private Action deleteVolume(String pod) {
        return Actions.deleteClaim(set, jobs.claim(pod)).requiring(List.of(Preconditions.stopped(set, List.of(pod))));
    }

    /** No server runs yet, so the evidence is that the upgraded volume and the last old one exist. */
    private void checkCopiesRemain(Console console) {
        for (String pod : List.of(set.firstPod(), replicas.getFirst())) {
            if (console.read("pvc/" + jobs.claim(pod))
                    .filter(claim -> Nodes.find(claim.root(), "metadata", "deletionTimestamp") == null)
                    .isEmpty()) {
                throw console.failure(
                        "the PVC " + jobs.claim(pod)
                                + " has been deleted, so the other volumes may have the last copy of the data",
                        "take a snapshot of the remaining volumes, and then do this step by hand");
            }
        }
    }

    /** Asks the primary and the member to upgrade again, because days can pass after the rehearsal. */
    private void checkNoObstacles(Console console) {
        String script = "psql -XAtc \"$0\" && echo " + END_OF_OBSTACLES;
        checkNoObstacles(console, set.firstPod(), exec("sh", "-c", Timeouts.LIFT + script, UpgradeScripts.obstacles()));
        if (!replicas.isEmpty()) {
            checkNoObstacles(console, "the primary", atPrimary("sh", "-c", script, UpgradeScripts.obstacles()));
        }
    }

    private static void checkNoObstacles(Console console, String member, Action query) {
        String found = console.ask((ActionKind.Exec) query.kind(), END_OF_OBSTACLES)
                .replace(END_OF_OBSTACLES, "")
                .strip();
        if (!found.isEmpty()) {
            throw console.failure(
                    "on " + member + ", " + found, "do that before the downtime begins, or apply the old manifests");
        }
    }

    /** A member is ready as soon as it has the leader lock, which can be before it accepts writes. */
    private void checkPrimaryIsUpgraded(Console console) {
        ActionKind.Exec query = (ActionKind.Exec)
                atPrimary("psql", "-d", "target_session_attrs=primary", "-XAtc", "SHOW server_version")
                        .kind();
        console.await(() -> console.ask(query, "^\\d").matches("(?s)" + major + "\\D.*")
                ? ""
                : "the primary does not run PostgreSQL " + major);
    }

    /** Reads one of the primary's {@code pg_stat_progress} views. */
    private Gauge gauge(String view, String counter) {
        String query = "SELECT 'table ' || relid || ': ' || " + counter + " FROM pg_stat_progress_" + view
                + " JOIN pg_stat_activity USING (pid) WHERE backend_type = 'client backend' LIMIT 1";
        return new Gauge(((ActionKind.Exec) atPrimary("psql", "-XAtc", query).kind()).program(), String::strip);
    }

    private Action atPrimary(String... program) {
        return exec(Lists.concat(List.of("sh", Patroni.FOLDER + "primary.sh"), List.of(program))
                .toArray(String[]::new));
    }

    private Action exec(String... program) {
        return Actions.exec(set, set.firstPod(), now.text("name"), program);
    }
}
