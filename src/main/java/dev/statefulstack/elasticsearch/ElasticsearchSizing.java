package dev.statefulstack.elasticsearch;

import dev.statefulstack.check.Rule;
import dev.statefulstack.stack.MemoryUse;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.stack.Sizing;
import java.util.List;

/** Divides a data node's memory. Its circuit breakers reject requests before the heap is full. It has no setting that limits connections. */
record ElasticsearchSizing(Settings settings) implements Sizing {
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
