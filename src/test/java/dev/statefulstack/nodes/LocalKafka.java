package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One broker on the loopback interface, with ACLs. Clients of its plaintext listener are super users. */
final class LocalKafka implements AutoCloseable {
    final String plaintext = freeAddress();
    final String scram = freeAddress();

    private final List<Process> processes = new ArrayList<>();
    private final Path folder;

    /** @param settings further lines of server.properties */
    LocalKafka(Path folder, String... settings) throws IOException, InterruptedException {
        this.folder = Files.createDirectories(folder);
        String config = Files.writeString(
                        folder.resolve("server.properties"),
                        """
                process.roles=broker,controller
                node.id=0
                listeners=PLAINTEXT://%s,SASL_PLAINTEXT://%s,CONTROLLER://%s
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
                controller.quorum.voters=0@%3$s
                controller.listener.names=CONTROLLER
                log.dirs=%4$s/data
                sasl.enabled.mechanisms=SCRAM-SHA-512
                listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS
                auto.create.topics.enable=false
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.state.log.num.partitions=1
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.min.isr=1
                share.coordinator.state.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                broker.session.timeout.ms=120000
                """.formatted(plaintext, scram, freeAddress(), folder) + String.join("\n", settings))
                .toString();
        assertThat(await(logged(
                        "format",
                        java(
                                "kafka-4.4",
                                "kafka.tools.StorageTool",
                                "format",
                                "-t",
                                "5L6g3nShT-eMCtK--X86sw",
                                "-c",
                                config))))
                .isZero();
        logged("broker", java("kafka-4.4", "kafka.Kafka", config));
    }

    static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    /** Returns the output folder of a module of {@code src/nodes/servers}, which it builds if necessary. */
    Path module(String name) throws IOException, InterruptedException {
        Path built = Path.of("target/servers", name).toAbsolutePath();
        if (!Files.exists(built.resolve("lib"))) {
            assertThat(await(logged(
                            "maven",
                            new ProcessBuilder(
                                    "mvn", "-q", "-f", "src/nodes/servers/pom.xml", "-pl", name, "process-classes"))))
                    .as(log("maven"))
                    .isZero();
        }
        return built;
    }

    ProcessBuilder java(String module, String... arguments) throws IOException, InterruptedException {
        Path built = module(module);
        ProcessBuilder java = new ProcessBuilder(
                "java",
                "-Xmx768m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                built + "/classes:" + built + "/lib/*");
        java.command().addAll(List.of(arguments));
        return java;
    }

    Client client(String... options) throws IOException, InterruptedException {
        ProcessBuilder java = java("clients", "dev.statefulstack.servers.client.Main", "kafka");
        java.command().addAll(List.of(options));
        Process process = java.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        processes.add(process);
        return new Client(process);
    }

    /** Starts a process that ends with the broker at the latest. */
    Process logged(String name, ProcessBuilder builder) throws IOException {
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start();
        processes.add(process);
        return process;
    }

    /** Returns the output of a program that must succeed. */
    String run(String... command) throws IOException, InterruptedException {
        assertThat(await(logged("command", new ProcessBuilder(command))))
                .as(log("command"))
                .isZero();
        return log("command");
    }

    String log(String name) throws IOException {
        return Files.readString(folder.resolve(name + ".log"));
    }

    static int await(Process process) throws InterruptedException {
        assertThat(process.waitFor(10, TimeUnit.MINUTES))
                .as("%s ends", process.info())
                .isTrue();
        return process.exitValue();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
