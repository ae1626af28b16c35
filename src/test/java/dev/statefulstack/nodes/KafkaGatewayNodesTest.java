package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.script.Processes;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HAProxy stands in for a Gateway: it routes by the host name in the TLS handshake, with a rule for each stored TLSRoute. */
@Tag("extended")
class KafkaGatewayNodesTest {
    private static final String PROXY = """
            {
              printf '%s\\n' global ' maxconn 100' defaults ' mode tcp' ' timeout connect 20s' ' timeout client 5m' ' timeout server 5m' \\
                'frontend edge' ' bind :443' ' tcp-request inspect-delay 20s' ' tcp-request content accept if { req.ssl_hello_type 1 }' \\
                ' use_backend %[req.ssl_sni]'
              kubectl -n production get tlsroutes -o jsonpath='{range .items[*].spec}backend {.hostnames[0]}{"\\n"} server broker \
            {.rules[0].backendRefs[0].name}.production.svc.cluster.local:{.rules[0].backendRefs[0].port}{"\\n"}{end}'
            } >haproxy.cfg
            kubectl -n production create configmap edge --from-file=haproxy.cfg
            """;

    /** The host names lead to the proxy beside the client. No policy names this pod. */
    private static final String OUTSIDE = """
            apiVersion: v1
            kind: Pod
            metadata: {name: outside, namespace: production}
            spec:
              terminationGracePeriodSeconds: 1
              hostAliases:
              - {ip: 127.0.0.1, hostnames: [broker-bootstrap.kafka.example.com, broker-0.kafka.example.com, broker-100.kafka.example.com]}
              securityContext:
                runAsUser: 1000
                runAsNonRoot: true
                seccompProfile: {type: RuntimeDefault}
                sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "0"}]
              containers:
              - name: client
                image: apache/kafka:4.4.0
                command: [sleep, infinity]
                envFrom: [{secretRef: {name: kafka-login-orders}}]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: tls, mountPath: /tls}]
              - name: proxy
                image: haproxy:3
                command: [haproxy, -f, /edge/haproxy.cfg]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: edge, mountPath: /edge}]
              volumes:
              - {name: tls, secret: {secretName: kafka-tls, items: [{key: ca.crt, path: ca.crt}]}}
              - {name: edge, configMap: {name: edge}}
            """;

    /** The keys spread the records over the partitions, and so over both brokers. */
    private static final String CLIENT = """
            cat >/tmp/client <<END
            security.protocol=SASL_SSL
            ssl.truststore.type=PEM
            ssl.truststore.location=/tls/ca.crt
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="$username" password="$password";
            END
            set -- --bootstrap-server "$1" --command-config /tmp/client --topic orders
            cd /opt/kafka/bin
            ./kafka-topics.sh "$@" --describe
            seq 40 | sed 's/.*/&\\trecord/' | ./kafka-console-producer.sh "$@" --property parse.key=true
            ./kafka-console-consumer.sh "$@" --group orders --from-beginning --max-messages 40 --timeout-ms 120000 2>&1
            """;

    @Test
    void aClientReachesEachBrokerThroughOnePort() throws Exception {
        GivenCluster.skipTest("it installs a CRD");
        String crd = Processes.run(new ProcessBuilder("src/kube/crds.sh", "gateway"), Duration.ofMinutes(10))
                .out()
                .strip();
        KafkaStack one = StatefulStack.kafka("kafka")
                .namespace(Namespace.NAME)
                .replicas(1)
                .cpu("100m")
                .memory("1Gi")
                .secure()
                .login("orders")
                .topic("orders", 4)
                .external(ExternalAccess.gateway("broker-{id}.kafka.example.com", "gateways", "edge"));
        try (Scenario scenario = new Scenario("kafka", "valkey-helpers")) {
            scenario.type(
                    "kubectl apply --server-side -f " + crd + "\nkubectl wait --for=condition=Established -f " + crd);
            scenario.start(one.moreBrokers(1).yaml());
            scenario.type("statefulstack rebalance kafka -n production --yes");
            scenario.type(PROXY + "kubectl create -f " + scenario.file("outside.yaml", OUTSIDE));
            scenario.type("kubectl -n production wait --for=condition=Ready --timeout=5m pod/outside");
            assertThat(scenario.type("kubectl -n production exec outside -c client -- bash -ec \"$(cat "
                            + scenario.file("client.sh", CLIENT) + ")\" bash " + one.externalBootstrapServers()))
                    .contains("Leader: 0", "Leader: 100", "Processed a total of 40 messages");
            assertThat(scenario.run("statefulstack apply --prune " + scenario.file("one.yaml", one.yaml())
                                    + " </dev/null")
                            .out())
                    .contains("delete tlsroute kafka-external-100");
        }
    }
}
