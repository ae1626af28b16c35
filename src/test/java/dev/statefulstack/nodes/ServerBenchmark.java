package dev.statefulstack.nodes;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.SupportsBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/**
 * How to compare a single member with the same program under upstream's settings.
 *
 * @param stack returns the default stack with this name
 * @param upstream a bash script that starts the server with the stack's durability
 * @param client a bash script that measures once. It has ADDRESS, USERNAME, PASSWORD and CA_FILE, and STATE for a file of its own
 * @param rate a regular expression for the client's output, whose last match has the operations per second
 */
record ServerBenchmark(
        String system, Function<String, ServerBase<?>> stack, int port, String upstream, String client, String rate) {
    static final ServerBenchmark POSTGRESQL =
            new ServerBenchmark("postgresql", StatefulStack::postgresql, 5432, """
            export PGDATA=/tmp/data
            initdb -U orders && echo 'CREATE DATABASE orders' | postgres --single -c shared_preload_libraries= postgres
            echo 'host all all all trust' >>$PGDATA/pg_hba.conf
            exec postgres -h '*' -k /tmp -c shared_preload_libraries=
            """, """
            export PGPASSWORD=$PASSWORD
            url=postgresql://orders@$ADDRESS/orders
            [ -e $STATE ] || { pgbench -iq -s 10 $url && touch $STATE; }
            pgbench -n -c 8 -T 3 $url
            """, "tps = ([\\d.]+)");

    static final ServerBenchmark VALKEY = new ServerBenchmark(
            "valkey",
            StatefulStack::valkey,
            6379,
            "exec valkey-server --dir /tmp --protected-mode no --appendonly yes",
            """
            valkey-benchmark -h ${ADDRESS%:*} ${PASSWORD:+--user $USERNAME -a $PASSWORD} ${CA_FILE:+--tls --cacert $CA_FILE} \\
              -q -n 100000 -r 100000 -d 100 SET orders:__rand_int__ __data__
            """,
            "([\\d.]+) requests per second");

    /** Compiling all of a short-lived client would take more CPU than its records. */
    private static final String JVM_OPTIONS =
            "KAFKA_OPTS='" + LoadProfile.withFastTls("", (all, option) -> all + " " + option) + "'";

    static final ServerBenchmark KAFKA = new ServerBenchmark(
            "kafka",
            name -> LoadProfile.withFastTls(StatefulStack.kafka(name).topic("orders", 1), KafkaStack::jvmOption),
            9092,
            """
            printf '%s\\n' process.roles=broker,controller node.id=1 controller.quorum.voters=1@localhost:9093 log.dirs=/tmp/data \\
              listeners=PLAINTEXT://:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://upstream:9092 \\
              controller.listener.names=CONTROLLER >/tmp/server.properties
            /opt/kafka/bin/kafka-storage.sh format -t MTIzNDU2Nzg5MDEyMzQ1Ng -c /tmp/server.properties
            JVM_OPTIONS exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
            """.replace("JVM_OPTIONS", JVM_OPTIONS),
            """
            echo bootstrap.servers=$ADDRESS >$STATE
            [ -z "$CA_FILE" ] || printf '%s\\n' security.protocol=SASL_SSL ssl.truststore.type=PEM ssl.truststore.location=$CA_FILE \\
              sasl.mechanism=SCRAM-SHA-512 "sasl.jaas.config=$SECURE_SASL_JAAS_CONFIG" >>$STATE
            echo batch.size=65536 >>$STATE
            LOG_DIR=/tmp JVM_OPTIONS /opt/kafka/bin/kafka-producer-perf-test.sh --topic orders \\
              --num-records 60000 --record-size 1000 --throughput -1 --command-config $STATE
            """.replace("JVM_OPTIONS", JVM_OPTIONS),
            "([\\d.]+) records/sec");

    /** Returns the names of the servers to compare. */
    List<String> variants() {
        return Stream.concat(Stream.of("upstream"), stacks().stream().map(ServerBase::name))
                .toList();
    }

    private List<ServerBase<?>> stacks() {
        List<ServerBase<?>> all =
                new ArrayList<>(List.of(single("plain"), single("secure").secure()));
        if (single("saved") instanceof SupportsBackup<?> saved) {
            all.add((ServerBase<?>) saved.backup(BackupRun.STORE));
        }
        return all;
    }

    private ServerBase<?> single(String name) {
        return stack.apply(name).namespace(Namespace.NAME).replicas(1);
    }

    String upstreamYaml() {
        // It has the resources of a default member, and is reached through a Service too.
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: upstream, namespace: production, labels: {app: upstream}}
                spec:
                  terminationGracePeriodSeconds: 1
                  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
                  volumes: [{name: tmp, emptyDir: {}}]
                  containers:
                  - name: server
                    image: %s
                    command: [bash, -ec, %s]
                    resources: {requests: {cpu: 500m}, limits: {memory: 2Gi}}
                    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                    volumeMounts: [{name: tmp, mountPath: /tmp}]
                    startupProbe: {tcpSocket: {port: %3$d}, periodSeconds: 2, failureThreshold: 100}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: upstream, namespace: production}
                spec: {selector: {app: upstream}, ports: [{port: %3$d}]}
                """.formatted(Settings.imageOf(single("plain")), new ObjectMapper().writeValueAsString(upstream), port);
    }

    String yaml() {
        List<ServerBase<?>> servers = stacks();
        ApplicationStack orders = StatefulStack.deployment("orders")
                .namespace(Namespace.NAME)
                .image(Settings.imageOf(servers.getFirst()))
                .replicas(1)
                .cpu("500m")
                .memory("1Gi")
                .user(1000)
                .scratch("/tmp")
                .command("sleep", "infinity")
                .grace(3)
                .env("UPSTREAM_ADDRESS", "upstream:" + port);
        for (ServerBase<?> server : servers) {
            orders = orders.uses(server);
        }
        return Environment.only(
                        Stream.concat(servers.stream(), Stream.of(orders)).toArray(AnyStack[]::new))
                .yaml();
    }

    String clientOf(String variant) {
        return "ADDRESS=$@_ADDRESS USERNAME=$@_USERNAME PASSWORD=$@_PASSWORD CA_FILE=$@_CA_FILE STATE=/tmp/@\n"
                        .replace("@", variant.toUpperCase(Locale.ROOT))
                + client;
    }
}
