import dev.statefulstack.StatefulStack;
import dev.statefulstack.junit.LocalServers;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.lang.management.ManagementFactory;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/** Starts a Kafka and a PostgreSQL, and prints the seconds from the start of the JVM until both are ready. See local-servers.sh. */
final class LocalStart {
    /** The test image lacks the published one's entry point, so this takes its steps: docker-library/postgres docker-entrypoint.sh. */
    private static final String ENTRY_POINT = "initdb --username=test && echo 'host all all all trust' >>$PGDATA/pg_hba.conf"
            + " && pg_ctl -o -k/tmp --wait start && createdb --host=/tmp --username=test test && pg_ctl --wait stop"
            + " && exec postgres -k /tmp -c fsync=off -c listen_addresses='*'";

    private LocalStart() {}

    /** Arguments: none for the declared servers, or the two images for Testcontainers' modules. */
    public static void main(String[] images) {
        if (images.length == 0) {
            declared();
        } else {
            bare(images[0], images[1]);
        }
    }

    private static void declared() {
        KafkaStack events = StatefulStack.kafka("events").namespace("data");
        for (int i = 0; i < 20; i++) {
            events = events.topic("topic-" + i, 1);
        }
        PostgreSqlStack db = StatefulStack.postgresql("db").namespace("data");
        var orders = StatefulStack.externalApplication("orders")
                .namespace("checkout")
                .uses(events, Grant.read("topic-0"))
                .uses(db);
        if (!LocalServers.of(Environment.only(events, db, orders).secure())
                .forApplication("orders")
                .variables()
                .isEmpty()) {
            printUptime();
        }
    }

    /** One after the other, as two fields with {@code @Container} start. */
    private static void bare(String kafkaImage, String postgresImage) {
        try (var kafka = new KafkaContainer(kafkaImage);
                var db = new PostgreSQLContainer(
                                DockerImageName.parse(postgresImage).asCompatibleSubstituteFor("postgres"))
                        .withCommand("sh", "-c", ENTRY_POINT)) {
            kafka.start();
            db.start();
            printUptime();
        }
    }

    private static void printUptime() {
        System.out.println(ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0);
    }
}
