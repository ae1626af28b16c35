package dev.statefulstack.nodes;

import dev.statefulstack.kube.ControlPlane.Result;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The program that proves one row of {@code frameworks.md}. It prints {@code RESULT check: ok} or an error for each of its checks.
 *
 * @param row the row's first cell
 * @param application replaces {@code orders} in the declaration, so that each row has a login of its own
 * @param program a file and its arguments
 * @param limits the checks that must fail, each with a part of its error
 * @param needed a regular expression for the part of the declaration that the second run lacks; empty without such a run
 * @param refusals what that run must print
 */
record FrameworkClient(
        String row,
        String application,
        String program,
        Map<String, String> limits,
        String needed,
        List<String> refusals) {
    static final Path SCRIPTS = Path.of("src/test/resources/frameworks");
    static final String MOUNT = "/opt/scripts/";

    private static final String PACKAGE = "dev.statefulstack.servers.frameworks.";
    private static final Pattern RESULT = Pattern.compile("(?m)^RESULT ([^:]+): (.*)$");

    static FrameworkClient of(String row, String application, String program) {
        return new FrameworkClient(row, application, program, Map.of(), "", List.of());
    }

    FrameworkClient refused(String check, String error) {
        Map<String, String> all = new TreeMap<>(limits);
        all.put(check, error);
        return new FrameworkClient(row, application, program, all, needed, refusals);
    }

    /** Without the grants from this method of {@code Grant}, the program prints these errors. */
    FrameworkClient withoutGrant(String method, String... errors) {
        return without(", Grant\\." + method + "\\([^)]*\\)", errors);
    }

    FrameworkClient without(String calls, String... errors) {
        return new FrameworkClient(row, application, program, limits, calls, List.of(errors));
    }

    String file() {
        return program.split(" ", 2)[0];
    }

    Path source() {
        return file().endsWith(".java")
                ? Path.of("src/nodes/servers/frameworks", PACKAGE.replace('.', '/'), file())
                : SCRIPTS.resolve(file());
    }

    String command() {
        return switch (file().substring(file().lastIndexOf('.'))) {
            case ".py" -> "python3 " + MOUNT + program;
            case ".js" -> "node " + MOUNT + program;
            case ".sh" -> "bash " + MOUNT + program;
            default ->
                program.replaceFirst(
                        "(\\w+)/(\\w+)\\.java", "java -cp '/opt/$1/classes:/opt/$1/lib/*' " + PACKAGE + "$1.$2");
        };
    }

    /** Returns what is wrong with a run that had the whole declaration. */
    List<String> problems(Result run) {
        List<String> problems = new ArrayList<>();
        Map<String, String> missing = new TreeMap<>(limits);
        RESULT.matcher(run.out()).results().forEach(result -> {
            String error = missing.remove(result.group(1));
            if (error == null ? !result.group(2).equals("ok") : !result.group(2).contains(error)) {
                problems.add(result.group() + "; expected " + (error == null ? "ok" : error));
            }
        });
        missing.keySet().forEach(check -> problems.add("no result for " + check));
        if (run.exitCode() != 0 || !RESULT.matcher(run.out()).find()) {
            problems.add("did not finish its checks; exit code " + run.exitCode());
        }
        return problems;
    }
}
