package dev.statefulstack.stack;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The option {@code config} of ZooKeeper and etcd. */
class ServerConfigTest {

    private static final ZooKeeperStack ZK = StatefulStack.zookeeper("zk").namespace("prod");
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("prod");

    static List<BadInput> mistakes() {
        return List.of(
                error(ZK.config("dataDir", "/a"), "zookeeper-config-computed", "dataDir"),
                error(ZK.config("server.4", "a:1:2"), "zookeeper-config-computed", ".replicas"),
                error(ZK.secure().config("sslQuorum", "false"), "zookeeper-config-computed", ".secure"),
                error(ZK.config("4lw.commands.whitelist", "conf"), "zookeeper-config-computed", "srvr,ruok,mntr"),
                error(ZK.config("snapCount", "1\u00a0"), "zookeeper-config-illegal", "whitespace"),
                error(ZK.config("snapCount", "1\nskipACL=yes"), "zookeeper-config-illegal", "control character"),
                error(ZK.config("snapCount", ""), "zookeeper-config-illegal", "empty"),
                error(ZK.config("a=b", "1"), "zookeeper-config-illegal", "zoo.cfg"),
                error(ZK.config("zookeeper.snapCount", "9"), "zookeeper-config-illegal", "use the key snapCount"),
                error(
                        ZK.config("jute.maxbuffer", "9"),
                        "zookeeper-config-illegal",
                        ".jvmOption(\"-Djute.maxbuffer=9\")"),
                error(ZK.config("tickTime", "2s"), "setting-value-invalid", "an integer"),
                error(ZK.config(null, "1"), "null-argument", ".config(null"),
                warning(ZK.config("snapcount", "9"), "setting-misspelt", "snapCount"),
                error(ZK.secure().config("skipACL", "yes"), "option-not-secure", "the stack is secure"),
                error(ZK.secure().jvmOption("-Dzookeeper.skipACL=yes"), "option-not-secure", "the stack is secure"),
                error(ZK.secure().config("admin.enableServer", "true"), "option-not-secure", "the stack is secure"),
                error(ZK.config("ssl.keyStore.password", "hunter2hunter2"), "setting-secret-as-text", ".envFromSecret"),
                error(ZK.env("ZOO_CFG_EXTRA", "snapCount=9"), "env-duplicate-name", ".config(key, value)"),
                error(ZK.config("tickTime", "9").env("ZOO_TICK_TIME", "8"), "env-duplicate-name", "already generated"),
                error(ETCD.config("--log-level", "warn"), "etcd-config-illegal", "leading dashes"),
                error(ETCD.config("log-level", "warn\n"), "etcd-config-illegal", "line break"),
                error(ETCD.config("quota-backend-bytes", "1"), "etcd-config-computed", ".quota(size)"),
                error(ETCD.config("force-new-cluster", "true"), "etcd-config-computed", "remove the call"),
                error(ETCD.config("peer-cert-file", "/a"), "etcd-config-computed", ".secure()"),
                error(ETCD.config("max-request-byte", "1"), "setting-misspelt", "max-request-bytes"),
                warning(ETCD.config("turbo", "1"), "setting-unknown", "etcd --help"),
                error(ETCD.config("enable-v2", "true"), "setting-of-another-version", "3.5"),
                error(ETCD.config("max-request-bytes", "4Mi"), "setting-value-invalid", "4194304"),
                error(ETCD.config("corrupt-check-time", "1d"), "setting-value-invalid", "24h"),
                error(ETCD.secure().config("client-cert-auth", "true"), "option-not-secure", "the stack is secure"),
                error(
                        ETCD.config("log-level", "warn").env("ETCD_LOG_LEVEL", "info"),
                        "etcd-flag-and-variable",
                        "keep one"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFound(BadInput mistake) {
        mistake.isFoundAt(".*");
    }

    @Test
    void zooKeeperGetsSortedSettingsAndTheImagesOwnVariables() {
        assertThat(ZK.config("snapCount", "9")
                        .config("maxSessionTimeout", "8")
                        .config("autopurge.purgeInterval", "6")
                        .yaml())
                .contains("quorumListenOnAllIPs=true connectToLearnerMasterLimit=5 maxSessionTimeout=8 snapCount=9")
                .containsPattern("ZOO_AUTOPURGE_PURGEINTERVAL\\s+value: \"6\"");
        assertThat(ZK.secure().config("admin.enableServer", "false").yaml())
                .containsOnlyOnce("ZOO_ADMINSERVER_ENABLED");
    }

    @Test
    void aSettingCanReadASecret() {
        assertThat(ZK.envFromSecret("STORE", "store", "password")
                        .config("ssl.keyStore.password", "$(STORE)")
                        .yaml())
                .containsSubsequence("name: STORE", "ssl.keyStore.password=$(STORE)");
    }

    @Test
    void zooKeepersRestoreTestCanLoadLargeZnodes() {
        assertThat(ZK.jvmOption("-Djute.maxbuffer=4194304")
                        .backup(Backup.toS3("s3://backups/eu1", "s3-keys"))
                        .yaml()
                        .split("\n---\n", -1))
                .filteredOn(
                        object -> object.contains("\n  name: zk-restore-test\n") && object.contains("kind: CronJob"))
                .singleElement()
                .asString()
                .contains("-Djute.maxbuffer=4194304");
    }

    @Test
    void etcdKeepsItsCorruptionChecksUnlessTheyAreSet() {
        assertThat(ETCD.config("feature-gates", "InitialCorruptCheck=true")
                        .config("corrupt-check-time", "1h30m")
                        .yaml())
                .contains(
                        "--feature-gates=CompactHashCheck=true,InitialCorruptCheck=true", "--corrupt-check-time=1h30m")
                .containsOnlyOnce("--corrupt-check-time");
        assertThat(ETCD.config("feature-gates", "CompactHashCheck=false").yaml())
                .doesNotContain("CompactHashCheck=true");
    }
}
