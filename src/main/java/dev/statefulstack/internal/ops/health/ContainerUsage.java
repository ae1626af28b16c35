package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import java.util.List;
import java.util.stream.Collectors;

/** Reads a server's memory and connections from the kernel. That starts no JVM, and works while the server refuses connections. */
public final class ContainerUsage {
    /** The memory that the kernel cannot reclaim, in cgroup v2 and v1. */
    private static final String MEMORY =
            "grep -shE '^(anon|rss|shmem) ' /sys/fs/cgroup/memory.stat /sys/fs/cgroup/memory/memory.stat; ";

    private ContainerUsage() {}

    /** Returns the check of a server that may fill its container, and whose connections are counted elsewhere or do not matter. */
    public static UsageCheck of(Workload set) {
        return new UsageCheck(
                question(set, "", ""),
                answer -> List.of(memory(answer, Server.of(set).memoryLimit())));
    }

    /** The same with the connections, of which the server admits this number. */
    public static UsageCheck of(Workload set, String ports, long connections) {
        return new UsageCheck(
                question(set, ports, ""),
                answer -> List.of(memory(answer, Server.of(set).memoryLimit()), connections(answer, connections)));
    }

    /**
     * Returns the command.
     *
     * @param ports a regular expression for the names of the ports whose connections count
     * @param first more shell commands, each with its semicolon
     */
    public static HealthCheck question(Workload set, String ports, String first) {
        Server server = Server.of(set);
        String numbers = Nodes.maps(server.container(), "ports").stream()
                .filter(port -> Nodes.text(port, "name").matches(ports))
                .map(port -> "%04X".formatted(UsageCheck.sum(Nodes.text(port, "containerPort"), "^")))
                .collect(Collectors.joining("|"));
        return HealthCheck.of(
                server.text("name"),
                // A row has the local address, the remote one, and the state, in which 01 is ESTABLISHED.
                List.of(
                        "sh",
                        "-c",
                        first
                                + MEMORY
                                + "echo connections $(grep -shE ':(%s) [0-9A-F:]+ 01 ' /proc/net/tcp /proc/net/tcp6 | wc -l)"
                                        .formatted(numbers)),
                "(?m)^connections \\d+$",
                answer -> List.of());
    }

    /** Returns the memory in an answer. Its limit is unknown if the container runtime shows no cgroup. */
    public static Usage memory(String answer, long limit) {
        long used = UsageCheck.sum(answer, "^(anon|rss|shmem) ");
        return new Usage(Usage.Resource.MEMORY, used, used == 0 ? 0 : limit, Usage.MORE_MEMORY);
    }

    /** Returns the connections in an answer. A limit that is not positive means none. */
    public static Usage connections(String answer, long limit) {
        return new Usage(
                Usage.Resource.CONNECTIONS,
                UsageCheck.sum(answer, "^connections "),
                limit > 0 ? limit : Usage.NO_LIMIT,
                Usage.MORE_MEMORY + ", unless .config sets it");
    }
}
