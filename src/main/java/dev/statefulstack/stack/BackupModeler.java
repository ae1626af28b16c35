package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.BackupFiles;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.Sidecar;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupSchedule;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Adds to a system's model what its {@link BackupMethod} needs: the CronJobs, the restore, and the agents. */
final class BackupModeler {
    private static final Resources OF_JOB = new Resources("100m", null, "512Mi");

    /** The default size of a member's volume, which every StorageClass of the stack is likely to offer. */
    private static final String SMALL_VOLUME = "10Gi";

    /** The Jobs that must run after each restore or empty start, even if the stack has completed them on its former volumes. */
    private static final List<String> AFTER_RESTORE =
            List.of(BackupPaths.RESTORE, DesiredState.JOB, BackupPaths.FIRST_BACKUP);

    private final BackupMethod method;
    private final Settings settings;
    private final BackupFiles files;
    private final @Nullable BackupSettings backup;
    private final @Nullable RestoreSettings restore;
    private final boolean hasAgent;

    private BackupModeler(BackupMethod method, Settings settings, String option) {
        this.method = method;
        this.settings = settings;
        files = new BackupFiles(method, settings, option);
        backup = settings.backup();
        restore = settings.restore();
        hasAgent = method.agentMemory() != null && (backup != null || needs(BackupMethod.Need.RESTORE_IN_SERVER));
    }

    static StackModel addTo(StackModel model, ServerBase<?> stack, Settings settings) {
        BackupMethod method = settings.backupOrRestoreSetting() == null ? null : stack.backupMethod(settings, model);
        return method == null
                ? model
                : new BackupModeler(
                                method,
                                settings,
                                stack instanceof SupportsBackup ? "restoredFrom" : "definitionsRestoredFrom")
                        .addTo(model);
    }

    private boolean needs(BackupMethod.Need need) {
        return method.needs().contains(need);
    }

    private StackModel addTo(StackModel model) {
        List<Group> groups = new ArrayList<>();
        for (Group group : model.groups()) {
            groups.add(method.members().contains(group) ? member(group) : group);
        }
        List<Task> tasks = new ArrayList<>(model.parts().tasks());
        if (restore != null && needs(BackupMethod.Need.RESTORE_JOB)) {
            tasks.add(task(BackupPaths.RESTORE, List.of("finish"), List.of(), files.volumes(null, restore), OF_JOB));
        }
        if (backup != null) {
            tasks.addAll(tasks(backup));
        }
        if (restore != null || settings.startsEmpty()) {
            Env choice = restore == null ? Env.of(BackupPaths.STARTS_EMPTY, "yes") : choice(restore);
            tasks.replaceAll(task -> AFTER_RESTORE.contains(task.purpose()) ? with(task, choice) : task);
        }
        StackModel with = model.withGroups(groups).withConfig(files.scripts()).withTasks(tasks);
        for (BackupStore store : files.stores()) {
            with = with.withLabels(store.podLabels());
        }
        return hasAgent ? with.withMemberPort(BackupPaths.AGENT_PORT, method.members()) : with;
    }

    /** Identifies a restore by its source and its volumes. A Job is named by its template, so another value runs it again. */
    private Env choice(RestoreSettings restore) {
        return Env.of(
                BackupPaths.RESTORE_FROM,
                restore.namespace() + "/" + restore.name()
                        + " time=" + Objects.requireNonNullElse(restore.time(), "end")
                        + (restore.history() == null ? "" : " history=" + restore.history())
                        + " first-ordinal="
                        + method.members().getFirst().identity().firstOrdinal());
    }

    private static Task with(Task task, Env variable) {
        List<Env> env = new ArrayList<>(task.container().env());
        env.add(variable);
        return new Task(task.purpose(), task.container().withEnv(env), task.storage(), task.reaches(), task.schedule());
    }

