package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.internal.model.stack.BackupPaths;
import dev.statefulstack.internal.model.stack.Container;
import dev.statefulstack.internal.model.stack.DesiredState;
import dev.statefulstack.internal.model.stack.Group;
import dev.statefulstack.internal.model.stack.Lifecycle;
import dev.statefulstack.internal.model.stack.Resources;
import dev.statefulstack.internal.model.stack.Sidecar;
import dev.statefulstack.internal.model.stack.StackModel;
import dev.statefulstack.internal.model.stack.Task;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Applies {@code helperResources} to the sidecars, exporters, Jobs and helper pods of a finished model. */
final class HelperResources extends ChecksBase {
    static final Option<Size> OPTION = Option.of("helperResources");

    record Size(String helper, String cpu, String memory) {}

    private final Set<String> helpers = new TreeSet<>();

    HelperResources(Settings settings, Report report) {
        super(settings, report);
    }

    StackModel applyTo(StackModel model, BuiltInBase<?> stack) {
        List<Setting<Size>> calls = settings.options().given(OPTION);
        if (calls.isEmpty()) {
            return model;
        }
        StackModel sized = model.withGroups(model.groups().stream()
                        .map(group -> sized(group, stack.helperName(settings, group)))
                        .toList())
                .withTasks(model.parts().tasks().stream().map(this::sized).toList())
                .withExporters(this::sized);
        for (Setting<Size> call : calls) {
            if (!helpers.contains(call.get().helper())) {
                reportNoEffect(
                        call,
                        "the stack has no such helper",
                        helpers.isEmpty() ? "remove the call" : "use one of " + String.join(", ", helpers));
            }
        }
        return sized;
    }

    private Group sized(Group group, @Nullable String helper) {
        if (helper != null) {
            return group.withContainer(sized(group.container(), helper));
        }
        Lifecycle old = group.lifecycle();
        List<Sidecar> sidecars = old.sidecars().stream()
                .map(each -> new Sidecar(each.step(), resources(each.step().name(), each.resources())))
                .toList();
        return group.withLifecycle(
                new Lifecycle(old.start(), old.initContainers(), old.probes(), old.stop(), old.minReady(), sidecars));
    }

    /** A Job and the CronJob that repeats its work need the same resources. */
    private Task sized(Task task) {
        String helper = switch (task.purpose()) {
            case BackupPaths.FIRST_BACKUP -> BackupPaths.BACKUP;
            case DesiredState.CRON_JOB -> DesiredState.JOB;
            default -> task.purpose();
        };
        return task.withContainer(sized(task.container(), helper));
    }

    private Container sized(Container container, String helper) {
        return container.withResources(resources(helper, container.resources()));
    }

    private Resources resources(String helper, Resources byDefault) {
        helpers.add(helper);
        return settings.helperResources(helper).orElse(byDefault);
    }
}
