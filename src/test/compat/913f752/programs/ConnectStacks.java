package programs;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.util.LinkedHashMap;
import java.util.Map;

public class ConnectStacks {
    public Map<String, ? extends AnyStack> cases() {
        var kafka = StatefulStack.kafka("kafka").namespace("shop").topic("orders", 3);
        var old = StatefulStack.kafka("old").namespace("shop");
        var db = StatefulStack.postgresql("db").namespace("shop").synchronousReplication().login("orders");
        KafkaConnectStack connect = StatefulStack.kafkaConnect("connect").namespace("shop").uses(kafka);
        var capture = connect.captures(db, "orders", "public.outbox", "public.customers");
        var sink = connect.uses(kafka, Grant.read("orders"))
                .plugin("jdbc", "quay.io/debezium/connect:3.7.1.Final", "/kafka/connect/debezium-connector-jdbc")
                .envFromSecret("REPORTS_PASSWORD", "reports", "password")
                .connector("reports", "io.debezium.connector.jdbc.JdbcSinkConnector",
                        Map.of("topics", "orders", "connection.password", "${env:REPORTS_PASSWORD}"));

        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        stacks.put("workers", connect.config("producer.compression.type", "zstd").jvmOption("-Duser.timezone=UTC"));
        stacks.put("capture", capture.connectorConfig("capture-db-orders", "snapshot.mode", "no_data"));
        stacks.put("mirror", connect.mirrors(old).connectorConfig("mirror-old", "topics", "orders.*"));
        stacks.put("outside", connect.secretFiles("old-ca").mirrors("far", Map.of("bootstrap.servers", "kafka.example.com:9094")));
        stacks.put("sink", sink);
        stacks.put("undone", sink.mirrors(old).withoutMirrors(old).withoutConnector("reports").withoutPlugin("jdbc"));
        stacks.replaceAll((name, stack) -> Environment.only(stack, kafka, old, db).secure().stacks().get(0));
        return stacks;
    }
}
