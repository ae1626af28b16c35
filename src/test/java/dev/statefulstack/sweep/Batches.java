package dev.statefulstack.sweep;

import dev.statefulstack.internal.ops.cluster.Kube.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Simulates the shell that runs several questions in one {@code kubectl exec}. {@code AnswersTest} runs the real script. */
final class Batches {
    private static final String END_OF_PROGRAM = "statefulstack-exit-code";
    private static final Pattern ARGUMENT = Pattern.compile("\\{(\\d+)}");

    private Batches() {}

    static boolean isOne(Arguments call) {
        return call.command.startsWith("sh -c (exec ") && call.command.contains(END_OF_PROGRAM);
    }

    /**
     * Prints what the shell would. An error of kubectl itself ends the call.
     *
     * @param single answers the call that would run one program alone
     */
    static Result run(List<String> words, Function<List<String>, Result> single) {
        int shell = words.indexOf("--") + 1;
        StringBuilder out = new StringBuilder();
        for (String program : words.get(shell + 2).split("\\$\\?; ", -1)) {
            List<String> call = new ArrayList<>(words.subList(0, shell));
            ARGUMENT.matcher(program)
                    .results()
                    .forEach(word -> call.add(words.get(shell + 3 + Integer.parseInt(word.group(1)))));
            Result result = single.apply(call);
            if (result.isUnfinished() || result.isForbidden() || result.equals(SimulatedCluster.NO_CONTAINER)) {
                return result.withStdout(out.toString());
            }
            out.append(result.out() + result.err() + "\n" + END_OF_PROGRAM + " " + result.exitCode() + "\n");
        }
        return SimulatedCluster.ok(out.toString());
    }
}
