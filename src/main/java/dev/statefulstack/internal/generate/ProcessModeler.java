package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.stack.ProcessBase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes the parts of a model from the options of {@link ProcessBase}. */
public final class ProcessModeler {
    private static final String CONFIG = "config";

    private final Settings settings;
    private final Options options;
    private final Identity identity;
    private final List<Port> ports;

    public ProcessModeler(Settings settings) {
        this.settings = settings;
        this.options = settings.options();
        this.identity = Identity.only(settings.name(), settings.replicas(), settings.firstOrdinal());
        this.ports = options.values(ProcessOptions.PORT);
    }

    public Identity identity() {
        return identity;
    }

    public List<Port> ports() {
        return ports;
    }

    /** Returns the image tag if it is a valid label value, or else null. */
    public @Nullable String version() {
        ImageReference image = Objects.requireNonNull(ImageReference.parse(settings.image()));
        String tag = image.tag();
        return tag != null && Names.isLabelValue(tag) ? tag : null;
    }

    public Container container() {
        List<String> program = options.find(ProcessOptions.COMMAND);
        List<String> arguments = new ArrayList<>();
        for (ProcessOptions.Argument argument : options.values(ProcessOptions.ARGUMENT)) {
            arguments.add(argument.text() + (argument.peers() == null ? "" : text(argument.peers())));
        }
        return new Container(
                settings.name(),
                settings.image(),
                new Container.Command(program == null ? List.of() : program, arguments),
                List.of(Env.podName()),
                settings.resources(),
                new Container.Security(options.find(ProcessOptions.USER), options.get(ProcessOptions.READ_ONLY_ROOT)));
    }

    public Storage storage(List<Storage.Claim> claims) {
        List<Storage.Scratch> scratch = new ArrayList<>();
        for (ProcessOptions.Scratch wanted : options.values(ProcessOptions.SCRATCH)) {
            scratch.add(new Storage.Scratch(wanted.name(), wanted.path(), wanted.size(), false));
        }
        List<Storage.Files> files = new ArrayList<>();
        for (ProcessOptions.File file : options.values(ProcessOptions.FILE)) {
            files.add(new Storage.Files(CONFIG, file.path(), Storage.Files.Source.CONFIG_MAP, configMap(), file.key()));
        }
        files.addAll(options.values(ProcessOptions.SECRET_FILE));
        return new Storage(claims, scratch, files);
    }

    /** Returns the init containers. */
    public List<Container.OneShotCommand> initContainers() {
        return options.values(ProcessOptions.BEFORE_START);
    }

    /** Returns the user's readiness probe, or else this default. */
    public @Nullable Probe readiness(@Nullable Probe otherwise) {
        Probe explicit = options.find(ProcessOptions.READINESS);
        return explicit == null ? otherwise : explicit;
    }

    /** Returns the user's probes, with these defaults. */
    public Lifecycle.Probes probes(@Nullable Probe startup, @Nullable Probe readiness) {
        Probe explicit = options.find(ProcessOptions.STARTUP);
        return new Lifecycle.Probes(
                explicit == null ? startup : explicit, readiness(readiness), options.find(ProcessOptions.LIVENESS));
    }

    /** Returns a TCP probe of the first client port, or null if there is none. */
    public @Nullable Probe defaultReadiness() {
        return defaultReadiness(ports);
    }

    static @Nullable Probe defaultReadiness(List<Port> ports) {
        List<Port> open = Port.tcpClientPorts(ports);
        return open.isEmpty() ? null : Probe.tcp(open.getFirst().name());
    }

    public int grace(int otherwise) {
        Integer seconds = options.find(ProcessOptions.GRACE);
        return seconds == null ? otherwise : seconds;
    }

    /** The model with the files and the tasks. */
    public StackModel complete(StackModel model) {
        Map<String, String> texts = new TreeMap<>();
        Map<String, String> rolling = new TreeMap<>();
        for (ProcessOptions.File file : options.values(ProcessOptions.FILE)) {
            texts.put(file.key(), filled(file, this::text));
            rolling.put(file.key(), filled(file, peers -> text(peers.rolling())));
        }
        StackModel complete = model.withTasks(tasks());
        return texts.isEmpty()
                ? complete
                : complete.withRollingConfig(
                        new ConfigData(configMap(), texts).rollingFor(rolling),
                        new ConfigData(configMap(), rolling).checksum());
    }

    /** Jobs get only the variables and files that do not change with scaling. */
    private List<Task> tasks() {
        Container member = container().withEnv(referenced());
        Storage all = storage(List.of());
        Storage storage = new Storage(List.of(), all.scratch(), all.files(Storage.Files.Source.CONFIG_MAP));
        List<Task> tasks = new ArrayList<>();
        for (Container.OneShotCommand step : options.values(ProcessOptions.JOB)) {
            tasks.add(new Task(step.name(), member.running(step), storage, List.of(), null));
        }
        return tasks;
    }

    private List<Env> referenced() {
        Map<String, Env> env = new LinkedHashMap<>();
        for (Setting<Env> setting : settings.envSettings()) {
            Env variable = setting.value();
            if (variable != null && isReferenced(variable)) {
                env.putIfAbsent(variable.name(), variable);
            }
        }
        return List.copyOf(env.values());
    }

    /** Returns whether the variable comes from a Secret or ConfigMap, so that Jobs get it too. */
    static boolean isReferenced(Env variable) {
        return variable.source() instanceof Env.SecretKey || variable.source() instanceof Env.ConfigKey;
    }

    /** Keeps a placeholder that has no value: a check reports it, and the user may have allowed that rule. */
    private static String filled(ProcessOptions.File file, Function<Peers, String> members) {
        String text = file.text();
        StringBuilder filled = new StringBuilder();
        int from = 0;
        for (int open = text.indexOf("@{"); open >= 0; open = text.indexOf("@{", open + 2)) {
            int close = text.indexOf('}', open);
            Peers peers = close < 0 ? null : file.peers().get(text.substring(open + 2, close));
            if (peers != null) {
                filled.append(text, from, open).append(members.apply(peers));
                from = close + 1;
            }
        }
        return filled.append(text, from, text.length()).toString();
    }

    static String placeholder(String name) {
        return "@{" + name + "}";
    }

    private String configMap() {
        return settings.name() + "-" + CONFIG;
    }

    private String text(Peers peers) {
        return peers.text(identity, ports, settings.dns());
    }
}
