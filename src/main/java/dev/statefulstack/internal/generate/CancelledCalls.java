package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** Reports calls that another option or the environment cancels. They are noted when it happens, because no setting is left to check. */
public final class CancelledCalls extends ChecksBase {
    private static final Option<Cancelled> CANCELLED = Option.of("cancelled");
    private static final Option<Undo> UNDO = Option.of("undo");

    /** @param by the call that removed it */
    private record Cancelled(Setting<?> call, String by) {}

    /** A call such as {@code withoutPriorityClass}, which found no call of the stack to undo. */
    private record Undo(Option<?> option, Setting<?> call) {}

    private CancelledCalls(Settings settings, Report report) {
        super(settings, report);
    }

    /** Removes the option, and notes the user's call of it, if there is one. */
    public static Options cancel(Options options, Option<?> option, String by) {
        Setting<?> call = options.explicit(option);
        return (call == null ? options : options.note(CANCELLED, new Cancelled(call, by))).without(option);
    }

    /** Removes the stack's calls of an option that environments have too. */
    public static Options undo(Options options, Option<?> option, String method, CallSite origin) {
        return options.setting(option) != null
                ? options.without(option)
                : options.note(UNDO, new Undo(option, new Setting<>(Option.of(method), true, List.of(), origin, true)));
    }

    public static void check(Settings settings, Report report) {
        new CancelledCalls(settings, report).run(settings.options());
    }

    private void run(Options options) {
        for (Cancelled each : options.values(CANCELLED)) {
            if (options.explicit(each.call().key()) == null) {
                reportNoEffect(each.call(), "the later ." + each.by() + " cancels it", "remove one of the two calls");
            }
        }
        for (Undo each : options.values(UNDO)) {
            if (options.all(each.option()).stream().anyMatch(Setting::isShared)) {
                reportNoEffect(
                        each.call(),
                        "the environment's ." + each.option().method() + "(...) still applies",
                        "move that call from the environment to the stacks that need it");
            }
        }
        checkStaysOpen(options);
    }

    private void checkStaysOpen(Options options) {
        List<Setting<Boolean>> calls = options.history(CommonOptions.CLIENTS_FROM_ANYWHERE);
        if (calls.isEmpty() || calls.getLast().get()) {
            return;
        }
        if (!settings.hasNetworkPolicies()) {
            reportNoEffect(
                    calls.getLast(),
                    "without a NetworkPolicy, all pods can connect",
                    "remove .withoutNetworkPolicy() or .bare()");
        } else if (calls.stream().noneMatch(Setting::get)
                && NetworkAccess.of(options).areAnywhere()) {
            reportNoEffect(
                    calls.getLast(),
                    "an application admits all pods by default",
                    "declare its clients with .clientsFrom(...)");
        }
    }
}
