package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.KubectlOutput;
import java.util.List;

/** The result of a read: found, absent or unknown. Only an absent one shows that something does not exist. */
public record Read(Kube.Result result) {
    public boolean isFound() {
        return result.isSuccess() && !result.out().isBlank();
    }

    public boolean isAbsent() {
        return result.isSuccess() && result.out().isBlank();
    }

    public boolean isUnknown() {
        return !result.isSuccess();
    }

    /**
     * Returns this read unless it is unknown.
     *
     * @param what completes "kubectl cannot read"
     */
    public Read orThrow(String what) {
        if (isUnknown()) {
            throw new UnusableInputException("kubectl cannot read " + what + ": " + result.problem());
        }
        return this;
    }

    /** Like {@link #orThrow}, for a check that a user without the permission can do without. */
    public Read orThrowUnlessForbidden(String what) {
        return result.isForbidden() ? this : orThrow(what);
    }

    /** Returns kubectl's output. An unknown read has none, so that nobody takes it for an empty one. */
    public String text() {
        return orThrow("the cluster").result.out();
    }

    public List<Document> documents() {
        return KubectlOutput.documents(text());
    }
}
