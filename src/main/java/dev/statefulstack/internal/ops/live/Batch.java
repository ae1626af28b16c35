package dev.statefulstack.internal.ops.live;

import dev.statefulstack.internal.ops.cluster.Kube;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Several programs in one {@code kubectl exec}, which costs more than most health checks do. They run one after the other. */
record Batch(List<List<String>> programs) {
    private static final String MARK = "statefulstack-exit-code";
    private static final Pattern END = Pattern.compile("\n" + MARK + " (\\d{1,3})\n");

    /** Returns the command for the container. The programs' words stay arguments, so the shell never parses them. */
    List<String> command() {
        StringJoiner script = new StringJoiner("; ");
        List<String> words = new ArrayList<>();
        for (List<String> program : programs) {
            StringJoiner call = new StringJoiner(" ", "(exec ", ") 2>&1");
            for (String word : program) {
                words.add(word);
                call.add("\"${" + words.size() + "}\"");
            }
            script.add(call.toString()).add("printf '\\n" + MARK + " %d\\n' $?");
        }
        words.addAll(0, List.of("sh", "-c", script.toString(), "sh"));
        return words;
    }

    /** Returns a result for each program. One that did not finish has the error of the whole call, and no output. */
    List<Kube.Result> results(Kube.Result whole) {
        List<Kube.Result> results = new ArrayList<>();
        Matcher end = END.matcher(whole.out());
        for (int from = 0; results.size() < programs.size() && end.find(); from = end.end()) {
            int exitCode = Integer.parseInt(end.group(1));
            String out = whole.out().substring(from, end.start());
            results.add(new Kube.Result(
                    exitCode, out, exitCode == 0 ? "" : "\ncommand terminated with exit code " + exitCode));
        }
        while (results.size() < programs.size()) {
            results.add(whole.isSuccess() ? Kube.Result.unfinished("its output was cut off") : whole.withStdout(""));
        }
        return results;
    }
}
