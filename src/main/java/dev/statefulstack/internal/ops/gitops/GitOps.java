package dev.statefulstack.internal.ops.gitops;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.TrackingMarks;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the Applications and Kustomizations that manage objects. */
public final class GitOps {

    private static final String FLUX_RECONCILE = "kustomize.toolkit.fluxcd.io/reconcile";

    private GitOps() {}

    /**
     * Returns those that manage the live objects.
     *
     * @throws StoppedException if a tool manages an object, and its Application or Kustomization is not found
     */
    public static Set<Reconciler.Name> reconcilers(Kube kube, List<Document> live) {
        Map<Reconciler.Name, List<Document>> marked = new LinkedHashMap<>();
        for (Document object : live) {
            Applier.Tool tool = manager(object);
            if (tool != null) {
                marked.computeIfAbsent(mark(tool, object), name -> new ArrayList<>())
                        .add(object);
            }
        }
        Set<Reconciler.Name> found = new LinkedHashSet<>();
        marked.forEach((mark, objects) -> found.add(find(kube, mark, objects)));
        return found;
    }

    /** Whether a tool manages the live object, and is not known to be suspended. */
    public static boolean maySync(Kube kube, Document live) {
        try {
            return reconcilers(kube, List.of(live)).stream()
                    .anyMatch(name ->
                            name.read(kube).filter(Reconciler::isSuspended).isEmpty());
        } catch (StoppedException | UnusableInputException unknown) {
            return true;
        }
    }

    /** Argo CD's mark has a namespace only for an Application outside its own. */
    private static Reconciler.Name mark(Applier.Tool tool, Document object) {
        Map<String, String> labels = Nodes.strings(object.root(), "metadata", "labels");
        if (tool == Applier.Tool.FLUX) {
            return new Reconciler.Name(
                    tool,
                    labels.getOrDefault(TrackingMarks.FLUX_NAMESPACE, ""),
                    labels.getOrDefault(TrackingMarks.FLUX_NAME, ""));
        }
        String id = Nodes.strings(object.root(), "metadata", "annotations")
                .getOrDefault(TrackingMarks.ARGO_ID, labels.getOrDefault(TrackingMarks.ARGO_LABEL, ""));
        String[] parts = id.split(":", 2)[0].split("_", 2);
        return new Reconciler.Name(tool, parts.length == 2 ? parts[0] : "", parts[parts.length - 1]);
    }

    private static Reconciler.Name find(Kube kube, Reconciler.Name mark, List<Document> objects) {
        String why = "no " + (mark.tool() == Applier.Tool.FLUX ? "Kustomization" : "Application")
                + " in this cluster lists the object";
        try {
            for (Reconciler.Name name : candidates(kube, mark)) {
                if (name.read(kube)
                        .filter(reconciler -> objects.stream().anyMatch(reconciler::lists))
                        .isPresent()) {
                    return name;
                }
            }
        } catch (UnusableInputException e) {
            why = String.valueOf(e.getMessage());
        }
        throw refusal(mark.tool() + " manages " + objects.getFirst() + ", and cannot be suspended", why);
    }

    private static List<Reconciler.Name> candidates(Kube kube, Reconciler.Name mark) {
        if (mark.tool() == Applier.Tool.FLUX || !mark.namespace().isEmpty()) {
            return mark.name().isEmpty() ? List.of() : List.of(mark);
        }
        Read all = kube.read("", ArgoApplication.RESOURCE, "--all-namespaces");
        if (all.result().isForbidden() && !mark.name().isEmpty()) {
            return List.of(new Reconciler.Name(mark.tool(), "argocd", mark.name()));
        }
        return all.orThrow("the Applications").documents().stream()
                .filter(each -> mark.name().isEmpty() || each.name().equals(mark.name()))
                .map(each -> new Reconciler.Name(mark.tool(), each.namespace(), each.name()))
                .toList();
    }

    /** Returns the error for a tool that would revert the steps. */
    public static StoppedException refusal(String what, String why) {
        return StoppedException.failed(
                "nothing was changed, because " + what + "\n  why: " + Printable.line(why.strip())
                        + "\n  fix: remove that cause. Or suspend the tool yourself, add --ignore-gitops, and merge the change before you resume it");
    }

    /** Returns the tool whose marks a live object has; null for none. */
    public static Applier.@Nullable Tool manager(Document object) {
        Map<String, String> labels = Nodes.strings(object.root(), "metadata", "labels");
        Map<String, String> annotations = Nodes.strings(object.root(), "metadata", "annotations");
        // Argo CD can also track by app.kubernetes.io/instance, which every stack has. Then only its field manager
        // shows it.
        if (annotations.containsKey(TrackingMarks.ARGO_ID)
                || labels.containsKey(TrackingMarks.ARGO_LABEL)
                || Nodes.maps(object.root(), "metadata", "managedFields").stream()
                        .anyMatch(fields -> Nodes.text(fields, "manager").startsWith("argocd-"))) {
            return Applier.Tool.ARGOCD;
        }
        boolean isSkipped =
                "disabled".equals(annotations.get(FLUX_RECONCILE)) || "disabled".equals(labels.get(FLUX_RECONCILE));
        return (labels.containsKey(TrackingMarks.FLUX_NAME) && !isSkipped)
                        || labels.containsKey("helm.toolkit.fluxcd.io/name")
                ? Applier.Tool.FLUX
                : null;
    }
}
