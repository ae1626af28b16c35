package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.PodRequirements;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.TargetCluster;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.SecretKeys;
import dev.statefulstack.stack.Requirement.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the prerequisites of generated manifests. It reads the manifests, so that edits are included. The stacks supply only what
 * manifests do not show: descriptions of Secret keys, and node settings.
 */
final class Requirements {
    private static final String ZONE = "topology.kubernetes.io/zone";

    private final Map<List<Object>, Requirement.Joined> found = new HashMap<>();

    /** The objects that will exist: the manifests, and the Secrets that operators create from them. */
    private final Set<String> present = new HashSet<>();

    /** The descriptions of each Secret's keys, by namespace and name. */
    private final Map<String, Map<String, String>> contents = new HashMap<>();

    /** The same by name and key, for copies of a Secret in other namespaces. */
    private final Map<String, String> originals = new HashMap<>();

    /** The TLS Secrets, by namespace and name. */
    private final Set<String> certificates = new HashSet<>();

    private Requirements() {}

    static List<Requirement> of(List<Document> documents, List<StackBase<?>> stacks) {
        Requirements requirements = new Requirements();
        for (StackBase<?> stack : stacks) {
            requirements.contents(stack);
        }
        for (Document document : documents) {
            requirements.present(document);
        }
        for (Document document : documents) {
            requirements.object(document);
        }
        for (Workload workload : ExternalPods.andWorkloadsIn(documents)) {
            requirements.pods(workload);
        }
        requirements.cluster(documents, stacks);
        PodRequirements.of(new Inventory(documents, null)).forEach(requirements::add);
        List<Requirement> all = new ArrayList<>();
        requirements.found.values().forEach(joined -> all.add(joined.all()));
        all.sort(Comparator.comparing(Requirement::kind)
                .thenComparing(Requirement::namespace)
                .thenComparing(Requirement::name)
                .thenComparing(Requirement::value));
        return Collections.unmodifiableList(all);
    }

    private void contents(StackBase<?> stack) {
        Settings settings = new Settings(stack.options());
        for (Setting<?> setting : stack.options().everything()) {
            if (setting.value() instanceof SecretKeys keys) {
                contents(stack, keys);
            }
        }
        BackupSettings backup = settings.backup();
        RestoreSettings restore = settings.restore();
        if (backup != null) {
            contents(stack, backup.store());
        }
        if (restore != null) {
            contents(stack, restore.store());
        }
        Set<String> loginCertificates = new HashSet<>();
        for (Certificate certificate : stack.completeModel(settings).parts().certificates()) {
            if (certificate.needs().contains(Certificate.Need.LOGIN)) {
                loginCertificates.add(certificate.secret());
            }
            contents(stack, certificate);
            certificates.add(id(stack.namespace(), certificate.secret()));
        }
        for (Env.SecretKey key : settings.security().secretKeys()) {
            if (!loginCertificates.contains(key.secret())) {
                contents(stack, key);
            }
        }
    }

    private void contents(StackBase<?> stack, SecretKeys keys) {
        for (Env.SecretKey key : keys.secretKeys()) {
            if (key.holds() != null) {
                contents.computeIfAbsent(id(stack.namespace(), key.secret()), secret -> new TreeMap<>())
                        .merge(key.key(), key.holds(), Requirements::both);
                String original = id(stack.namespace(), key.secret());
                originals.putIfAbsent(
                        id(key.secret(), key.key()),
                        keys instanceof Certificate made && made.issuer() != null
                                ? "the CA certificate of the issuer "
                                        + made.issuer().name()
                                        + ", which cert-manager writes into the Secret " + original
                                        + " after the first apply"
                                : "the same as in the Secret " + original + ": " + key.holds());
            }
        }
    }

    /** Merges two descriptions of the same key. */
    private static String both(String first, String second) {
        return first.contains(second) ? first : second.contains(first) ? second : first + "; " + second;
    }

    private static String id(String namespace, String name) {
        return namespace + "/" + name;
    }

    private void present(Document document) {
        present.add(document.toString());
        String secret = Secrets.providedBy(document);
        if (!secret.isEmpty()) {
            present.add("Secret " + id(document.namespace(), secret));
        }
    }

    /** What an object needs by its kind. */
    private void object(Document document) {
        String apiVersion = Nodes.text(document.root(), "apiVersion");
        if (!Inventory.isBuiltIn(apiVersion) || apiVersion.equals(ServiceModel.Route.API_VERSION)) {
            add(document, Kind.CUSTOM_RESOURCE, document.kind(), apiVersion);
        }
        if (!document.namespace().isEmpty() && !document.namespace().equals("default")) {
            addNamed(document, Kind.NAMESPACE, "Namespace", document.namespace());
        }
        if (document.kind().equals("NetworkPolicy")) {
            add(document, Kind.NETWORK_POLICIES, "", "");
        }
        if (Secrets.isCertificate(document)) {
            String issuer = Nodes.text(document.root(), "spec", "issuerRef", "name");
            if (Nodes.text(document.root(), "spec", "issuerRef", "kind").equals("ClusterIssuer")) {
                addNamed(document, Kind.CLUSTER_ISSUER, "ClusterIssuer", issuer);
            } else {
                addNamed(document, Kind.ISSUER, "Issuer", issuer);
            }
        }
    }

