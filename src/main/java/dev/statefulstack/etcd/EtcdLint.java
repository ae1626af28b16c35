package dev.statefulstack.etcd;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.systems.system.SystemLint;
import dev.statefulstack.internal.systems.system.SystemRule;
import dev.statefulstack.internal.systems.system.SystemSpec;
import java.util.List;
import java.util.Locale;

/** The lint rules of etcd. */
@Internal
public record EtcdLint(SystemSpec spec) implements SystemLint {
    @Override
    public List<ManifestCheck> checks() {
        return List.of(new EtcdCheck());
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(new SystemRule(
                Rule.error(
                        "etcd-flag-and-variable",
                        "the server does not start: 'conflicting environment variable is shadowed'",
                        "etcd-io/etcd pkg/flags/flag.go; tested"),
                server -> server.placeOfAny(name -> isShadowed(server, name)),
                "a variable and a flag set the same option",
                "keep one of the two"));
    }

    /** Whether the variable is that of a flag which is set as well. */
    private static boolean isShadowed(Server server, String name) {
        String flag =
                "--" + name.replaceFirst("^ETCD_", "").toLowerCase(Locale.ROOT).replace('_', '-');
        return name.startsWith("ETCD_") && !server.argument(flag).isEmpty();
    }
}
