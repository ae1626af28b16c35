package dev.statefulstack.internal.manifest.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.Manifests;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DiagramTest {
    /** What Mermaid takes for a box or an arrow; a text cannot leave its quotes. */
    private static final Pattern LINE = Pattern.compile(
            "flowchart LR| *subgraph g\\d+\\[\"[^\"]*\"]| *end| *n\\d+(\\[|\\(\\[|\\[\\()\"[^\"]*\"(]|]\\)|\\)])"
                    + "| *n\\d+ -->(\\|\"[^\"]*\"\\|)? n\\d+");

    private static String draw(String yaml) {
        String diagram = StatefulStack.lint().text("a.yaml", yaml).run().diagram();
        assertThat(diagram.lines()).allMatch(line -> LINE.matcher(line).matches());
        return diagram;
    }

    @Test
    void membersClientsAndVolumesAreThere() {
        var kafka = StatefulStack.kafka("kafka").namespace("production").replicas(3);
        assertThat(kafka.diagram())
                .isEqualTo(draw(kafka.yaml()))
                .contains("[(\"StatefulSet<br>kafka<br>kafka-0, kafka-1, kafka-2<br>apache/kafka:4.4.0<br>10Gi data")
                .contains(
                        "n4 -->|\"kafka 9092\"| n2",
                        "n3 -->|\"kafka 9092, internal 9091, controller 9093, bootstrap-gate 24680\"| n1");
    }

    @Test
    void aClientHasAnArrowToTheServiceThatItsVariablesName() {
        var kafka = StatefulStack.kafka("kafka").namespace("production");
        var orders = StatefulStack.headlessDeployment("orders")
                .namespace("shop")
                .image("acme/orders:1")
                .port("http", 8080)
                .env("KAFKA", kafka.clientView());
        assertThat(draw(Manifests.of(orders, kafka).yaml()))
                .containsPattern("(n\\d+)\\[\"Deployment<br>orders(?s:.*)\\1 -->\\|\"kafka 9092\"\\|");
    }

    @Test
    void onlyThoseMayCallWhomThePoliciesLetIn() {
        String yaml = """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: a, namespace: x}
                spec:
                  template:
                    metadata: {labels: {app: a}}
                    spec: {containers: [{name: a, image: "a:1", ports: [{name: web, containerPort: 80}]}]}
                """;
        assertThat(draw(yaml)).contains("any pod", "|\"web 80\"|");
        assertThat(draw(yaml + """
                        ---
                        apiVersion: networking.k8s.io/v1
                        kind: NetworkPolicy
                        metadata: {name: a, namespace: x}
                        spec:
                          podSelector: {matchLabels: {app: a}}
                          ingress:
                          - from: [{ipBlock: {cidr: 10.0.0.0/8}}, {namespaceSelector: {matchLabels: {team: b}}}]
                            ports: [{port: web}]
                        """))
                .doesNotContain("any pod")
                .contains("10.0.0.0/8", "pods of namespaces with team=b", "|\"web 80\"|");
    }

    @Test
    void textsCannotDrawThemselves() {
        String name = "a\\\"]; click n1 call alert(1) <img src=x> \\n `#\\u202e";
        assertThat(draw("{apiVersion: v1, kind: Service, metadata: {name: \"" + name + "\", namespace: \"" + name
                        + "\"}, spec: {selector: {app: x}}}"))
                .doesNotContain("<img", "`", "\u202e")
                .contains("#34;]; click");
    }

    @Test
    void lettersOfEveryScriptAreKept() {
        assertThat(
                        draw(
                                "{apiVersion: v1, kind: Service, metadata: {name: a, namespace: z\u00fcrich\u6771\ud840\udc00}}"))
                .contains("z#252;rich#26481;#131072;");
    }

    @Test
    void aNumberInQuotesIsTakenAndAVariableNamed() {
        String set =
                "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: %s, serviceName: db, template: {spec:"
                        + " {containers: [{name: db, image: db}]}}}}";
        assertThat(draw(set.formatted("\"2\""))).contains("<br>db-0, db-1<br>");
        assertThat(draw(set.formatted("\"${N}\""))).doesNotContain("db-0").contains("cannot read replicas");
    }
}
