package dev.statefulstack.internal.systems.postgresql.lint;

import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** The lint rules of PostgreSQL with Patroni. */
public record PatroniLint(SystemSpec spec) implements SystemLint {
    @Override
    public List<ManifestCheck> checks() {
        return List.of(new PatroniCheck());
    }
}
