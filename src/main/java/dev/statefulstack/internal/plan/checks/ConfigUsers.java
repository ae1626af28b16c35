package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.ConfigReader;
import dev.statefulstack.internal.manifest.credential.ValueSource;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Rotation;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which workloads read the changed keys of a ConfigMap or a Secret, and when. */
public final class ConfigUsers {
    private final ChangedObject subject;
    private final RotationVerdicts credentials;

    /** Those that read the new values only after a restart. */
    private final List<String> later = new ArrayList<>();

    private final List<String> files = new ArrayList<>();

    /** Servers restart before their clients, which need them to accept the new value. */
    private final Set<Action> serverRestarts = new LinkedHashSet<>();

    private final Set<Action> restarts = new LinkedHashSet<>();
    private final Set<Action> deletions = new LinkedHashSet<>();
    private final List<String> nextRuns = new ArrayList<>();
    private boolean replaced;
    private boolean forNew;

    ConfigUsers(ChangedObject subject, RotationVerdicts credentials, List<Difference> data) {
        this.subject = subject;
        this.credentials = credentials;
        Pair pair = subject.pair();
        Set<String> keys = new TreeSet<>();
        data.forEach(difference -> keys.add(difference.segment(1)));
        for (Document document : subject.versions().after().workloadsNaming(pair.namespace(), pair.name())) {
            for (Workload workload : Workload.in(List.of(document))) {
                add(new ConfigReader(
                        workload, pair.kind(), pair.name(), keys.contains("") ? Collections.emptySet() : keys));
            }
        }
    }

    /** Those that read the new values only after a restart; empty where there is none. */
    String later() {
        return String.join(", ", later);
    }

    /** If no restart is needed: which workloads get the new values, and how. */
    String soon() {
        if (!files.isEmpty()) {
            return String.join(", ", files)
                    + ": mounted files are updated within about two minutes; most processes need a reload to use them";
        }
        if (replaced) {
            return "the pods that read it are replaced anyway";
        }
        if (!nextRuns.isEmpty()) {
            return String.join(", ", nextRuns) + ": takes effect at the next run";
        }
        return forNew ? "only members without data read it" : "no pod in these manifests reads it";
    }

    /** Adds the steps after which all workloads have read the new values. */
    Fix restart(Fix fix) {
        List<Action> commands = new ArrayList<>(serverRestarts);
        commands.addAll(restarts);
        if (!commands.isEmpty()) {
            fix.after(
                    "restart-for-configuration",
                    "Restart the pods that read their configuration only at startup.",
                    commands);
        }
        if (!deletions.isEmpty()) {
            fix.after(
                    "rerun-jobs-by-hand",
                    "If a Job has to run again with the new data, delete it, and apply the manifests once more.",
                    List.copyOf(deletions));
        }
        return fix;
    }

    /** A workload that rolls in the same apply gets the new data from its new pods. */
    private void add(ConfigReader reader) {
        Workload workload = reader.workload();
        if (credentials.stops(workload.document())) {
            replaced = true;
            return;
        }
        List<Rotation> rotations = credentials.rotations().of(workload.document()).stream()
                .filter(rotation -> !rotation.isMoved()
                        && rotation.now().kind().equals(reader.kind())
                        && rotation.now().name().equals(reader.name()))
                .toList();
        boolean isRead = rotations.stream().anyMatch(rotation -> needsRestart(rotation, reader));
        boolean hasFiles = false;
        // Keys that hold a declared credential follow its rules instead of the general ones.
        Set<String> keys = new TreeSet<>(reader.keys());
        rotations.forEach(rotation -> keys.remove(rotation.now().key()));
        if (rotations.isEmpty() || !keys.isEmpty()) {
            ConfigReader rest = new ConfigReader(workload, reader.kind(), reader.name(), keys);
            for (MapNode container : workload.allContainers()) {
                List<ConfigReader.Mount> mounts = rest.mounts(container);
                isRead |=
                        !rest.variables(container).isEmpty() || mounts.stream().anyMatch(ConfigReader.Mount::isSubPath);
                hasFiles |= !mounts.isEmpty();
            }
            isRead |= reader.kind().equals(ValueSource.SECRET) && isReadByInitContainer(rest);
        }
        boolean rolls = isRead && rolls(subject.versions().pairOf(workload.document()));
        if (rolls) {
            replaced = true;
        } else if (isRead && reader.kind().equals(ValueSource.CONFIG_MAP) && isForNew(workload)) {
            forNew = true;
        } else if (isRead) {
            boolean isServer = rotations.stream()
                    .anyMatch(rotation -> rotation.credential().isOfClients());
            readsLater(workload.document(), isServer ? serverRestarts : restarts);
        } else if (hasFiles) {
            files.add(workload.document().toString());
        }
    }

