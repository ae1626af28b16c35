package dev.statefulstack.servers.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Stores znodes below many parents. Each value is its own transaction. */
final class ZooKeeperDriver implements Driver {
    private static final String ROOT = "/orders/load";

    private final ZooKeeper session;
    private final int parents;

    ZooKeeperDriver(int parents) throws IOException {
        this.parents = parents;
        System.setProperty("zookeeper.client.secure", "true");
        System.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        System.setProperty("zookeeper.ssl.trustStore.location", Login.get("CA_FILE"));
        System.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        System.setProperty("zookeeper.ssl.keyStore.location", Login.get("CERTIFICATE_FILE"));
        System.setProperty("zookeeper.ssl.keyStore.type", "PEM");
        session = open();
    }

    private static ZooKeeper open() throws IOException {
        return new ZooKeeper(Login.get("ADDRESS"), 15_000, event -> {});
    }

    @Override
    public void prepare() {
        set(ROOT, new byte[0]).join();
        IntStream.range(0, parents).forEach(parent -> set(ROOT + "/" + parent, new byte[0]).join());
    }

    @Override
    public void put(Map<Integer, byte[]> values) {
        List<CompletableFuture<Void>> sent = new ArrayList<>();
        values.forEach((number, value) -> sent.add(set(ROOT + "/" + number % parents + "/" + number, value)));
        sent.forEach(CompletableFuture::join);
    }

    private CompletableFuture<Void> set(String path, byte[] value) {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        session.exists(path, false, (found, at, context, stat) -> {
            if (stat == null) {
                session.create(path, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (code, p, c, name) -> result.complete(code), null);
            } else {
                session.setData(path, value, -1, (code, p, c, changed) -> result.complete(code), null);
            }
        }, null);
        return result.thenAccept(code -> {
            if (code != 0) {
                throw new IllegalStateException(path + ": " + KeeperException.Code.get(code));
            }
        });
    }

    @Override
    public long count(int end) throws Exception {
        return session.getAllChildrenNumber(ROOT) - parents;
    }

    @Override
    public Callable<Boolean> connect() throws Exception {
        ZooKeeper idle = open();
        try {
            idle.exists(ROOT, false);
        } catch (KeeperException e) {
            idle.close();
            throw e;
        }
        return () -> idle.getState().isAlive();
    }

    @Override
    public void close() throws InterruptedException {
        session.close();
    }
}
