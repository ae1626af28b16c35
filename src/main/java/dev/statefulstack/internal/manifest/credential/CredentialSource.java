package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** A system that recognizes its own members, and their credentials. */
public interface CredentialSource {
    /** Whether the StatefulSet's pods are members of the system. If so, the rules for unknown systems do not apply. */
    boolean owns(Workload set);

    /** Returns the credentials that the container may have; none where it does not belong to the system. */
    default List<Credential> credentials(Workload workload, MapNode container) {
        return List.of();
    }
}
