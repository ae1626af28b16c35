package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generation and lint load no class of {@code plan}, health checks or operations. */
class LoadedClassesTest {
    /** Matches the start of a class name, after {@code dev.statefulstack}. */
    private static final Pattern OF_OTHER_JOBS = Pattern.compile(
            "change\\.|internal\\.(plan|ops)\\.|internal\\.systems\\.\\w+\\.(plan|ops)\\.|.*\\$Running");

    private static final String ROOT = "dev.statefulstack.";

    @Test
    void generationAndLintLoadNoClassOfOtherJobs() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (RecordingLoader loader = new RecordingLoader(classPath)) {
            Supplier<?> program = (Supplier<?>)
                    loader.loadClass(Program.class.getName()).getConstructor().newInstance();

            assertThat((String) program.get())
                    .contains("kind: CronJob", "kind: PrometheusRule", "kind: ExternalSecret");
            assertThat(loader.names).anyMatch(name -> name.endsWith(".KafkaStack"));
            assertThat(loader.names)
                    .filteredOn(name -> OF_OTHER_JOBS.matcher(name).lookingAt())
                    .isEmpty();
        }
    }

    /** Generates a stack of each kind, and lints the manifests. */
    public static final class Program implements Supplier<String> {
        @Override
        public String get() {
            Backup store = Backup.toS3("s3://backups/eu1", "s3-keys");
            var kafka = StatefulStack.kafka("kafka").allow("kafka-voters-changed", "a rule of plan");
            var db = StatefulStack.postgresql("db").login("orders");
            String yaml = Environment.only(
                            kafka,
                            db,
                            StatefulStack.kafkaConnect("connect").uses(kafka).captures(db, "orders", "public.outbox"),
                            StatefulStack.cassandra("cassandra"),
                            StatefulStack.elasticsearch("search"),
                            StatefulStack.zookeeper("zookeeper"),
                            StatefulStack.etcd("etcd"),
                            StatefulStack.rabbitmq("queue").definitionsBackup(store),
                            StatefulStack.valkey("cache"),
                            StatefulStack.redis("sessions"),
                            StatefulStack.of("nats").image("nats:2.15.1").port("client", 4222),
                            StatefulStack.deployment("app").image("app:1.0").port("http", 8080))
                    .secure()
                    .backup(store)
                    .monitoring(Prometheus.operator("release", "prometheus"))
                    .externalSecrets()
                    .with("{apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}")
                    .yaml();
            return yaml + StatefulStack.lint().text("all.yaml", yaml).run().findings();
        }
    }

    private static final class RecordingLoader extends URLClassLoader {
        private final List<String> names = new ArrayList<>();

        RecordingLoader(List<URL> classPath) {
            super(classPath.toArray(URL[]::new), getPlatformClassLoader());
        }

        @Override
        protected synchronized Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith(ROOT)) {
                names.add(name.substring(ROOT.length()));
            }
            return super.findClass(name);
        }
    }
}
