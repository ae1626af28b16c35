package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Storage.Files.Source;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The options of stacks that run a custom image. statefulstack knows nothing about the image, so you specify its ports, command, files
 * and probes. Only the image and one port are required.
 *
 * @param <S> the concrete stack type, which each option returns
 */
@CheckReturnValue
public abstract class ProcessBase<S extends ProcessBase<S>> extends StackBase<S> {
    /** The volume that private Secret files are copied to. */
    private static final String SECRET_FILES = "secret-files";

    protected ProcessBase(Options options) {
        super(options.orElse(ProcessOptions.READ_ONLY_ROOT, false));
    }

    @Override
    boolean runsCustomImage() {
        return true;
    }

    // ---- ports

    /**
     * Adds a TCP client port, or changes the number of the port with this name.
     *
     * @param name the port name, usually the protocol, such as {@code grpc}. Probes, {@link Peers} and SRV records refer to it
     */
    public S port(String name, int number) {
        return addPort(name, number, Port.Role.CLIENT, Port.Protocol.TCP, name, number);
    }

    /** Adds a TCP port with a role. The role determines which Services list the port, and which pods can connect to it. */
    public S port(String name, int number, Port.Role role) {
        return addPort(name, number, role, Port.Protocol.TCP, name, number, role);
    }

    /** Adds a TCP or UDP port. To use one number for both protocols, add two ports with different names. */
    public S port(String name, int number, Port.Role role, Port.Protocol protocol) {
        return addPort(name, number, role, protocol, name, number, role, protocol);
    }

    /** Removes a port that {@link #port} added. */
    public S withoutPort(String name) {
        return unset(ProcessOptions.PORT, name, "withoutPort");
    }

    /** Keeps a port with the same name but another protocol, so that a finding reports the duplicate name. */
    private S addPort(
            @Nullable String name,
            int number,
            Port.@Nullable Role role,
            Port.@Nullable Protocol protocol,
            @Nullable Object... typed) {
        if (name == null || role == null || protocol == null) {
            return put(ProcessOptions.PORT, null, typed);
        }
        Port port = Port.named(name, number, role, protocol);
        boolean taken = false;
        for (Port other : options().values(ProcessOptions.PORT)) {
            taken |= other.name().equals(name) && other.protocol() != protocol;
        }
        return taken ? add(ProcessOptions.PORT, port, typed) : put(ProcessOptions.PORT, port, typed);
    }

    // ---- commands
    /** Sets the container's {@code command}, which replaces the image's entrypoint. */
    public S command(String... program) {
        return setCommand(ProcessOptions.COMMAND, program);
    }

    /** Undoes {@link #command}. */
    public S withoutCommand() {
        return unset(ProcessOptions.COMMAND);
    }

    /** Appends an argument to the container's {@code args}, which replace the image's. It can reference <code>$(POD_NAME)</code>. */
    public S arg(String text) {
        return add(ProcessOptions.ARGUMENT, text == null ? null : new ProcessOptions.Argument(text, null), text);
    }

    /**
     * Appends an argument that ends with a computed peer list or address.
     *
     * @param flag the start of the argument, such as {@code --initial-cluster=}
     */
    public S arg(String flag, Peers peers) {
        return add(
                ProcessOptions.ARGUMENT,
                flag == null || peers == null ? null : new ProcessOptions.Argument(flag, peers),
                flag,
                peers);
    }

    /** Removes an argument that {@link #arg} added. */
    public S withoutArg(String text) {
        return unset(ProcessOptions.ARGUMENT, text, "withoutArg");
    }

    /**
     * Adds an init container that uses the stack's image, environment variables and volumes. Init containers run to completion on each pod
     * start, in call order.
     *
     * @param name the container name
     */
    public S beforeStart(String name, String... command) {
        return step(ProcessOptions.BEFORE_START, name, null, command, name);
    }

    /** Adds an {@linkplain #beforeStart(String, String...) init container} that uses another image. */
    public S beforeStartWith(String name, String image, String... command) {
        return step(ProcessOptions.BEFORE_START.called("beforeStartWith"), name, image, command, name, image);
    }

