package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Warns if the parts of a {@link Sizing} do not fit together. It runs only with valid options. */
final class SizingValidator extends ChecksBase {
    private final Sizing sizing;

    SizingValidator(Sizing sizing, Settings settings, Report report) {
        super(settings, report);
        this.sizing = sizing;
    }

    void run() {
        // A development environment sets the memory, and its servers are never full.
        if (settings.isDevelopment()) {
            return;
        }
        checkFit(
                sizing.fullServer(),
                MemoryUse.limit(settings),
                "be OOM-killed",
                "raise .memory(size)"
                        + (sizing.resident().what().equals(MemoryUse.HEAP) ? ", or lower the heap if you set it" : ""));
        checkFit(
                sizing.fullHeap(),
                sizing.resident().bytes(),
                "run out of heap",
                "raise .memory(size), and the heap if you set it");
        if (!sizing.fullVolume().isEmpty()) {
            checkFit(
                    sizing.fullVolume(),
                    Objects.requireNonNull(Quantities.parseBytes(settings.storageSize())),
                    "fill its volume",
                    "raise .storage(size)");
        }
    }

    private void checkFit(List<MemoryUse> parts, long limit, String effect, String raise) {
        double sum = 0;
        for (MemoryUse part : parts) {
            sum += (double) Math.max(0, part.bytes());
        }
        if (sum <= (double) limit
                || report.has(ConfigContract.TOO_LARGE)
                || sizing.ownRules().stream().anyMatch(report::has)) {
            return;
        }
        Setting<?> call = largestCall(parts);
        add(
                ConfigContract.TOO_LARGE,
                call == null ? settings.memorySetting() : call,
                "a full server can " + effect + ", because it needs " + (long) Math.ceil(sum / Sizing.MIB)
                        + "Mi and has "
                        + limit / Sizing.MIB + "Mi: "
                        + parts.stream()
                                .filter(part -> part.bytes() > 0)
                                .map(part -> part.bytes() / Sizing.MIB + "Mi for " + part.what())
                                .collect(Collectors.joining(", ")),
                call == null ? raise : ConfigContractValidator.fix(settings, call, "lower the value, or " + raise));
    }

    /** Returns the call of {@code config} that sets the largest part; null if the user sets none. */
    private @Nullable Setting<?> largestCall(List<MemoryUse> parts) {
        return parts.stream()
                .sorted(Comparator.comparingLong(MemoryUse::bytes).reversed())
                .flatMap(part -> settings.options().everything().stream().filter(part::isSetBy))
                .findFirst()
                .orElse(null);
    }
}
