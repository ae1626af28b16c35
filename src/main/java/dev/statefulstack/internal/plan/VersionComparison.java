package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.plan.checks.AddedAndRemoved;
import dev.statefulstack.internal.plan.checks.BackupChange;
import dev.statefulstack.internal.plan.checks.BudgetChange;
import dev.statefulstack.internal.plan.checks.CertificateChange;
import dev.statefulstack.internal.plan.checks.ClaimChange;
import dev.statefulstack.internal.plan.checks.ClusterUpgrade;
import dev.statefulstack.internal.plan.checks.Combinations;
import dev.statefulstack.internal.plan.checks.CommonRules;
import dev.statefulstack.internal.plan.checks.ConfigChange;
import dev.statefulstack.internal.plan.checks.DataRisks;
import dev.statefulstack.internal.plan.checks.DefaultKept;
import dev.statefulstack.internal.plan.checks.DescriptionChange;
import dev.statefulstack.internal.plan.checks.DevelopmentChange;
import dev.statefulstack.internal.plan.checks.EnvironmentChange;
import dev.statefulstack.internal.plan.checks.ExternalAddressChange;
import dev.statefulstack.internal.plan.checks.ExternalChange;
import dev.statefulstack.internal.plan.checks.GeneratedSecretChange;
import dev.statefulstack.internal.plan.checks.ImageChangeRules;
import dev.statefulstack.internal.plan.checks.Invalid;
import dev.statefulstack.internal.plan.checks.LostClients;
import dev.statefulstack.internal.plan.checks.LostToken;
import dev.statefulstack.internal.plan.checks.MovedClients;
import dev.statefulstack.internal.plan.checks.OtherChange;
import dev.statefulstack.internal.plan.checks.Overlays;
import dev.statefulstack.internal.plan.checks.RemovalRisks;
import dev.statefulstack.internal.plan.checks.RenamedStatefulSet;
import dev.statefulstack.internal.plan.checks.ReplicasHandover;
import dev.statefulstack.internal.plan.checks.RotationVerdicts;
import dev.statefulstack.internal.plan.checks.ScaleChange;
import dev.statefulstack.internal.plan.checks.SecurePhaseChange;
import dev.statefulstack.internal.plan.checks.SecurityChange;
import dev.statefulstack.internal.plan.checks.ServiceAccountKept;
import dev.statefulstack.internal.plan.checks.ServiceChange;
import dev.statefulstack.internal.plan.checks.ServiceLeft;
import dev.statefulstack.internal.plan.checks.SimultaneousRollouts;
import dev.statefulstack.internal.plan.checks.SkippedRelease;
import dev.statefulstack.internal.plan.checks.StatefulSetChange;
import dev.statefulstack.internal.plan.checks.StopAndStart;
import dev.statefulstack.internal.plan.checks.StorageChange;
import dev.statefulstack.internal.plan.checks.TemplateChange;
import dev.statefulstack.internal.plan.checks.UnknownSystem;
import dev.statefulstack.internal.plan.checks.UnparsedImages;
import dev.statefulstack.internal.plan.checks.WorkloadChange;
import dev.statefulstack.internal.plan.checks.WriteLossChange;
import dev.statefulstack.internal.plan.checks.WrongTypes;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.input.SkippedFile;
import dev.statefulstack.internal.plan.steps.StopOrder;
import dev.statefulstack.internal.plan.summary.Summary;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/** Compares two versions of the manifests: pairs their objects, runs every check, and returns the verdicts as a {@link Change}. */
public final class VersionComparison {
    private VersionComparison() {}

