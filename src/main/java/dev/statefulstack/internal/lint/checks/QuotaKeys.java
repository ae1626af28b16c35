package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.fields.Kinds;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Placeholders;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Misspelt keys of a ResourceQuota. Keys in a vendor's domain are not checked. */
final class QuotaKeys implements ManifestCheck {
    private static final Rule UNKNOWN = Rule.warning(
            "quota-key-unknown",
            "the API server rejects a quota with an unknown key; if the key has a slash, it accepts the quota, and the key limits nothing",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go");

    private static final List<String> STANDARD = List.of("""
            cpu memory ephemeral-storage requests.cpu requests.memory requests.ephemeral-storage requests.storage
            limits.cpu limits.memory limits.ephemeral-storage pods services services.nodeports services.loadbalancers
            configmaps secrets persistentvolumeclaims replicationcontrollers resourcequotas""".split("\\s", -1));

    private static final String COUNT = "count/";

    @Override
    public void check(Inventory all) {
        for (Document quota : all.documents()) {
            if (quota.kind().equals("ResourceQuota")
                    && Nodes.find(quota.root(), "spec", "hard") instanceof MapNode hard) {
                hard.entries().forEach(entry -> check(quota, entry.key()));
            }
        }
    }

    private static void check(Document quota, ScalarNode node) {
        String key = node.text();
        if (STANDARD.contains(key) || key.matches("(requests\\.)?hugepages-.+") || Placeholders.areIn(key)) {
            return;
        }
        List<String> known = known(key);
        String meant = known.stream()
                .filter(each -> each.startsWith(key + "."))
                .findFirst()
                .orElseGet(() -> Nearest.to(key, known));
        if (!known.contains(key) && !isOfVendor(key)) {
            quota.report(
                    UNKNOWN,
                    node,
                    "spec.hard",
                    "'" + key + "' is not a resource that a quota can limit",
                    meant.isEmpty()
                            ? "use a key such as requests.memory, count/jobs.batch or CLASS.storageclass.storage.k8s.io/requests.storage"
                            : "write " + meant);
        }
    }

    /** Whether it names a custom or an extended resource, whose group or domain has a dot. */
    private static boolean isOfVendor(String key) {
        if (key.startsWith(COUNT)) {
            String group = key.substring(key.indexOf('.') + 1);
            return group.contains(".") && !Kinds.byGroup().containsKey(group);
        }
        return key.matches("[^/]*\\.[^/]*/.+") && !key.matches("(?i).*\\.storage-?class.*");
    }

    /** Returns the built-in keys, with those of the StorageClass that this key may name. */
    private static List<String> known(String key) {
        List<String> known = new ArrayList<>(STANDARD);
        String ofClass = key.replaceFirst("(?i)^(.*)\\.storage-?class.*", "$1");
        if (!ofClass.equals(key)) {
            known.add(ofClass + ".storageclass.storage.k8s.io/requests.storage");
            known.add(ofClass + ".storageclass.storage.k8s.io/persistentvolumeclaims");
        }
        Kinds.byGroup()
                .forEach((group, kinds) ->
                        kinds.forEach(kind -> known.add(COUNT + plural(kind) + (group.isEmpty() ? "" : "." + group))));
        return known;
    }

    private static String plural(String kind) {
        String name = kind.toLowerCase(Locale.ROOT);
        return name.equals("endpoints") ? name : name.replaceFirst("s$", "se").replaceFirst("y$", "ie") + "s";
    }
}
