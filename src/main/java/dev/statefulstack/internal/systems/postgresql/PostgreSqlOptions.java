package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import java.util.List;

/** The options of a PostgreSQL stack. */
public final class PostgreSqlOptions {
    public static final Option<Env.SecretKey> REPLICATION = Option.of("replicationPassword");
    public static final Option<Database> DATABASE =
            Option.holding("database", "roles", database -> List.of(database.owner()));
    public static final Option<KeyValue> CONFIG = Option.of("config");
    public static final Option<String> HBA = Option.of("hba", Option.Order.MATTERS);
    public static final Option<Boolean> SYNCHRONOUS_REPLICATION = Option.of("synchronousReplication");
    public static final Option<ClientView> ETCD = Option.of("leaderIn");
    public static final Option<Extension> EXTENSION = Option.of("extension");
    public static final Option<KeyValue> POOLER_CONFIG = Option.of("poolerConfig");

    /** The number of the pooler's pods. */
    public static final Option<Integer> POOLER = Option.of("pooler");

    public static final Option<Env.SecretKey> POOLER_PASSWORD =
            Option.<Env.SecretKey>of("pooler").recordedAs(_ -> List.of());

    private PostgreSqlOptions() {}
}