    /**
     * Compares two versions.
     *
     * @param systems the rules of each system
     * @param from the Kubernetes version that the old manifests run on
     * @param to the Kubernetes version that the new manifests are applied to
     * @throws UnusableInputException if the two have no object in common, or are for several clusters
     */
    public static Change between(
            Snapshot old, Snapshot now, List<SystemComparison> systems, KubernetesVersion from, KubernetesVersion to) {
        Snapshot before = old.comparableWith(now);
        Snapshot after = now.comparableWith(old);
        Snapshot.refuseSeveral(before, after);
        Verdicts verdicts = new Verdicts();
        WrongTypes types;
        String hint;
        ClusterState cluster = null;
        if (before.isCluster()) {
            cluster = new ClusterState(before, after);
            types = new WrongTypes(cluster.before(), cluster.after(), to);
            hint = RunningNotes.after(cluster.hint(after.isPart()), before.documents(), after.documents(), systems);
            cluster.check(verdicts);
            EnvironmentChange.checkCluster(before.documents(), after.documents(), verdicts);
        } else {
            types = new WrongTypes(before.documents(), after.documents(), to);
            hint = hint(before, after);
        }
        Versions versions = new Versions(types.before(), types.after(), to, systems);
        List<Pair> pairs = versions.pairs();
        List<StatefulSetPair> rolling = new ArrayList<>();
        List<Document> applied = new ArrayList<>();
        RotationVerdicts credentials = new RotationVerdicts(versions, new Rotations(versions, systems));
        for (Pair pair : pairs) {
            if (pair.before() != null && pair.after() != null) {
                boolean differs = checkExisting(
                        pair, pair.before(), pair.after(), versions, systems, credentials, verdicts, rolling);
                if (differs
                        || DescriptionChange.differs(pair.before(), pair.after())
                        || EnvironmentChange.isAdopted(pair)
                        || types.isCorrected(pair.after())) {
                    applied.add(pair.after());
                }
            } else {
                if (pair.after() != null) {
                    applied.add(pair.after());
                }
                Invalid.check(pair, to, verdicts);
            }
        }
        new AddedAndRemoved(versions, systems, credentials.rotations(), verdicts).check();
        if (before.isComplete()) {
            RemovalRisks.check(versions, verdicts);
        }

        MovedClients.check(before.documents(), versions, verdicts);
        ExternalChange.check(before.documents(), versions, verdicts);
        EnvironmentChange.reportAdopted(versions, verdicts);
        ExternalAddressChange.check(versions, systems, verdicts);
        LostClients.check(versions, verdicts);
        UnparsedImages.check(applied, versions, verdicts);
        LostToken.check(versions, verdicts);
        DevelopmentChange.check(versions, verdicts);
        SecurePhaseChange.check(versions, systems, verdicts);
        SecurityChange.check(versions, verdicts);
        rolling.removeIf(set -> credentials.stops(set.pair().document()));
        rolling.sort(Comparator.comparing(set -> set.pair().document().key()));
        credentials.addTo(verdicts);
        BudgetChange.check(versions, verdicts);
        new ClusterUpgrade(versions, from, to, verdicts).check();
        for (SystemComparison system : systems) {
            system.check(versions, verdicts);
        }
        if (!before.isCluster()) {
            refuseUnrelated(before, after, pairs, verdicts);
        }
        List<SkippedFile> beside = new ArrayList<>(after.skippedFiles());
        beside.addAll(types.variables());
        List<SkippedFile.Compared> skipped = SkippedFile.of(before.skippedFiles(), beside);
        // Runs last, so that a rollout order from a system's own rules takes precedence.
        GeneratedSecretChange.check(versions, verdicts);
        SimultaneousRollouts.check(versions, rolling, systems, verdicts);
        BackupChange.check(versions, before.isComplete(), verdicts);
        StopAndStart.checkOtherChanges(versions, verdicts);
        Combinations.check(verdicts);
        new StopOrder(versions, systems).addTo(verdicts);
        CertificateChange.check(versions, systems, verdicts);
        DescriptionChange.check(applied, versions, verdicts);
        SkippedRelease.check(versions, verdicts);
        Overlays.check(applied, versions, systems, verdicts);
        Redactor redactor = redactor(before, after);
        List<Verdict> found = verdicts.withoutSymptoms();
        return new Change(
                types.over(cluster == null ? found : cluster.withLiveStatus(found)),
                applied,
                types.after(),
                cluster == null ? List.of() : List.copyOf(cluster.leftAlone()),
                hint,
                new Applier(Applier.Tool.KUBECTL, false),
                skipped,
                new ShellLine("", redactor::message),
                all -> Summary.of(pairs, all, systems, redactor));
    }

    /** Scans a tree that both versions share only once. */
    private static Redactor redactor(Snapshot before, Snapshot after) {
        Set<MapNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Document> both = new ArrayList<>();
        for (Document document : Lists.concat(before.documents(), after.documents())) {
            if (seen.add(document.root())) {
                both.add(document);
            }
        }
        return Document.redactor(both);
    }

    /** The rules that are not specific to a system. */
    public static List<Rule> rules() {
        return Rule.in(
                CommonRules.class,
                ImageChangeRules.class,
                StatefulSetChange.class,
                TemplateChange.class,
                ServiceAccountKept.class,
                LostToken.class,
                DefaultKept.class,
                Invalid.class,
                WrongTypes.class,
                DataRisks.class,
                DevelopmentChange.class,
                WriteLossChange.class,
                SecurePhaseChange.class,
                SecurityChange.class,
                BackupChange.class,
                UnknownSystem.class,
                UnparsedImages.class,
                ScaleChange.class,
                StopAndStart.class,
                Combinations.class,
                RenamedStatefulSet.class,
                ServiceChange.class,
                ConfigChange.class,
                RotationVerdicts.class,
                ClaimChange.class,
                StorageChange.class,
                WorkloadChange.class,
                ReplicasHandover.class,
                ExternalChange.class,
                OtherChange.class,
                BudgetChange.class,
                AddedAndRemoved.class,
                ServiceLeft.class,
                RemovalRisks.class,
                MovedClients.class,
                ExternalAddressChange.class,
                LostClients.class,
                EnvironmentChange.class,
                DescriptionChange.class,
                SkippedRelease.class,
                Overlays.class,
                Applier.class,
                ClusterState.class,
                SimultaneousRollouts.class,
                GeneratedSecretChange.class,
                CertificateChange.class,
                ClusterUpgrade.class);
    }

