package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.MemberAddress.Use;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds in-cluster addresses in variables, commands, probes, hooks and ConfigMaps. */
public final class MemberAddresses {
    private static final List<String> WORDS = List.of("command", "args");
    private static final List<String> PROBES = List.of("startupProbe", "readinessProbe", "livenessProbe");
    private static final List<String> HOOKS = List.of("postStart", "preStop");

    private final Inventory all;

    /** StatefulSets, and Deployments if no StatefulSet has the name; keyed with and without namespace. */
    private final Map<String, Workload> owners = new HashMap<>();

    private final List<MemberAddress> members = new ArrayList<>();
    private final Map<Document, List<MemberAddress>> between = new HashMap<>();
    private final List<Token> tokens = new ArrayList<>();

    /**
     * A DNS name that is not a {@link MemberAddress}.
     *
     * @param index where it starts in the string
     * @param port the number after a colon; empty if there is none
     * @param listed whether it is used for peer discovery: an SRV name, or in a variable that lists members
     */
    public record Token(Use use, int index, List<String> labels, String port, boolean listed) {
        public void report(Rule rule, String why, String fix) {
            use.report(rule, index, this + ": " + why, fix);
        }

        @Override
        public String toString() {
            return String.join(".", labels);
        }
    }

    public MemberAddresses(Inventory all) {
        this.all = all;
        for (Workload workload : all.workloads()) {
            if (workload.isStatefulSet()) {
                // If two namespaces have StatefulSets of one name, only the namespace tells which one is meant.
                owners.putIfAbsent(workload.name(), workload);
                owners.put(workload.namespace() + "/" + workload.name(), workload);
            }
        }
        for (Workload workload : all.workloads()) {
            if (workload.isDeployment()) {
                owners.putIfAbsent(workload.name(), workload);
                owners.putIfAbsent(workload.namespace() + "/" + workload.name(), workload);
            }
        }
        if (!owners.isEmpty()) {
            for (Workload workload : all.workloads()) {
                for (Use use : textsOf(workload, all)) {
                    read(use);
                }
            }
        }
    }

    /** Returns the addresses of pods. */
    public List<MemberAddress> members() {
        return members;
    }

    /** Returns the other relevant names: SRV names, Service names, and all names in variables that list members. */
    public List<Token> others() {
        return tokens;
    }

    /** Returns the addresses by which the StatefulSet's members refer to each other. */
    public List<MemberAddress> between(Workload set) {
        List<MemberAddress> found = between.get(set.document());
        return found == null ? List.of() : found;
    }

    private void add(MemberAddress member) {
        members.add(member);
        if (member.isBetweenMembers()) {
            List<MemberAddress> own = between.get(member.owner().document());
            if (own == null) {
                own = new ArrayList<>();
                between.put(member.owner().document(), own);
            }
            own.add(member);
        }
    }

    /** Returns the strings in the pods' configuration that may contain an address. */
    static List<Use> textsOf(Workload workload, Inventory all) {
        List<Use> texts = new ArrayList<>();
        Document document = workload.document();
        Set<String> configMaps = new HashSet<>();
        for (MapNode container : workload.allContainers()) {
            String name = Workload.containerName(container);
            String env = name + " env ";
            for (MapNode variable : Nodes.maps(container, "env")) {
                Node value = variable.get("value");
                if (value != null && mayNameMembers(value)) {
                    texts.add(new Use(workload, document, value, env, Nodes.text(variable, "name")));
                }
                if (variable.get("valueFrom") instanceof MapNode source) {
                    configMaps.add(Nodes.text(source, "configMapKeyRef", "name"));
                }
            }
            for (String field : WORDS) {
                words(Nodes.items(container, field), workload, name, field, texts);
            }
            for (String probe : PROBES) {
                words(Nodes.items(container, probe, "exec", "command"), workload, name, probe, texts);
            }
            for (String hook : HOOKS) {
                words(
                        Nodes.items(container, "lifecycle", hook, "exec", "command"),
                        workload,
                        name,
                        "lifecycle." + hook,
                        texts);
            }
            for (MapNode source : Nodes.maps(container, "envFrom")) {
                configMaps.add(Nodes.text(source, "configMapRef", "name"));
            }
        }
        for (MapNode volume : workload.volumes()) {
            configMaps.addAll(ConfigNames.ofVolume(volume));
        }
        for (String name : configMaps) {
            Document configMap = name.isEmpty() ? null : all.configuration("ConfigMap", workload.namespace(), name);
            if (configMap != null && configMap.root().get("data") instanceof MapNode data) {
                for (MapNode.Entry entry : data.entries()) {
                    if (mayNameMembers(entry.value())) {
                        texts.add(new Use(
                                workload,
                                configMap,
                                entry.value(),
                                "data ",
                                entry.key().text()));
                    }
                }
            }
        }
        return texts;
    }

