package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The system spec of Valkey and Redis with the official images. */
public final class Valkey implements StackSpec {
    public static final Releases VALKEY_RELEASES = Releases.of("valkey/valkey:%s", "valkey", "7.2")
            .series("7.2.16", "2029-04-16")
            .series("8.0.13", "2027-09-15")
            .series("8.1.12", "2030-03-31")
            .series("9.0.8", "2028-10-21")
            .series("9.1.4", "")
            // Valkey's release notes, as third parties quote them.
            .advisory(Advisory.of("GHSA-fq2f-crmw-q97r", "use-after-free without authentication")
                    .since("9.1")
                    .fixedIn("9.1.2"))
            .advisory(Advisory.of("CVE-2026-130822", "use-after-free in client eviction")
                    .onlyWith("maxmemory-clients")
                    .fixedIn("7.2.16", "8.0.13", "8.1.12", "9.0.8", "9.1.4"));

    public static final Releases REDIS_RELEASES = Releases.of("redis:%s", "redis", "7.0")
            .series("7.0.15", "2024-07-29")
            .series("7.2.17", "2029-12-01")
            .series("7.4.12", "2029-12-01")
            .series("8.0.6", "2026-12-01")
            .series("8.2.11", "2030-09-01")
            // docker-library/official-images pull request 22312, and third parties for 7.x.
            .advisory(Advisory.of("several advisories of 2026", "memory corruption and ACL bypasses")
                    .fixedIn("7.2.16", "7.4.11", "8.2.10"));

    /** The recommended image of the proxies. It names a patch release, because nodes keep old builds of a floating tag. */
    public static final String PROXY_IMAGE = "haproxy:3.2.27";

    /** Where the image of Redis 8 has its modules. */
    public static final String MODULES = "/usr/local/lib/redis/modules/";

    public static final Valkey SPEC = new Valkey("valkey", "redis");

    /** The same spec for stacks whose objects are named after Redis. */
    public static final Valkey REDIS = new Valkey("redis", "valkey");

    private final List<String> images;

    private Valkey(String name, String fork) {
        images = List.of(name, fork);
    }

    @Override
    public String name() {
        return images.getFirst();
    }

    @Override
    public List<String> images() {
        return images;
    }

    @Override
    public List<String> titles() {
        return List.of("Valkey", "Redis");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return ValkeyCredentials.of(container);
    }

    @Override
    public List<Releases> releases() {
        return List.of(VALKEY_RELEASES, REDIS_RELEASES);
    }

    @Override
    public Data data() {
        return new Data("/data", List.of("--dir", "dir "));
    }

    @Override
    public String otherImages() {
        return "redis-stack(-server)?|valkey-bundle|(redis|valkey)-cluster";
    }

    @Override
    public boolean isMember(Workload set) {
        return servesClients(set) || component(set).equals("sentinel");
    }

    public static boolean servesClients(Workload set) {
        Server server = Server.of(set);
        return Stream.of("valkey.conf", "redis.conf").anyMatch(file -> ValkeyFiles.isMounted(server.container(), file))
                && !component(set).equals("sentinel");
    }

    public static String component(Workload set) {
        return set.podLabels().getOrDefault(Labels.COMPONENT, "");
    }

    /** The directory of the server's certificate; empty without TLS. */
    public static String tls(Server server) {
        for (SystemSpec system : List.of(SPEC, REDIS)) {
            String folder = ValkeyFiles.tls(system.name());
            if (Nodes.contains(server.container(), folder)) {
                return folder;
            }
        }
        return "";
    }

    /** The image's CLI with its options for TLS, ready for more arguments. It reads the password from REDISCLI_AUTH. */
    public static List<String> cli(Server server) {
        boolean isRedis = SPEC.officialName(server.set()).equals("redis");
        List<String> program = new ArrayList<>(List.of(isRedis ? "redis-cli" : "valkey-cli"));
        String tls = tls(server);
        if (!tls.isEmpty()) {
            program.addAll(List.of("--tls", "--cacert", tls + ValkeyFiles.CA_FILE));
        }
        return program;
    }

    public static boolean isSentinel(Server server) {
        // The name of a stack or a login can contain the word too.
        return (ValkeyFiles.isMounted(server.container(), "lib.sh")
                        || ValkeyFiles.isMounted(server.container(), ValkeyFiles.USERS))
                ? ValkeyFiles.isMounted(server.container(), "sentinel.sh")
                : Nodes.contains(server.container(), "sentinel");
    }
}