    /** Removes an init container that {@link #beforeStart} added. */
    public S withoutBeforeStart(String name) {
        return unset(ProcessOptions.BEFORE_START, name, "withoutBeforeStart");
    }

    /**
     * Adds a Job that runs a command in the stack's image, for example to initialize the cluster. It can reach the pods through the client
     * Service, which has the stack's name. It is retried for an hour while they start.
     *
     * <p>The Job gets the stack's files, its scratch directories, and its environment variables from Secrets and ConfigMaps. A Job's
     * template is immutable, so the Job runs again under a new name if any of these, the image, the command or a {@link #label} changes.
     * The command must therefore be idempotent.
     *
     * @param name the part of the Job's name between the stack's name and the checksum
     */
    public S job(String name, String... command) {
        return step(ProcessOptions.JOB, name, null, command, name);
    }

    /** Adds a {@linkplain #job(String, String...) Job} that uses another image. */
    public S jobWith(String name, String image, String... command) {
        return step(ProcessOptions.JOB.called("jobWith"), name, image, command, name, image);
    }

    /** Removes a Job that {@link #job} added. */
    public S withoutJob(String name) {
        return unset(ProcessOptions.JOB, name, "withoutJob");
    }

    /** @param typed the arguments of the user's call that precede the command */
    private S step(
            Option<Container.OneShotCommand> option,
            @Nullable String name,
            @Nullable String image,
            @Nullable String[] command,
            @Nullable String... typed) {
        List<@Nullable String> arguments = new ArrayList<>(Arrays.asList(typed));
        arguments.addAll(command == null ? Collections.singletonList(null) : Arrays.asList(command));
        boolean incomplete = arguments.contains(null);
        return put(
                option,
                name == null || incomplete ? null : new Container.OneShotCommand(name, image, List.of(command)),
                arguments.toArray());
    }

    // ---- files and volumes

    /**
     * Mounts a file from a generated ConfigMap, or replaces the file that an earlier call added at this path. The image's other files in the
     * directory stay visible. Changing the content triggers a rolling restart.
     *
     * <p>Kubernetes does not expand <code>$(POD_NAME)</code> or other variables in files.
     *
     * @param path the absolute path of the file
     */
    public S file(String path, String text) {
        return file(path, text, new TreeMap<>());
    }

    /**
     * Mounts a file that contains computed peer lists, or replaces the file that an earlier call added at this path.
     *
     * @param text the content, with placeholders such as <code>@{servers}</code>
     * @param peers the value of each placeholder: {@code Map.of("servers", Peers.all(...))}
     */
    public S file(String path, String text, Map<String, Peers> peers) {
        boolean complete = path != null && text != null && peers != null && !hasNull(peers);
        return put(ProcessOptions.FILE, complete ? new ProcessOptions.File(path, text, peers) : null, path, text);
    }

    /** Removes a file that {@link #file} added. */
    public S withoutFile(String path) {
        return unset(ProcessOptions.FILE, path, "withoutFile");
    }

    /**
     * Mounts a Secret key as a file that only the container's user can read, as MongoDB's key file and Erlang's cookie require. The image
     * must contain the {@code install} program, which copies the file at pod start. Pods read a changed Secret at their next start.
     *
     * @param path the absolute path of the file
     */
    public S secretFile(String path, String secret, String key) {
        boolean complete = path != null && secret != null && key != null;
        return put(
                ProcessOptions.SECRET_FILE,
                complete ? new Storage.Files(SECRET_FILES, path, Source.PRIVATE_SECRET, secret, key) : null,
                path,
                secret,
                key);
    }

    /**
     * Mounts another stack's CA certificate or password as a read-only file: {@code clientView().ca()} or
     * {@code clientView().password(user)}. The Secret's other keys are not mounted, and any image works. Pods read a changed Secret at
     * their next start.
     *
     * @param path the absolute path of the file
     */
    public S secretFile(String path, Env.SecretKey key) {
        return put(
                ProcessOptions.SECRET_FILE,
                path == null || key == null
                        ? null
                        : new Storage.Files(
                                ProcessOptions.volume("secret", path), path, Source.SECRET, key.secret(), key.key()),
                path,
                key);
    }

