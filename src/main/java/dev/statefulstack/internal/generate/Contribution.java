package dev.statefulstack.internal.generate;

import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.StackGroup;
import org.jspecify.annotations.Nullable;

/**
 * What a provider, or one call of {@code emit}, adds to an environment.
 *
 * @param directory the environment's directory, which for a script need not be its name. A part follows its definition instead
 * @param hasSettings false for stacks that a script emits without an environment, which no part can join
 * @param source the class or script, with the same name on every machine
 * @param line where it was provided or emitted
 * @param built a script's stacks at the time of {@code emit}, because its variables can change afterwards
 */
public record Contribution(
        Environment environment,
        String directory,
        boolean hasSettings,
        String source,
        String line,
        @Nullable StackGroup built) {
    /** Returns the contribution of a provider. */
    public static Contribution of(Environment environment, String source) {
        return new Contribution(environment, environment.name(), true, source, source, null);
    }

    public boolean isPart() {
        return declared().isPart();
    }

    DeclaredEnvironment declared() {
        return Environments.declared(environment);
    }
}
