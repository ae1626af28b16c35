package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.findings.Rule;
import java.util.List;

/** Checks manifests for one class of mistakes. A system's checks apply only to its own servers. */
public interface ManifestCheck {
    /** Returns the rules that it reports. Default: the constants of its class. */
    default List<Rule> rules() {
        return Rule.in(getClass());
    }

    /** Returns the facts about its systems that the system-independent checks need. */
    default List<ServerFacts> facts() {
        return List.of();
    }

    /** Checks all manifests of one run together. */
    void check(Inventory all);
}
