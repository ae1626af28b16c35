package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.report.ShortList;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds clients that move from a stack with data to a new, empty one, as they do when a stack is renamed. In a live cluster
 * they are the only evidence, because the old stack may belong to other manifests.
 */
public final class MovedClients {
    private static final Rule MOVED = Rule.warning(
            "clients-move-to-empty-stack",
            "a stack with another name or namespace gets new, empty volumes, and the data stays in the old stack",
            "statefulstack");

    private static final Pattern SERVICE_HOST = Pattern.compile("(?<![a-z0-9-])([a-z0-9-]++)\\.([a-z0-9-]++)\\.svc\\b");

    private final Documents before;
    private final Documents after;

    private MovedClients(Documents before, Documents after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Runs after {@link AddedAndRemoved}, which reports a rename if it sees both StatefulSets.
     *
     * @param existing the old version with the stacks that are not compared
     */
    public static void check(List<Document> existing, Versions versions, Verdicts verdicts) {
        Map<String, Pair> empty = emptyStacks(existing, versions, verdicts);
        if (empty.isEmpty()) {
            return;
        }
        MovedClients moves = new MovedClients(new Documents(existing), versions.after());
        Map<List<String>, List<String>> clients = new LinkedHashMap<>();
        Map<String, Workload> former = new HashMap<>();
        ExternalPods.andWorkloadsIn(existing)
                .forEach(each -> former.put(each.document().key(), each));
        for (Workload now : ExternalPods.andWorkloadsIn(versions.after().all())) {
            Workload old = former.get(now.document().key());
            if (old == null) {
                continue;
            }
            Set<String> lost = addresses(old, moves.before);
            Set<String> gained = addresses(now, moves.after);
            Set<String> common = new HashSet<>(lost);
            common.retainAll(gained);
            lost.removeAll(common);
            gained.removeAll(common);
            for (String address : gained) {
                Pair heir = empty.get(stackAt(address, moves.after));
                String from = heir == null ? null : moves.predecessor(new Workload(heir.document()), address, lost);
                if (heir != null && from != null) {
                    clients.computeIfAbsent(List.of(from, heir.document().stackId()), first -> new ArrayList<>())
                            .add(now.document().toString());
                }
            }
        }
        clients.forEach((move, names) -> verdicts.add(
                Effect.AT_RISK,
                MOVED,
                Objects.requireNonNull(empty.get(move.get(1))).spot(),
                ShortList.of(new TreeSet<>(names)) + " would move from " + move.get(0) + " to the new stack "
                        + move.get(1) + ", which starts without data",
                "keep the stack's name and namespace, or fill the new stack first: with .restoredFrom(...), or by"
                        + " applying it before its clients use it"));
    }

    /** The first StatefulSet of each new stack that restores no backup. */
    private static Map<String, Pair> emptyStacks(List<Document> existing, Versions versions, Verdicts verdicts) {
        Map<String, Pair> empty = new LinkedHashMap<>();
        for (Pair pair : versions.pairs()) {
            if (pair.before() == null
                    && pair.kind().equals("StatefulSet")
                    && pair.document().isGenerated()) {
                empty.putIfAbsent(pair.document().stackId(), pair);
            }
        }
        Workload.statefulSetsIn(existing)
                .forEach(set -> empty.remove(set.document().stackId()));
        for (Workload workload : Workload.in(versions.after().all())) {
            if (BackupChange.restores(workload.document())) {
                empty.remove(workload.document().stackId());
            }
        }
        verdicts.all().stream()
                .filter(verdict -> verdict.id().equals("sts-renamed"))
                .forEach(verdict ->
                        empty.remove(verdict.spot().object().document().stackId()));
        return empty;
    }

    /** The stack of the same system whose address the client has lost; null if there is none. */
    private @Nullable String predecessor(Workload heir, String gained, Set<String> lost) {
        for (String address : lost) {
            String stack = stackAt(address, before);
            for (Workload set : Workload.statefulSetsIn(before.in(namespace(address)))) {
                if (set.document().stackId().equals(stack)
                        && !set.claimTemplates().isEmpty()
                        && isSameSystem(set, heir)) {
                    return stack;
                }
            }
            // Only the namespaces of the manifests are read from a cluster.
            if (before.in(namespace(address)).isEmpty()
                    && name(address).equals(name(gained))
                    && !heir.claimTemplates().isEmpty()) {
                return address;
            }
        }
        return null;
    }

    private static boolean isSameSystem(Workload one, Workload other) {
        return one.document().system().equals(other.document().system())
                || image(one).equals(image(other));
    }

    private static String image(Workload set) {
        ImageReference image = Workload.image(set.mainContainer());
        return image == null ? set.name() : image.lastSegment();
    }

    /** The stack that has the Service; empty if there is none. */
    private static String stackAt(String address, Documents version) {
        return version.in(namespace(address)).stream()
                .filter(each -> each.kind().equals("Service") && each.name().equals(name(address)))
                .map(Document::stackId)
                .findFirst()
                .orElse("");
    }

    /** The Services that a workload's variables, arguments and files may name, each as {@code namespace/name}. */
    private static Set<String> addresses(Workload client, Documents version) {
        List<String> texts = new ArrayList<>();
        for (MapNode container : client.allContainers()) {
            Nodes.maps(container, "env").forEach(variable -> texts.add(Nodes.text(variable, "value")));
            texts.addAll(Nodes.commandLine(container));
        }
        Set<String> configMaps = ConfigNames.in(client.template());
        for (Document each : version.in(client.namespace())) {
            if (each.kind().equals("ConfigMap") && configMaps.contains(each.name())) {
                texts.addAll(Nodes.strings(each.root(), "data").values());
            }
        }
        Set<String> addresses = new TreeSet<>();
        for (String text : texts) {
            SERVICE_HOST.matcher(text).results().forEach(host -> addresses.add(host.group(2) + "/" + host.group(1)));
            Documents.names(SERVICE_HOST.matcher(text).replaceAll(" "))
                    .forEach(word -> addresses.add(client.namespace() + "/" + word));
        }
        return addresses;
    }

    private static String namespace(String address) {
        return address.substring(0, address.indexOf('/'));
    }

    private static String name(String address) {
        return address.substring(address.indexOf('/') + 1);
    }
}
