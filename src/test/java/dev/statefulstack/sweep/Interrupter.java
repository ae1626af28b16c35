package dev.statefulstack.sweep;

import dev.statefulstack.sequence.Interruption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Describes the writes of one command in a sequence, and decides which kubectl calls its interruption affects. */
public final class Interrupter {
    private static final Pattern QUESTION = Pattern.compile(
            "^(health |role$|cat |df )|statefulstack-exit-code|member list|du -sk|netstats$|_cat/|--describe|api-versions"
                    + "|detached poll|nodetool status|cluster_status|SHOW server_version|end of obstacles|compactionstats|pg_stat_progress"
                    + "|endpoint health");
    private static final Pattern RANDOM =
            Pattern.compile("(?<=-backup|-test)-" + Witness.JOB_TIME + "\\b|-[0-9a-f]{8,}\\b");
    private static final int LONGEST = 90;

    /** What happens to one call. */
    public enum Fate {
        RUNS(""),
        RUNS_WITH_SLOW_PODS(""),
        RUNS_BEFORE_THE_KILL(""),
        IS_KILLED(""),
        IS_UNAUTHORIZED("error: You must be logged in to the server (Unauthorized)"),
        IS_REJECTED("Error from server: admission webhook denied the request");

        /** What kubectl prints instead of running; empty if it does not fail. */
        public final String error;

        Fate(String error) {
            this.error = error;
        }
    }

    private final List<String> writes = new ArrayList<>();
    private final Interruption interruption;
    private final boolean beginsWithRecord;
    private String struck;

    /**
     * Creates one for a command.
     *
     * @param beginsWithRecord whether the programs that it runs in pods before any other write are all questions. Real servers have many
     *     health checks, which would otherwise take most interruptions
     */
    public Interrupter(Interruption interruption, boolean beginsWithRecord) {
        this.beginsWithRecord = beginsWithRecord;
        this.interruption = interruption;
    }

    public synchronized List<String> writes() {
        return List.copyOf(writes);
    }

    public synchronized Fate decide(List<String> arguments, String input) {
        String write = describe(new Arguments(arguments), input);
        boolean hadStruck = struck != null;
        if (!write.isEmpty() && !(beginsWithRecord && writes.isEmpty() && write.startsWith("exec "))) {
            writes.add(write);
            if (!hadStruck && interruption.strikes(writes)) {
                struck = write;
            }
        }
        if (struck == null) {
            return Fate.RUNS;
        }
        return switch (interruption.kind()) {
            case KILLED_BEFORE -> Fate.IS_KILLED;
            case KILLED_AFTER -> hadStruck ? Fate.IS_KILLED : Fate.RUNS_BEFORE_THE_KILL;
            case DISCONNECTED_AT -> Fate.IS_UNAUTHORIZED;
            case REJECTED_AT -> write.equals(struck) ? Fate.IS_REJECTED : Fate.RUNS;
            case SLOW_FROM -> Fate.RUNS_WITH_SLOW_PODS;
        };
    }

    /** Returns one line that is the same in every run; empty unless the call is a write. */
    private static String describe(Arguments call, String input) {
        // Kafka's tools are the arguments of a script.
        int tool = call.command.lastIndexOf(" bash kafka-");
        String command = call.command.substring(Math.max(0, tool));
        if (call.onlyReads()
                || call.verb.matches("wait|status|auth|config")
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
                    .orElse(keys.getFirst());
        }
        String program = tool >= 0 ? command : command.substring(Math.max(0, command.length() - LONGEST));
        String line = String.join(" ", call.verb, objects, call.option("--replicas"), program);
        return objects.matches("(lease|selfsubject).*")
                ? ""
                : RANDOM.matcher(line).replaceAll("").replaceAll("\\s+", " ").strip();
    }
}
