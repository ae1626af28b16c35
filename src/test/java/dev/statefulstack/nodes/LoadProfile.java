package dev.statefulstack.nodes;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The data and the load of one system's loaded scenario. {@link TestedSystem#load} has them.
 *
 * @param stack returns the stack {@code db} for the first start (false), or once it runs (true)
 * @param connections the idle connections: 1,000, unless the server allows fewer
 */
record LoadProfile(
        TestedSystem system, Function<Boolean, ServerBase<?>> stack, Data data, int connections, Writer writer) {
    static final String IMAGE = "test/load:1";

    /** Every system also gets these. Their size is just below the default limits of Kafka and ZooKeeper. */
    static final int LARGE_VALUES = 50;

    static final int LARGE_BYTES = 900_000;

    /**
     * What the servers are filled with.
     *
     * @param megabytes 1,000 where the disk is the limit; 0 to fill Valkey's {@code maxmemory}
     * @param objects the number of partitions, queues or the like; 0 if the system has only keys
     */
    record Data(int megabytes, int valueBytes, int objects, String objectsName) {}

    /**
     * The program that keeps up the write rate. It starts again whenever it exits.
     *
     * @param command for bash, with the variables of {@code .uses}, and RATE, SIZE, OBJECTS, and KEYS
     * @param progress a regular expression for its output, whose first groups add up to the acknowledged writes
     */
    record Writer(String name, int rate, boolean isInServersImage, String command, String progress) {
        /** For a system whose load tool is in none of the packages from which the tests build their images. */
        static Writer own(TestedSystem system, int rate) {
            return new Writer(
                    "the tests' client",
                    rate,
                    false,
                    "exec load " + system.script() + " $OBJECTS overwrite 0 $KEYS $SIZE $RATE 86400",
                    "(\\d+) writes");
        }
    }

    /**
     * Enables the JVM's optimizing compiler for cryptography alone. The tests' images turn it off to start faster, but without its
     * intrinsics a core encrypts only 14 MB/s. On all other methods, it gives up at once.
     */
    static <S> S withFastTls(S stack, BiFunction<S, String, S> jvmOption) {
        S result = stack;
        for (String option : List.of(
                "TieredStopAtLevel=4",
                "CompileCommand=quiet",
                "CompileCommand=MaxNodeLimit,*::*,1",
                "CompileCommand=MaxNodeLimit,com.sun.crypto.provider.*::*,80000",
                "CompileCommand=MaxNodeLimit,sun.security.provider.*::*,80000",
                "CompileCommand=MaxNodeLimit,java.math.BigInteger::*,80000")) {
            result = jvmOption.apply(result, "-XX:" + option);
        }
        return result;
    }

    /** Returns the same data and load for another stack. */
    LoadProfile on(ServerBase<?> other) {
        return new LoadProfile(system, runs -> other, data, connections, writer);
    }

    LoadProfile withMemory(String memory) {
        return on(stack.apply(false).memory(memory));
    }

    LoadProfile withMegabytes(int megabytes) {
        Data more = new Data(megabytes, data.valueBytes(), data.objects(), data.objectsName());
        return new LoadProfile(system, stack, more, connections, writer);
    }

    Protocol protocol() {
        return system.protocol();
    }

    boolean hasBootstrapSettings() {
        return system == TestedSystem.ELASTICSEARCH;
    }

    boolean hasBackups() {
        return system != TestedSystem.KAFKA;
    }

    /** @param revision 0 for the first start; each other number restarts the servers */
    String yaml(String namespace, int revision) {
        ServerBase<?> server = stack.apply(revision > 0)
                .namespace(namespace)
                .cpu("300m")
                .monitoring(Prometheus.withoutOperator())
                .env("TEST_REVISION", Integer.toString(revision));
        String writersImage = writer.isInServersImage() ? Settings.imageOf(server) : IMAGE;
        return Environment.only(
                        server,
                        Application.stack(namespace, protocol(), server)
                                .cpu("300m")
                                .editPods(pod -> Load.addContainers(pod.getSpec(), this, writersImage)))
                .secure()
                .yaml();
    }

    @Override
    public String toString() {
        return system.script();
    }
}
