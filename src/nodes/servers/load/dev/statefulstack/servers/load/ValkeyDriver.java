package dev.statefulstack.servers.load;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Writes to the primary that the Sentinels name. Keys have the twelve digits of valkey-benchmark's {@code __rand_int__}. */
final class ValkeyDriver implements Driver {
    private static final int KEYS_PER_REQUEST = 10_000;

    private final HostAndPort address;
    private final Jedis primary;

    ValkeyDriver() {
        DefaultJedisClientConfig config = DefaultJedisClientConfig.builder()
                .timeoutMillis(10_000)
                .user(Login.get("USERNAME"))
                .password(Login.get("PASSWORD"))
                .ssl(true)
                .build();
        try (Jedis sentinel = new Jedis(HostAndPort.from(Login.get("ADDRESS")), config)) {
            address = HostAndPort.from(String.join(":", sentinel.sentinelGetMasterAddrByName(Login.get("SENTINEL_MASTER"))));
        }
        primary = new Jedis(address, config);
    }

    private static byte[] key(int number) {
        return "orders:k%012d".formatted(number).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void put(Map<Integer, byte[]> values) {
        List<byte[]> pairs = new ArrayList<>();
        values.forEach((number, value) -> pairs.addAll(List.of(key(number), value)));
        primary.mset(pairs.toArray(byte[][]::new));
    }

    @Override
    public long count(int end) {
        long count = 0;
        for (int first = 0; first < end; first += KEYS_PER_REQUEST) {
            count += primary.exists(
                    IntStream.range(first, Math.min(end, first + KEYS_PER_REQUEST)).mapToObj(ValkeyDriver::key).toArray(byte[][]::new));
        }
        return count;
    }

    @Override
    public Callable<Boolean> connect() throws Exception {
        // This fails after a failover, so that a new driver asks the Sentinels again.
        synchronized (primary) {
            primary.del("orders:none");
        }
        return Login.idleSocket(
                new InetSocketAddress(address.getHost(), address.getPort()),
                "AUTH " + Login.get("USERNAME") + " " + Login.get("PASSWORD") + "\r\n");
    }

    @Override
    public void close() {
        primary.close();
    }
}
