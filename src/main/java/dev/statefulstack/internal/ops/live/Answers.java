package dev.statefulstack.internal.ops.live;

import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ParallelCalls;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.text.redact.Excerpt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs read-only commands in pods, each only once. Create a new one to see a later state. */
public final class Answers {
    private static final int MAX_LENGTH = 200;

    /** A command for a member. */
    public record Query(LiveStack.Member member, HealthCheck check) {
        private List<String> arguments() {
            return exec(check.program());
        }

        private List<String> exec(List<String> program) {
            List<String> words = new ArrayList<>(List.of("exec", member.name(), "-c", check.container(), "--"));
            words.addAll(program);
            return Kube.in(member.set().namespace(), words);
        }

        public boolean isSameCommand(Query other) {
            return arguments().equals(other.arguments());
        }
    }

    /** What a command has printed. */
    public record Answer(Query query, Kube.Result result) {
        public String text() {
            return result.out() + result.err();
        }

        /** kubectl's own errors quote the command, in which the pattern of an answer may occur. */
        public boolean isGiven() {
            return !result.isUnfinished()
                    && !result.isForbidden()
                    && query.check().isAnsweredBy(text());
        }

        /** Returns why there is no answer, in one line without secrets. */
        public String failure() {
            // A client may log its retries as JSON before it prints the error.
            String error = text().replaceAll("(?m)^(\\{\"level\".*|command terminated with exit code \\d+)$", "");
            return query.member().name() + " does not answer: "
                    + Excerpt.of(error.isBlank() ? result.problem() : error, MAX_LENGTH);
        }
    }

    private final Kube kube;
    private final Duration timeout;
    private final Map<List<String>, Kube.Result> results = new ConcurrentHashMap<>();

    /** The timeout is for each call of kubectl. */
    public Answers(Kube kube, Duration timeout) {
        this.kube = kube;
        this.timeout = timeout;
    }

    /**
     * Runs those commands that have not run yet, in all pods at once. The commands of a container share one call, in the given order
     * but with a slow one last. One that hangs leaves those after it without an answer.
     */
    public void fetch(List<Query> queries) {
        fetch(queries, List.of());
    }

    /** The same while other calls of kubectl run. The slow commands start first, because they decide when all have answered. */
    public void fetch(List<Query> queries, List<Runnable> others) {
        List<Runnable> slow = new ArrayList<>();
        List<Runnable> quick = new ArrayList<>(others);
        for (List<Query> call : calls(queries)) {
            (isSlow(call) ? slow : quick).add(() -> together(call));
        }
        ParallelCalls.run(slow, quick);
    }

    /** A second slow command of a container gets a call of its own. */
    private List<List<Query>> calls(List<Query> queries) {
        Set<List<String>> known = new HashSet<>(results.keySet());
        Map<List<String>, List<Query>> calls = new LinkedHashMap<>();
        for (Query query : queries.stream()
                .sorted(Comparator.comparing(each -> each.check().isSlow()))
                .toList()) {
            if (known.add(query.arguments())) {
                List<String> container = query.exec(List.of());
                Groups.add(
                        calls, isSlow(calls.getOrDefault(container, List.of())) ? query.arguments() : container, query);
            }
        }
        return List.copyOf(calls.values());
    }

    private static boolean isSlow(List<Query> call) {
        return call.stream().anyMatch(query -> query.check().isSlow());
    }

    private void together(List<Query> queries) {
        if (queries.size() > 1) {
            Batch batch = new Batch(
                    queries.stream().map(query -> query.check().program()).toList());
            Kube.Result whole =
                    kube.runKeepingOutput(timeout, "", queries.getFirst().exec(batch.command()));
            // Some images have no shell, such as etcd's.
            if (!HealthCheck.isMissingTool(whole.err())) {
                Iterator<Kube.Result> each = batch.results(whole).iterator();
                queries.forEach(query -> results.put(query.arguments(), each.next()));
                return;
            }
        }
        ParallelCalls.map(queries, this::to);
    }

    public Answer to(Query query) {
        // Not computeIfAbsent, which would block the calls of other threads.
        Kube.Result result = results.get(query.arguments());
        if (result == null) {
            result = kube.run(timeout, "", query.arguments());
            results.put(query.arguments(), result);
        }
        return new Answer(query, result);
    }
}
