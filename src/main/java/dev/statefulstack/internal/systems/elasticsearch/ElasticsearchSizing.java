package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** Divides a data node's memory. Its circuit breakers reject requests before the heap is full. It has no setting that limits connections. */
public record ElasticsearchSizing(Settings settings) implements Sizing {
    @Override
    public MemoryUse resident() {
        return MemoryUse.ofHeap(Topology.of(settings).clientSet().heap().mebibytes() * MIB);
    }

    /** The server's launcher limits direct buffers to half of the heap. */
    @Override
    public List<MemoryUse> fullServer() {
        return List.of(resident(), new MemoryUse("direct buffers", resident().bytes() / 2), JVM);
    }

    @Override
    public List<Rule> ownRules() {
        return List.of(ElasticsearchRules.HEAP_OVER_HALF, MemoryValidator.HEAP_SMALL);
    }
}
