package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.diff.Values;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Fields that neither manifest sets, and that keep their old default although a new object would get another one. */
public final class DefaultKept {
    static final Rule RULE = Rule.warning(
            "default-kept",
            "the API server set the default when the object was created, and an apply does not change a field that"
                    + " neither manifest sets",
            "kubernetes/kubernetes pkg/apis/networking/v1/defaults.go SetDefaults_NetworkPolicy; kubernetes/kubernetes pkg/apis/core/v1/defaults.go"
                    + " SetDefaults_Container");

    private record Harm(Effect effect, String what) {}

    /** The consequence of the old default, by the value that a new object would get. */
    private static final Map<String, Harm> HARMS = new LinkedHashMap<>();

    static {
        HARMS.put(
                "policyTypes: [Ingress, Egress]",
                new Harm(Effect.IGNORED, "the egress rules are stored but have no effect"));
        HARMS.put(
                "policyTypes: [Ingress]",
                new Harm(
                        Effect.AT_RISK,
                        "no egress rule is left, so the pods can open only connections that another policy allows"));
        HARMS.put(
                "imagePullPolicy: Always",
                new Harm(Effect.IGNORED, "a node that has already pulled this tag does not pull a newer image"));
        HARMS.put(
                "imagePullPolicy: IfNotPresent",
                new Harm(
                        Effect.NOTHING,
                        "containers cannot start while the registry is unreachable, even if the node has the image"));
    }

    private DefaultKept() {}

    /** Checks the result of {@link Comparison#kept}. */
    public static void check(ChangedObject subject, List<Difference> kept) {
        if (subject.pair().kind().equals("Job")) {
            return; // It has to be created again anyway.
        }
        for (Difference difference : kept) {
            String field = difference.path().getLast();
            String stored = Values.show(Objects.requireNonNull(difference.before()));
            String wanted = field + ": " + Values.show(Objects.requireNonNull(difference.after()));
            Harm harm = HARMS.get(wanted);
            if (harm != null) {
                subject.add(
                        harm.effect(),
                        RULE,
                        difference,
                        field + " stays " + stored + ": " + harm.what(),
                        "add to the manifest: " + wanted);
            }
        }
    }
}
