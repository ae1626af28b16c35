package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.plan.BitnamiRelease;
import java.util.List;

/** The architectures of Bitnami's PostgreSQL charts. Source: bitnami/charts, postgresql 17.1 and postgresql-ha 16.3. */
public enum BitnamiChart {
    /** Has no replication password. */
    STANDALONE("postgres-password", "postgres-password"),
    REPLICATION("postgres-password", "replication-password"),
    HA("password", "repmgr-password");

    private static final String PRIMARY = "-primary";
    private static final String SERVERS = "-postgresql";

    public final String superuserKey;
    public final String replicationKey;

    BitnamiChart(String superuserKey, String replicationKey) {
        this.superuserKey = superuserKey;
        this.replicationKey = replicationKey;
    }

    /** The name of the primary's StatefulSet in each architecture. */
    public static List<String> names(BitnamiRelease release) {
        String name = release.fullName("postgresql");
        return List.of(name, name + PRIMARY, release.fullName("postgresql-ha") + SERVERS);
    }

    public static BitnamiChart of(BitnamiRelease release, String set) {
        if (set.equals(names(release).getFirst())) {
            return STANDALONE;
        }
        return set.endsWith(PRIMARY) ? REPLICATION : set.endsWith(SERVERS) ? HA : STANDALONE;
    }

    public String secret(String set) {
        return this == REPLICATION ? set.substring(0, set.length() - PRIMARY.length()) : set;
    }

    /** An apply merges into the selectors of the chart's Services and removes no key, so all pods need these labels. */
    public PodRole role() {
        return this == HA ? PodRole.component("postgresql").with("role", "data") : PodRole.component("primary");
    }
}
