package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All manifests of one run, indexed once for all checks. Each index is built on first use. */
public final class Inventory {
    private final List<Document> documents = new ArrayList<>();

    private final List<Document> forPrometheus = new ArrayList<>();

    private final List<Document> customResources = new ArrayList<>();

    /** Namespaces with custom resources, whose operators may create pods that are not in the input. */
    private final Set<String> withCustomResources = new HashSet<>();

    private final @Nullable KubernetesVersion version;
    private final List<ServerFacts> facts = new ArrayList<>();
    private final List<Workload> workloads;
    private final Map<Object, List<?>> servers = new HashMap<>();
    private @Nullable List<Workload> sets;
    private @Nullable List<ServiceDocument> services;
    private @Nullable List<Budget> budgets;
    private @Nullable Map<String, ServiceDocument> servicesByName;
    private @Nullable Map<String, Document> configuration;
    private @Nullable Set<String> withPods;
    private @Nullable Map<String, ServiceDocument> servicesByFile;
    private @Nullable PodIndex pods;
    private @Nullable MemberAddresses addresses;
    private @Nullable Map<String, List<Document>> byNamespace;

    /**
     * The documents of a run.
     *
     * @param version the oldest target version of Kubernetes; null to skip version-specific rules
     */
    public Inventory(List<Document> documents, @Nullable KubernetesVersion version) {
        this(documents, version, List.of());
    }

    /**
     * The documents of a run, with facts about some systems.
     *
     * @param systems whose {@link ManifestCheck#facts} the system-independent checks use
     */
    public Inventory(List<Document> documents, @Nullable KubernetesVersion version, List<ManifestCheck> systems) {
        this.version = version;
        for (ManifestCheck system : systems) {
            facts.addAll(system.facts());
        }
        for (Document document : documents) {
            boolean onlyWatches = isForPrometheus(document);
            if (onlyWatches) {
                forPrometheus.add(document);
            }
            if (!document.isFromFile() || isBuiltIn(Nodes.text(document.root(), "apiVersion"))) {
                // Its member lists and budgets must fit the size with which it starts.
                this.documents.add(StoppedWorkloads.started(document));
            } else if (!onlyWatches) {
                customResources.add(document);
                if (!Secrets.isOfSecretOperator(document)) {
                    withCustomResources.add(document.namespace());
                }
            }
        }
        workloads = Workload.in(this.documents);
    }

    /** See {@link #forPrometheus}. */
    public static boolean isForPrometheus(Document document) {
        return switch (document.kind()) {
            case "ServiceMonitor", "PodMonitor", "PrometheusRule" ->
                Nodes.text(document.root(), "apiVersion").startsWith("monitoring.coreos.com/");
            default -> false;
        };
    }

    /** Returns the monitors and rules for the Prometheus Operator. They create no pods. */
    public List<Document> forPrometheus() {
        return forPrometheus;
    }

    /** Whether the API is built into Kubernetes. A custom API may have its own kind named Service. */
    public static boolean isBuiltIn(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return slash < 0
                || switch (apiVersion.substring(0, slash)) {
                    case "apps", "batch", "policy", "autoscaling", "extensions" -> true;
                    default -> apiVersion.startsWith(".k8s.io", slash - ".k8s.io".length());
                };
    }

    /** Returns the resources of built-in kinds. */
    public List<Document> documents() {
        return documents;
    }

    /** Returns the {@link #documents} of one namespace. */
    public List<Document> documentsIn(String namespace) {
        if (byNamespace == null) {
            byNamespace = new HashMap<>();
            for (Document document : documents) {
                Groups.add(byNamespace, document.namespace(), document);
            }
        }
        return byNamespace.getOrDefault(namespace, List.of());
    }

    /** The resources of all other APIs, except {@link #forPrometheus}. */
    public List<Document> customResources() {
        return customResources;
    }

    /** Returns what a system's reader extracts from the documents. The result is cached per reader. */
    @SuppressWarnings("unchecked") // each reader's servers are filed under it
    public <T> List<T> servers(Function<List<Document>, List<T>> reader) {
        List<?> found = servers.get(reader);
        if (found == null) {
            found = reader.apply(documents);
            servers.put(reader, found);
        }
        return (List<T>) found;
    }

    @Nullable
    public KubernetesVersion version() {
        return version;
    }

