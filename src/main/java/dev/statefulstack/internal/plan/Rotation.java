package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.ValueSource;
import dev.statefulstack.internal.text.tree.MapNode;
import org.jspecify.annotations.Nullable;

/**
 * A credential of a workload whose value has changed, or may have.
 *
 * @param pair the workload in both versions
 * @param variable that has the value; empty for a file
 * @param old null for a user that a Job did not have
 * @param provider the object in which the value changed; null where the workload refers to another source
 * @param conflicts whether members with the old value may reject those with the new one
 */
public record Rotation(
        Pair pair,
        MapNode container,
        Credential credential,
        String variable,
        @Nullable ValueSource old,
        ValueSource now,
        @Nullable Pair provider,
        boolean conflicts) {
    public Workload workload() {
        return new Workload(pair.document());
    }

    /** Whether the pod template refers to another source, so that pods are replaced anyway. */
    public boolean isMoved() {
        return provider == null;
    }

    /** Whether the pod template has both the old and the new value. */
    public boolean isLiteral() {
        return old != null && old.isLiteral() && now.isLiteral();
    }

    /** Whether members get a value that they must share one at a time, as each of them restarts. */
    public boolean splitsMembers() {
        return conflicts
                && credential.agreement() == Credential.Agreement.VALUE
                && pair.kind().equals("StatefulSet")
                && (isMoved() || credential.read() != Credential.Read.RELOAD);
    }

    /** Names the sources, never the values. */
    @Override
    public String toString() {
        String what = credential.name() + " of " + pair.document() + ": ";
        if (old == null) {
            return what + "new, from " + now;
        }
        return what + (!isMoved() || now.toString().equals(old.toString()) ? now + ", changes" : old + " -> " + now);
    }
}
