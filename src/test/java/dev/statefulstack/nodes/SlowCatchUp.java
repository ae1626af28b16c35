package dev.statefulstack.nodes;

/**
 * How to make a member of the stack {@code db} catch up slowly. The last three values are commands for {@code statefulstack shell}.
 *
 * <p>In them, {@code $FIRST} and {@code $LAST} are the first and the last pod of the rollout.
 *
 * @param stack the source of the stack, in which {@code revision} is 0 for the first start
 * @param timeout that of {@code apply}; shorter than the catch-up if the lag shrinks under the throttle
 * @param throttle runs before the rollout
 * @param whileDown runs when the first pod has stopped
 */
record SlowCatchUp(LoadProfile profile, String stack, String timeout, String throttle, String whileDown, String lift) {
    /**
     * The quota applies only to replicas outside the ISR. It lets one fetch pass in each window, so fetches must be small.
     *
     * <p>If a second broker stops, the partition takes no writes, so that broker has nothing to catch up. The outage is as long as its
     * start. An empty broker starts within the budget, so a pause stands in for the loading of logs.
     */
    static final SlowCatchUp KAFKA = new SlowCatchUp(TestedSystem.KAFKA.load(), """
            var db = StatefulStack.kafka("db").replicas(3).topic("orders", 1).config("replica.fetch.max.bytes", "1024")
                .editPods(pod -> pod.getSpec().getInitContainers().add(pod.getSpec().getContainers().get(0).edit()
                    .withName("pause").withCommand("sleep").withArgs("20").withPorts().withEnv().withVolumeMounts()
                    .withLifecycle(null).withStartupProbe(null).withReadinessProbe(null).withLivenessProbe(null).build()));
            """, "15m", """
            kafka-configs.sh --alter --entity-type topics --entity-name orders --add-config 'leader.replication.throttled.replicas=*'
            kafka-configs.sh --alter --entity-type brokers --entity-default --add-config leader.replication.throttled.rate=1
            """, "", """
            kafka-configs.sh --alter --entity-type topics --entity-name orders --delete-config leader.replication.throttled.replicas
            """);

    /**
     * Elasticsearch throttles only the copying of files. So the last node rebuilds the first one's shard, as it does whenever a restart
     * exceeds the allocation delay. Until then, the second node has the only copy. 12 MB take 20 minutes.
     */
    static final SlowCatchUp ELASTICSEARCH =
            new SlowCatchUp(TestedSystem.ELASTICSEARCH.load(), """
            var db = revision == 0 ? StatefulStack.elasticsearch("db") : StatefulStack.elasticsearch("db").bootstrapped();
            """, "5m", """
            es /orders/_mapping -X PUT -d '{"properties": {"file": {"type": "binary"}}}'
            for id in {a..l}; do
              echo '{"file": "'"$(head -c 1000000 /dev/urandom | base64 -w0)"'"}' | es "/orders/_doc/$id" -X PUT -d @-
            done
            es /orders/_settings -X PUT -d '{"routing.allocation.exclude._name": "$LAST", "unassigned.node_left.delayed_timeout": "1m"}'
            sleep 5
            es '/_cluster/health?wait_for_no_relocating_shards&wait_for_events=languid&wait_for_status=green&timeout=5m'
            es /orders/_flush -X POST
            es /_cluster/settings -X PUT -d '{"persistent": {"indices.recovery.max_bytes_per_sec": "10kb"}}'
            """, """
            es /orders/_settings -X PUT -d '{"routing.allocation.exclude._name": "$FIRST", "unassigned.node_left.delayed_timeout": "0"}'
            """, """
            es /_cluster/settings -X PUT -d '{"persistent": {"indices.recovery.max_bytes_per_sec": null}}'
            es /orders/_settings -X PUT -d '{"routing.allocation.exclude._name": null}'
            """);

    /** Returns the script of the stack and its application. Each revision restarts the servers. */
    String script(int revision) {
        return """
                int revision = %d;
                %s
                var server = db.namespace("production").cpu("300m").env("TEST_REVISION", "" + revision);
                var orders = StatefulStack.deployment("orders").namespace("production").image("%s").replicas(1).cpu("100m").memory("1Gi");
                emit(Environment.only(server, orders.user(1000).scratch("/tmp").command("sleep", "infinity").grace(3).uses(server)).secure());
                """.formatted(revision, stack, profile.protocol().image());
    }
}
