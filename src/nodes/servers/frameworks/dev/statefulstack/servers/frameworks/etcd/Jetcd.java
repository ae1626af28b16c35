package dev.statefulstack.servers.frameworks.etcd;

import dev.statefulstack.servers.frameworks.Checks;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.File;
import java.nio.charset.StandardCharsets;

/** A key and a lock below the login's prefix. */
public class Jetcd {
    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    public static void main(String[] arguments) throws Exception {
        Client client = Client.builder()
                .endpoints(System.getenv("ETCD_URL"))
                .authority(System.getenv("ETCD_ADDRESS"))
                .user(bytes(System.getenv("ETCD_USERNAME")))
                .password(bytes(System.getenv("ETCD_PASSWORD")))
                .sslContext(tls -> tls.trustManager(new File(System.getenv("ETCD_CA_FILE"))))
                .build();
        var keys = client.getKVClient();
        var key = bytes(System.getenv("ETCD_KEY_PREFIX") + "price");
        Checks.expect("put", bytes("3"), () -> {
            keys.put(key, bytes("3")).get();
            return keys.get(key).get().getKvs().get(0).getValue();
        });
        Checks.expect("lock and unlock", 0L, () -> {
            long lease = client.getLeaseClient().grant(60).get().getID();
            var held = client.getLockClient().lock(key, lease).get().getKey();
            client.getLockClient().unlock(held).get();
            return keys.get(held).get().getCount();
        });
        Checks.expect("other key", 0L, () -> keys.get(bytes("/payments/price")).get().getCount());
        System.exit(0);
    }
}
