package dev.statefulstack.sweep;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.sequence.Interruption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Describes the writes of one command in a sequence, and interrupts one of them. */
final class InterruptedKubectl implements Kube {
    private static final Pattern QUESTION = Pattern.compile(
            "^(health |role$|cat |df )|statefulstack-exit-code|member list|du -sk|netstats$|_cat/|--describe|api-versions"
                    + "|detached poll|nodetool status|cluster_status|SHOW server_version|end of obstacles|compactionstats|pg_stat_progress");
    private static final Pattern RANDOM = Pattern.compile("(?<=-backup|-test)-[0-9a-z]{8}\\b|-[0-9a-f]{8,}\\b");
    private static final int LONGEST = 90;

    final List<String> writes = new ArrayList<>();

    private final SimulatedCluster cluster;
    private final Interruption interruption;
    private String struck;

    InterruptedKubectl(SimulatedCluster cluster, Interruption interruption) {
        this.cluster = cluster;
        this.interruption = interruption;
    }

    @Override
    public synchronized Result run(Duration timeout, String input, List<String> arguments) {
        String write = describe(new Arguments(arguments), input);
        if (!write.isEmpty()) {
            writes.add(write);
            if (struck == null && interruption.strikes(writes)) {
                struck = write;
                if (interruption.kind() == Interruption.Kind.KILLED_AFTER) {
                    cluster.run(timeout, input, arguments);
                }
            }
        }
        if (struck == null) {
            return cluster.run(timeout, input, arguments);
        }
        return switch (interruption.kind()) {
            case KILLED_BEFORE, KILLED_AFTER -> throw new FaultyKubectl.Killed();
            case DISCONNECTED_AT -> SimulatedCluster.error("error: You must be logged in to the server (Unauthorized)");
            case REJECTED_AT ->
                write.equals(struck)
                        ? SimulatedCluster.error("Error from server: admission webhook denied the request")
                        : cluster.run(timeout, input, arguments);
            case SLOW_FROM -> {
                cluster.servers.startsSlowly = true;
                yield cluster.run(timeout, input, arguments);
            }
        };
    }

    /** Returns one line that is the same in every run; empty unless the call is a write. */
    private static String describe(Arguments call, String input) {
        // Kafka's tools are the arguments of a script.
        int tool = call.command.lastIndexOf(" bash kafka-");
        String command = call.command.substring(Math.max(0, tool));
        if (call.onlyReads()
                || call.verb.matches("wait|status|auth")
                || QUESTION.matcher(command).find()
                || HealthyAnswers.to(call.command) != null) {
            return "";
        }
        String objects = String.join(
                " ", call.words.stream().filter(word -> !word.contains("=")).toList());
        if (call.option("-f").equals("-")) {
            List<String> keys = Store.parse(input).stream().map(Store::key).toList();
            objects = keys.stream()
                    .filter(key -> key.startsWith("statefulset/"))
                    .findFirst()
                    .orElse(keys.get(0));
        }
        String program = tool >= 0 ? command : command.substring(Math.max(0, command.length() - LONGEST));
        String line = String.join(" ", call.verb, objects, call.option("--replicas"), program);
        return objects.matches("(lease|selfsubject).*")
                ? ""
                : RANDOM.matcher(line).replaceAll("").replaceAll("\\s+", " ").strip();
    }
}
