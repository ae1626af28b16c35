package dev.statefulstack.internal.systems.postgresql;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgreSqlOptionsTest {
    private static final PostgreSqlStack SHOP = StatefulStack.postgresql("shop").namespace("production");
    private static final ClientView ETCD =
            StatefulStack.etcd("etcd").namespace("production").clientView();

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(SHOP.config("work mem", "1"), "an identifier"),
                Arguments.of(SHOP.config("Listen_Addresses", "*"), "is set by the stack"),
                Arguments.of(SHOP.config("MAX_CONNECTIONS", "many"), "at least 25"),
                Arguments.of(SHOP.synchronousReplication().config("Fsync", "off"), "it undoes"),
                Arguments.of(
                        SHOP.config("pgAudit.log", "ddl").config("pgaudit.role", "auditor"),
                        ".extension(database, \"pgaudit\")"),
                Arguments.of(SHOP.config("cron.timezone", "UTC"), ".extension(database, \"pg_cron\")"),
                Arguments.of(
                        SHOP.config("session_preload_libraries", "pgaudit").config("pgaudit.log", "ddl"),
                        "pgaudit is not loaded"),
                Arguments.of(
                        SHOP.config("shared_preload_libraries", "pgaudit").config("auto_explain.log_min_duration", "0"),
                        "\"pgaudit,auto_explain\""),
                Arguments.of(SHOP.config("work_mem", "1\nfsync=off"), "one line"),
                Arguments.of(SHOP.config("work_mem", "16Mi"), "write 16MB"),
                Arguments.of(SHOP.config("timezone", "'UTC'"), "quotes"),
                Arguments.of(SHOP.config("shared_bufers", "1GB"), "did you mean shared_buffers"),
                Arguments.of(SHOP.config("old_snapshot_threshold", "1"), "until 16"),
                Arguments.of(SHOP.config("port", "5433"), "set by the stack"),
                Arguments.of(SHOP.config("ssl", "on"), ".tls(secret)"),
                Arguments.of(SHOP.config("max_connections", "0"), "at least 25"),
                Arguments.of(SHOP.config("max_connections", "many"), "at least 25"),
                Arguments.of(SHOP.config("wal_level", "minimal"), "replica or logical"),
                Arguments.of(SHOP.config("shared_buffers", "2GB"), "75% of the memory"),
                Arguments.of(SHOP.maxReadLag("30"), "at least 1Mi"),
                Arguments.of(SHOP.maxReadLag("64MB"), "256Mi"),
                Arguments.of(SHOP.memory("192Mi"), "512Mi"),
                Arguments.of(SHOP.synchronousReplication().config("synchronous_commit", "off"), "undoes"),
                Arguments.of(SHOP.synchronousReplication().replicas(2), "writes stop"),
                Arguments.of(SHOP.hba("host all all md5"), "address and method"),
                Arguments.of(SHOP.hba("host all all all md5\nhost all all all trust"), "one line"),
                Arguments.of(SHOP.hba("host all all 10.0.0.1 md5"), "no mask"),
                Arguments.of(SHOP.hba("hostssl all all all md5"), "no effect"),
                Arguments.of(SHOP.hba("host all all all md5 # the next line \\"), "one line"),
                Arguments.of(
                        SHOP.hba("host all all 10.0.0.0/8 scram-sha256"),
                        "'scram-sha256' is not an authentication method"),
                Arguments.of(SHOP.hba("local all all peer"), "all local connections"),
                Arguments.of(SHOP.hba("host orders postgres all reject"), "own tools"),
                Arguments.of(SHOP.hba("host a a all md5").hba("host all all 0.0.0.0/0 reject"), "own tools"),
                Arguments.of(SHOP.config("lc_collate", "de_DE.UTF-8"), "TEMPLATE template0"),
                Arguments.of(SHOP.config("wal_segment_size", "64MB"), "initdb sets it"),
                Arguments.of(SHOP.database("", "a", "s", "k"), "empty"),
                Arguments.of(SHOP.database("a", "standby", "s", "k"), "is reserved"),
                Arguments.of(SHOP.database("a", "a", "Pa$$word", "k"), "name of a Secret"),
                Arguments.of(SHOP.database("a", "a", "s", "k").database("b", "a", "s", "other"), "already"),
                Arguments.of(SHOP.leaderIn(SHOP.clientView()), "of an etcd"),
                Arguments.of(SHOP.extension("postgres", "pgvector"), "did you mean vector?"),
                Arguments.of(SHOP.extension("postgres", "uuid_ossp"), "did you mean uuid-ossp?"),
                Arguments.of(SHOP.extension("postgres", "pg_partman"), "custom image"),
                Arguments.of(SHOP.extension("postgres", "pg_stat_monitor"), "PostgreSQL 18 has no"),
                Arguments.of(SHOP.extension("postgres", ""), "no name"),
                Arguments.of(SHOP.extension("postgres", "ai"), "has no 'ai'"),
                Arguments.of(
                        SHOP.extension("postgres", "auto_explain"),
                        ".config(\"shared_preload_libraries\", \"auto_explain\")"),
                Arguments.of(SHOP.login("orders").extension("order", "vector"), "did you mean orders?"),
                Arguments.of(
                        SHOP.login("a").extension("postgres", "pg_cron").extension("a", "pg_cron"),
                        "only one database"),
                Arguments.of(
                        SHOP.config("shared_preload_libraries", "auto_explain, pg_stat_statement"),
                        "did you mean pg_stat_statements?"),
                Arguments.of(SHOP.poolerConfig("pool_mode", "session"), "call .pooler()"),
                Arguments.of(SHOP.pooler().poolerConfig("auth_type", "trust"), "not a setting"),
                Arguments.of(SHOP.pooler().poolerConfig("poolmode", "session"), "did you mean pool_mode?"),
                Arguments.of(SHOP.pooler().poolerConfig("query_timeout", "5\nauth_type = trust"), "number of seconds"),
                Arguments.of(SHOP.pooler().poolerConfig("max_client_conn", "0"), "refuse every client"),
                Arguments.of(SHOP.pooler().poolerConfig("default_pool_size", "1.5"), "whole number"),
                Arguments.of(SHOP.pooler(0), "no pod"),
                Arguments.of(SHOP.pooler().poolerCpu("2", "1"), "below the request"),
                Arguments.of(SHOP.pooler().poolerMemory("1Gi", "512Mi"), "below the request"),
                Arguments.of(SHOP.pooler().poolerMemory("1GB"), "1Gi"),
                Arguments.of(SHOP.poolerMemory("1Gi"), "no pooler"),
                Arguments.of(SHOP.extension("postgres", "auto_explain"), "shared_preload_libraries"),
                Arguments.of(
                        SHOP.pooler().login("a").poolerConfig("default_pool_size", "50"), "can open 100 connections"),
                Arguments.of(SHOP.pooler().login("pgbouncer"), "reserves"),
                Arguments.of(SHOP.pooler().hba("host a a 10.0.0.0/8 reject"), "clients of the pooler"),
                Arguments.of(SHOP.pooler().leaderIn(ETCD), "primary's Service"),
                Arguments.of(SHOP.image("postgres:18.4"), "must include Patroni"),
                Arguments.of(SHOP.image("timescale/timescaledb-ha:pg18"), "contains no version"),
                Arguments.of(SHOP.image("example.com/patroni:14.9"), "older"));
    }

    @Test
    void theReadLagIsInTheReadinessProbe() {
        assertThat(withoutCalls(SHOP.maxReadLag("1Gi").yaml())).contains("/readiness?lag=1024MB");
        assertThat(withoutCalls(SHOP.maxReadLag("5M").yaml())).contains("/readiness?lag=5000000");
        assertThat(withoutCalls(SHOP.maxReadLag("64Mi").yaml())).isEqualTo(withoutCalls(SHOP.yaml()));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void aMistakeHasOneFinding(PostgreSqlStack stack, String words) {
        assertThat(stack.findings()).singleElement().asString().contains(words);
    }

    @Test
    void whatPeopleWriteHasNoFinding() {
        assertThat(SHOP.replicas(2)
                        .image("example.com/patroni:18.99")
                        .config("shared_preload_libraries", "pg_stat_statements")
                        .config("pg_stat_statements.max", "100")
                        .hba("host all reports all reject")
                        .hba("host all all 192.168.0.0/16 reject")
                        .hba("host all all 10.0.0.0 255.0.0.0 md5")
                        .hba("host \"a b\",c all ::1/128 ldap ldapserver=ldap ldapprefix=\"cn= \" # office")
                        .hba("host all all all reject")
                        .findings())
                .isEmpty();
    }

    static Stream<PostgreSqlStack> effectiveParameters() {
        PostgreSqlStack secure = SHOP.secure().login("orders");
        return Stream.of(
                SHOP.config("TimeZone", "Europe/Paris").config("DateStyle", "ISO, DMY"),
                secure.extension("orders", "pg_stat_kcache").config("pg_stat_statements.max", "100"),
                SHOP.config("Shared_Preload_Libraries", "\"/opt/lib/pgaudit.so\"")
                        .config("pgaudit.log", "ddl"),
                SHOP.config("session_preload_libraries", "auto_explain").config("auto_explain.log_analyze", "on"),
                SHOP.config("cron.launch_active_jobs", "off"),
                SHOP.config("app.tenant", "a")
                        .config("plpgsql.extra_warnings", "all")
                        .config("hnsw.ef_search", "80"));
    }

    @ParameterizedTest
    @MethodSource("effectiveParameters")
    void anEffectiveParameterHasNoFinding(PostgreSqlStack stack) {
        assertThat(stack.findings()).noneMatch(finding -> finding.toString().contains(".config("));
    }

    @Test
    void allSpellingsOfANameAreOneParameter() {
        assertThat(SHOP.config("timezone", "UTC")
                        .config("TimeZone", "Europe/Paris")
                        .config("Work_Mem", "8MB")
                        .config("DateStyle", "ISO")
                        .withoutConfig("DATESTYLE")
                        .yaml())
                .isEqualTo(SHOP.config("timezone", "Europe/Paris")
                        .config("work_mem", "8MB")
                        .yaml());
    }

    @Test
    void noCustomLineLocksOutThePooler() {
        assertThat(SHOP.login("orders")
                        .pooler()
                        .hba("host all postgres,orders all md5")
                        .hba("host all all all reject")
                        .yaml())
                .containsSubsequence("host postgres pooler:auth all scram-sha-256", "host all all all reject");
    }

    @Test
    void memoryAndDiskGiveTheParameters() {
        assertThat(SHOP.memory("8Gi")
                        .storage("100Gi")
                        .config("max_connections", "200")
                        .yaml())
                .contains(
                        "\"shared_buffers\": \"2048MB\"",
                        "\"work_mem\": \"10MB\"",
                        "\"max_slot_wal_keep_size\": \"25600MB\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto_explain", "auto_explain,", ", ,auto_explain"})
    void aStrayCommaUnloadsNoLibrary(String libraries) {
        PostgreSqlStack stack = SHOP.config("shared_preload_libraries", libraries);
        assertThat(stack.yaml()).contains("libraries\": \"auto_explain\"");
        assertThat(stack.extension("postgres", "pgaudit").yaml()).contains("libraries\": \"auto_explain,pgaudit\"");
    }

    @Test
    void theImageMayHaveExtensionsThatTheListLacks() {
        assertThat(SHOP.extension("postgres", "pg_uuidv7")
                        .extension("postgres", "roaringbitmap")
                        .findings())
                .isEmpty();
        assertThat(SHOP.extension("postgres", "pg_partman").yaml()).contains("pg_partman");
    }

    @Test
    void clientsGetUrls() {
        assertThat(SHOP.clientView().jdbcUrl("a b/c"))
                .isEqualTo(
                        "jdbc:postgresql://shop.production.svc.cluster.local:5432/a%20b%2Fc?targetServerType=primary");
        assertThat(SHOP.tls("tls").clientView().forReads().libpqUrl("a"))
                .isEqualTo(
                        "postgresql://shop-read.production.svc.cluster.local:5432/a?target_session_attrs=any&connect_timeout=5&sslmode=verify-full");
        ClientView members = SHOP.leaderIn(ETCD).clientView();
        assertThat(members.address().split(",", -1)).hasSize(3).containsExactlyElementsOf(members.members());
        assertThatThrownBy(() -> ETCD.jdbcUrl("a")).hasMessageContaining("not an SQL server");
    }

    @Test
    void onlyTheLockInConfigMapsNeedsRights() {
        assertThat(SHOP.leaderIn(ETCD).yaml()).doesNotContain("kind: Role", "automountServiceAccountToken: true");
        assertThat(SHOP.serviceAccount("mine").yaml())
                .contains("kind: RoleBinding", "- name: mine")
                .doesNotContain("\nkind: ServiceAccount");
    }
}
