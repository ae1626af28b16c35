package dev.statefulstack.custom;

import dev.statefulstack.internal.generate.ProcessModeler;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import java.util.List;

/** Computes the model of a custom stack from its ports, files and commands. */
final class CustomModeler {
    /** The termination grace period in seconds. Source: the default of terminationGracePeriodSeconds in core/v1. */
    private static final int GRACE = 30;

    /** Seconds to notice that a pod crashes after starting, before the next pod is replaced. */
    private static final int MIN_READY = 10;

    private CustomModeler() {}

    static StackModel model(Settings settings, String system, PodRole role) {
        ProcessModeler process = new ProcessModeler(settings);
        Group members = Group.stateful(
                process.identity().withRole(role),
                process.ports(),
                process.container(),
                process.storage(claims(settings)),
                lifecycle(settings.options(), process));
        return process.complete(settings.model(system, process.version(), members));
    }

    private static List<Storage.Claim> claims(Settings settings) {
        String path = settings.options().find(CustomOptions.DATA);
        return path == null ? List.of() : List.of(settings.claim("data", path));
    }

    private static Lifecycle lifecycle(Options options, ProcessModeler process) {
        List<String> beforeStop = options.find(CustomOptions.BEFORE_STOP);
        Integer minReady = options.find(CustomOptions.MIN_READY);
        return new Lifecycle(
                options.find(CustomOptions.IN_ORDER) == null ? Lifecycle.Start.PARALLEL : Lifecycle.Start.ORDERED,
                process.initContainers(),
                process.probes(null, process.defaultReadiness()),
                new Lifecycle.Stop(process.grace(GRACE), beforeStop == null ? null : new Lifecycle.Run(beforeStop)),
                minReady == null ? MIN_READY : minReady);
    }
}
