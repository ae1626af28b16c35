package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.StackBase;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** Which options keep the order of their calls, as api.md lists them. Sorting one of them now would restart pods. */
class OrderOfCallsTest {
    private static <S extends StackBase<S>> boolean keepsOrder(
            S stack, BiFunction<S, String, S> call, String one, String other) {
        S base = stack.namespace("production");
        return !call.apply(call.apply(base, one), other)
                .yaml()
                .equals(call.apply(call.apply(base, other), one).yaml());
    }

    @Test
    void theseKeepIt() {
        assertThat(keepsOrder(
                        StatefulStack.postgresql("db"),
                        (db, name) -> db.database(name, name, "db-" + name, "password"),
                        "a",
                        "b"))
                .isTrue();
        assertThat(keepsOrder(
                        StatefulStack.rabbitmq("mq"), (mq, key) -> mq.config(key, "30"), "heartbeat", "channel_max"))
                .isTrue();
        assertThat(keepsOrder(
                        StatefulStack.rabbitmq("mq"),
                        (mq, name) -> mq.plugin(name),
                        "rabbitmq_shovel",
                        "rabbitmq_federation"))
                .isTrue();
        assertThat(keepsOrder(StatefulStack.valkey("cache"), (cache, key) -> cache.config(key, "30"), "hz", "timeout"))
                .isTrue();
    }

    @Test
    void theseAreSorted() {
        assertThat(keepsOrder(
                        StatefulStack.postgresql("db"), (db, key) -> db.config(key, "off"), "jit", "wal_compression"))
                .isFalse();
        assertThat(keepsOrder(
                        StatefulStack.cassandra("db"),
                        (db, key) -> db.config(key, "8"),
                        "concurrent_reads",
                        "concurrent_writes"))
                .isFalse();
    }
}