    private static boolean needsRestart(Rotation rotation, ConfigReader reader) {
        MapNode container = rotation.container();
        return switch (rotation.credential().read()) {
            case START, STORED_IN_SERVER -> true;
            case JOB -> false;
            // The kubelet does not update a file that is mounted with subPath.
            case RELOAD ->
                new ConfigReader(
                                reader.workload(),
                                reader.kind(),
                                reader.name(),
                                Collections.singleton(rotation.now().key()))
                        .mounts(container).stream().anyMatch(ConfigReader.Mount::isSubPath);
            // Probes and hooks that authenticate with the variable are clients of their own server.
            case BOOTSTRAP ->
                !rotation.variable().isEmpty()
                        && (rotation.credential().isUsedInPods()
                                || container.entries().stream()
                                        .anyMatch(field -> field.key().text().matches("lifecycle|.*Probe")
                                                && Nodes.contains(field.value(), rotation.variable())));
        };
    }

    /** An init container has exited, so the server has a copy or a keystore of the old files. Sidecars still run. */
    private static boolean isReadByInitContainer(ConfigReader reader) {
        return reader.workload().initContainers().stream()
                .anyMatch(init -> !Nodes.text(init, "restartPolicy").equals("Always")
                        && !reader.mounts(init).isEmpty());
    }

    /** A Job runs once, and a CronJob starts new pods anyway. Source: kubectl rollout restart --help. */
    private void readsLater(Document document, Set<Action> commands) {
        if (document.kind().equals("CronJob")) {
            nextRuns.add(document.toString());
            return;
        }
        later.add(document.toString());
        if (document.kind().equals("Job") || document.kind().equals("Pod")) {
            deletions.add(Actions.delete(document).manual());
        } else {
            commands.add(Actions.restart(document));
            commands.add(Actions.rolled(document));
        }
    }

    /**
     * Whether only members that start without data read the change: the checksum of a stack's files leaves out such lines,
     * each of which names a member.
     */
    private boolean isForNew(Workload workload) {
        if (Nodes.find(
                        workload.document().root(),
                        "spec",
                        "template",
                        "metadata",
                        "annotations",
                        Labels.CONFIG_CHECKSUM)
                == null) {
            return false;
        }
        Set<String> changed = new LinkedHashSet<>();
        for (Difference difference : subject.below("data")) {
            Set<String> before = lines(difference.before());
            Set<String> after = lines(difference.after());
            before.stream().filter(line -> !after.contains(line)).forEach(changed::add);
            after.stream().filter(line -> !before.contains(line)).forEach(changed::add);
        }
        return changed.stream().allMatch(line -> line.contains(workload.name() + "-"));
    }

    private static Set<String> lines(@Nullable Node text) {
        return text instanceof ScalarNode scalar
                ? new LinkedHashSet<>(scalar.text().lines().toList())
                : Collections.emptySet();
    }

    /** Whether the apply gives the workload new pods. */
    public static boolean rolls(Pair pair) {
        if (pair.before() == null) {
            return true;
        }
        for (Difference difference :
                Comparison.of(pair.before(), pair.document()).found()) {
            if (difference.startsWith("spec", "template")) {
                return true;
            }
        }
        return false;
    }
}
