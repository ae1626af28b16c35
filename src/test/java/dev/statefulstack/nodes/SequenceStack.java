package dev.statefulstack.nodes;

import dev.statefulstack.plan.Backup;
import dev.statefulstack.sequence.Declaration;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.function.BiFunction;

/**
 * What a sequence's declaration means on real nodes: a secure stack that fits two cores, and an {@link Application}. It uses only options
 * that the last release has.
 *
 * @param settings those of the first start that differ from the defaults, as in a sequence
 * @param members lists the members that the servers know
 * @param temporary lists the settings that only a procedure may have
 */
record SequenceStack(
        TestedSystem system,
        String settings,
        Question members,
        List<Question> temporary,
        BiFunction<Declaration, Boolean, ServerBase<?>> stack) {

    /** The test cluster's class {@code fast} allows no expansion. */
    static final String OTHER_CLASS = "expandable";

    /** A command for {@code statefulstack shell}, and a regular expression for each item in its output. */
    record Question(String command, String item) {}

    static SequenceStack named(String name) {
        return TestedSystem.ofStack(name).sequenceStack();
    }

    String name() {
        return system.stackName();
    }

    Declaration installed() {
        return Declaration.parse((name() + " " + settings).strip());
    }

    /** Returns those in {@code src/nodes/images} for the older and the newer version. */
    List<String> scripts() {
        return List.of(system.olderScript(), system.script());
    }

    Protocol protocol() {
        return system == TestedSystem.CASSANDRA
                ? Protocol.CASSANDRA.withoutRefusal(Protocol.CASSANDRA_WITHOUT_QUORUM)
                : system.protocol();
    }

    static Backup store(Declaration declared) {
        return BackupRun.store(declared.get("bucket").equals("first") ? "eu1" : "eu2");
    }

    /** @param isRunning false for the first start */
    String yaml(Declaration declared, String image, boolean isRunning) {
        ServerBase<?> server = stack.apply(declared, isRunning)
                .namespace(Namespace.NAME)
                .cpu("100m")
                .image(image)
                .memory(system.mebibytes() + (isDefault(declared, "memory") ? 0 : 100) + "Mi")
                .storage(declared.get("size"), isDefault(declared, "class") ? "standard" : OTHER_CLASS);
        server = declared.isStopped() ? server.stopped() : server;
        return Environment.only(server, Application.stack(Namespace.NAME, protocol(), server))
                .secure()
                .yaml();
    }

    static boolean isDefault(Declaration declared, String setting) {
        return declared.get(setting).equals(declared.standard(setting));
    }

    /** Prints the first manifests of the stack with this name and image, so that an older library can generate them. */
    public static void main(String[] arguments) {
        SequenceStack first = named(arguments[0]);
        System.out.print(first.yaml(first.installed(), arguments[1], false));
    }
}
