package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.CredentialSource;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.plan.DataOwners.DataOwner;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A system's rules for {@code plan}: what a change between two versions means for its members. */
public interface SystemComparison extends CredentialSource {
    /** The rules that its verdicts use. By default, those that its class declares. */
    default List<Rule> rules() {
        return Rule.in(getClass());
    }

    /** Whether the system reports image downgrades of its StatefulSets itself. */
    default boolean checksDowngrades() {
        return true;
    }

    /**
     * What scaling one of the system's StatefulSets requires. It has pods in both versions: see {@code StopAndStart}.
     *
     * @return null if only the general scaling rules apply
     */
    default @Nullable ScaleContract scaling(StatefulSetPair set, Versions versions) {
        return null;
    }

    /** How the data of one of the system's StatefulSets gets to another name or namespace. */
    default Relocation relocation(Workload set) {
        return Relocation.UNKNOWN;
    }

    /** How one of the system's StatefulSets takes part in a full stop. */
    default Shutdown shutdown(Workload set) {
        return Shutdown.TOGETHER;
    }

    /** The stack option that gives each StatefulSet an Argo CD sync wave, as source code; empty if there is none. */
    default String waves() {
        return "";
    }

    /** What to change in a StatefulSet that the system owns after its cluster has bootstrapped; empty for nothing. */
    default String onceRunning(Workload set) {
        return "";
    }

    /** The downtime that follows {@code Phase.PREPARE} in this StatefulSet. It completes "That phase", and is empty for none. */
    default String switchDowntime(Workload set) {
        return "";
    }

    /** What the workload runs; null if it is not of this system. */
    default @Nullable Product product(Workload workload) {
        return null;
    }

    /** Whether the system's own stack has generated the workload. */
    default boolean isBuiltIn(Workload workload) {
        return false;
    }

    /** The version of the StatefulSet's servers; null if it is unknown, or not of this system. */
    default @Nullable Version version(Workload set) {
        return null;
    }

    /** The bootstrap address for clients outside the cluster; empty unless this generated Service of the system serves it. */
    default String externalAddress(Document service, Supplier<List<Document>> manifests) {
        return "";
    }

    /** The owners of the data that a grant reaches; null for a permission in the server's own form that the system does not resolve. */
    default @Nullable Stream<DataOwner> owners(Grant grant, DataOwners declared) {
        return OptionValues.kind(grant) == GrantKind.PERMISSION ? null : ownersOfName(grant, declared);
    }

    /** The same for any other grant. By default, a login owns exactly the data of its name. */
    default Stream<DataOwner> ownersOfName(Grant grant, DataOwners declared) {
        return declared.byName(grant);
    }

    /** Reports changes that put data or the quorum at risk. */
    void check(Versions versions, Verdicts verdicts);

    /** Returns lint rules of systems, by which {@code plan} judges what an overlay has done to a stack. */
    default List<ManifestCheck> checks() {
        return List.of();
    }
}