    /** Returns the facts of the systems that the constructor received. */
    public List<ServerFacts> facts() {
        return facts;
    }

    /** Returns the objects that create pods. */
    public List<Workload> workloads() {
        return workloads;
    }

    public List<Workload> sets() {
        if (sets == null) {
            sets = new ArrayList<>();
            for (Workload workload : workloads) {
                if (workload.isStatefulSet()) {
                    sets.add(workload);
                }
            }
        }
        return sets;
    }

    public List<ServiceDocument> services() {
        if (services == null) {
            services = ServiceDocument.in(documents);
        }
        return services;
    }

    /** The Service of that name, or null. */
    public @Nullable ServiceDocument service(String namespace, String name) {
        if (servicesByName == null) {
            servicesByName = new HashMap<>();
            for (ServiceDocument service : services()) {
                servicesByName.put(service.document().namespace() + "/" + service.name(), service);
            }
        }
        return servicesByName.get(namespace + "/" + name);
    }

    /** Returns the workloads whose pods the Service selects. */
    public List<Workload> servedBy(ServiceDocument service) {
        return pods().servedBy(service.document().namespace(), service.selector());
    }

    /** Returns the workload's variables, commands and files that may contain addresses. */
    public List<String> addressesIn(Workload workload) {
        List<String> texts = new ArrayList<>();
        for (MemberAddress.Use use : MemberAddresses.textsOf(workload, this)) {
            texts.add(MemberAddresses.withoutComments(use));
        }
        return texts;
    }

    /** Returns the Service in the StatefulSet's serviceName, or null. */
    @Nullable
    public ServiceDocument governing(Workload set) {
        ServiceDocument found = set.serviceName().isEmpty() ? null : service(set.namespace(), set.serviceName());
        return found == null || isOneFile(found, set) ? found : nearest(found, set);
    }

    /** Several files may define variants of the Service. The one in the StatefulSet's file takes precedence. */
    private ServiceDocument nearest(ServiceDocument found, Workload set) {
        if (servicesByFile == null) {
            servicesByFile = new HashMap<>();
            for (ServiceDocument service : services()) {
                servicesByFile.put(service.document().root().position().file() + " " + service.document(), service);
            }
        }
        String file = set.document().root().position().file();
        return servicesByFile.getOrDefault(file + " " + found.document(), found);
    }

    private static boolean isOneFile(ServiceDocument service, Workload set) {
        return service.document()
                .root()
                .position()
                .file()
                .equals(set.document().root().position().file());
    }

    public List<Budget> budgets() {
        if (budgets == null) {
            budgets = new ArrayList<>();
            for (Document document : documents) {
                if (document.kind().equals("PodDisruptionBudget")) {
                    budgets.add(new Budget(document));
                }
            }
        }
        return budgets;
    }

    public PodIndex pods() {
        if (pods == null) {
            pods = new PodIndex(workloads);
        }
        return pods;
    }

    public MemberAddresses addresses() {
        if (addresses == null) {
            addresses = new MemberAddresses(this);
        }
        return addresses;
    }

    /** A ConfigMap or Secret, or null. */
    @Nullable
    public Document configuration(String kind, String namespace, String name) {
        if (configuration == null) {
            configuration = new HashMap<>();
            for (Document document : documents) {
                if (document.kind().equals("ConfigMap") || document.kind().equals("Secret")) {
                    configuration.put(document.toString(), document);
                }
            }
        }
        return configuration.get(kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name);
    }

    /** Whether the input probably has all pods of the namespace: it has workloads there, and no custom resources. */
    public boolean seesPodsOf(String namespace) {
        if (withCustomResources.contains(namespace)) {
            return false;
        }
        if (withPods == null) {
            withPods = new HashSet<>();
            for (Workload workload : workloads) {
                withPods.add(workload.namespace());
            }
        }
        return withPods.contains(namespace);
    }

    /** A PodDisruptionBudget. */
    public record Budget(Document document) {
        public MapNode root() {
            return document.root();
        }

        public Map<String, String> selector() {
            return Nodes.strings(document.root(), "spec", "selector", "matchLabels");
        }

        /** Whether the selector has matchExpressions. */
        public boolean hasExpressions() {
            return !Nodes.items(document.root(), "spec", "selector", "matchExpressions")
                    .isEmpty();
        }
    }
}
