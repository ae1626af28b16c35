package dev.statefulstack.internal.ops.preflight;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.QuotaUsage;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.engine.MemberVolumes;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A PVC that a procedure will create: for a new member, or in place of another.
 *
 * @param replaced the live PVC with this name; null for none
 */
public record NewVolume(
        Workload set,
        String pod,
        MapNode template,
        String storageClass,
        @Nullable Document replaced) {
    /** Returns those that the actions have yet to create. */
    static List<NewVolume> of(Preflight preflight) {
        List<NewVolume> all = new ArrayList<>();
        for (Action action : preflight.actions) {
            if (action.kind() instanceof ActionKind.MoveVolumes move) {
                move.set().pods().forEach(pod -> all.addAll(replacing(preflight, move.set(), pod, false)));
            } else if (action.kind() instanceof ActionKind.ReplaceMember replace) {
                all.addAll(replacing(preflight, replace.set(), replace.pod(), true));
            }
        }
        for (Workload set : Workload.statefulSetsIn(preflight.applied())) {
            List<String> pods = set.pods();
            preflight.former(set.document()).ifPresent(old -> pods.removeAll(new HashSet<>(new Workload(old).pods())));
            if (!pods.isEmpty() && !set.claimTemplates().isEmpty()) {
                preflight
                        .list(set.namespace(), "persistentvolumeclaims")
                        .ifPresent(live -> pods.forEach(pod -> all.addAll(missing(preflight, set, pod, live))));
            }
        }
        return all;
    }

    private static List<NewVolume> replacing(Preflight preflight, Workload set, String pod, boolean isForced) {
        MemberVolumes volumes = new MemberVolumes(preflight.session, set, pod);
        List<Document> claims = volumes.claims();
        return isForced || claims.stream().anyMatch(volumes::differs)
                ? claims.stream()
                        .map(claim ->
                                new NewVolume(set, pod, volumes.template(claim), volumes.wantedClass(claim), claim))
                        .toList()
                : List.of();
    }

    private static List<NewVolume> missing(Preflight preflight, Workload set, String pod, List<Document> live) {
        List<NewVolume> missing = new ArrayList<>();
        for (MapNode template : set.claimTemplates()) {
            if (live.stream().noneMatch(claim -> claim.name().equals(name(template, pod)))) {
                String storageClass = Nodes.find(template, "spec", "storageClassName") == null
                        ? MemberVolumes.defaultClass(
                                preflight.list("", "storageclasses").orElse(List.of()))
                        : Claims.storageClass(template);
                missing.add(new NewVolume(set, pod, template, storageClass, null));
            }
        }
        return missing;
    }

    private static String name(MapNode template, String pod) {
        return Nodes.text(template, "metadata", "name") + "-" + pod;
    }

    String name() {
        return name(template, pod);
    }

    BigDecimal bytes() {
        return QuotaUsage.amount(Claims.size(template));
    }

    boolean changesClass() {
        return replaced != null && !Claims.storageClass(replaced.root()).equals(storageClass);
    }

    /** Returns its StorageClass if that is known to create volumes on demand. */
    Optional<Document> provisioner(Preflight preflight) {
        return Lists.concat(
                        preflight.after, preflight.list("", "storageclasses").orElse(List.of()))
                .stream()
                .filter(each ->
                        each.kind().equals("StorageClass") && each.name().equals(storageClass))
                .filter(each -> !Nodes.text(each.root(), "provisioner").equals("kubernetes.io/no-provisioner"))
                .findFirst();
    }
}
