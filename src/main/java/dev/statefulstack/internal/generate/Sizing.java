package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** How a system divides a member's memory, with the user's values. A part that a setting limits is named after that setting. */
public interface Sizing {
    long MIB = 1 << 20;

    /** Classes, compiled code, threads, and the tools that probes and hooks start. */
    MemoryUse JVM = new MemoryUse("the JVM", 256 * MIB);

    /** Returns the heap or the buffers that a member fills in normal operation. */
    MemoryUse resident();

    /** Returns what the container holds when the server has reached all its limits; empty if that is unknown. */
    List<MemoryUse> fullServer();

    /** Returns what the heap holds then; empty if the server limits that itself. */
    default List<MemoryUse> fullHeap() {
        return List.of();
    }

    /** Returns what the server writes from its memory to its volume. */
    default List<MemoryUse> fullVolume() {
        return List.of();
    }

    /** Returns the system's own rules for a lack of memory. A stack with such a finding needs no second one. */
    default List<Rule> ownRules() {
        return List.of();
    }

    /** For a program of which only the heap in its variables is known. */
    record OfVariables(Settings settings) implements Sizing {
        @Override
        public MemoryUse resident() {
            return MemoryUse.ofJavaOptions(settings);
        }

        @Override
        public List<MemoryUse> fullServer() {
            return List.of();
        }
    }
}
