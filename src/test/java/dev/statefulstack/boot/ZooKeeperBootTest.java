package dev.statefulstack.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ZooKeeper, from the example. */
class ZooKeeperBootTest {
    private static final String CLIENT_SERVICE = "zookeeper.production.svc.cluster.local:2181";

    @Test
    void threeFormAnEnsemble() {
        try (Cluster cluster = new Cluster("zookeeper")) {
            cluster.apply(Mistakes.ZOOKEEPER_HIDDEN.good().get());
            Scene.forms(cluster, new ZooKeeper(cluster.client("zookeeper")));
        }
    }

    @Test
    @Tag("release")
    void aHeadlessServiceThatHidesPodsUntilTheyAreReady() {
        Mistakes.ZOOKEEPER_HIDDEN.stops("zookeeper", "zookeeper-0");
    }

    record ZooKeeper(Client client) implements Scene.Store {
        private static String host(int ordinal) {
            return "zookeeper-" + ordinal + ".zookeeper-headless.production.svc.cluster.local";
        }

        @Override
        public void write(int id) {
            client.ask("write", CLIENT_SERVICE, "/order-" + id, "value-" + id);
        }

        @Override
        public void read(int id) {
            assertThat(client.ask("read", CLIENT_SERVICE, "/order-" + id)).isEqualTo("value-" + id);
        }

        @Override
        public void allAgree() {
            Await.success("one leads and two follow", Await.LONG, () -> {
                List<String> modes = new ArrayList<>();
                for (int i = 0; i < 3; i++) {
                    modes.add(client.ask("srvr", host(i)).replaceAll(".*Mode: (\\w+).*", "$1"));
                    assertThat(client.ask("config", host(i) + ":2181"))
                            .contains("server.1=" + host(0) + ":2888:3888:participant")
                            .contains("server.2=" + host(1) + ":2888:3888:participant")
                            .contains("server.3=" + host(2) + ":2888:3888:participant")
                            .doesNotContain("server.4");
                }
                assertThat(modes).containsExactlyInAnyOrder("leader", "follower", "follower");
                assertThat(client.ask("mntr", host(modes.indexOf("leader")))).contains("zk_synced_followers\t2");
                return "";
            });
        }
    }
}
