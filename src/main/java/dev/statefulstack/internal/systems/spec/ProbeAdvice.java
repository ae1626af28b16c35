package dev.statefulstack.internal.systems.spec;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Builds lint rules for probes that use an unsuitable endpoint or command. */
public final class ProbeAdvice {
    public static final String READINESS = "readinessProbe";
    public static final String LIVENESS = "livenessProbe";
    public static final String START_IN_PARALLEL =
            "set podManagementPolicy: Parallel; the field is immutable, so this needs a new StatefulSet";
    private static final String STARTUP = "startupProbe";

    private ProbeAdvice() {}

    /** A rule for a StatefulSet with several members whose probe matches the pattern. */
    public static SystemRule unsuitable(Rule rule, String probe, String question, String what, String fix) {
        return unsuitable(rule, server -> server.replicas() > 1, probe, question, what, fix);
    }

    /** A rule for the selected servers whose probe matches the pattern. */
    public static SystemRule unsuitable(
            Rule rule, Predicate<Server> servers, String probe, String question, String what, String fix) {
        Pattern words = Pattern.compile(question, Pattern.DOTALL);
        return new SystemRule(
                rule, server -> servers.test(server) && matches(server, probe, words) ? probe : "", what, fix);
    }

    /** A rule for servers that become ready only together, which deadlocks with {@code OrderedReady}. */
    public static SystemRule orderedStartDeadlock(Rule rule, Predicate<Server> servers, String question) {
        Pattern words = Pattern.compile(question, Pattern.DOTALL);
        return new SystemRule(
                rule,
                server -> server.replicas() < 2 || server.set().isParallel() || !servers.test(server)
                        ? ""
                        : matches(server, READINESS, words)
                                ? READINESS
                                : matches(server, STARTUP, words) ? STARTUP : "",
                "pods start one at a time, but the probe waits for a leader, whose election needs several pods",
                START_IN_PARALLEL);
    }

    public static boolean matches(Server server, String probe, Pattern words) {
        return words.matcher(server.text(probe, "httpGet", "path")).find()
                || words.matcher(server.command(probe, "exec", "command")).find();
    }
}
