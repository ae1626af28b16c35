package dev.statefulstack.servers.frameworks.curator;

import dev.statefulstack.servers.frameworks.Checks;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.data.ACL;

/** A lock whose znodes have the ACL of the login's own. */
public class Curator {
    private record Inherited(List<ACL> acl) implements ACLProvider {
        @Override
        public List<ACL> getDefaultAcl() {
            return acl;
        }

        @Override
        public List<ACL> getAclForPath(String path) {
            return acl;
        }
    }

    public static void main(String[] arguments) throws Exception {
        System.setProperty("zookeeper.client.secure", "true");
        System.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        System.setProperty("zookeeper.ssl.trustStore.location", System.getenv("ZOOKEEPER_CA_FILE"));
        System.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        System.setProperty("zookeeper.ssl.keyStore.location", System.getenv("ZOOKEEPER_CERTIFICATE_FILE"));
        String own = System.getenv("ZOOKEEPER_ZNODE");
        var builder = CuratorFrameworkFactory.builder()
                .connectString(System.getenv("ZOOKEEPER_ADDRESS"))
                .retryPolicy(new RetryOneTime(1000));
        List<ACL> acl;
        try (var first = builder.build()) {
            first.start();
            acl = first.getACL().forPath(own);
        }
        var curator = builder.aclProvider(new Inherited(acl)).build();
        curator.start();
        var lock = new InterProcessMutex(curator, own + "/lock");
        Checks.expect("lock", true, () -> lock.acquire(1, TimeUnit.MINUTES));
        Checks.expect("ACL", acl, () -> curator.getACL().forPath(own + "/lock"));
        Checks.expect("unlock", true, () -> {
            lock.release();
            return lock.getParticipantNodes().isEmpty();
        });
        Checks.expect("other znode", "/payments/lock", () -> curator.create().forPath("/payments/lock"));
        System.exit(0);
    }
}
