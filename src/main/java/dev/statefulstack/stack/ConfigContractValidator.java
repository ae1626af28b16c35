package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Budget;
import dev.statefulstack.internal.generate.ConfigContract.Capacity;
import dev.statefulstack.internal.generate.ConfigContract.Dependency;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.ServerSizes;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Checks the calls of {@code config} against the system's {@link ConfigContract}. It runs only with valid options. */
final class ConfigContractValidator extends ChecksBase {

    private final ServerBase<?> stack;
    private final ConfigContract contract;
    private final List<Setting<?>> calls;

    private ConfigContractValidator(ServerBase<?> stack, Settings settings, Report report, List<Setting<?>> calls) {
        super(settings, report);
        this.stack = stack;
        this.calls = calls;
        contract = stack.configContract(settings);
    }

    static void check(StackBase<?> stack, Settings settings, Report report) {
        List<Setting<?>> calls = new ArrayList<>();
        for (Setting<?> call : settings.options().everything()) {
            // A value with a variable is known only in the pod.
            if (call.isConfig() && !value(call).contains("$(") && !value(call).contains("${")) {
                calls.add(call);
            }
        }
        if (!calls.isEmpty() && stack instanceof ServerBase<?> server) {
            ConfigContractValidator validator = new ConfigContractValidator(server, settings, report, calls);
            calls.forEach(validator::checkDependencies);
            validator.contract.budgets.forEach(validator::checkBudget);
        }
    }

    private static String key(Setting<?> call) {
        return String.valueOf(call.argument(0));
    }

    private static String value(Setting<?> call) {
        return String.valueOf(call.argument(1)).strip().replaceFirst("^(['\"])([^'\"]*)\\1$", "$2");
    }

    /** Reports the first dependency that the call violates, so systems declare the worst effect first. */
    private void checkDependencies(Setting<?> call) {
        for (Dependency dependency : contract.dependencies) {
            if (key(call).matches(dependency.keys()) && dependency.isBrokenBy().test(value(call))) {
                add(dependency.rule(), call, dependency.effect(), fix(settings, call, "remove the call"));
                return;
            }
        }
    }

    private void checkBudget(Budget budget) {
        long capacity = bytes(budget.capacity());
        StringJoiner keys = new StringJoiner(" + ");
        Setting<?> largest = null;
        double most = 0;
        double sum = 0;
        for (Setting<?> call : calls) {
            for (Size size : budget.sizes()) {
                double bytes = key(call).matches(size.keys()) ? bytes(value(call), size, budget.capacity()) : 0;
                if (bytes > 0) {
                    keys.add(key(call));
                    sum += bytes;
                    largest = bytes > most ? call : largest;
                    most = Math.max(most, bytes);
                }
            }
        }
        double allowed = (double) capacity * budget.percent() / 100;
        if (largest != null && capacity > 0 && sum > allowed) {
            String larger = switch (budget.capacity()) {
                case MEMORY -> ".memory(size)";
                case HEAP -> "the heap and .memory(size)";
                case VOLUME -> ".storage(size)";
            };
            add(
                    budget.rule(),
                    largest,
                    keys + " is " + mebibytes(sum) + ", more than " + budget.percent() + "% of the "
                            + budget.capacity().name().toLowerCase(Locale.ROOT) + " of " + mebibytes((double) capacity)
                            + ": " + budget.effect(),
                    fix(
                            settings,
                            largest,
                            (isPartOfSizing(largest)
                                            ? "remove the call, so that the value follows the memory"
                                            : "lower it to " + mebibytes(allowed) + " or less")
                                    + ", or raise " + larger));
        }
    }

    /** The largest value that its own budget allows would not fit beside the other parts. */
    private boolean isPartOfSizing(Setting<?> call) {
        Sizing sizing = stack.sizing(settings);
        return Stream.concat(sizing.fullServer().stream(), sizing.fullHeap().stream())
                .anyMatch(part -> part.isSetBy(call));
    }

    /** Only a share of the heap is a size. A percentage of a volume fits any volume. */
    private double bytes(String value, Size size, Capacity capacity) {
        return capacity == Capacity.HEAP && value.matches("\\d+(\\.\\d+)?%")
                ? Double.parseDouble(value.replace("%", "")) * (double) bytes(capacity) / 100
                : (double) ServerSizes.bytes(value, size.plainUnit(), contract.decimalUnits);
    }

    private long bytes(Capacity capacity) {
        return switch (capacity) {
            case MEMORY -> MemoryUse.limit(settings);
            case HEAP -> stack.sizing(settings).resident().bytes();
            case VOLUME -> Objects.requireNonNull(Quantities.parseBytes(settings.storageSize()));
        };
    }

    /** A development environment replaces the sizes and the replicas, so the value may be right elsewhere. */
    static String fix(Settings settings, Setting<?> call, String usual) {
        return settings.options().find(CommonOptions.DEVELOPMENT) == null
                ? usual
                : "call .withoutConfig(\"" + key(call) + "\") on the stack in the development environment";
    }

    private static String mebibytes(double bytes) {
        return (long) (bytes / (1 << 20)) + "Mi";
    }
}
