package dev.statefulstack.internal.systems.cassandra.lint;

import dev.statefulstack.internal.lint.checks.ForProduct;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** The lint rules of Cassandra. */
public record CassandraLint(SystemSpec spec) implements SystemLint {
    /** The manifest checks, for generated and third-party manifests. Loaded lazily. */
    private static final class Rules {
        static final List<ManifestCheck> ALL =
                List.of(new SeedCheck(), new NodeCheck(), new LifecycleCheck(), new CassandraServiceCheck());

        private Rules() {}
    }

    public static List<ManifestCheck> all() {
        return Rules.ALL;
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ForProduct(Cassandra::isNode, CassandraLint::all));
    }
}
