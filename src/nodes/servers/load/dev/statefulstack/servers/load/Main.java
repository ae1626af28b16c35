package dev.statefulstack.servers.load;

import java.io.IOException;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Puts data and load on a system: {@code load SYSTEM OBJECTS COMMAND NUMBER...}. Values are random bytes, which do not compress.
 *
 * <pre>
 * prepare                               creates the objects
 * fill FIRST END SIZE                   stores a value under each number from FIRST to below END
 * overwrite FIRST END SIZE RATE SECONDS overwrites random ones, and prints how many
 * hold CONNECTIONS                      keeps idle connections open, and prints how many
 * flood CONNECTIONS SECONDS             tries each connection once, prints how many are open, keeps those, and then writes
 * flood-sockets CONNECTIONS SECONDS     the same with bare TLS connections to the address
 * count END                             prints how many values the servers have
 * </pre>
 */
public final class Main {
    /** Below the smallest limit of a request, which is ZooKeeper's 1 MiB. */
    private static final int BATCH_BYTES = 900_000;

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final SplittableRandom random = new SplittableRandom();
    private final String system;
    private final int objects;
    private Driver driver;

    private interface Connector {
        Callable<Boolean> connect(Driver driver) throws Exception;
    }

    private interface Request {
        void send(Driver driver) throws Exception;
    }

    private Main(String system, int objects) {
        this.system = system;
        this.objects = objects;
    }

    public static void main(String[] arguments) {
        int[] n = List.of(arguments).stream().skip(3).mapToInt(Integer::parseInt).toArray();
        Main load = new Main(arguments[0], Integer.parseInt(arguments[1]));
        try {
            Login.trustCa();
            switch (arguments[2]) {
                case "prepare" -> load.retry(Driver::prepare);
                case "fill" -> load.fill(n[0], n[1], n[2]);
                case "overwrite" -> load.overwrite(n[0], n[1], n[2], n[3], n[4]);
                case "hold" -> load.hold(n[0]);
                case "flood" -> load.flood(Driver::connect, n[0], n[1]);
                case "flood-sockets" -> load.flood(driver -> Login.idleSocket(Login.address(), ""), n[0], n[1]);
                case "count" -> load.retry(driver -> System.out.println(driver.count(n[0])));
                default -> throw new IllegalArgumentException(arguments[2]);
            }
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        // Threads of the libraries would keep it.
        Runtime.getRuntime().halt(0);
    }

    private Driver newDriver() throws Exception {
        return switch (system) {
            case "cassandra" -> new CassandraDriver(objects);
            case "elasticsearch" -> new ElasticsearchDriver(objects);
            case "etcd" -> new EtcdDriver();
            case "kafka" -> new KafkaDriver(objects);
            case "postgresql" -> new PostgreSqlDriver(objects);
            case "rabbitmq" -> new RabbitMqDriver(objects);
            case "valkey" -> new ValkeyDriver();
            case "zookeeper" -> new ZooKeeperDriver(objects);
            default -> throw new AssertionError("no driver for " + system);
        };
    }

    private void retry(Request request) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                driver = driver == null ? newDriver() : driver;
                request.send(driver);
                return;
            } catch (Exception e) {
                if (System.nanoTime() > end) {
                    throw new IOException("no request has succeeded for " + PATIENCE.toSeconds() + " s", e);
                }
                System.err.println(e);
                closeDriver();
                Thread.sleep(1000);
            }
        }
    }

    private void closeDriver() {
        try (Driver broken = driver) {
            driver = null;
        } catch (Exception e) {
            System.err.println(e);
        }
    }

    private int put(IntStream numbers, int size) throws Exception {
        Map<Integer, byte[]> values = new TreeMap<>();
        numbers.forEach(number -> random.nextBytes(values.computeIfAbsent(number, each -> new byte[size])));
        retry(driver -> driver.put(values));
        return values.size();
    }

    private void fill(int first, int end, int size) throws Exception {
        int batch = Math.max(1, BATCH_BYTES / size);
        for (int next = first; next < end; next += batch) {
            put(IntStream.range(next, Math.min(end, next + batch)), size);
        }
    }

    /** It does not make up for an outage, so the rate never exceeds the stated one. */
    private void overwrite(int first, int end, int size, int rate, int seconds) throws Exception {
        int batch = Math.max(1, Math.min(rate / 5, BATCH_BYTES / size));
        for (long left = (long) rate * seconds; left > 0; left -= batch) {
            long next = System.nanoTime() / 1_000_000 + 1000L * batch / rate;
            System.out.println(put(random.ints(batch, first, end), size) + " writes");
            Thread.sleep(Math.max(0, next - System.nanoTime() / 1_000_000));
        }
    }

    /** Once the server is full, many clients come at once, because each may wait for its timeout. */
    private void flood(Connector connector, int count, int seconds) throws Exception {
        retry(Driver::prepare);
        put(IntStream.of(0), 1);
        List<Callable<Boolean>> admitted = Collections.synchronizedList(new ArrayList<>());
        Callable<Boolean> attempt = () -> admitted.add(connector.connect(driver));
        ExecutorService threads = Executors.newCachedThreadPool();
        for (int tried = 0; tried < count; ) {
            int batch = Math.min(count - tried, tried - admitted.size() < 30 ? 10 : 500);
            tried += threads.invokeAll(Collections.nCopies(batch, attempt)).size();
        }
        int open = 0;
        for (Callable<Boolean> each : admitted) {
            open += each.call() ? 1 : 0;
        }
        System.out.println(open);
        Thread.sleep(1000L * seconds);
        // No retry, which would need a new connection.
        driver.put(Map.of(0, new byte[1]));
        System.out.println("served");
        Reference.reachabilityFence(admitted);
    }

    private void hold(int count) throws Exception {
        List<Callable<Boolean>> open = Collections.synchronizedList(new ArrayList<>());
        ExecutorService threads = Executors.newCachedThreadPool();
        while (true) {
            while (open.size() < count) {
                retry(driver -> {
                    Callable<Boolean> connect = () -> open.add(driver.connect());
                    for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(Math.min(10, count - open.size()), connect))) {
                        each.get();
                    }
                });
            }
            for (var each = open.iterator(); each.hasNext(); ) {
                if (!each.next().call()) {
                    each.remove();
                }
            }
            System.out.println(open.size() + " connections");
            Thread.sleep(5000);
        }
    }
}
