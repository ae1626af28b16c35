package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.findings.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Suggests what to type for an unknown command or flag: by the terms of Helm, kubectl and similar tools, or else by spelling. */
final class UsageHints {
    /** @param words a regular expression */
    private record Term(String words, String answer) {}

    private static final List<Term> COMMANDS = List.of(
            new Term("template|render", "run SCRIPT"),
            new Term("synth|build|export|package", "generate SCRIPT --output FOLDER"),
            new Term("diff|preview", "plan --live SCRIPT"),
            new Term("validate|verify|test", "lint PATH"),
            new Term("install|upgrade|deploy|up|sync", "apply SCRIPT"),
            new Term("create|new", "init"),
            new Term("get|list|ls|ps|health", "status"),
            new Term("describe|debug|logs|events|report", "doctor"),
            new Term("exec|psql|cli|console", "shell STACK"),
            new Term("promote|failover", "switchover STACK"),
            new Term("rollout|roll", "restart STACK"),
            new Term("backup|snapshot", "backups --now"),
            new Term("rotate|certificate|password", "secrets --help"),
            new Term("proxy|forward|tunnel", "port-forward STACK"),
            new Term("convert|migrate|adopt", "import PATH"),
            new Term("graph", "diagram PATH"),
            new Term("version", "--version"));

    /** The first answer that the command accepts applies. */
    private static final List<Term> FLAGS = List.of(
            new Term("-n", "--namespace"),
            new Term("-o|--out|--output-dir|--destination", "--output"),
            new Term("-o|--output|--json", "--format"),
            new Term("--kube-context|--cluster", "--context"),
            new Term("--kube-version", "--kubernetes-version"),
            new Term("-e|--env", "--environment"),
            new Term("--auto-approve|--non-interactive", "--yes"),
            new Term("--strict", "--fail-on"),
            new Term("-v|--verbose|--debug", "--details"),
            new Term("-v|--verbose|--debug", "--infos"),
            new Term("-k", "--kustomize"));

    /** For commands and flags without a counterpart. */
    private static final List<Term> ADVICE = List.of(
            new Term("scale", "Change .replicas(n) in Java, and run statefulstack apply."),
            new Term("stop|start|hibernate", "Add or remove .stopped() in Java, and run statefulstack apply."),
            new Term("restore", "Declare a stack with .restoredFrom(source) in Java, and run statefulstack apply."),
            new Term("rollback|undo", "Revert the change in git, and run statefulstack apply."),
            new Term(
                    "uninstall|delete|destroy|down",
                    "No command uninstalls a stack: see 'Uninstall a stack' in the manual."),
            new Term("-n|--namespace", "The namespace is part of the manifests: call .namespace(name) on the stack."),
            new Term(
                    "--set|--set-string|--values",
                    "Values are Java: call the stack's options, and declare one Environment.of(name, stacks) for each variant."),
            new Term(
                    "-f|--file|--filename",
                    "Pass a script or manifests as an argument, without a flag. There are no values files."),
            new Term(
                    "-o|--output|--output-dir",
                    "To write the manifests to files, run statefulstack generate SCRIPT --output FOLDER."),
            new Term("--dry-run", "To see what apply would do, run statefulstack plan --live SCRIPT."),
            new Term("--kubeconfig", "Set the environment variable KUBECONFIG, which kubectl reads."));

    private UsageHints() {}

    /** Returns one line about an argument that the command does not know. */
    static Optional<String> of(CommandSpec command, String argument) {
        if (argument.startsWith("-")) {
            String flag = argument.split("=", 2)[0];
            Set<String> known = command.optionsMap().keySet();
            return hint(flag, answers(FLAGS, flag).filter(known::contains), known, "");
        }
        if (command.parent() != null) {
            return Optional.empty();
        }
        Stream<String> translated =
                argument.endsWith(".jsh") ? Stream.of("run " + argument) : answers(COMMANDS, argument);
        return hint(argument, translated, command.subcommands().keySet(), "statefulstack ");
    }

    private static Optional<String> hint(String word, Stream<String> translated, Set<String> known, String prefix) {
        UnaryOperator<String> question = answer -> "Did you mean: " + prefix + answer + "?";
        return translated
                .findFirst()
                .map(question)
                .or(() -> answers(ADVICE, word).findFirst())
                .or(() -> bySpelling(word, known).map(question));
    }

    private static Optional<String> bySpelling(String word, Set<String> known) {
        if (word.length() < 3) {
            return Optional.empty();
        }
        // Two swapped letters are two edits.
        return Stream.concat(
                        known.stream().filter(name -> name.startsWith(word)), Stream.of(Nearest.to(word, known, 2)))
                .filter(name -> !name.isEmpty())
                .findFirst();
    }

    private static Stream<String> answers(List<Term> terms, String word) {
        return terms.stream().filter(term -> word.matches(term.words())).map(Term::answer);
    }
}