    private void pods(Workload workload) {
        Document document = workload.document();
        MapNode template = workload.template();
        for (MapNode container : workload.allContainers()) {
            for (MapNode variable : Nodes.maps(container, "env")) {
                variable(document, variable);
            }
            for (MapNode all : Nodes.maps(container, "envFrom")) {
                source(document, Kind.SECRET, Nodes.find(all, "secretRef"), Collections.emptyMap());
                source(document, Kind.CONFIG_MAP, Nodes.find(all, "configMapRef"), Collections.emptyMap());
            }
        }
        for (MapNode volume : workload.volumes()) {
            volume(workload, volume, Nodes.text(volume, "name"));
            for (MapNode part : Nodes.maps(volume, "projected", "sources")) {
                volume(workload, part, Nodes.text(volume, "name"));
            }
        }
        for (MapNode secret : Nodes.maps(template, "spec", "imagePullSecrets")) {
            add(new Requirement(
                    Kind.SECRET,
                    document.namespace(),
                    Nodes.text(secret, "name"),
                    Requirement.REGISTRY,
                    Collections.singletonMap(".dockerconfigjson", "the registry credentials"),
                    stack(document)));
        }
        String account = Nodes.text(template, "spec", "serviceAccountName");
        if (!account.equals("default")) {
            addNamed(document, Kind.SERVICE_ACCOUNT, "ServiceAccount", account);
        }
        addNamed(document, Kind.PRIORITY_CLASS, "PriorityClass", Nodes.text(template, "spec", "priorityClassName"));
        addNamed(document, Kind.RUNTIME_CLASS, "RuntimeClass", Nodes.text(template, "spec", "runtimeClassName"));
        Nodes.strings(template, "spec", "nodeSelector").forEach((key, value) -> nodeLabel(document, key, value));
        for (MapNode spread : Nodes.maps(template, "spec", "topologySpreadConstraints")) {
            if (Nodes.text(spread, "whenUnsatisfiable").equals("DoNotSchedule")) {
                nodeLabel(document, Nodes.text(spread, "topologyKey"), "");
            }
        }
        for (MapNode claim : workload.claimTemplates()) {
            claim(document, claim);
        }
    }

    private void variable(Document document, MapNode variable) {
        if (variable.get("valueFrom") instanceof MapNode from) {
            String holds = "the variable " + Nodes.text(variable, "name");
            for (Kind kind : List.of(Kind.SECRET, Kind.CONFIG_MAP)) {
                Node reference = from.get(kind == Kind.SECRET ? "secretKeyRef" : "configMapKeyRef");
                if (reference != null) {
                    source(document, kind, reference, Collections.singletonMap(Nodes.text(reference, "key"), holds));
                }
            }
            // The pod's zone label is copied from its node.
            if (Nodes.text(from, "fieldRef", "fieldPath").equals("metadata.labels['" + ZONE + "']")) {
                nodeLabel(document, ZONE, "");
            }
        }
    }

    private void volume(Workload workload, MapNode volume, String name) {
        for (Kind kind : List.of(Kind.SECRET, Kind.CONFIG_MAP)) {
            if (volume.get(kind == Kind.SECRET ? "secret" : "configMap") instanceof MapNode reference) {
                Map<String, String> keys = new TreeMap<>();
                List<MapNode> items = Nodes.maps(reference, "items");
                for (MapNode item : items) {
                    keys.put(Nodes.text(item, "key"), file(workload, null, Nodes.text(item, "path")));
                }
                if (items.isEmpty()) {
                    keys.putAll(mountedKeys(workload, name));
                }
                source(workload.document(), kind, reference, keys);
            }
        }
    }

