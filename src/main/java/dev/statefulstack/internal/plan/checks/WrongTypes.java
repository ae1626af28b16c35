package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.FieldTypes;
import dev.statefulstack.internal.manifest.FieldTypes.Mismatch;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.Matching;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.StoredObject;
import dev.statefulstack.internal.plan.input.SkippedFile;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Objects with a value of the wrong type, such as a quoted number. The API server rejects them: a new version of such an
 * object changes nothing, and an old one was never applied. All other rules get corrected versions, because a value of the
 * wrong type reads as absent, which would lead to wrong verdicts.
 */
public final class WrongTypes {
    private static final Rule OLD = Rule.info(
            "old-version-refused",
            "the API server rejects the old version of the object, so the cluster must have a different one",
            "Kubernetes API reference");

    private final List<Document> before;
    private final List<Document> after;
    private final Verdicts own = new Verdicts();

    /** The substitute for each document with wrong types. */
    private final IdentityHashMap<Document, Document> inPlaceOf = new IdentityHashMap<>();

    /** New objects that will not be created, although others may refer to them. */
    private final Set<Document> rejected = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Variables that a tool substitutes before the manifests are applied. */
    private final List<SkippedFile> variables = new ArrayList<>();

    /** Objects that can be applied for the first time. */
    private final Set<Document> corrected = Collections.newSetFromMap(new IdentityHashMap<>());

    public WrongTypes(List<Document> before, List<Document> after, KubernetesVersion version) {
        for (Pair pair : Matching.of(before, after)) {
            List<Mismatch> inNew = pair.after() == null ? List.of() : FieldTypes.rejected(pair.after());
            if (inNew.isEmpty() && pair.isUnchanged()) {
                continue;
            }
            // An object that comes from the API server was accepted by it.
            List<Mismatch> inOld = pair.before() == null || StoredObject.isStored(pair.before())
                    ? List.of()
                    : FieldTypes.rejected(pair.before());
            if (!inOld.isEmpty() || !inNew.isEmpty()) {
                check(pair, inOld, inNew, version);
            }
        }
        this.before = replaced(before);
        this.after = replaced(after);
    }

    private List<Document> replaced(List<Document> documents) {
        return documents.stream()
                .map(document -> inPlaceOf.getOrDefault(document, document))
                .toList();
    }

    private void check(Pair pair, List<Mismatch> inOld, List<Mismatch> inNew, KubernetesVersion version) {
        Document old = pair.before();
        Document now = pair.after();
        Document was = old == null ? null : FieldTypes.withIntendedTypes(old, inOld);
        Document is = now == null ? null : FieldTypes.withIntendedTypes(now, inNew);
        List<Mismatch> wrong = new ArrayList<>(inNew);
        // A variable that has worked so far is substituted before the API server sees it.
        wrong.removeIf(misfit -> misfit.isVariable() && (old == null || isIn(inOld, misfit)));
        for (Mismatch misfit : inNew) {
            if (!wrong.contains(misfit)) {
                boolean isOne = misfit.path().equals("spec.replicas") && misfit.meant() == null;
                String what = misfit.field() + ": " + (isOne ? "one pod is assumed, since " : "") + misfit.fix();
                variables.add(new SkippedFile("", misfit.value().position(), what, "", false));
            }
        }
        if (now != null && is != null && !wrong.isEmpty() && !isSame(old, now)) {
            for (Mismatch misfit : wrong) {
                String fix = misfit.field() + ": " + misfit.fix();
                Spot spot = new Spot(
                        pair,
                        misfit.path(),
                        pair.spot().before(),
                        misfit.value().position());
                own.add(Effect.REJECTED, Invalid.RULE, spot, what(misfit), fix);
            }
            if (isClear(inNew)) {
                Invalid.check(new Pair(was, is), version, own);
            }
            if (was == null) {
                rejected.add(is);
            } else {
                is = was;
            }
        } else if (old != null && now != null && inNew.isEmpty()) {
            Mismatch first = inOld.getFirst();
            own.add(
                    Effect.NOTHING,
                    OLD,
                    new Spot(
                            pair,
                            first.path(),
                            first.value().position(),
                            pair.spot().after()),
                    "in the old version, " + what(first),
                    first.isVariable() ? first.fix() : "compare the new version with the cluster: plan --live FOLDER");
            corrected.add(now);
            was = isClear(inOld) ? was : now;
        }
        if (old != null && was != null) {
            inPlaceOf.put(old, was);
        }
        if (now != null && is != null) {
            inPlaceOf.put(now, is);
        }
    }

    private static boolean isIn(List<Mismatch> misfits, Mismatch one) {
        return misfits.stream()
                .anyMatch(other -> other.path().equals(one.path())
                        && other.name().equals(one.name())
                        && Nodes.text(other.value()).equals(Nodes.text(one.value())));
    }

    private static boolean isSame(@Nullable Document old, Document now) {
        return old != null && Comparison.of(old, now).found().isEmpty();
    }

    /** Whether the intended value of each field is known. */
    private static boolean isClear(List<Mismatch> misfits) {
        return misfits.stream().allMatch(misfit -> misfit.meant() != null);
    }

    private static String what(Mismatch misfit) {
        return misfit.field() + ": " + misfit.what();
    }

    public List<SkippedFile> variables() {
        return variables;
    }

    /** The old version, with its types corrected. */
    public List<Document> before() {
        return before;
    }

    /** The new version as it will be in the cluster: rejected objects keep their old state. */
    public List<Document> after() {
        return after;
    }

    /** Whether the object can be applied now, and could not before. */
    public boolean isCorrected(Document document) {
        return corrected.contains(document);
    }

    /** Adds the verdicts about types, and drops other verdicts about new objects that will not be created. */
    public List<Verdict> over(List<Verdict> verdicts) {
        List<Verdict> all = new ArrayList<>(own.all());
        for (Verdict verdict : verdicts) {
            if (!rejected.contains(verdict.spot().object().document())) {
                all.add(verdict);
            }
        }
        return all;
    }
}
