package dev.statefulstack.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Pods in Linux namespaces: each has its own network, address, host name, processes and files, so the manifests run as
 * they are.
 *
 * <p>The tests' own JVM is the first process of a namespace of processes, see {@code src/boot/bin/java}: when it ends,
 * for whatever reason, the kernel ends everything else.
 */
final class Namespaces {
    /** The addresses that kubeadm and the usual network add-ons take. */
    static final String NODE = "10.244.0.1";

    static final String DNS = "10.96.0.10";

    private final AtomicInteger pods = new AtomicInteger(10);
    private final AtomicInteger services = new AtomicInteger(10);

    Namespaces() {
        run("ip", "link", "set", "lo", "up");
        run("ip", "link", "add", "name", "pods0", "type", "bridge");
        run("ip", "address", "add", NODE + "/16", "dev", "pods0");
        run("ip", "link", "set", "pods0", "up");
        run("ip", "address", "add", DNS + "/32", "dev", "lo");
    }

    /** One that no pod of this run had before. */
    String podAddress() {
        int number = pods.incrementAndGet();
        return "10.244." + number / 250 + "." + (number % 250 + 2);
    }

    /** One on which this process can listen. */
    String serviceAddress() {
        String address = "10.96.0." + services.incrementAndGet();
        run("ip", "address", "add", address + "/32", "dev", "lo");
        return address;
    }

    static void run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(1, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new IllegalStateException(String.join(" ", command) + ": " + output);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Removes a folder with all that is in it. */
    static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }
}
