package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ParallelCalls;
import dev.statefulstack.internal.ops.health.Denial;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.values.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reports the requests of logins that the servers have denied recently. A denial may be intended, so each is an info. */
public final class Denials {
    private static final int MAX_LOG_LINES = 20_000;
    private static final int MAX_LOG_BYTES = 20_000_000;
    private static final int MAX_PER_LOGIN = 20;

    private record Source(LiveStack stack, LiveStack.Member member, DenialCheck check) {
        List<String> arguments() {
            boolean isLog = check.program().isEmpty();
            List<String> words =
                    new ArrayList<>(stack.namespace().isEmpty() ? List.of() : List.of("-n", stack.namespace()));
            words.addAll(List.of(isLog ? "logs" : "exec", member.name(), "-c", member.container()));
            words.addAll(
                    isLog
                            ? List.of(
                                    "--since=" + Denial.RECENT_SECONDS + "s",
                                    "--tail=" + MAX_LOG_LINES,
                                    "--limit-bytes=" + MAX_LOG_BYTES)
                            : List.of("--"));
            words.addAll(check.program());
            return words;
        }
    }

    private Denials() {}

    /**
     * Asks all ready members, and returns the lines to print.
     *
     * @param problems receives a line for each member that cannot be read
     */
    public static List<String> diagnose(Kube kube, Duration timeout, List<LiveStack> stacks, List<String> problems) {
        List<Source> sources = stacks.stream().flatMap(Denials::sources).toList();
        List<Kube.Result> results = ParallelCalls.map(sources, source -> kube.run(timeout, "", source.arguments()));
        Map<String, Map<String, String>> fixesByLogin = new TreeMap<>();
        for (int i = 0; i < sources.size(); i++) {
            Source source = sources.get(i);
            Kube.Result result = results.get(i);
            if (!result.isSuccess()) {
                // Standard output can have whole keys.
                problems.add("the denied requests of " + source.member().name() + ": "
                        + result.err().lines().findFirst().orElse("no answer"));
            }
            source.check().read(result.out()).stream()
                    .filter(Denials::isOfLogin)
                    .forEach(denial -> fixesByLogin
                            .computeIfAbsent(source.stack().name() + ": " + denial.login(), first -> new TreeMap<>())
                            .put(denial.request(), denial.fix()));
        }
        List<String> lines = new ArrayList<>();
        fixesByLogin.forEach((login, fixes) -> {
            fixes.entrySet().stream()
                    .limit(MAX_PER_LOGIN)
                    .forEach(each -> lines.addAll(List.of(
                            "info [client-denied] " + login + " was not allowed to " + each.getKey(),
                            "  fix:   " + each.getValue())));
            if (fixes.size() > MAX_PER_LOGIN) {
                lines.add("  and " + (fixes.size() - MAX_PER_LOGIN) + " more");
            }
        });
        return lines.stream().map(Printable::line).toList();
    }

    private static Stream<Source> sources(LiveStack stack) {
        StackOps system = stack.ops();
        return system == null
                ? Stream.empty()
                : stack.members().stream()
                        .filter(LiveStack.Member::isReady)
                        .flatMap(member -> Stream.ofNullable(system.denials(member.asStarted()))
                                .map(check -> new Source(stack, member, check)));
    }

    /** Exporters try commands that they do not need. */
    private static boolean isOfLogin(Denial denial) {
        return Names.isServiceName(denial.login()) && !denial.login().equals(Security.MONITORING_USER);
    }
}
