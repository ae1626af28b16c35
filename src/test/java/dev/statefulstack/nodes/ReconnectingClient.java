package dev.statefulstack.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/** A client that restarts after half a minute of errors, as an application with a liveness probe does. */
final class ReconnectingClient {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Scenario scenario;
    private final String protocol;
    private final Client first;
    private Client client;
    private long lastProgress = System.nanoTime();

    /** @param first belongs to the caller, and keeps running */
    ReconnectingClient(Scenario scenario, String protocol, Client first) {
        this.scenario = scenario;
        this.protocol = protocol;
        this.first = first;
        client = first;
    }

    void ask(String... words) {
        try {
            client.ask(words);
            lastProgress = System.nanoTime();
        } catch (AssertionError refused) {
            if (System.nanoTime() - lastProgress > PATIENCE.toNanos()) {
                restart();
            }
            throw refused;
        }
    }

    private void restart() {
        if (!client.equals(first)) {
            client.end();
        }
        try {
            client = scenario.client(protocol);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lastProgress = System.nanoTime();
    }
}
