package dev.statefulstack.postgresql;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.system.SystemLint;
import dev.statefulstack.internal.systems.system.SystemSpec;
import java.util.List;

/** The lint rules of PostgreSQL with Patroni. */
@Internal
public record PatroniLint(SystemSpec spec) implements SystemLint {
    @Override
    public List<ManifestCheck> checks() {
        return List.of(new PatroniCheck());
    }
}
