package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Kafka nodes with the same roles, which become one StatefulSet. */
record NodeGroup(
        Kind kind,
        Identity identity,
        List<Listener> listeners,
        @Nullable JmxAgent metrics,
        Resources resources,
        Storage.Claim data) {
    /** The value of {@code process.roles}. */
    enum Kind {
        COMBINED("broker,controller"),
        CONTROLLER("controller"),
        BROKER("broker");

        private final String processRoles;

        Kind(String processRoles) {
            this.processRoles = processRoles;
        }

        String processRoles() {
            return processRoles;
        }

        /** Whether the nodes hold data and serve clients. */
        boolean isBroker() {
            return this != CONTROLLER;
        }

        /** Whether the nodes are voters in the KRaft quorum. */
        boolean isController() {
            return this != BROKER;
        }
    }

    /** The listeners that nodes of this kind open. */
    static List<Listener> listenersOf(Kind kind, List<Listener> all) {
        List<Listener> listeners = new ArrayList<>();
        for (Listener listener : all) {
            if (listener.isController() ? kind.isController() : kind.isBroker()) {
                listeners.add(listener);
            }
        }
        return listeners;
    }

    /** The inter-broker listener of brokers. */
    Listener internal() {
        return Listener.at(KafkaModeler.INTERNAL, listeners);
    }

    /** The listener for Jobs: the secure one as soon as it exists. */
    Listener ofJobs() {
        for (Listener listener : listeners) {
            if (listener.security().isOfMembers() && !listener.isController()) {
                return listener;
            }
        }
        return internal();
    }

    List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        for (Listener listener : listeners) {
            ports.add(listener.port());
        }
        if (metrics != null) {
            ports.add(metrics.port());
        }
        return ports;
    }

    /** The nodes' volumes: data, configuration, Secrets and the image's scratch directories. */
    Storage storage(KafkaDistribution image, Storage.Files common) {
        List<Storage.Files> files = new ArrayList<>();
        files.add(common);
        for (Listener listener : listeners) {
            for (Storage.Files file : listener.files()) {
                // Listeners may share a Secret.
                if (!files.contains(file)) {
                    files.add(file);
                }
            }
        }
        Storage storage = new Storage(List.of(data), image.contract().scratch(), files);
        return metrics == null ? storage : metrics.addTo(storage);
    }
}
