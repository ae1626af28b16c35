package dev.statefulstack.servers.quarkus;

import com.rabbitmq.client.ConnectionFactory;
import io.quarkus.redis.datasource.RedisDataSource;
import io.quarkus.redis.datasource.value.ValueCommands;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * Writes and reads its own data with the clients that Quarkus configures, then tries the data of another application. It has no
 * connection settings. Arguments: its own login, the other's, and the systems.
 */
@QuarkusMain
@ApplicationScoped
public class Application implements QuarkusApplication {
    @Inject
    Instance<DataSource> database;

    @Inject
    Instance<RedisDataSource> valkey;

    @Inject
    @Identifier("default-kafka-broker")
    Map<String, Object> kafka;

    @Inject
    @Channel("notes")
    Emitter<String> rabbit;

    @Inject
    TlsConfigurationRegistry tls;

    @Inject
    Config config;

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    @Override
    public int run(String... arguments) throws InterruptedException {
        String own = arguments[0];
        String other = arguments[1];
        for (String system : List.of(arguments).subList(2, arguments.length)) {
            switch (system) {
                case "postgresql" -> report(system, this::ownDatabase, () -> otherDatabase(own, other));
                case "kafka" -> report(system, () -> topic(own), () -> topic(other));
                case "rabbitmq" -> report(system, this::ownQueue, () -> otherVirtualHost(other));
                case "valkey" -> report(system, () -> key(own), () -> key(other));
                default -> throw new IllegalArgumentException(system);
            }
        }
        Quarkus.waitForExit();
        return 0;
    }

    private boolean ownDatabase() throws Exception {
        String value = UUID.randomUUID().toString();
        try (Connection connection = database.get().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("INSERT INTO notes VALUES ('" + value + "')");
            try (ResultSet rows = sql.executeQuery("SELECT 1 FROM notes WHERE note = '" + value + "'")) {
                return rows.next();
            }
        }
    }

    private boolean otherDatabase(String own, String other) throws Exception {
        DriverManager.getConnection(
                        property("jdbc.url").replace("/" + own + "?", "/" + other + "?"),
                        property("username"),
                        property("password"))
                .close();
        return true;
    }

    private String property(String name) {
        return config.getValue("quarkus.datasource." + name, String.class);
    }

    private boolean topic(String topic) throws Exception {
        String value = UUID.randomUUID().toString();
        try (var producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
        Map<String, Object> settings = new HashMap<>(kafka);
        settings.put("auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            for (int poll = 0; poll < 60; poll++) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(2))) {
                    if (record.value().equals(value)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    @Incoming("received")
    void receive(String value) {
        received.add(value);
    }

    private boolean ownQueue() throws Exception {
        String value = UUID.randomUUID().toString();
        received.clear();
        rabbit.send(value).toCompletableFuture().get(30, TimeUnit.SECONDS);
        return value.equals(received.poll(30, TimeUnit.SECONDS));
    }

    private boolean otherVirtualHost(String other) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.useSslProtocol(tls.get("rabbitmq").orElseThrow().createSSLContext());
        factory.setHost(config.getValue("rabbitmq-host", String.class));
        factory.setPort(config.getValue("rabbitmq-port", Integer.class));
        factory.setUsername(config.getValue("rabbitmq-username", String.class));
        factory.setPassword(config.getValue("rabbitmq-password", String.class));
        factory.setVirtualHost(other);
        factory.newConnection().close();
        return true;
    }

    private boolean key(String login) {
        String value = UUID.randomUUID().toString();
        ValueCommands<String, String> commands = valkey.get().value(String.class);
        commands.set(login + ":note", value);
        return value.equals(commands.get(login + ":note"));
    }

    /** Repeats the first call until the server's Job has created the login. */
    private static void report(String system, Callable<Boolean> own, Callable<Boolean> other) throws InterruptedException {
        String outcome;
        while (!(outcome = outcome(own)).equals("works")) {
            System.out.println("waiting for " + system + ": " + outcome);
            Thread.sleep(5000);
        }
        System.out.println("RESULT " + system + " own data works, other data " + outcome(other));
    }

    private static String outcome(Callable<Boolean> call) {
        try {
            return call.call() ? "works" : "was not read back";
        } catch (Exception e) {
            StringBuilder causes = new StringBuilder("fails");
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                causes.append(": ").append(cause);
            }
            return causes.toString().replace('\n', ' ');
        }
    }
}
