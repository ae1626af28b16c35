package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.JvmSizes;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.Env;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A part of a member's memory.
 *
 * @param what its name in a finding
 * @param bytes not positive if it is unknown
 */
public record MemoryUse(String what, long bytes) {
    public static final String HEAP = "the heap";

    public static MemoryUse ofHeap(long bytes) {
        return new MemoryUse(HEAP, bytes);
    }

    /** Whether the call configures this part, or a variant of it such as {@code .absolute}. */
    public boolean isSetBy(Setting<?> call) {
        return call.isConfig() && (call.argument(0) + ".").startsWith(what + ".");
    }

    /** Returns the members' memory limit in bytes. */
    public static long limit(Settings settings) {
        return Objects.requireNonNull(Quantities.parseBytes(settings.resources().memory()));
    }

    /** Returns the largest {@code -Xmx} in the user's environment variables. */
    public static MemoryUse ofJavaOptions(Settings settings) {
        long heap = 0;
        for (Setting<Env> variable : settings.envSettings()) {
            if (variable.get().source() instanceof Env.Text value) {
                heap = Math.max(heap, JvmSizes.maxHeap(value.text()));
            }
        }
        return ofHeap(heap);
    }

    /**
     * Returns a copy with the size that the user has configured, such as {@code 4GB}.
     *
     * @param size null to keep this one
     * @param plainUnit the bytes that a number without a unit counts
     * @param decimalUnits matches the lower-case units that are powers of 1000 for this server
     */
    public MemoryUse orConfigured(@Nullable String size, long plainUnit, String decimalUnits) {
        return size == null ? this : new MemoryUse(what, ServerSizes.bytes(size, plainUnit, decimalUnits));
    }
}