    /**
     * Mounts all keys of a Secret as read-only files in a directory. Running pods see a changed Secret after about a minute, which suits
     * servers that reload rotated certificates.
     *
     * @param path the absolute path of the directory. The mount hides the image's files there
     */
    public S secretFolder(String path, String secret) {
        return put(
                ProcessOptions.SECRET_FILE.called("secretFolder"),
                path == null || secret == null
                        ? null
                        : new Storage.Files(ProcessOptions.volume("secret", path), path, Source.SECRET, secret),
                path,
                secret);
    }

    /** Removes a mount that {@link #secretFile} added. It also undoes {@link #secretFolder}. */
    public S withoutSecretFile(String path) {
        return unset(ProcessOptions.SECRET_FILE, path, "withoutSecretFile");
    }

    /** Mounts a writable {@code emptyDir} volume of at most 1Gi. Its content is deleted with the pod. */
    public S scratch(String path) {
        return put(ProcessOptions.SCRATCH, path == null ? null : new ProcessOptions.Scratch(path, "1Gi"), path);
    }

    /**
     * Mounts a writable {@code emptyDir} volume with this size limit. Its content is deleted with the pod.
     *
     * @param size a Kubernetes quantity such as {@code 5Gi}. The kubelet evicts a pod that exceeds it
     */
    public S scratch(String path, String size) {
        return put(
                ProcessOptions.SCRATCH,
                path == null || size == null ? null : new ProcessOptions.Scratch(path, size),
                path,
                size);
    }

    /** Removes a volume that {@link #scratch} added. */
    public S withoutScratch(String path) {
        return unset(ProcessOptions.SCRATCH, path, "withoutScratch");
    }

    /**
     * Makes the root file system read-only. Volumes and {@linkplain #scratch(String) scratch directories} stay writable. Default:
     * writable.
     */
    public S readOnlyRoot() {
        return record(ProcessOptions.READ_ONLY_ROOT, true);
    }

    /** Undoes {@link #readOnlyRoot}. */
    public S withoutReadOnlyRoot() {
        return unset(ProcessOptions.READ_ONLY_ROOT);
    }

    /**
     * Sets the Unix user and group ID that the container runs as, and that owns its volumes. Default: 1000 for applications, and
     * otherwise the image's user. The kubelet rejects that user if it is root or not numeric.
     */
    public S user(long id) {
        return set(ProcessOptions.USER, id);
    }

    // ---- probes and termination
    /** Sets the startup probe. The other probes start after it succeeds. Default: none. */
    public S startup(Probe probe) {
        return set(ProcessOptions.STARTUP, probe);
    }

    /** Undoes {@link #startup}. */
    public S withoutStartup() {
        return unset(ProcessOptions.STARTUP);
    }

    /**
     * Sets the readiness probe. A pod must be ready to receive client traffic, and for a rolling update to continue. Default: a TCP check
     * of the first client port.
     */
    public S readiness(Probe probe) {
        return set(ProcessOptions.READINESS, probe);
    }

    /** Undoes {@link #readiness}. */
    public S withoutReadiness() {
        return unset(ProcessOptions.READINESS);
    }

    /**
     * Sets the liveness probe, which restarts the container when it fails. Default: none. It must not depend on other pods, or their
     * failure would restart the healthy ones.
     */
    public S liveness(Probe probe) {
        return set(ProcessOptions.LIVENESS, probe);
    }

    /** Undoes {@link #liveness}. */
    public S withoutLiveness() {
        return unset(ProcessOptions.LIVENESS);
    }

    /** Sets the termination grace period: the seconds that the container has to stop before it is killed. */
    public S grace(int seconds) {
        return set(ProcessOptions.GRACE, seconds);
    }

    /** Sets a command option. The value is null if any argument is null. */
    protected final S setCommand(Option<List<String>> option, @Nullable String... words) {
        if (words == null) {
            return set(option, null);
        }
        boolean complete = Arrays.stream(words).noneMatch(Objects::isNull);
        return record(option, complete ? List.of(words) : null, (Object[]) words);
    }

    private static boolean hasNull(Map<String, Peers> peers) {
        for (Map.Entry<String, Peers> entry : peers.entrySet()) {
            if (entry.getKey() == null || entry.getValue() == null) {
                return true;
            }
        }
        return false;
    }
}
