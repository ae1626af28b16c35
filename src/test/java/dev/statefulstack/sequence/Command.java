package dev.statefulstack.sequence;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A command line without the script, the namespace and {@code --yes}. {@code apply db} applies a script with only that stack. */
public record Command(List<String> words) {
    public static Command parse(String line) {
        return new Command(List.of(line.strip().split(" +")));
    }

    /** Returns the stack of a pod or a Secret. */
    static String stackOf(String name) {
        return name.split("[-:]", 2)[0];
    }

    public String verb() {
        return words.getFirst();
    }

    /** Returns the stack, pod or Secret that it names; empty for none. */
    public String target() {
        return has("--rotate")
                ? values("--rotate").getFirst()
                : words.size() < 2 || words.get(1).startsWith("-") ? "" : words.get(1);
    }

    public String stack() {
        return stackOf(target());
    }

    public boolean has(String flag) {
        return words.contains(flag);
    }

    /** Whether the other command adds nothing to this one. */
    boolean includes(Command other) {
        return words.containsAll(other.words);
    }

    public List<String> values(String option) {
        return IntStream.range(1, words.size())
                .filter(i -> words.get(i - 1).equals(option))
                .boxed()
                .flatMap(i -> Stream.of(words.get(i).split(",")))
                .toList();
    }

    Command with(String flags) {
        return parse(this + " " + flags);
    }

    /** Adds the flags with which a user agrees to the steps of a plan. */
    Command approved() {
        List<String> flags = switch (verb()) {
            case "apply" -> List.of("--delete-data", "--end-rollback");
            case "replace" -> List.of("--delete-data");
            default -> List.of();
        };
        return new Command(Stream.concat(words.stream(), flags.stream().filter(flag -> !has(flag)))
                .toList());
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
