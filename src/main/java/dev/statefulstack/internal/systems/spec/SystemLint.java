package dev.statefulstack.internal.systems.spec;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.ArrayList;
import java.util.List;

/** A system's lint rules. Stacks check their own manifests with them too. */
public interface SystemLint extends ManifestCheck {
    SystemSpec spec();

    /** Returns the checks that need all manifests. */
    default List<ManifestCheck> checks() {
        return List.of();
    }

    /** Returns the rules that check a single server in an official image. */
    default List<SystemRule> serverRules() {
        return List.of();
    }

    @Override
    default List<Rule> rules() {
        List<Rule> all = new ArrayList<>();
        checks().forEach(check -> all.addAll(check.rules()));
        serverRules().forEach(rule -> all.add(rule.rule()));
        return all;
    }

    @Override
    default List<ServerFacts> facts() {
        return List.of(spec());
    }

    @Override
    default void check(Inventory all) {
        for (ManifestCheck check : checks()) {
            check.check(all);
        }
        List<SystemRule> rules = serverRules();
        if (!rules.isEmpty()) {
            for (Server server : Server.in(all.documents(), this::runsOfficial)) {
                rules.forEach(rule -> rule.check(server));
            }
        }
    }

    /** Excludes Bitnami's images, which have the same names but read different settings. */
    private boolean runsOfficial(MapNode container) {
        ImageReference image = Workload.image(container);
        return spec().runs(container) && image != null && !image.isBitnami();
    }
}
