package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ProbeValidator;
import dev.statefulstack.internal.generate.ProcessValidator;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies {@code startup} and {@code grace} to the members of a built-in system. */
final class MemberTimes extends ChecksBase {
    static final Option<Integer> GRACE = Option.of("grace");

    /** Most defaults allow a day. A shorter limit can be a choice, but not one below the time after which a start counts as slow. */
    private static final long SLOW_START_SECONDS = 30 * 60;

    MemberTimes(Settings settings, Report report) {
        super(settings, report);
    }

    StackModel applyTo(StackModel model, BuiltInBase<?> stack) {
        Setting<Probe> startup = settings.options().setting(CommonOptions.STARTUP);
        Setting<Integer> grace = settings.options().setting(GRACE);
        if (startup == null && grace == null) {
            return model;
        }
        List<Group> members = model.groups().stream()
                .filter(group -> stack.helperName(settings, group) == null)
                .toList();
        if (startup != null) {
            new ProbeValidator(settings, report, commonPorts(members)).probe(startup, startup.get());
            checkStartup(startup, members);
        }
        if (grace != null) {
            checkGrace(grace, members);
        }
        return model.withGroups(model.groups().stream()
                .map(group -> members.contains(group) ? group.withLifecycle(changed(group.lifecycle())) : group)
                .toList());
    }

    /** Dedicated controllers lack the client ports. */
    private static List<Port> commonPorts(List<Group> members) {
        List<Port> ports = new ArrayList<>(members.getFirst().ports());
        for (Group group : members) {
            ports.removeIf(
                    port -> group.ports().stream().noneMatch(own -> own.name().equals(port.name())));
        }
        return ports;
    }

    private void checkStartup(Setting<Probe> startup, List<Group> members) {
        Probe probe = startup.get();
        long byDefault = members.stream()
                .mapToLong(group -> seconds(group.lifecycle().probes().startup()))
                .max()
                .orElse(0);
        long needed = Math.min(byDefault, SLOW_START_SECONDS);
        if (probe.period() > 0 && probe.failures() > 0 && seconds(probe) < needed) {
            add(
                    ConfigContract.IMPAIRS,
                    startup,
                    "a member that needs more than " + seconds(probe)
                            + " seconds to recover its data is restarted, and never starts; the default allows "
                            + byDefault,
                    "add .failures(" + Math.ceilDiv(needed, probe.period()) + ") or more to the probe");
        }
    }

    private static long seconds(@Nullable Probe probe) {
        return probe == null ? 0 : (long) probe.period() * probe.failures();
    }

    private void checkGrace(Setting<Integer> grace, List<Group> members) {
        new ProcessValidator(settings, report, Group.Kind.STATEFUL).seconds(grace);
        int needed = members.stream()
                .mapToInt(group -> group.lifecycle().stop().grace())
                .max()
                .orElse(0);
        if (grace.get() >= 0 && grace.get() < needed) {
            add(
                    ConfigContract.IMPAIRS,
                    grace,
                    "a member can be killed before it has handed over and shut down",
                    "use at least the default of " + needed + " seconds");
        }
    }

    private Lifecycle changed(Lifecycle old) {
        Probe startup = settings.options().find(CommonOptions.STARTUP);
        Lifecycle.Probes probes = old.probes();
        Lifecycle.Stop stop = old.stop();
        int grace = Objects.requireNonNullElse(settings.options().find(GRACE), stop.grace());
        return new Lifecycle(
                old.start(),
                old.initContainers(),
                startup == null ? probes : new Lifecycle.Probes(startup, probes.readiness(), probes.liveness()),
                // More time to hand over must not delay the restart of a member that hangs.
                new Lifecycle.Stop(grace, stop.hook(), Math.min(grace, stop.probeFailureGrace())),
                old.minReady(),
                old.sidecars());
    }
}
