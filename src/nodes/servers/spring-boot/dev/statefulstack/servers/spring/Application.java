package dev.statefulstack.servers.spring;

import co.elastic.clients.transport.rest5_client.low_level.Request;
import co.elastic.clients.transport.rest5_client.low_level.Response;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * Writes and reads its own data with the clients that Spring Boot's starters configure, then tries the data of another application. It
 * has no configuration. Arguments: its own login, the other's, and the systems.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class Application {
    private static final String VALUE = UUID.randomUUID().toString();

    private static ApplicationContext beans;

    public static void main(String[] arguments) throws InterruptedException {
        SpringApplication application = new SpringApplication(Application.class);
        // A test has only some of the servers, and the other starters would fail without theirs.
        application.setLazyInitialization(true);
        beans = application.run();
        String own = arguments[0];
        String other = arguments[1];
        for (String system : List.of(arguments).subList(2, arguments.length)) {
            switch (system) {
                case "postgresql" -> report(system, Application::ownDatabase, () -> otherDatabase(own, other));
                case "kafka" -> report(system, () -> topic(own), () -> topic(other));
                case "rabbitmq" -> report(system, Application::ownQueue, () -> otherVirtualHost(other));
                case "valkey" -> report(system, () -> key(own), () -> key(other));
                case "cassandra" -> report(system, () -> table("notes"), () -> table(other + ".notes"));
                case "elasticsearch" -> report(system, () -> index(own), () -> index(other));
                default -> throw new IllegalArgumentException(system);
            }
        }
        Thread.currentThread().join();
    }

    private static boolean ownDatabase() {
        JdbcTemplate sql = beans.getBean(JdbcTemplate.class);
        sql.update("INSERT INTO notes VALUES (?)", VALUE);
        return sql.queryForList("SELECT note FROM notes", String.class).contains(VALUE);
    }

    private static boolean otherDatabase(String own, String other) throws Exception {
        JdbcConnectionDetails database = beans.getBean(JdbcConnectionDetails.class);
        String url = database.getJdbcUrl().replace("/" + own + "?", "/" + other + "?");
        DriverManager.getConnection(url, database.getUsername(), database.getPassword()).close();
        return true;
    }

    @SuppressWarnings("unchecked")
    private static boolean topic(String topic) throws Exception {
        beans.getBean(KafkaTemplate.class).send(topic, VALUE).get();
        Properties fromStart = new Properties();
        fromStart.put("auto.offset.reset", "earliest");
        try (Consumer<?, ?> consumer = beans.getBean(ConsumerFactory.class).createConsumer(null, null, null, fromStart)) {
            consumer.subscribe(List.of(topic));
            for (int poll = 0; poll < 60; poll++) {
                for (ConsumerRecord<?, ?> record : consumer.poll(Duration.ofSeconds(2))) {
                    if (VALUE.equals(record.value())) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean ownQueue() {
        beans.getBean(AmqpAdmin.class).declareQueue(new Queue("notes"));
        RabbitTemplate rabbit = beans.getBean(RabbitTemplate.class);
        rabbit.convertAndSend("notes", VALUE);
        return VALUE.equals(rabbit.receiveAndConvert("notes", 30_000));
    }

    private static boolean otherVirtualHost(String other) throws Exception {
        CachingConnectionFactory own = beans.getBean(CachingConnectionFactory.class);
        ConnectionFactory factory = own.getRabbitConnectionFactory().clone();
        factory.setVirtualHost(other);
        factory.newConnection().close();
        return true;
    }

    private static boolean key(String login) {
        StringRedisTemplate valkey = beans.getBean(StringRedisTemplate.class);
        valkey.opsForValue().set(login + ":note", VALUE);
        return VALUE.equals(valkey.opsForValue().get(login + ":note"));
    }

    private static boolean table(String table) {
        CqlSession cql = beans.getBean(CqlSession.class);
        cql.execute(SimpleStatement.newInstance("CREATE TABLE IF NOT EXISTS " + table + " (note text PRIMARY KEY)")
                .setTimeout(Duration.ofMinutes(1)));
        cql.execute("INSERT INTO " + table + " (note) VALUES (?)", VALUE);
        return cql.execute("SELECT note FROM " + table + " WHERE note = ?", VALUE).one() != null;
    }

    private static boolean index(String login) throws IOException {
        String document = "/" + login + "-notes/_doc/1";
        Request write = new Request("PUT", document);
        write.setJsonEntity("{\"note\": \"" + VALUE + "\"}");
        body(write);
        return body(new Request("GET", document)).contains(VALUE);
    }

    private static String body(Request request) throws IOException {
        Response response = beans.getBean(Rest5Client.class).performRequest(request);
        String body = new String(response.getEntity().getContent().readAllBytes(), StandardCharsets.UTF_8);
        if (response.getStatusCode() >= 300) {
            throw new IOException(body);
        }
        return body;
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
