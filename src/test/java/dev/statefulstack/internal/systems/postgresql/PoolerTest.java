package dev.statefulstack.internal.systems.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Manifests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PoolerTest {
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").secure();
    private static final ApplicationStack ORDERS = StatefulStack.deployment("orders")
            .namespace("shop")
            .image("orders:1.0.0")
            .uses(DB);

    private static List<String> warnings(PostgreSqlStack db, ApplicationStack application) {
        return Manifests.of(db, application).findings().stream()
                .map(Object::toString)
                .filter(finding -> finding.contains("postgres-connections-short"))
                .toList();
    }

    @Test
    void applicationsUseThePoolerAndMigrationsThePrimary() {
        String pooled = "\\s+value: \"?jdbc:postgresql://db-pooler.shop.svc.cluster.local:6432/orders.*verify-full";
        String direct = "\\s+value: \"?jdbc:postgresql://db.shop.svc.cluster.local:5432/orders.*verify-full";
        assertThat(Manifests.of(DB.pooler(), ORDERS.springBoot()).yaml())
                .containsPattern("SPRING_DATASOURCE_URL" + pooled)
                .containsPattern("SPRING_FLYWAY_URL" + direct)
                .containsPattern("SPRING_LIQUIBASE_URL" + direct);
        assertThat(Manifests.of(DB.pooler(), ORDERS.quarkus()).yaml())
                .containsPattern("QUARKUS_DATASOURCE_JDBC_URL" + pooled)
                .containsPattern("QUARKUS_FLYWAY_JDBC_URL" + direct);
        assertThatThrownBy(() -> DB.clientView().pooled()).hasMessageContaining("call .pooler()");
    }

    @Test
    void poolsMustFitWithoutAPooler() {
        ApplicationStack many = ORDERS.springBoot().replicas(10);
        assertThat(warnings(DB, many)).singleElement().asString().contains("orders: 10 x 10", "leaves 97");
        assertThat(warnings(DB, ORDERS.quarkus().replicas(2))).hasSize(1);
        assertThat(warnings(DB, many.replicas(9))).isEmpty();
        assertThat(warnings(DB, many.env("SPRING_DATASOURCE_HIKARI_MAXIMUM_POOL_SIZE", "5")))
                .isEmpty();
        assertThat(warnings(DB.config("max_connections", "200"), many)).isEmpty();
        assertThat(warnings(DB.pooler(), many)).isEmpty();
    }

    @Test
    void thePoolerAndTheServersRestartSeparately() {
        Map<String, String> files = DB.pooler().manifests().files();
        assertThat(files.get("db.statefulset.yaml"))
                .isNotEmpty()
                .isEqualTo(DB.manifests().files().get("db.statefulset.yaml"));
        assertThat(files.get("db-pooler.deployment.yaml"))
                .contains("automountServiceAccountToken: false")
                .isEqualTo(DB.pooler()
                        .login("new")
                        .memory("4Gi")
                        .manifests()
                        .files()
                        .get("db-pooler.deployment.yaml"));
    }

    @Test
    void thePoolsCountWithTheirReservesAndLimits() {
        PostgreSqlStack unlimited = DB.pooler().poolerConfig("default_pool_size", "0");

        assertThat(warnings(unlimited, ORDERS)).singleElement().asString().contains("no limit");
        assertThat(warnings(unlimited.poolerConfig("max_user_connections", "20"), ORDERS))
                .isEmpty();
        assertThat(warnings(DB.pooler().poolerConfig("reserve_pool_size", "100"), ORDERS))
                .singleElement()
                .asString()
                .contains("220 connections");
        assertThat(warnings(
                        DB.pooler().poolerConfig("default_pool_size", "100").poolerConfig("max_db_connections", "20"),
                        ORDERS))
                .isEmpty();
        assertThat(warnings(DB.pooler(10), ORDERS)).hasSize(1);
    }

    @Test
    void valuesAreReadAsPgBouncerReadsThem() {
        assertThat(DB.pooler()
                        .poolerConfig("query_wait_timeout", "120.0")
                        .poolerConfig("pool_mode", "Session")
                        .yaml())
                .contains("query_wait_timeout = 120.0", "pool_mode = Session");
    }

    @Test
    void thePoolerHasItsOwnSize() {
        PostgreSqlStack sized = DB.pooler(3).poolerCpu("300m", "900m").poolerMemory("100Mi", "700Mi");

        assertThat(sized.manifests().files().get("db-pooler.deployment.yaml"))
                .contains("replicas: 3")
                .containsPattern("requests:\\s+cpu: \"?300m\"?\\s+memory: \"?100Mi")
                .containsPattern("limits:\\s+cpu: \"?900m\"?\\s+memory: \"?700Mi");
        assertThat(Environment.only(sized).development().yaml())
                .isEqualTo(Environment.only(DB.pooler()).development().yaml());
    }
}
