package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.Sidecar;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies {@code helperResources} to the sidecars, exporters, Jobs and helper pods of a finished model. */
final class HelperResources extends ChecksBase {

    private static final Rule TOO_SMALL = Rule.warning(
            "helper-memory-low",
            "an OOM-killed helper does not do its work: without a passed restore test, for example, no backup expires",
            "statefulstack");

    /** The default resources of each helper that the model has. */
    private final Map<String, Resources> helpers = new TreeMap<>();

    HelperResources(Settings settings, Report report) {
        super(settings, report);
    }

    StackModel applyTo(StackModel model, BuiltInBase<?> stack) {
        List<Setting<CommonOptions.HelperSize>> calls = settings.options().given(CommonOptions.HELPER_RESOURCES);
        if (calls.isEmpty()) {
            return model;
        }
        StackModel sized = model.withGroups(model.groups().stream()
                        .map(group -> sized(group, stack.helperName(settings, group)))
                        .toList())
                .withTasks(model.parts().tasks().stream().map(this::sized).toList())
                .withExporters(this::sized);
        for (Setting<CommonOptions.HelperSize> call : calls) {
            Resources byDefault = helpers.get(call.get().helper());
            if (byDefault != null) {
                checkMemory(call, byDefault, stack);
            } else {
                reportNoEffect(
                        call,
                        "the stack has no such helper",
                        helpers.isEmpty() ? "remove the call" : "use one of " + String.join(", ", helpers.keySet()));
            }
        }
        return sized;
    }

    /** The defaults have room to spare, so only less than half is suspect, unless the helper starts a server that is sized like a member. */
    private void checkMemory(Setting<CommonOptions.HelperSize> call, Resources byDefault, BuiltInBase<?> stack) {
        long given = bytes(call.get().memory());
        MemoryUse server = stack.sizing(settings).resident();
        boolean startsServer =
                call.get().helper().equals(BackupPaths.TEST) && bytes(byDefault.memory()) >= MemoryUse.limit(settings);
        String fix = "use the default of " + byDefault.memory() + ", or call .allow(\"" + TOO_SMALL.id()
                + "\", reason) if you have measured that it needs less";
        if (startsServer && given <= server.bytes()) {
            add(
                    TOO_SMALL,
                    call,
                    "the Job starts a server, which may use " + server.bytes() / Sizing.MIB + "Mi for " + server.what(),
                    fix);
        } else if (given < bytes(byDefault.memoryRequest()) / 2) {
            add(TOO_SMALL, call, "the helper gets less than half of the memory that it is sized for", fix);
        }
    }

    private static long bytes(String memory) {
        return Objects.requireNonNull(Quantities.parseBytes(memory));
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
        helpers.putIfAbsent(helper, byDefault);
        return settings.helperResources(helper).orElse(byDefault);
    }
}
