package com.example;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A random company. Its environments have the same applications, but their own sizes and image tags, so few stacks repeat.
 *
 * <p>A larger company contains the smaller one of the same seed, because each application and each environment draws from its own
 * generator. So a change of size only adds to the manifests.
 */
final class SeededCompany {
    private static final List<String> WORDS = List.of(
            "orders", "billing", "catalog", "search", "pricing", "shipping", "returns", "reviews", "loyalty", "fraud", "tax", "media");
    private static final List<String> STAGES = List.of("production", "staging", "dev");
    private static final List<String> REGIONS = List.of("eu-central-1", "us-east-1", "ap-south-1");
    private static final int TEAM_SIZE = 5;
    private static final int DATABASES = 2;

    /** An application. It writes the topic of its name, if it has partitions, and reads that of an older application. */
    private record Service(String name, String team, boolean isSpringBoot, int partitions, int source, int database, boolean isCached) {}

    private final long seed;
    private final List<Service> services;
    private final List<String> newTopics;

    SeededCompany(long seed, int applications, List<String> newTopics) {
        this.seed = seed;
        this.services = IntStream.range(0, applications).mapToObj(index -> service(seed, index)).toList();
        this.newTopics = newTopics;
    }

    List<Environment> environments(int count) {
        return IntStream.range(0, count).mapToObj(this::environment).toList();
    }

    private static Service service(long seed, int index) {
        SplittableRandom random = random(seed, "application", index);
        int team = index / TEAM_SIZE;
        return new Service(
                pick(random, WORDS) + "-" + index,
                "team-" + pick(random(seed, "team", team), WORDS) + "-" + team,
                random.nextInt(4) > 0,
                pick(random, List.of(0, 3, 6, 12)),
                random.nextInt(Math.max(index, 1)),
                random.nextInt(DATABASES + 1),
                random.nextInt(3) == 0);
    }

    private Environment environment(int index) {
        SplittableRandom random = random(seed, "environment", index);
        String stage = STAGES.get(index % STAGES.size());
        String name = stage + "-" + index / STAGES.size();
        String region = pick(random, REGIONS);

        var events = StatefulStack.kafka("events").namespace("data").replicas(pick(random, List.of(3, 5)))
                .storage(gibibytes(random, 100, 500)).memory(gibibytes(random, 6, 16)).consumerLag();
        for (Service service : services) {
            if (service.partitions() > 0) {
                events = events.topic(service.name(), service.partitions());
            }
        }
        for (String topic : newTopics) {
            events = events.topic(topic, 3);
        }
        var cache = StatefulStack.valkey("cache").namespace("data").memory(gibibytes(random, 2, 8));
        List<PostgreSqlStack> databases = IntStream.range(0, DATABASES).mapToObj(number -> database(random, number)).toList();

        List<AnyStack> stacks = new ArrayList<>(List.of(events, cache));
        stacks.addAll(databases);
        for (Service service : services) {
            var application = StatefulStack.deployment(service.name()).namespace(service.team())
                    .image("registry.example.com/" + service.name() + ":1." + random.nextInt(40) + ".0")
                    .replicas(random.nextInt(2, 5)).label("team", service.team()).port("http", 8080).clientsFrom("ingress");
            if (service.isSpringBoot()) {
                application = application.springBoot();
            }
            Service source = services.get(service.source());
            if (source.partitions() > 0 && !source.equals(service)) {
                application = application.uses(events, Grant.read(source.name()));
            } else if (service.partitions() > 0) {
                application = application.uses(events);
            }
            if (service.database() < DATABASES) {
                application = application.uses(databases.get(service.database()));
            }
            stacks.add(service.isCached() ? application.uses(cache) : application);
        }
        Environment environment = Environment.of(name, stacks).context(name).secure()
                .backup(Backup.toS3("s3://backups-" + seed + "/" + name, "s3-keys").region(region))
                .monitoring(Prometheus.operator("release", "kube-prometheus-stack").scrapedFrom("monitoring"));
        return stage.equals("dev") ? environment.development() : environment;
    }

    private static PostgreSqlStack database(SplittableRandom random, int number) {
        var database = StatefulStack.postgresql("db-" + number).namespace("data")
                .storage(gibibytes(random, 50, 300)).memory(gibibytes(random, 8, 32));
        return number == 0 ? database.pooler() : database.config("max_connections", String.valueOf(100 * random.nextInt(3, 6)));
    }

    private static SplittableRandom random(long seed, String purpose, int index) {
        return new SplittableRandom(seed << 32 ^ (purpose + index).hashCode());
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String gibibytes(SplittableRandom random, int least, int most) {
        return random.nextInt(least, most + 1) + "Gi";
    }
}
