package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;
import java.util.Map;

/** Divides a worker's memory. While Kafka is slow or down, each source task fills its buffers, and then waits. */
public record ConnectSizing(Settings settings) implements Sizing {
    private static final String BUFFER = "producer.buffer.memory";

    @Override
    public MemoryUse resident() {
        return MemoryUse.ofHeap(MemoryUse.limit(settings) / 2);
    }

    @Override
    public List<MemoryUse> fullServer() {
        return List.of(resident(), JVM);
    }

    /** The other workers take over the tasks of one that is down. A sink's fetches count like a source's buffer. */
    @Override
    public List<MemoryUse> fullHeap() {
        MemoryUse byDefault = new MemoryUse(BUFFER, RecordSizes.DEFAULT_BUFFER)
                .orConfigured(settings.options().sorted(ConnectOptions.CONFIG).get(BUFFER), 1, "");
        long buffers = 0;
        long queues = 0;
        for (Connector connector : Connector.in(settings)) {
            Map<String, String> config = connector.settings();
            buffers += ConfigContract.number(config.get("tasks.max"), 1)
                    * byDefault
                            .orConfigured(config.get("producer.override.buffer.memory"), 1, "")
                            .bytes();
            queues += ConfigContract.number(config.get(RecordSizes.QUEUE), 0);
        }
        int workers = Math.max(1, settings.replicas() - 1);
        return List.of(
                new MemoryUse("its share of tasks.max, each with " + BUFFER, buffers / workers),
                new MemoryUse("the captures' queues", queues / workers),
                new MemoryUse("the worker and its plugins", 128 * MIB));
    }
}
