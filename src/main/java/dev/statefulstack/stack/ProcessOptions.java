package dev.statefulstack.stack;

import dev.statefulstack.internal.model.stack.Container;
import dev.statefulstack.internal.model.stack.Storage;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The options of {@link ProcessBase}. */
final class ProcessOptions {
    static final Option<Port> PORT = Option.of("port");
    static final Option<List<String>> COMMAND = Option.of("command");
    static final Option<Argument> ARGUMENT = Option.of("arg", Option.Order.MATTERS);
    static final Option<File> FILE =
            Option.<File>of("file").recordedAs(call -> call.get().calls());
    static final Option<Storage.Files> SECRET_FILE = Option.of("secretFile");
    static final Option<Scratch> SCRATCH = Option.of("scratch");
    static final Option<Boolean> READ_ONLY_ROOT = Option.of("readOnlyRoot");
    static final Option<Long> USER = Option.of("user");
    static final Option<Container.Step> BEFORE_START = Option.of("beforeStart", Option.Order.MATTERS);
    static final Option<Container.Step> JOB = Option.of("job");
    static final Option<Probe> STARTUP = Option.of("startup");
    static final Option<Probe> READINESS = Option.of("readiness");
    static final Option<Probe> LIVENESS = Option.of("liveness");
    static final Option<Integer> GRACE = Option.of("grace");

    /** A literal string, followed by an optional peer list. */
    record Argument(String text, @Nullable Peers peers) {}

    /** A mounted file, with the values of its placeholders. */
    record File(String path, String text, Map<String, Peers> peers) {
        File {
            peers = Collections.unmodifiableMap(new TreeMap<>(peers));
        }

        private List<String> calls() {
            return List.of(CallText.of("file", path, CallText.content(peers.isEmpty() ? text : text + peers)));
        }

        /** Returns the file's ConfigMap key. */
        String key() {
            return Storage.Files.flat(path);
        }
    }

    /** A writable emptyDir volume. */
    record Scratch(String path, String size) {
        String name() {
            return volume("scratch", path);
        }
    }

    /** A volume's name: {@code scratch-var-cache} for {@code /var/cache}. */
    static String volume(String prefix, String path) {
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
