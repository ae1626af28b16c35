package dev.statefulstack.internal.systems.cassandra.lint;

import dev.statefulstack.internal.lint.checks.ForProduct;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** The lint rules of Cassandra. */
public record CassandraLint(SystemSpec spec) implements SystemLint {
    /** Returns the checks of generated and third-party manifests. Their classes load on the first call. */
    public static List<ManifestCheck> all() {
        return List.of(new SeedCheck(), new NodeCheck(), new LifecycleCheck(), new CassandraServiceCheck());
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ForProduct(Cassandra::isNode, CassandraLint::all));
    }
}
