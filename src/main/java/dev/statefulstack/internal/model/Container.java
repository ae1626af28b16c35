package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Env;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A container of a member or a task.
 *
 * @param command {@link Command#OF_IMAGE} for the image's entrypoint and arguments
 */
public record Container(
        String name, String image, Command command, List<Env> env, Resources resources, Security security) {
    /**
     * The container's {@code command} and {@code args}.
     *
     * @param program empty for the image's entrypoint
     * @param arguments empty for the image's arguments
     */
    public record Command(List<String> program, List<String> arguments) {
        public static final Command OF_IMAGE = new Command(List.of(), List.of());

        public Command {
            program = List.copyOf(program);
            arguments = List.copyOf(arguments);
        }
    }

    /**
     * A command that runs to completion, in an init container or a Job.
     *
     * @param image null for the member's image
     */
    public record OneShotCommand(String name, @Nullable String image, List<String> command) {
        public OneShotCommand {
            command = List.copyOf(command);
        }
    }

    /**
     * The container's security context.
     *
     * @param user the numeric user and group ID, because {@code runAsNonRoot} rejects an image with a non-numeric user. Null for the
     *     image's user
     * @param readOnly whether the root file system is read-only
     */
    public record Security(@Nullable Long user, boolean readOnly) {}

    public Container {
        env = List.copyOf(env);
    }

    /** The same container with other environment variables. */
    public Container withEnv(List<Env> changed) {
        return new Container(name, image, command, changed, resources, security);
    }

    public Container withResources(Resources changed) {
        return new Container(name, image, command, env, changed, security);
    }

    /** Returns a container that runs the step with this container's environment variables, resources and user. */
    public Container running(OneShotCommand step) {
        return new Container(
                step.name(),
                step.image() == null ? image : step.image(),
                new Command(step.command(), List.of()),
                env,
                resources,
                security);
    }
}
