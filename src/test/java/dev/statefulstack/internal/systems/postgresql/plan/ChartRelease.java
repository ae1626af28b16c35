package dev.statefulstack.internal.systems.postgresql.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The release {@code shop} of Bitnami's charts, in the parts that a takeover depends on. */
public enum ChartRelease {
    STANDALONE("shop-postgresql", "postgres-password", 0),
    /** After a failover: the first pod is a replica. */
    HA("shop-postgresql-ha-postgresql", "password", 1);

    public final String set;
    public final String key;
    public final int primary;

    ChartRelease(String set, String key, int primary) {
        this.set = set;
        this.key = key;
        this.primary = primary;
    }

    public String yaml() throws IOException {
        boolean isHa = this == HA;
        String labels = isHa
                ? "/name: postgresql-ha, /component: postgresql, role: data"
                : "/name: postgresql, /component: primary";
        return Files.readString(Path.of("src/test/resources/postgresql/release.yaml"))
                .replace("LABELS", ("/instance: shop, " + labels).replace("/", "app.kubernetes.io/"))
                .replace("HEADLESS", set + (isHa ? "-headless" : "-hl"))
                .replace("SET", set)
                .replace("KEY", key)
                .replace("LEADER", Integer.toString(primary))
                .replace("REPLICAS", isHa ? "3" : "1")
                .replace("POLICY", isHa ? "Parallel" : "OrderedReady");
    }
}
