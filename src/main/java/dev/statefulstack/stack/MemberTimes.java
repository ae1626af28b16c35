package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.internal.model.stack.Group;
import dev.statefulstack.internal.model.stack.Lifecycle;
import dev.statefulstack.internal.model.stack.StackModel;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Applies {@code startup} and {@code grace} to the members of a built-in system. */
final class MemberTimes extends ChecksBase {
    static final Option<Probe> STARTUP = Option.of("startup");
    static final Option<Integer> GRACE = Option.of("grace");

    MemberTimes(Settings settings, Report report) {
        super(settings, report);
    }

    StackModel applyTo(StackModel model, BuiltInBase<?> stack) {
        Setting<Probe> startup = settings.options().setting(STARTUP);
        Setting<Integer> grace = settings.options().setting(GRACE);
        if (startup == null && grace == null) {
            return model;
        }
        List<Group> members = model.groups().stream()
                .filter(group -> stack.helperName(settings, group) == null)
                .toList();
        if (startup != null) {
            new ProbeValidator(settings, report, commonPorts(members)).probe(startup, startup.get());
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

    private void checkGrace(Setting<Integer> grace, List<Group> members) {
        new ProcessValidator(settings, report, Group.Kind.STATEFUL).seconds(grace);
        int needed = members.stream()
                .mapToInt(group -> group.lifecycle().stop().grace())
                .max()
                .orElse(0);
        if (grace.get() >= 0 && grace.get() < needed) {
            add(
                    ConfigContractValidator.IMPAIRS,
                    grace,
                    "a member can be killed before it has handed over and shut down",
                    "use at least the default of " + needed + " seconds");
        }
    }

    private Lifecycle changed(Lifecycle old) {
        Probe startup = settings.options().find(STARTUP);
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
