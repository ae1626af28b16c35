package dev.statefulstack.servers.client;

import java.util.List;
import java.util.Map;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSentinelPool;

/**
 * A client of Valkey and Redis. The first argument of each command is the address of a server, or of the Sentinels with the
 * name of the primary before it: {@code cache@cache-sentinel.production.svc.cluster.local:26379}.
 */
final class RedisSession implements Main.Session {
    private final JedisClientConfig config;

    /** @param options the password, user:password or nothing; then the issuer of certificates for servers with TLS */
    RedisSession(List<String> options) throws Exception {
        DefaultJedisClientConfig.Builder builder = DefaultJedisClientConfig.builder().timeoutMillis(5000);
        String[] login = options.get(0).split(":", 2);
        if (login.length == 2) {
            builder.user(login[0]).password(login[1]);
        } else if (!login[0].isEmpty()) {
            builder.password(login[0]);
        }
        if (options.size() > 1) {
            builder.ssl(true)
                    .sslSocketFactory(Trust.in(options.get(1)).getSocketFactory());
        }
        config = builder.build();
    }

    @Override
    public String run(String command, List<String> arguments) throws Exception {
        String[] address = arguments.get(0).split("@", -1);
        HostAndPort server = HostAndPort.from(address[address.length - 1]);
        if (command.equals("primary")) {
            return primary(server, address[0]).toString();
        }
        if (command.equals("discover")) {
            try (JedisSentinelPool pool = new JedisSentinelPool(address[0], Set.of(server), config, config);
                    Jedis primary = pool.getResource()) {
                return primary.ping();
            }
        }
        if (command.equals("failover")) {
            try (Jedis sentinel = new Jedis(server, config)) {
                return sentinel.sentinelFailover(address[0]);
            }
        }
        if (command.equals("known")) {
            try (Jedis sentinel = new Jedis(server, config)) {
                Map<String, String> primary = sentinel.sentinelMaster(address[0]);
                return primary.get("ip") + " " + primary.get("num-slaves") + " " + primary.get("num-other-sentinels");
            }
        }
        try (Jedis primary = new Jedis(address.length == 1 ? server : primary(server, address[0]), config)) {
            return switch (command) {
                case "write" -> primary.set(arguments.get(1), arguments.get(2));
                case "read" -> String.valueOf(primary.get(arguments.get(1)));
                case "keys" -> primary.keys(arguments.size() > 1 ? arguments.get(1) : "*").toString();
                default -> throw new IllegalArgumentException(command);
            };
        }
    }

    private HostAndPort primary(HostAndPort sentinels, String name) {
        try (Jedis sentinel = new Jedis(sentinels, config)) {
            List<String> found = sentinel.sentinelGetMasterAddrByName(name);
            return new HostAndPort(found.get(0), Integer.parseInt(found.get(1)));
        }
    }
}
