package dev.statefulstack.internal.model;

import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps members with empty volumes from forming a new cluster while a member has data. The script {@code templates/gate/gate.sh} runs
 * before the server; this record holds its system-specific parts.
 *
 * <ul>
 *   <li>A member with data starts at once.
 *   <li>An empty member starts when all members have answered that they are empty, or when a majority has data.
 *   <li>Otherwise it waits until all members have answered. Then fewer than a majority of the empty ones start at a time.
 * </ul>
 *
 * <p>The server's command gets two variables. {@code BOOTSTRAP_GATE} is {@code data}, {@code bootstrap}, {@code join}, or {@code override}
 * after a person has skipped the wait. With {@code join}, {@code BOOTSTRAP_GATE_PEER} is the host of a member with data.
 *
 * <p>With {@code OrderedReady}, {@code templates/gate/ordered.sh} decides instead, and the probes must accept {@link #orderedMarker}.
 *
 * <p>The image needs bash, {@code timeout}, and one of perl, python3, Java 18 or newer, and BusyBox.
 *
 * @param hasData a bash command that succeeds if the server has run on this volume; {@code $volume} is the mount path of the first PVC
 * @param serverPort the name of a port that peers can reach, and that is open while the server runs, also without a quorum
 * @param hasJoined bash commands that succeed once this member has joined the cluster and caught up. They run every two seconds in one
 *     shell, so variables keep their values, and may call {@code is_open HOST PORT}
 * @param votes whether members elect a leader. If not, one member with data lets all empty ones start
 * @param recover bash commands that run before the server of an empty member while only a minority has data; empty for none. They get the
 *     server's command in {@code "$@"}, and the hosts of the members with data and of all witnesses in {@code holders}
 * @param orderedFunctions bash functions that replace those at the top of {@code ordered.sh}; empty for none
 */
public record BootstrapGate(
        String hasData, String serverPort, String hasJoined, boolean votes, String recover, String orderedFunctions) {
    /** Where an empty member answers its peers. No supported server uses it, and it is below the ephemeral ports. */
    public static final Port PORT = new Port("bootstrap-gate", 24680, Port.Role.PEER, "tcp");

    /** The directory on the volume that exists until the member has joined. A file {@code start} in it skips the wait. */
    public static final String MARKER = "bootstrap-gate";

    /** The key in the gate's ConfigMap that describes the system and its members. */
    public static final String SYSTEM_FILE = "system.sh";

    private static final String DIRECTORY = "/etc/statefulstack/gate";

    /** Where a member finds the gate's script. */
    public static final String SCRIPT = DIRECTORY + "/gate.sh";

    /** The prefix of the server's command. */
    public static final List<String> COMMAND = List.of("bash", SCRIPT);

    /** What every gate logs if no member has data, but {@link BackupPaths#ONLY_JOINS} exists. */
    public static final String ALL_EMPTY =
            "this volume is empty, and so are all others; waiting for a restore. Delete this pod, so that it"
                    + " reads the backup store again";

    private static final int STARTUP_PERIOD = 5;

    /** For a system whose empty members only have to start in order to recover. */
    public BootstrapGate(String hasData, String serverPort, String hasJoined, boolean votes) {
        this(hasData, serverPort, hasJoined, votes, "");
    }

    /** For a system whose pods start in parallel. */
    public BootstrapGate(String hasData, String serverPort, String hasJoined, boolean votes, String recover) {
        this(hasData, serverPort, hasJoined, votes, recover, "");
    }

    /**
     * Returns the file that lets a probe for {@code OrderedReady} pass while the gate holds the member back.
     *
     * @param isReadiness if true, only until the later pods of the StatefulSet exist
     */
    public static String orderedMarker(String volume, boolean isReadiness) {
        return volume + "/" + MARKER + (isReadiness ? "/ready" : "/waiting");
    }

    /** Puts the gate in front of every group that has a PVC. Each must name its whole command: the image's entrypoint is replaced. */
    public StackModel applyTo(StackModel model) {
        return applyTo(model, group -> false);
    }

    /**
     * Like {@link #applyTo(StackModel)}, for a system in which some groups hold data but cannot form a cluster.
     *
     * @param isWitness true for these groups. They never wait, but no cluster is bootstrapped until they have answered that they are empty
     */
    public StackModel applyTo(StackModel model, Predicate<Group> isWitness) {
        List<Group> gated = new ArrayList<>();
        List<Group> groups = new ArrayList<>();
        String configMap = model.labels().stack() + "-gate";
        for (Group group : model.groups()) {
            boolean hasVolume = !group.storage().claims().isEmpty();
            if (hasVolume) {
                gated.add(group);
            }
            groups.add(hasVolume ? gate(group, configMap, isWitness.test(group)) : group);
        }
        Map<String, String> files = new TreeMap<>();
        files.put("gate.sh", script());
        files.put(SYSTEM_FILE, system(gated, isWitness, new Dns(model.target())));
        // In place, so that scaling restarts no pod.
        return model.withGroups(groups)
                .withConfig(new ConfigData(configMap, files).inPlace())
                .withMemberPort(PORT, gated);
    }

    /** Returns the text of {@link #SCRIPT} for an image with bash. */
    public static String script() {
        return Template.load("gate/gate.sh").fill("only-joins", BackupPaths.ONLY_JOINS, "all-empty", ALL_EMPTY);
    }

    private String system(List<Group> gated, Predicate<Group> isWitness, Dns dns) {
        Group first = gated.getFirst();
        StringBuilder text = new StringBuilder("volume=")
                .append(first.storage().claims().getFirst().mountPath());
        for (Port port : first.ports()) {
            if (port.name().equals(serverPort)) {
                text.append(" server_port=").append(port.number());
            }
        }
        text.append(" votes=").append(votes).append("\ngroups=(\n");
        for (Group group : gated) {
            Identity identity = group.identity();
            text.append(isWitness.test(group) ? "  'witness " : "  'member ")
                    .append(identity.group() + " " + identity.firstOrdinal() + " " + identity.replicas())
                    .append(" ." + dns.service(identity.headless()) + "'\n");
        }
        return text + ")\n" + function("has_data", hasData) + function("has_joined", hasJoined)
                + (recover.isEmpty() ? "" : function("recover", recover))
                + (first.lifecycle().start() == Lifecycle.Start.ORDERED
                        ? Template.load("gate/ordered.sh").fill() + orderedFunctions
                        : "");
    }

    /** The pods of a StatefulSet, read back from the groups in a gate's {@link #SYSTEM_FILE}; none if it does not list it. */
    public static List<String> podsIn(String script, String statefulSet) {
        Matcher group = Pattern.compile("'(?:member|witness) " + Pattern.quote(statefulSet) + " (\\d{1,9}) (\\d{1,4}) ")
                .matcher(script);
        List<String> pods = new ArrayList<>();
        if (group.find()) {
            for (int i = 0; i < Integer.parseInt(group.group(2)); i++) {
                pods.add(statefulSet + "-" + (Integer.parseInt(group.group(1)) + i));
            }
        }
        return pods;
    }

    private static String function(String name, String body) {
        return name + "() {\n  " + body.strip().replace("\n", "\n  ") + "\n}\n";
    }

    private static Group gate(Group group, String configMap, boolean isWitness) {
        Group gated = behind(COMMAND, configMap, group);
        return isWitness ? gated : gated.withLifecycle(withLongStartup(group.lifecycle()));
    }

    /** Returns the group with a gate's command before that of the server, and with the ConfigMap that has {@link #SCRIPT}. */
    public static Group behind(List<String> command, String configMap, Group group) {
        Container server = group.container();
        Storage.Files files = new Storage.Files(MARKER, DIRECTORY, Storage.Files.Source.CONFIG_MAP, configMap);
        return new Group(
                group.kind(),
                group.identity(),
                group.ports(),
                new Container(
                        server.name(),
                        server.image(),
                        new Container.Command(
                                Lists.concat(command, server.command().program()),
                                server.command().arguments()),
                        server.env(),
                        server.resources(),
                        server.security()),
                group.storage().with(new Storage(List.of(), List.of(), List.of(files))),
                group.lifecycle(),
                group.zone(),
                group.labels(),
                group.wave());
    }

    /** Keeps the probes from restarting a member that waits. */
    private static Lifecycle withLongStartup(Lifecycle lifecycle) {
        Lifecycle.Probes probes = lifecycle.probes();
        Probe startup = probes.startup();
        if (startup == null && probes.liveness() != null) {
            startup = probes.liveness().every(STARTUP_PERIOD);
        }
        if (startup != null) {
            startup = Lifecycle.patient(startup);
        }
        return new Lifecycle(
                lifecycle.start(),
                lifecycle.initContainers(),
                new Lifecycle.Probes(startup, probes.readiness(), probes.liveness()),
                lifecycle.stop(),
                lifecycle.minReady());
    }
}
