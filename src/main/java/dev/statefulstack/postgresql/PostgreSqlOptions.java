package dev.statefulstack.postgresql;
import java.util.List;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.ClientView;

/** The options of a PostgreSQL stack. */
final class PostgreSqlOptions {
    static final Option<Env.SecretKey> REPLICATION = Option.of("replicationPassword");
    static final Option<Database> DATABASE = Option.holding("database", "roles", database -> List.of(database.owner()));
    static final Option<KeyValue> CONFIG = Option.of("config");
    static final Option<String> HBA = Option.of("hba", Option.Order.MATTERS);
    static final Option<Boolean> SYNCHRONOUS_REPLICATION = Option.of("synchronousReplication");
    static final Option<ClientView> ETCD = Option.of("leaderIn");
    static final Option<Extension> EXTENSION = Option.of("extension");
    static final Option<KeyValue> POOLER_CONFIG = Option.of("poolerConfig");

    /** The number of the pooler's pods. */
    static final Option<Integer> POOLER = Option.of("pooler");

    static final Option<Env.SecretKey> POOLER_PASSWORD =
            Option.<Env.SecretKey>of("pooler").recordedAs(_ -> List.of());

    private PostgreSqlOptions() {}
}