    /** Checks an object that is in both versions, and returns whether it changed. */
    private static boolean checkExisting(
            Pair pair,
            Document before,
            Document after,
            Versions versions,
            List<SystemComparison> systems,
            RotationVerdicts credentials,
            Verdicts verdicts,
            List<StatefulSetPair> rolling) {
        Document aligned = DescriptionChange.aligned(before, after);
        Comparison comparison = Comparison.of(
                EnvironmentChange.isAdopted(pair) ? EnvironmentChange.adopted(aligned, after) : aligned, after);
        ChangedObject subject = new ChangedObject(pair, comparison.found(), versions, verdicts);
        boolean anew = pair.kind().equals("StatefulSet")
                && new StatefulSetChange(subject, new Workload(before), new Workload(after)).isRecreated();
        if (!anew) {
            ServiceAccountKept.check(pair, before, after, verdicts);
        }
        boolean isHandedOver = ReplicasHandover.check(pair, verdicts);
        if (subject.differences().isEmpty()) {
            return isHandedOver;
        }
        Invalid.check(pair, versions.kubernetes(), verdicts);
        DefaultKept.check(subject, comparison.kept());
        List<Difference> metadata = new ArrayList<>(subject.below("metadata"));
        // AddedAndRemoved reports it once for the whole change.
        metadata.removeIf(difference -> difference.segment(1).equals("namespace"));
        // ExternalChange reports its effect.
        metadata.removeIf(difference -> difference.segment(2).equals(Labels.EXTERNAL_PODS));
        if (!metadata.isEmpty()) {
            StringJoiner paths = new StringJoiner("\n");
            for (Difference difference : metadata) {
                paths.add(difference.path(1) + ": " + difference.values());
            }
            Spot spot = pair.spot(metadata.getFirst());
            verdicts.add(
                    Effect.NOTHING,
                    CommonRules.METADATA,
                    new Spot(pair, "metadata", spot.before(), spot.after()),
                    paths.toString());
        }
        switch (pair.kind()) {
            case "StatefulSet" -> {
                StatefulSetPair set = new StatefulSetPair(pair, new Workload(before), new Workload(after));
                new StatefulSetChange(subject, set.before(), set.after()).check();
                ScaleChange.check(subject, set, systems);
                StorageChange.check(subject, set, systems);
                TemplateChange.check(subject, set, credentials.rotations());
                new DataRisks(subject, set, checksDowngrades(set, systems)).check();
                if (systems.stream().noneMatch(system -> system.owns(set.after()))) {
                    UnknownSystem.check(subject, set);
                }
                boolean rolls = !subject.below("spec", "template").isEmpty()
                        && !set.after().isOnDelete();
                if (rolls
                        && !Rollout.of(set.before(), set.after(), versions.kubernetes())
                                .pods()
                                .isEmpty()) {
                    rolling.add(set);
                }
            }
            case "Deployment", "DaemonSet", "Job", "CronJob" ->
                new WorkloadChange(subject, before, after, credentials.rotations()).check();
            case "Service" -> new ServiceChange(subject, before, after).check();
            case "ConfigMap", "Secret" -> new ConfigChange(subject, credentials).check();
            case "PodDisruptionBudget" -> BudgetChange.check(subject);
            case "PersistentVolumeClaim" -> ClaimChange.check(subject);
            default -> OtherChange.check(subject);
        }
        return true;
    }

    private static boolean checksDowngrades(StatefulSetPair set, List<SystemComparison> systems) {
        for (SystemComparison system : systems) {
            if (system.checksDowngrades() && system.owns(set.after())) {
                return true;
            }
        }
        return false;
    }

    /** Two versions without a common object or a renamed StatefulSet suggest a mistyped path. */
    private static void refuseUnrelated(Snapshot before, Snapshot after, List<Pair> pairs, Verdicts verdicts) {
        boolean related = before.isOneOfSeveral()
                || before.documents().isEmpty()
                || after.documents().isEmpty();
        for (Pair pair : pairs) {
            related |= pair.isKept();
        }
        for (Verdict verdict : verdicts.all()) {
            // With a misspelt kind, the same object has no counterpart.
            related |= (verdict.effect() == Effect.AT_RISK || verdict.effect() == Effect.REJECTED)
                    && verdict.spot().object().after() != null;
        }
        if (!related) {
            throw new UnusableInputException("no object is in both versions\n  " + before.name() + " has "
                    + objects(before) + "\n  " + after.name() + " has " + objects(after)
                    + "\n  specify two versions of the same manifests, the old one first");
        }
    }

    private static String objects(Snapshot snapshot) {
        TreeSet<String> names = new TreeSet<>();
        for (Document document : snapshot.documents()) {
            names.add(document.toString());
        }
        List<String> first = new ArrayList<>(names).subList(0, Math.min(3, names.size()));
        return String.join(", ", first) + (names.size() > first.size() ? ", ..." : "");
    }

    private static String hint(Snapshot before, Snapshot after) {
        return after.isRevision() && !before.isRevision()
                ? "note: the old version is in files and the new version is a commit: this plan shows the change"
                        + " back to "
                        + after.name() + "; for the other direction, swap the two versions"
                : "";
    }
}
