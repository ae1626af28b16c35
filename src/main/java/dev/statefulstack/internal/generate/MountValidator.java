package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.checks.SizeRules;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Peers;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Validates the file and directory mounts of a container. */
final class MountValidator extends ChecksBase {
    private static final Rule PATH = Rule.fatal(
            "mount-path-illegal",
            "the API server or the container runtime rejects the mount, or the mount hides files of the image",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateVolumeMounts");
    private static final Rule SAME_PATH = Rule.fatal(
            "mount-path-duplicate",
            "the API server rejects two mounts at the same path",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateVolumeMounts");
    private static final Rule FILE_MARK = Rule.error(
            "file-mark-unknown", "the process would read the placeholder instead of the value", "statefulstack");
    private static final Rule FILE_MARK_UNUSED =
            Rule.error("file-mark-unused", "the computed value would not appear in the file", "statefulstack");

    private final Options options;

    /** Validates a peer list in a file. */
    private final BiConsumer<Setting<?>, Peers> peers;

    private final Map<String, Setting<?>> mounts = new HashMap<>();

    MountValidator(Settings settings, Report report, BiConsumer<Setting<?>, Peers> peers) {
        super(settings, report);
        this.options = settings.options();
        this.peers = peers;
    }

    void run() {
        scratch();
        files();
        secretFiles();
    }

    private void scratch() {
        Map<String, Setting<?>> names = new HashMap<>();
        for (Setting<ProcessOptions.Scratch> setting : options.given(ProcessOptions.SCRATCH)) {
            ProcessOptions.Scratch scratch = setting.get();
            if (path(setting, scratch.path())) {
                volume(setting, scratch.name(), names);
            }
            add(setting, AmountRules.checkBytes(scratch.size(), "256Mi"));
        }
    }

    /** @param names the volume names that are already in use */
    private void volume(Setting<?> setting, String name, Map<String, Setting<?>> names) {
        if (names.putIfAbsent(name, setting) != null || !Names.isLabel(name)) {
            add(
                    PATH,
                    setting,
                    "the volume name derived from the path is invalid or already in use: " + name,
                    "use a shorter path that differs from the other paths in its letters or digits");
        }
    }

    /** Validates a mount path, and returns whether it is usable. */
    boolean path(Setting<?> setting, String path) {
        if (!isMountPath(path)) {
            add(
                    PATH,
                    setting,
                    "'" + path + "' is not a valid mount path",
                    "use an absolute path other than /, such as \"/var/lib/" + settings.name() + "\"");
            return false;
        }
        Setting<?> other = mounts.putIfAbsent(path, setting);
        if (other != null) {
            add(SAME_PATH, setting, other + " is at the same path", "use another path for one of them");
            return false;
        }
        return true;
    }

    private static boolean isMountPath(String path) {
        if (!path.startsWith("/") || path.length() == 1 || path.indexOf(':') >= 0 || path.indexOf('\n') >= 0) {
            return false;
        }
        for (String step : path.substring(1).split("/", -1)) {
            if (step.isEmpty() || step.equals(".") || step.equals("..")) {
                return false;
            }
        }
        return true;
    }

    private void files() {
        Map<String, Setting<?>> keys = new HashMap<>();
        long bytes = 0;
        Setting<ProcessOptions.File> last = null;
        for (Setting<ProcessOptions.File> setting : options.given(ProcessOptions.FILE)) {
            ProcessOptions.File file = setting.get();
            last = setting;
            bytes += SizeRules.bytes(file.text());
            filePath(setting, file.path(), keys);
            placeholders(setting, file);
        }
        if (last != null && bytes > SizeRules.MAX_BYTES) {
            add(SizeRules.CONFIG_MAP, last, "the files total " + bytes + " bytes", "put large files into the image");
        }
    }

    /** @param keys the ConfigMap keys that are already in use */
    private boolean filePath(Setting<?> setting, String path, Map<String, Setting<?>> keys) {
        if (!path(setting, path)) {
            return false;
        }
        String key = Storage.Files.flat(path);
        Setting<?> other = keys.putIfAbsent(key, setting);
        if (other == null && Names.isDataKey(key)) {
            return true;
        }
        add(
                PATH,
                setting,
                other == null
                        ? "'" + key + "' is not a valid ConfigMap key"
                        : other + " has the same key '" + key + "'",
                "use letters, digits, '-', '_' and '.' in the path, and paths that differ by more than '/'"
                        + " and '.'");
        return false;
    }

    private void secretFiles() {
        Map<String, Setting<?>> keys = new HashMap<>();
        Map<String, Setting<?>> names = new HashMap<>();
        for (Setting<Storage.Files> setting : options.given(ProcessOptions.SECRET_FILE)) {
            Storage.Files file = setting.get();
            if (filePath(setting, file.mountPath(), keys) && file.source() == Storage.Files.Source.SECRET) {
                volume(setting, file.name(), names);
            }
            if (file.key() == null) {
                // The whole Secret is mounted.
                objectName(setting, file.object());
            } else {
                keyOfObject(setting, file.object(), file.key());
            }
        }
    }

    private void placeholders(Setting<?> setting, ProcessOptions.File file) {
        for (Map.Entry<String, Peers> entry : file.peers().entrySet()) {
            if (!file.text().contains(ProcessModeler.placeholder(entry.getKey()))) {
                add(
                        FILE_MARK_UNUSED,
                        setting,
                        "the file has no placeholder " + ProcessModeler.placeholder(entry.getKey()),
                        "add the placeholder to the file, or remove its value");
            }
            if (entry.getValue().isAboutReader()) {
                add(
                        ExtraEnv.MALFORMED_PEERS,
                        setting,
                        entry.getValue()
                                + ": all pods read the same file, and Kubernetes does not expand variables in it",
                        "pass it as an environment variable or an argument: .env(name, Peers.self(...))");
            } else {
                peers.accept(setting, entry.getValue());
            }
        }
        for (int open = file.text().indexOf("@{"); open >= 0; open = file.text().indexOf("@{", open + 2)) {
            int close = file.text().indexOf('}', open);
            String name = close < 0 ? "" : file.text().substring(open + 2, close);
            if (!file.peers().containsKey(name)) {
                add(
                        FILE_MARK,
                        setting,
                        "there is no value for the placeholder "
                                + (close < 0 ? "@{ without a closing brace" : ProcessModeler.placeholder(name)),
                        "pass Map.of(\"" + name + "\", Peers.all(...)) as the third argument");
            }
        }
    }
}
