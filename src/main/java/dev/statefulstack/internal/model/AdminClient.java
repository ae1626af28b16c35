package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a Job reaches a stack's servers as their administrator: the image with the system's own tools, and the address, CA and credentials.
 *
 * @param container its name and command are replaced for each task
 * @param reaches the member ports that it connects to
 * @param shell the command of a POSIX shell in the container
 */
public record AdminClient(Container container, Storage storage, List<Port> reaches, List<String> shell) {
    public AdminClient {
        reaches = List.copyOf(reaches);
        shell = List.copyOf(shell);
    }

    /** For an image that has {@code sh}. */
    public AdminClient(Container container, Storage storage, List<Port> reaches) {
        this(container, storage, reaches, List.of("sh"));
    }

    /**
     * Returns a Job, or a CronJob if there is a schedule.
     *
     * @param env variables in addition to the client's
     * @param files mounts in addition to the client's
     */
    public Task task(
            String purpose,
            Container.Command command,
            List<Env> env,
            List<Storage.Files> files,
            @Nullable String schedule) {
        List<Env> allEnv = new ArrayList<>(container.env());
        allEnv.addAll(env);
        List<Storage.Files> allFiles = new ArrayList<>(storage.files());
        allFiles.addAll(files);
        return new Task(
                purpose,
                new Container(purpose, container.image(), command, allEnv, container.resources(), container.security()),
                new Storage(List.of(), storage.scratch(), allFiles, storage.copies(), storage.keystore()),
                reaches,
                schedule);
    }
}
