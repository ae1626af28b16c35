package dev.statefulstack.application;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.nodes.TestedSystem;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One server of each system, and applications for them. */
final class Servers {
    /** The golden files call RabbitMQ's stack {@code rabbit}. */
    static final List<ServerBase<?>> ALL = Stream.of(TestedSystem.values())
            .<ServerBase<?>>map(system -> system.named(system == TestedSystem.RABBITMQ ? "rabbit" : system.stackName())
                    .namespace("shop")
                    .replicas(3))
            .toList();

    private Servers() {}

    static ServerBase<?> named(String name) {
        return ALL.stream()
                .filter(server -> server.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Elasticsearch must be told that it has no authentication. */
    static ServerBase<?> open(ServerBase<?> server) {
        return server instanceof ElasticsearchStack ? server.insecure() : server;
    }

    static ApplicationStack application(String name) {
        return ApplicationTest.complete(StatefulStack.deployment(name));
    }

    static AnyStack stack(Environment environment, String name) {
        return environment.stacks().stream()
                .filter(stack -> stack.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns an application's variables in order; {@code secret/key} for a reference. */
    static Map<String, String> variables(Environment environment, String application) {
        Map<String, String> all = new LinkedHashMap<>();
        for (Object object : stack(environment, application).resources()) {
            if (object instanceof Deployment deployment) {
                for (EnvVar variable : deployment
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getEnv()) {
                    var key = variable.getValueFrom() == null
                            ? null
                            : variable.getValueFrom().getSecretKeyRef();
                    all.put(variable.getName(), key == null ? variable.getValue() : key.getName() + "/" + key.getKey());
                }
            }
        }
        return all;
    }
}
