package dev.statefulstack.stack;

import java.util.List;

/**
 * Supplies the environments and stacks of a project. The Maven goals find every public class in the project that implements this
 * interface and has a public no-argument constructor.
 *
 * <pre>
 * {@code public final class Platform implements StackProvider {
 *     private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").storage("200Gi");
 *
 *     @Override
 *     public List<Environment> environments() {
 *         return List.of(
 *                 Environment.of("staging", KAFKA.namespace("staging").replicas(1)),
 *                 Environment.of("production", KAFKA.namespace("production").replicas(3)));
 *     }
 * }
 * }</pre>
 */
public interface StackProvider {
    /** Returns the environments with their stacks. {@link Environment#partOf} adds stacks to that of another provider. Called once per run. */
    List<Environment> environments();
}
