package dev.statefulstack.sweep;

import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The applications' side of the simulated Kafka: they create partitions, and need the brokers that have them. */
record Partitions(Store store, Brokers brokers) {
    private static final int FIRST_EXTRA_BROKER = 100;

    /** Gives {@code logs} its declared factor, and a stopped stack the topic {@code orders}. */
    void install(int factor) {
        brokers.replicas.put("logs-0", List.of(2, 0, 1).subList(0, factor));
        brokers.replicas.putIfAbsent("orders-0", List.of(0, 1, 2));
    }

    /** Adds a partition on the three highest brokers that are ready and not cordoned. */
    void create() {
        List<Integer> ids = store.all("pod").stream()
                .filter(Controllers::isReady)
                .map(Store::name)
                .filter(pod -> pod.matches("kafka(-broker)?-[0-9]+"))
                .map(pod -> Integer.valueOf(pod.replaceFirst(".*-", "")))
                .filter(id -> !brokers.settings.containsKey("brokers " + id + " cordoned.log.dirs"))
                .sorted(Comparator.reverseOrder())
                .limit(3)
                .toList();
        if (ids.size() == 3) {
            brokers.replicas.put("orders-" + (brokers.replicas.size() - 1), ids);
        }
    }

    /** Returns the replicas on brokers that were removed. */
    List<String> stranded() {
        return brokers.replicas.entrySet().stream()
                .flatMap(partition -> partition.getValue().stream()
                        .filter(this::isRemoved)
                        .map(id -> partition.getKey() + " has a replica on the removed broker " + id))
                .toList();
    }

    private boolean isRemoved(int id) {
        JsonNode set = store.objects.get("statefulset/kafka-broker");
        String pod = "kafka-broker-" + id;
        if (id < FIRST_EXTRA_BROKER) {
            return false;
        }
        return (set == null || Controllers.pods(set).isEmpty())
                ? !store.objects.containsKey("persistentvolumeclaim/data-" + pod)
                : !Controllers.pods(set).contains(pod);
    }
}