    private Group member(Group group) {
        boolean restoresFirst = restore != null && needs(BackupMethod.Need.RESTORE_BEFORE_START);
        boolean isChecked = backup != null
                && !restoresFirst
                && !needs(BackupMethod.Need.RESTORE_IN_SERVER)
                && !group.storage().claims().isEmpty();
        if (!hasAgent && !restoresFirst && !isChecked) {
            return group;
        }
        Lifecycle lifecycle = group.lifecycle();
        if (restoresFirst || isChecked) {
            // One command does both, because it reads from the ConfigMap whether there is a restore.
            String name = restoresFirst ? BackupPaths.RESTORE : BackupPaths.CHECK;
            lifecycle = lifecycle.withInitContainer(
                    new Container.OneShotCommand(name, null, BackupPaths.command("restore")));
        }
        if (hasAgent) {
            Container.OneShotCommand agent =
                    new Container.OneShotCommand(BackupPaths.AGENT, null, BackupPaths.command("agent"));
            lifecycle = lifecycle.withSidecar(
                    new Sidecar(agent, new Resources("10m", null, Objects.requireNonNull(method.agentMemory()))));
        }
        Storage volumes = hasAgent || restoresFirst
                ? files.volumes(hasAgent ? backup : null, restore)
                : files.volumesOfCheck(Objects.requireNonNull(backup));
        return group.withLifecycle(lifecycle).withStorage(group.storage().with(volumes));
    }

    /** The first backup creates the catalog, and shows at once whether the store works. */
    private List<Task> tasks(BackupSettings backup) {
        Storage volumes =
                files.volumes(backup, null).with(new Storage(List.of(), List.of(), List.of(BackupFiles.ACCOUNT)));
        Storage withDump = volumes.with(files.dump());
        Group member = method.members().getFirst();
        Storage scratch = new Storage(
                needs(BackupMethod.Need.TEST_VOLUME)
                        ? member.storage().claims().stream().map(this::ofTest).toList()
                        : List.of(),
                List.of());
        Resources ofTest = needs(BackupMethod.Need.TEST_SERVER)
                ? new Resources(
                        OF_JOB.cpu(),
                        null,
                        Quantities.larger(member.container().resources().memoryRequest(), OF_JOB.memory()),
                        Quantities.larger(member.container().resources().memory(), OF_JOB.memory()))
                : OF_JOB;
        Resources ofBackup = needs(BackupMethod.Need.LARGE_VALUES)
                ? new Resources(OF_JOB.cpu(), null, OF_JOB.memory(), ofTest.memory())
                : OF_JOB;
        List<Env> ca = List.of(BackupFiles.KUBERNETES_CA);
        BackupSchedule schedule = backup.schedule();
        return List.of(
                with(
                        task(BackupPaths.FIRST_BACKUP, List.of("backup", "first"), ca, withDump, ofBackup),
                        files.catalogCreator(backup)),
                scheduled(
                        task(BackupPaths.BACKUP, List.of("backup"), ca, withDump, ofBackup),
                        schedule.ofBackup(settings.minute()),
                        schedule.period()),
                scheduled(
                        task(BackupPaths.TEST, List.of("test"), ca, volumes.with(scratch), ofTest),
                        schedule.ofTest(settings.minute()),
                        schedule.testPeriod()));
    }

    private Storage.Claim ofTest(Storage.Claim claim) {
        return needs(BackupMethod.Need.SMALL_TEST_VOLUME)
                        && Quantities.larger(claim.size(), SMALL_VOLUME).equals(claim.size())
                ? new Storage.Claim(
                        claim.name(), claim.mountPath(), SMALL_VOLUME, claim.storageClass(), claim.subPath())
                : claim;
    }

    private static Task scheduled(Task job, String cron, BackupSchedule.Period period) {
        return new Task(
                job.purpose(), job.container(), job.storage(), job.reaches(), cron, true, period.deadlineSeconds());
    }

    private Task task(
            String purpose, List<String> arguments, List<Env> variables, Storage volumes, Resources resources) {
        AdminClient client = method.client();
        Container tools = client.container();
        List<Env> env = new ArrayList<>(tools.env());
        env.addAll(variables);
        List<Port> reaches = new ArrayList<>(client.reaches());
        if (hasAgent && !purpose.equals(BackupPaths.RESTORE)) {
            reaches.add(BackupPaths.AGENT_PORT);
        }
        Container.Command command =
                new Container.Command(List.of(BackupPaths.BUSYBOX, "sh", BackupPaths.SCRIPT), arguments);
        return new Task(
                purpose,
                new Container(purpose, tools.image(), command, env, resources, tools.security()),
                client.storage().with(volumes),
                reaches,
                null);
    }
}
