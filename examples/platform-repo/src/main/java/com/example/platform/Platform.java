package com.example.platform;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.util.List;

/** The platform team's servers, and the settings and rules that apply to all teams. */
public final class Platform implements StackProvider {
    static final KafkaStack EVENTS = StatefulStack.kafka("events")
            .namespace("data")
            .version("4.4.0");

    static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("data").version("18");

    @Override
    public List<Environment> environments() {
        return List.of(
                environment("staging", EVENTS.storage("20Gi"), DB.storage("20Gi")),
                environment("production", EVENTS.storage("200Gi").memory("8Gi"), DB.storage("100Gi").memory("8Gi")));
    }

    /** Each environment has its own Kubernetes cluster, with a kubectl context of the same name. */
    private static Environment environment(String name, AnyStack... servers) {
        return Environment.of(name, servers)
                .context(name)
                .secure()
                .backup(Backup.toS3("s3://example-backups/" + name, "s3-keys"))
                .require("backups", "every database needs a backup", PostgreSqlStack.class, db -> db.backup().isPresent());
    }

    /** Returns staging with all teams' services, for their tests. */
    public static Environment staging() {
        return Environment.join("staging", new Platform(), new Checkout(), new Growth());
    }
}
