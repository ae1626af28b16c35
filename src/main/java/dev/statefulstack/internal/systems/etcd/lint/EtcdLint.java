package dev.statefulstack.internal.systems.etcd.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;
import java.util.Locale;

/** The lint rules of etcd. */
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
