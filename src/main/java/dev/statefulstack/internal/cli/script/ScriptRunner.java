package dev.statefulstack.internal.cli.script;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.generate.Contribution;
import dev.statefulstack.internal.generate.JoinedEnvironment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.StackGroup;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates a jshell script and writes the manifests of all the stacks that it emits. */
public final class ScriptRunner {
    /** The documents were written. */
    public static final int GOOD = 0;

    /** The script or its stacks have errors, or it emits no stack. */
    public static final int WRONG = 1;

    private final PrintStream out;
    private final PrintStream err;
    private final ScriptCache cache;

    /** Without a cache. See {@link #ScriptRunner(PrintStream, PrintStream, ScriptCache)}. */
    public ScriptRunner(PrintStream out, PrintStream err) {
        this(out, err, ScriptCache.none());
    }

    /**
     * @param out receives only the YAML documents; must encode UTF-8
     * @param err receives findings, errors and the script's own output
     * @param cache the cache of compiled scripts
     */
    public ScriptRunner(PrintStream out, PrintStream err, ScriptCache cache) {
        this.out = out;
        this.err = err;
        this.cache = cache;
    }

    /**
     * Runs a script in this JVM. The documents are written only after it has finished without errors.
     *
     * <p>While it runs, {@code System.out} is {@code err}, so only one script can run at a time; others wait.
     *
     * @param file as the user typed it, which is how errors name it
     * @return the exit code
     */
    public int run(String file) {
        try {
            StackGroup emitted = stacks(file);
            List<Finding> remarks = new ArrayList<>(emitted.remarks());
            remarks.addAll(emitted.references());
            for (Finding remark : remarks) {
                // Errors are reported by the exception below.
                if (remark.severity() != Severity.ERROR) {
                    err.println(Printable.text(String.valueOf(remark)));
                }
            }
            out.print(yaml(emitted));
            if (out.checkError()) {
                throw UserError.wrong(file + ": the documents cannot be written to standard output");
            }
            return GOOD;
        } catch (UserError e) {
            err.println(Printable.text(String.valueOf(e.getMessage())));
            return e.exitCode();
        } finally {
            err.flush();
        }
    }

    /**
     * Runs a script in this JVM, and returns its stacks without writing them. See {@link #run}.
     *
     * @return at least one stack; stacks with errors are included
     * @throws UserError if there is no such script, a statement fails, or it emits nothing
     */
    public StackGroup stacks(String file) throws UserError {
        List<String> problems = new ArrayList<>();
        List<JoinedEnvironment> environments =
                JoinedEnvironment.of(stacks(file, new ScriptPlace("", file)).contributions(), problems::add);
        if (!problems.isEmpty()) {
            throw UserError.wrong(String.join("\n\n", problems));
        }
        StackGroup group = new StackGroup();
        for (JoinedEnvironment environment : environments) {
            StackGroup built = environment.built();
            if (built == null) {
                environment
                        .stacks()
                        .forEach(each -> group.add(each.stack(), each.from().line()));
            } else {
                group.addAll(built);
            }
        }
        return group;
    }

    /**
     * What a script has emitted.
     *
     * @param environments the names that the script gave its environments; empty for an unnamed one
     */
    public record Emitted(List<Contribution> contributions, Set<String> environments) {}

    /**
     * Where a script is in its project.
     *
     * @param directory the name of its environment; empty outside any
     * @param source its name in the generated files
     */
    public record ScriptPlace(String directory, String source) {}

    /** Like {@link #stacks(String)}, for a script of a project, whose stacks may need those of other scripts. */
    public Emitted stacks(String file, ScriptPlace place) throws UserError {
        Script script = Script.read(file);
        if (file.endsWith(".yaml") || file.endsWith(".yml")) {
            throw UserError.unreadable(file + ": this is a YAML file, but run takes a jshell script" + "\n  fix: lint "
                    + file + " checks manifests, and import " + file + " converts them to a script");
        }
        // ExitCalls cannot detect every exit, such as one inside a library.
        String ended = script.file() + ": the JVM exited while the script was running; nothing was written";
        return UserCode.run(err, ended, new UserCode.Action<Emitted, UserError>() {
            @Override
            public Emitted run() throws UserError {
                return evaluate(script, place);
            }
        });
    }

    private Emitted evaluate(Script script, ScriptPlace place) throws UserError {
        ScriptCache.Entry entry = cache.entry(script);
        Recording known = entry == null ? null : entry.find();
        return known == null ? compile(script, entry, place) : replay(script, known, entry, place);
    }

    private Emitted compile(Script script, ScriptCache.@Nullable Entry entry, ScriptPlace place) throws UserError {
        Recording recording = new Recording();
        Emissions emissions;
        try (ScriptSession session =
                new ScriptSession(script, err::println, new LiveExecution(script, recording), recording)) {
            emissions = run(session, place);
        }
        if (entry != null) {
            entry.keep(recording);
        }
        return stacks(script, emissions);
    }

    private Emitted replay(Script script, Recording known, ScriptCache.@Nullable Entry entry, ScriptPlace place)
            throws UserError {
        try {
            return stacks(script, run(new Replay(script, known, err), place));
        } catch (UserError e) {
            // Usually the script is at fault, but a bad recording must not make it fail forever.
            if (entry != null) {
                entry.forget();
            }
            throw e;
        }
    }

    private static String yaml(StackGroup emitted) throws UserError {
        try {
            return emitted.manifests().yaml();
        } catch (InvalidStackException e) {
            throw UserError.wrong(String.valueOf(e.getMessage()));
        }
    }

    private static Emissions run(Evaluation evaluation, ScriptPlace place) throws UserError {
        Emissions emissions = new Emissions(evaluation, place);
        Receiver before = Objects.requireNonNull(Receiver.CURRENT.getAndSet(emissions));
        try {
            evaluation.run();
        } finally {
            Receiver.CURRENT.set(before);
        }
        return emissions;
    }

    private static Emitted stacks(Script script, Emissions emissions) throws UserError {
        if (!emissions.hasStacks()) {
            throw UserError.wrong(script.file() + ": the script emits no stack, so there is nothing to write"
                    + (ScriptNames.in(script.text()).used().contains("main")
                            ? "\n  why: void main() is called only if it is outside a class, and the script has no top-level statements"
                                    + "\n  fix: call emit(...) in such a main method, or call your method at the end of the script"
                            : "\n  fix: emit(StatefulStack.kafka(\"kafka\").namespace(\"production\"));"));
        }
        return emissions.emitted();
    }
}
