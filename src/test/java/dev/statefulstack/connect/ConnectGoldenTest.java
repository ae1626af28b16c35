package dev.statefulstack.connect;

import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.CAPTURE;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.CONNECT;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.KAFKA;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.OLD;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.shop;

import dev.statefulstack.Golden;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

public class ConnectGoldenTest implements Golden.Cases {
    @Override
    public String system() {
        return "connect";
    }

    @Override
    public Map<String, ? extends AnyStack> cases() {
        List<AnyStack> full = shop(CAPTURE.mirrors(OLD)
                        .plugin("s3", "registry.example.com/s3-sink:1", "/plugin")
                        .envFromSecret("TOKEN", "archive", "token")
                        .secretFiles("archive-ca")
                        .connector(
                                "archive",
                                "com.example.Sink",
                                Map.of("topics", "connect.archive", "token", "${env:TOKEN}"))
                        .connectorConfig("mirror-old", "tasks.max", "4")
                        .config("producer.compression.type", "zstd")
                        .jvmOption("-Duser.timezone=UTC"))
                .monitoring(Prometheus.operator("release", "prometheus"))
                .stacks();
        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        stacks.put("two-workers", Environment.only(CONNECT, KAFKA).stacks().getFirst());
        stacks.put("every-option", full.get(0));
        stacks.put("captured-database", full.get(3));
        return stacks;
    }
}
