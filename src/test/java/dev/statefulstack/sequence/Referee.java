package dev.statefulstack.sequence;

import dev.statefulstack.sequence.Installation.Result;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the commands of one sequence, and checks the invariants after each. */
final class Referee {
    /** The first violation of each invariant, in the order of their occurrence. */
    final Map<Invariant, String> violations = new LinkedHashMap<>();

    final StringBuilder transcript = new StringBuilder();

    private final Installation installation;

    /** The commands that have stopped halfway and not succeeded since, by stack. */
    private final Map<String, Set<String>> stopped = new HashMap<>();

    /** The UID of the PVC that {@code replace} must not keep, by pod. */
    private final Map<String, String> condemned = new HashMap<>();

    Referee(Installation installation) {
        this.installation = installation;
    }

    void report(Invariant invariant, String what) {
        if (violations.putIfAbsent(invariant, what) == null) {
            transcript.append("!!! " + invariant + ": " + what + "\n");
        }
    }

    private void expectNone(Invariant invariant, String when, List<String> found) {
        if (!found.isEmpty()) {
            report(invariant, when + ": " + String.join("; ", found));
        }
    }

    void suffer(Event.Incident incident) {
        transcript.append("\n# " + incident + "\n");
        installation.suffer(incident);
        if (incident.kind() == Event.Incident.Kind.DISK_IS_LOST
                || incident.kind() == Event.Incident.Kind.DATA_IS_CORRUPT) {
            condemned.put(incident.target(), state(incident.stack()).volume(incident.target()));
        }
        installation.harm().forEach(this::report);
    }

    Result run(Command command, List<Declaration> script, Interruption interruption) {
        List<StackState> stacks =
                script.stream().map(stack -> state(stack.name())).toList();
        boolean wasCalm = stacks.stream()
                .allMatch(
                        stack -> stoppedOn(stack).isEmpty() && stack.problems().isEmpty());
        Map<StackState, List<String>> before =
                stacks.stream().collect(Collectors.toMap(stack -> stack, StackState::fingerprint));
        if (command.verb().equals("replace") && wasCalm && !command.has("--finish")) {
            condemned.put(command.target(), stacks.getFirst().volume(command.target()));
        }
        Result result = execute(command, script, interruption);
        installation.harm().forEach(this::report);
        expectNone(
                Invariant.DELETES_AS_PLANNED,
                "no plan lists",
                result.deleted().stream()
                        .filter(name -> !Pattern.compile("(?i)delete .*\\b" + name + "\\b")
                                .matcher(transcript)
                                .find())
                        .toList());
        if (result.isSuccess()) {
            script.forEach(stack -> checkSuccess(command, stack));
            return result;
        }
        if (wasCalm
                && !interruption.strikes(result.writes())
                && !(script.stream().anyMatch(Declaration::hasBadTemplate)
                        && result.message().contains("was OOM-killed"))) {

            checkStop(command, result, script);
        }
        stacks.stream()
                .filter(stack -> !result.writes().isEmpty()
                        && (stacks.size() == 1 || !stack.fingerprint().equals(before.get(stack))))
                .forEach(stack -> stoppedOn(stack).add(command.verb()));
        return result;
    }

    /** Runs {@code status}, which must report what is unhealthy or unfinished. */
    Result status(List<Declaration> script) {
        Result result = execute(Command.parse("status"), script, Interruption.NONE);
        expectNone(
                Invariant.STATUS_IS_TRUE,
                "status advises deleting the PVC of",
                installation.objects("pod").stream()
                        .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                        .map(pod -> pod.at("/metadata/name").asString())
                        .filter(pod -> result.output().contains("delete pvc data-" + pod + "\n"))
                        .toList());
        for (Declaration stack : result.isSuccess() ? script : List.<Declaration>of()) {
            expectNone(
                    Invariant.STATUS_IS_TRUE,
                    "status reports nothing",
                    state(stack.name()).problems());
            expectNone(
                    Invariant.NOTHING_LEFT,
                    "status reports nothing",
                    state(stack.name()).leftovers());
        }
        return result;
    }

    private Result execute(Command command, List<Declaration> script, Interruption interruption) {
        Result result = installation.run(command, script, interruption);
        transcript.append("\n$ " + new Event.Run(command, interruption) + "  # " + script + "\n" + result.output()
                + result.message() + "\n(exit code " + result.exitCode() + " after "
                + result.writes().size() + " writes)\n");
        return result;
    }

    private void checkSuccess(Command command, Declaration declared) {
        StackState stack = state(declared.name());
        stoppedOn(stack).remove(command.verb());
        if (stoppedOn(stack).isEmpty()) {
            expectNone(Invariant.NOTHING_LEFT, command.verb() + " has succeeded", stack.leftovers());
        }
        if (command.verb().equals("apply")) {
            expectNone(
                    Invariant.SUCCESS_IS_TRUE,
                    "apply has succeeded",
                    stack.differences(declared).stream()
                            .filter(each -> !isReportedOldVolume(each))
                            .toList());
        } else if (command.verb().equals("replace")
                && !command.has("--finish")
                && stack.volume(command.target()).equals(condemned.remove(command.target()))) {
            report(Invariant.SUCCESS_IS_TRUE, "replace has succeeded, but " + command.target() + " has the same PVC");
        }
    }

    /** A new member may find the PVC of a removed one. No plan deletes that, so {@code apply} warns about its class instead. */
    private boolean isReportedOldVolume(String difference) {
        String claim = difference.replaceFirst("PersistentVolumeClaim (\\S+) differs from its template", "the PVC $1");
        return transcript.indexOf(claim + " belongs to no member") >= 0
                && transcript.lastIndexOf(claim + " has the StorageClass") > transcript.lastIndexOf("\n$ ");
    }

    /** Checks a command that has stopped although nothing was wrong with its stacks. */
    private void checkStop(Command command, Result result, List<Declaration> script) {
        String message = result.message().lines().findFirst().orElse("");
        List<Refusal.Request> requests = script.stream()
                .map(each -> new Refusal.Request(command, each, state(each.name())))
                .toList();
        boolean hasPaused = result.exitCode() == Result.PAUSED && message.contains("paused before");
        // The step before a pause may have added a member, which is still starting.
        if (hasPaused
                && requests.stream().anyMatch(each -> !each.stack().problems().isEmpty())) {
            suffer(new Event.Incident(Event.Incident.Kind.TIME_PASSES, ""));
        }
        for (Refusal.Request request : requests) {
            expectNone(Invariant.FINISHES, message, request.stack().problems());
            expectNone(
                    Invariant.FINISHES,
                    message,
                    hasPaused ? List.of() : request.stack().leftovers());
        }
        boolean isExpected = hasPaused
                ? Advice.in(message, command, false)
                        .filter(next -> !command.includes(next.command()))
                        .isPresent()
                : Refusal.isExpected(result, requests);
        if (!isExpected) {
            report(Invariant.FINISHES, command.verb() + " has stopped without a reason: " + message);
        }
    }

    private Set<String> stoppedOn(StackState stack) {
        return stopped.computeIfAbsent(stack.name(), name -> new HashSet<>());
    }

    StackState state(String stack) {
        return new StackState(installation, stack);
    }
}