    private static void words(List<Node> words, Workload workload, String container, String field, List<Use> texts) {
        for (Node word : words) {
            if (mayNameMembers(word)) {
                texts.add(new Use(workload, workload.document(), word, container + " " + field, ""));
            }
        }
    }

    private static boolean mayNameMembers(Node value) {
        String text = Nodes.text(value);
        return text.indexOf('.') >= 0 || text.indexOf(':') >= 0;
    }

    static String withoutComments(Use use) {
        return Comments.blanked(use.variable(), Nodes.text(use.value()));
    }

    private void read(Use use) {
        String text = Nodes.text(use.value());
        if (!use.document().isFixedText(text)) {
            for (AddressWords.Word word : AddressWords.in(use.variable(), text)) {
                resolve(word, use);
            }
        }
    }

    private void resolve(AddressWords.Word word, Use use) {
        List<String> labels = word.labels();
        Workload owner = word.owner().isEmpty() ? null : owner(word.owner(), labels, use.workload());
        if (owner == null) {
            if (word.isName()) {
                tokens.add(new Token(use, word.index(), labels, word.port(), word.listed()));
            }
            return;
        }
        List<String> ports = word.ports();
        boolean address = word.inUrl() || (!ports.isEmpty() && Names.isDecimal(ports.getFirst(), 5));
        if (!isFile(labels, address, owner) && !isService(labels, use.workload())) {
            add(new MemberAddress(use, word.index(), owner, labels, domain(word.host()), ports));
        }
    }

    /** Returns the part after pod, Service, namespace and {@code svc}. */
    private static String domain(String host) {
        int at = -1;
        for (int label = 0; label < 4; label++) {
            at = host.indexOf('.', at + 1);
            if (at < 0) {
                return "";
            }
        }
        return host.substring(at + 1);
    }

    private @Nullable Workload owner(String name, List<String> labels, Workload from) {
        boolean full = labels.size() > 2;
        Workload named = full ? owners.get(labels.get(2) + "/" + name) : null;
        Workload near = named == null ? owners.get(from.namespace() + "/" + name) : named;
        // In another namespace, a name without a namespace refers to a StatefulSet that is not in the input.
        return near == null && full ? owners.get(name) : near;
    }

    /** Detects strings that only look like addresses: {@code my-app-1.jar}, {@code my-app-1.2.jar}, {@code my-app-1:}. */
    private boolean isFile(List<String> labels, boolean address, Workload owner) {
        if (labels.size() == 1) {
            return !address;
        }
        String service = labels.get(1);
        return !Names.isServiceName(service)
                || (labels.size() == 2
                        && service.indexOf('-') < 0
                        && Nearest.to(service, List.of(owner.serviceName())).isEmpty()
                        && all.service(owner.namespace(), service) == null);
    }

    /** A per-pod Service may have the pod's name. */
    private boolean isService(List<String> labels, Workload from) {
        String namespace = labels.size() > 1 ? labels.get(1) : from.namespace();
        return all.service(namespace, labels.get(0)) != null || all.service(from.namespace(), labels.get(0)) != null;
    }
}
