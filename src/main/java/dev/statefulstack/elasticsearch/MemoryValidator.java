package dev.statefulstack.elasticsearch;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.analysis.rules.AmountRules;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.stack.ChecksBase;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;
import org.jspecify.annotations.Nullable;

/** Checks the memory, CPU and storage quantities in a stack's options. */
final class MemoryValidator extends ChecksBase {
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
        Setting<String> memory = settings.memorySetting();
        Setting<String> heap = settings.options().setting(ElasticsearchOptions.HEAP);
        if (memory != null) {
            memory(memory, heap == null);
        }
        if (heap != null) {
            bytes(heap, heap.value());
            heap(heap, memory);
        }
        Setting<String> masterMemory = settings.options().setting(ElasticsearchOptions.MASTER_MEMORY);
        if (masterMemory != null) {
            bytes(masterMemory, masterMemory.value());
            memory(masterMemory, true);
        }
        Setting<String> masterCpu = settings.options().setting(ElasticsearchOptions.MASTER_CPU);
        if (masterCpu != null) {
            cores(masterCpu);
        }
        Setting<ElasticsearchOptions.Disk> masterDisk = settings.options().setting(ElasticsearchOptions.MASTER_STORAGE);
        if (masterDisk != null) {
            disk(masterDisk);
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
        Long bytes = setting.value() == null ? null : Quantities.parseBytes(setting.value());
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

    private void disk(Setting<ElasticsearchOptions.Disk> setting) {
        ElasticsearchOptions.Disk disk = setting.value();
        if (disk != null) {
            bytes(setting, disk.size());
            if (disk.storageClass() != null && !Names.isStorageClass(disk.storageClass())) {
                illegalName(setting, disk.storageClass());
            }
        }
    }

    private void cores(Setting<String> setting) {
        if (setting.value() != null) {
            cores(setting, setting.get(), true);
        }
    }

    private void bytes(Setting<?> setting, @Nullable String text) {
        if (text != null) {
            add(setting, AmountRules.checkBytes(text, "4Gi"));
        }
    }
}
