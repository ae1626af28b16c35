package dev.statefulstack.internal.generate.options;

import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.stack.ProcessBase;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The options of {@link ProcessBase}. */
public final class ProcessOptions {
    public static final Option<Port> PORT = Option.of("port");
    public static final Option<List<String>> COMMAND = Option.of("command");
    public static final Option<Argument> ARGUMENT = Option.of("arg", Option.Order.MATTERS);
    public static final Option<File> FILE =
            Option.<File>of("file").recordedAs(call -> call.get().calls());
    public static final Option<Storage.Files> SECRET_FILE = Option.of("secretFile");
    public static final Option<Scratch> SCRATCH = Option.of("scratch");
    public static final Option<Boolean> READ_ONLY_ROOT = Option.of("readOnlyRoot");
    public static final Option<Long> USER = Option.of("user");
    public static final Option<Container.OneShotCommand> BEFORE_START = Option.of("beforeStart", Option.Order.MATTERS);
    public static final Option<Container.OneShotCommand> JOB = Option.of("job");
    public static final Option<Probe> STARTUP = Option.of("startup");
    public static final Option<Probe> READINESS = Option.of("readiness");
    public static final Option<Probe> LIVENESS = Option.of("liveness");
    public static final Option<Integer> GRACE = Option.of("grace");

    /** A literal string, followed by an optional peer list. */
    public record Argument(String text, @Nullable Peers peers) {}

    /** A mounted file, with the values of its placeholders. */
    public record File(String path, String text, Map<String, Peers> peers) {
        public File {
            peers = Collections.unmodifiableMap(new TreeMap<>(peers));
        }

        private List<String> calls() {
            return List.of(CallText.of("file", path, CallText.content(peers.isEmpty() ? text : text + peers)));
        }

        /** Returns the file's ConfigMap key. */
        public String key() {
            return Storage.Files.flat(path);
        }
    }

    /** A writable emptyDir volume. */
    public record Scratch(String path, String size) {
        public String name() {
            return volume("scratch", path);
        }
    }

    /** A volume's name: {@code scratch-var-cache} for {@code /var/cache}. */
    public static String volume(String prefix, String path) {
        StringBuilder name = new StringBuilder(prefix);
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
                name.append(c);
            } else if (c >= 'A' && c <= 'Z') {
                name.append((char) (c - 'A' + 'a'));
            } else if (name.charAt(name.length() - 1) != '-') {
                name.append('-');
            }
        }
        return name.toString();
    }

    private ProcessOptions() {}
}
