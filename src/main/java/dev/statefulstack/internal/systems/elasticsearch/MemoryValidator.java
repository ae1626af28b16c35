package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.text.values.Quantities;
import org.jspecify.annotations.Nullable;

/** Checks the memory, CPU and storage quantities in a stack's options. */
public final class MemoryValidator extends ChecksBase {
    static final Rule HEAP_SMALL = Rule.error(
            "es-heap-too-small",
            "the server does not start with so little memory",
            "elastic/elasticsearch MachineDependentHeap.java");
    private static final Rule MEMORY_LARGE = Rule.warning(
            "es-memory-over-64gi",
            "the heap is at most 31 GiB, so memory above 64 GiB is used only as page cache",
            "elastic/elasticsearch MachineDependentHeap.java; statefulstack");

    private static final long LARGE_MEMORY = 64L << 30;

    MemoryValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        Options options = settings.options();
        Setting<String> memory = settings.memorySetting();
        if (memory != null) {
            memory(memory, options.setting(ElasticsearchOptions.HEAP) == null);
        }
        for (Setting<String> heap : options.given(ElasticsearchOptions.HEAP)) {
            add(heap, AmountRules.checkBytes(heap.get(), "4Gi"));
            heap(heap, memory);
        }
        for (Setting<String> size : options.given(ElasticsearchOptions.MASTER_MEMORY)) {
            add(size, AmountRules.checkBytes(size.get(), "4Gi"));
            memory(size, true);
        }
        for (Setting<String> cpu : options.given(ElasticsearchOptions.MASTER_CPU)) {
            cores(cpu, cpu.get(), true);
        }
        for (Setting<ElasticsearchOptions.Disk> disk : options.given(ElasticsearchOptions.MASTER_STORAGE)) {
            add(disk, AmountRules.checkBytes(disk.get().size(), "4Gi"));
            storageClass(disk, disk.get().storageClass());
        }
    }

    private void memory(Setting<String> setting, boolean heapFollows) {
        Long bytes = setting.value() == null ? null : Quantities.parseBytes(setting.value());
        if (bytes == null) {
            return;
        }
        if (bytes > LARGE_MEMORY) {
            add(
                    MEMORY_LARGE,
                    setting,
                    "the memory is " + setting.value(),
                    "use 64Gi or less and more nodes, or .allow(\"es-memory-over-64gi\", reason) for the page cache");
        }
        if (heapFollows && Heap.ofMemory(bytes).mebibytes() < Heap.MIN_MIB) {
            add(
                    HEAP_SMALL,
                    setting,
                    "half of " + setting.value() + " is less than " + Heap.MIN_MIB + " MiB",
                    "use 512Mi or more");
        }
    }

    private void heap(Setting<String> setting, @Nullable Setting<String> memory) {
        Long bytes = Quantities.parseBytes(setting.get());
        Long limit = memory == null || memory.value() == null ? null : Quantities.parseBytes(memory.value());
        if (bytes == null) {
            return;
        }
        Heap heap = Heap.of(bytes);
        if (heap.mebibytes() < Heap.MIN_MIB) {
            add(HEAP_SMALL, setting, setting.value() + " is less than " + Heap.MIN_MIB + " MiB", "use 512Mi or more");
        } else if (limit != null && memory != null) {
            add(setting, ElasticsearchRules.checkHeap(heap, setting.get(), limit, memory.get()));
        }
    }
}
