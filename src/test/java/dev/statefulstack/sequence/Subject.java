package dev.statefulstack.sequence;

import dev.statefulstack.nodes.TestedSystem;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A stack that sequences operate, and the options that they edit.
 *
 * @param commands those that work on it besides {@code apply}, {@code restart} and {@code replace}
 */
public record Subject(
        String name, List<Setting> settings, List<String> commands, Function<Declaration, AnyStack> stack) {
    /**
     * One option.
     *
     * @param writes roughly how many writes its change takes, so that interruptions spread over the whole procedure
     * @param values the default first
     */
    public record Setting(String name, int writes, List<String> values) {}

    private static final Setting MEMORY = setting("memory", 11, "4Gi", "6Gi");
    private static final Setting SIZE = setting("size", 20, "50Gi", "90Gi");
    private static final Setting CLASS = setting("class", 45, "standard", "fast");
    private static final Setting STOPPED = setting("stopped", 8, "no", "yes");
    public static final Setting BUCKET = setting("bucket", 12, "first", "second");

    /** It is among no subject's settings, because its change cannot succeed. */
    static final Setting TEMPLATE = setting("template", 6, "good", "bad");

    static final List<Subject> ALL =
            Stream.of(TestedSystem.values()).map(TestedSystem::subject).toList();

    static Subject named(String name) {
        return ALL.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no stack is named " + name));
    }

    Setting setting(String option) {
        return Stream.concat(settings.stream(), Stream.of(TEMPLATE))
                .filter(each -> each.name().equals(option))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " has no setting " + option));
    }

    public static Setting setting(String name, int writes, String... values) {
        return new Setting(name, writes, List.of(values));
    }

    /** Returns a subject with its own settings, and those that all have. */
    public static Subject of(
            String name, List<String> commands, Function<Declaration, ServerBase<?>> stack, Setting... own) {
        return new Subject(
                name,
                Stream.concat(Stream.of(own), Stream.of(MEMORY, SIZE, CLASS, STOPPED))
                        .toList(),
                commands,
                declared -> common(declared, stack.apply(declared)));
    }

    private static AnyStack common(Declaration declared, ServerBase<?> stack) {
        ServerBase<?> running = (declared.hasBadTemplate() ? stack.env(Declaration.BAD_VARIABLE, "yes") : stack)
                .namespace("shop")
                .memory(declared.get("memory"))
                .storage(declared.get("size"), declared.get("class"));
        return declared.isStopped() ? running.stopped() : running;
    }

    public static Backup backup(String bucket) {
        return Backup.toS3("s3://" + bucket + "/shop", "s3").endpoint("https://s3.example.com");
    }
}
