package dev.statefulstack.cassandra;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.rules.ForProduct;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.system.SystemLint;
import dev.statefulstack.internal.systems.system.SystemSpec;
import java.util.List;

/** The lint rules of Cassandra. */
@Internal
public record CassandraLint(SystemSpec spec) implements SystemLint {
    /** The manifest checks, for generated and third-party manifests. Loaded lazily. */
    private static final class Rules {
        static final List<ManifestCheck> ALL =
                List.of(new SeedCheck(), new NodeCheck(), new LifecycleCheck(), new ServiceCheck());

        private Rules() {}
    }

    static List<ManifestCheck> all() {
        return Rules.ALL;
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ForProduct(Cassandra::isNode, CassandraLint::all));
    }
}