    /** Keys that are mounted one by one, each as a file of its name. */
    private static Map<String, String> mountedKeys(Workload workload, String volume) {
        Map<String, String> keys = new TreeMap<>();
        for (MapNode container : workload.allContainers()) {
            for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
                String key = Nodes.text(mount, "subPath");
                if (Nodes.text(mount, "name").equals(volume) && !key.isEmpty()) {
                    keys.put(key, file(workload, volume, key));
                }
            }
        }
        return keys;
    }

    /** Describes where a volume's file is mounted. A null volume matches any, because copies keep their name in another volume. */
    private static String file(Workload workload, @Nullable String volume, String path) {
        for (MapNode container : workload.containers()) {
            for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
                if (Nodes.text(mount, "subPath").equals(path)
                        && (volume == null || Nodes.text(mount, "name").equals(volume))) {
                    return "the file " + Nodes.text(mount, "mountPath");
                }
            }
        }
        return "a file";
    }

    /**
     * Adds a Secret or ConfigMap, unless it is among the manifests or the reference is optional.
     *
     * @param keys the keys that are read, each with its use; empty for all keys
     */
    private void source(Document document, Kind kind, @Nullable Node reference, Map<String, String> keys) {
        if (reference == null) {
            return;
        }
        // Volumes call it secretName.
        String name = Nodes.text(reference, "name") + Nodes.text(reference, "secretName");
        String id = id(document.namespace(), name);
        if (name.isEmpty()
                || Nodes.text(reference, "optional").equals("true")
                || present.contains((kind == Kind.SECRET ? "Secret " : "ConfigMap ") + id)) {
            return;
        }
        Map<String, String> known =
                kind == Kind.SECRET ? contents.getOrDefault(id, Collections.emptyMap()) : Collections.emptyMap();
        Map<String, String> all = new TreeMap<>(keys.isEmpty() ? known : keys);
        all.replaceAll((key, use) ->
                known.getOrDefault(key, kind == Kind.SECRET ? originals.getOrDefault(id(name, key), use) : use));
        String type = kind == Kind.SECRET && certificates.contains(id) ? Requirement.TLS : "";
        add(new Requirement(kind, document.namespace(), name, type, all, stack(document)));
    }

    private void claim(Document document, MapNode claim) {
        Node storageClass = Nodes.find(claim, "spec", "storageClassName");
        if (storageClass != null && Nodes.text(storageClass).isEmpty()) {
            String size = Claims.size(claim);
            add(document, Kind.PERSISTENT_VOLUMES, "", size);
        } else {
            add(document, Kind.STORAGE_CLASS, Nodes.text(storageClass), "");
        }
    }

    private void nodeLabel(Document document, String key, String value) {
        add(document, Kind.NODE_LABEL, key, value);
    }

    private void cluster(List<Document> documents, List<StackBase<?>> stacks) {
        Map<String, List<Document>> own = new HashMap<>();
        for (Document document : documents) {
            for (String stack : stack(document)) {
                own.computeIfAbsent(id(document.namespace(), stack), first -> new ArrayList<>())
                        .add(document);
            }
        }
        KubernetesVersion newest = null;
        for (StackBase<?> stack : stacks) {
            List<Document> objects = own.getOrDefault(id(stack.namespace(), stack.name()), List.of());
            stack.nodeRequirements(new Inventory(objects, null)).forEach(this::addOfStack);
            TargetCluster site = new Settings(stack.options()).target();
            Set<String> name = Collections.singleton(stack.name());
            if (site.assignsUserIds()) {
                add(new Requirement(Kind.OPEN_SHIFT, "", "", "", Collections.emptyMap(), Collections.emptySet()));
            }
            for (Workload workload : Workload.in(objects)) {
                for (MapNode container : workload.allContainers()) {
                    String registry = site.registries().of(Nodes.text(container, "image"));
                    if (!registry.isEmpty()) {
                        add(new Requirement(Kind.REGISTRY, "", registry, "", Collections.emptyMap(), name));
                    }
                }
            }
            KubernetesVersion version = site.kubernetes();
            newest = newest == null || version.isAtLeast(newest) ? version : newest;
        }
        if (newest != null) {
            add(new Requirement(
                    Kind.KUBERNETES, "", "", newest.toString(), Collections.emptyMap(), Collections.emptySet()));
        }
    }

    /** A copy replaces the Secret that the pods show, unless the manifests provide that. */
    private void addOfStack(Requirement requirement) {
        if (requirement.kind() == Kind.SECRET_COPY) {
            if (present.contains("Secret " + id(requirement.namespace(), requirement.name()))) {
                return;
            }
            found.remove(List.<Object>of(Kind.SECRET, requirement.namespace(), requirement.name(), ""));
        }
        add(requirement);
    }

    /** Adds an object that pods refer to, unless it is among the manifests. */
    private void addNamed(Document document, Kind kind, String kindOfObject, String name) {
        boolean isOfCluster = kind != Kind.ISSUER && kind != Kind.SERVICE_ACCOUNT;
        String namespace = isOfCluster ? "" : document.namespace();
        if (!name.isEmpty() && !present.contains(kindOfObject + " " + (isOfCluster ? name : id(namespace, name)))) {
            add(new Requirement(kind, namespace, name, "", Collections.emptyMap(), stack(document)));
        }
    }

    /** Adds a cluster-scoped requirement. */
    private void add(Document document, Kind kind, String name, String value) {
        add(new Requirement(kind, "", name, value, Collections.emptyMap(), stack(document)));
    }

    private void add(Requirement requirement) {
        found.computeIfAbsent(requirement.identity(), first -> new Requirement.Joined(requirement))
                .add(requirement);
    }

    private static Set<String> stack(Document document) {
        return Collections.singleton(document.stack());
    }
}
