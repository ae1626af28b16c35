package dev.statefulstack.internal.compose.project;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.compose.ComposeFile;
import dev.statefulstack.internal.compose.HostPorts;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.yaml.SourceText;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file {@code local.properties}: the project's name, and the host's ports. They stay the same between runs, and users can edit them. */
final class ProjectState implements HostPorts {
    static final String FILE = "local.properties";

    private static final String NAME = "name";
    private static final Pattern LAST_NAME = Pattern.compile("(?m)^name: \"?([a-z0-9_-]+)");
    private static final int MAX_PORT = 65_535;

    private final SortedMap<String, String> values = new TreeMap<>();
    private final Set<Integer> taken = new HashSet<>();
    private final SortedSet<Integer> occupied = new TreeSet<>();
    private final boolean usesAnyPort;

    /** A new port is any that the system chooses, or else the first free one from the server's own on. */
    ProjectState(OutputFolder folder, boolean usesAnyPort) throws IOException {
        this.usesAnyPort = usesAnyPort;
        Path file = folder.path().resolve(FILE);
        Properties saved = new Properties();
        try {
            saved.load(new StringReader(SourceText.decode(folder.read(FILE).orElse(new byte[0]))));
        } catch (IllegalArgumentException e) {
            throw new UnusableInputException(file + ": " + e.getMessage() + "\n  fix: write each line as KEY=VALUE");
        }
        saved.stringPropertyNames()
                .forEach(key -> values.put(key, saved.getProperty(key).strip()));
        if (!values.containsKey(NAME)) {
            values.put(NAME, defaultName(folder));
        }
        values.forEach((key, value) -> {
            String problem = problem(key, value);
            if (!problem.isEmpty()) {
                throw new UnusableInputException(file + ": " + key + "=" + value + " " + problem);
            }
        });
    }

    /**
     * Returns the name of the last run, because the volumes belong to it. The first one is random, so that a project never gets the
     * volumes of another directory, whose servers have other passwords.
     */
    private static String defaultName(OutputFolder folder) throws IOException {
        Matcher last = LAST_NAME.matcher(
                SourceText.decode(folder.read(ComposeFile.NAME).orElse(new byte[0])));
        return last.find()
                ? last.group(1)
                : "statefulstack-" + UUID.randomUUID().toString().substring(0, 8);
    }

    private String problem(String key, String value) {
        if (key.equals(NAME)) {
            return value.matches("[a-z0-9][a-z0-9_-]*")
                    ? ""
                    : "is not the name of a Compose project\n  fix: use lower-case letters, digits and dashes";
        }
        if (!key.matches("[^/]+/[^/]+/\\d+")) {
            return "is no setting\n  fix: write NAMESPACE/NAME/PORT=PORT, or delete the line";
        }
        if (!value.matches("[1-9]\\d{0,4}") || Integer.parseInt(value) > MAX_PORT) {
            return "is not a port\n  fix: write a number from 1 to 65535, or delete the line";
        }
        return taken.add(Integer.valueOf(value)) ? "" : "repeats a port\n  fix: write another one, or delete the line";
    }

    String name() {
        return Objects.requireNonNull(values.get(NAME));
    }

    @Override
    public int of(String pods, int port) {
        return Integer.parseInt(values.computeIfAbsent(pods + "/" + port, _ -> Integer.toString(free(port))));
    }

    /** Only root may listen below 1024, so 80 becomes 8080. */
    private int free(int preferred) {
        for (int port = preferred < 1024 ? preferred + 8000 : preferred; port <= MAX_PORT; port++) {
            try (ServerSocket socket =
                    new ServerSocket(usesAnyPort ? 0 : port, 1, InetAddress.ofLiteral(Forwarding.LOOPBACK))) {
                if (taken.add(socket.getLocalPort())) {
                    return socket.getLocalPort();
                }
            } catch (IOException _) {
                if (!taken.contains(port)) {
                    occupied.add(port);
                }
            }
        }
        throw new UnusableInputException(
                "no port from " + preferred + " on is free on " + Forwarding.LOOPBACK + "\n  fix: set one in " + FILE);
    }

    /** Returns the ports that this run has skipped, because another program listens on them. */
    SortedSet<Integer> occupied() {
        return occupied;
    }

    String text() {
        StringBuilder text = new StringBuilder(
                "# The Compose project's name, and NAMESPACE/NAME/PORT=PORT ON THIS HOST. After an edit, run statefulstack compose again.\n");
        values.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }
}
