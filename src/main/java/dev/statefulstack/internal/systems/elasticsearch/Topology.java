package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The node sets of a stack, and the nodes that bootstrap the cluster. Source: elastic/elasticsearch
 * cluster/coordination/ClusterBootstrapService.java.
 *
 * @param sets masters first
 * @param singleNode whether the stack runs with {@code discovery.type=single-node}
 */
public record Topology(List<NodeSet> sets, boolean singleNode) {
    private static final String MASTER = "master";
    private static final String DATA = "data";
    private static final List<String> DATA_ROLES = List.of("data", "ingest");

    /** Dedicated masters store only the cluster state. */
    private static final ElasticsearchOptions.Disk MASTER_DISK = new ElasticsearchOptions.Disk("10Gi", null);

    /**
     * The nodes of one StatefulSet.
     *
     * @param roles null for all
     */
    public record NodeSet(
            Identity identity, @Nullable List<String> roles, Resources resources, Storage.Claim claim, Heap heap) {
        boolean isMaster() {
            return roles == null || roles.contains(MASTER);
        }

        boolean isData() {
            return roles == null || !roles.contains(MASTER);
        }
    }

    public static Topology of(Settings settings) {
        Integer masters = settings.options().find(ElasticsearchOptions.MASTERS);
        if (masters == null) {
            NodeSet all = data(settings, settings.release() == null ? "" : MASTER, null);
            return new Topology(List.of(all), isSingleNode(settings));
        }
        List<String> roles = optionOr(settings, ElasticsearchOptions.DATA_ROLES, DATA_ROLES);
        return new Topology(List.of(masters(settings, masters), data(settings, DATA, roles)), false);
    }

    /** Whether the stack runs with {@code discovery.type=single-node}. */
    public static boolean isSingleNode(Settings settings) {
        return settings.replicas() == 1
                && settings.options().find(ElasticsearchOptions.MASTERS) == null
                && settings.options().find(ElasticsearchOptions.INITIAL_REPLICAS) == null
                && !Boolean.TRUE.equals(settings.options().find(ElasticsearchOptions.BOOTSTRAPPED));
    }

    NodeSet masterSet() {
        return sets.getFirst();
    }

    /** The nodes that serve clients: never the dedicated masters. */
    public NodeSet clientSet() {
        return sets.getLast();
    }

    /** The initial master nodes. */
    List<Member> initialMasters(Settings settings) {
        Identity masters = masterSet().identity();
        Integer count = settings.options().find(ElasticsearchOptions.INITIAL_REPLICAS);
        Identity founders = new Identity(
                masters.group(),
                masters.role(),
                masters.headless(),
                count == null ? masters.replicas() : count,
                masters.firstOrdinal());
        return founders.members(settings.dns());
    }

    private static NodeSet masters(Settings settings, int count) {
        Storage.Claim claim = settings.claim("data", ElasticsearchDistribution.DATA);
        ElasticsearchOptions.Disk disk = optionOr(settings, ElasticsearchOptions.MASTER_STORAGE, MASTER_DISK);
        String storageClass = disk.storageClass() == null ? claim.storageClass() : disk.storageClass();
        String memory = optionOr(settings, ElasticsearchOptions.MASTER_MEMORY, "2Gi");
        return new NodeSet(
                identity(settings, MASTER, count),
                List.of(MASTER),
                new Resources(optionOr(settings, ElasticsearchOptions.MASTER_CPU, "500m"), null, memory),
                new Storage.Claim(claim.name(), claim.mountPath(), disk.size(), storageClass),
                Heap.ofMemory(bytes(memory)));
    }

    private static NodeSet data(Settings settings, String part, @Nullable List<String> roles) {
        Resources resources = settings.resources();
        String heap = settings.options().find(ElasticsearchOptions.HEAP);
        return new NodeSet(
                identity(settings, part, settings.replicas()),
                roles,
                resources,
                settings.claim("data", ElasticsearchDistribution.DATA),
                heap == null ? Heap.ofMemory(bytes(resources.memory())) : Heap.of(bytes(heap)));
    }

    /** Even a single StatefulSet selects by component, so that StatefulSets that replace it later do not select its pods. */
    private static Identity identity(Settings settings, String part, int replicas) {
        String set = part.isEmpty() ? settings.name() : settings.name() + "-" + part;
        // Bitnami's chart selects by the bare component name.
        PodRole role = PodRole.component(settings.release() == null ? set : part);
        return new Identity(set, role, Identity.headless(set), replicas, settings.firstOrdinal());
    }

    private static <T> T optionOr(Settings settings, Option<T> option, T otherwise) {
        T value = settings.options().find(option);
        return value == null ? otherwise : value;
    }

    private static long bytes(String quantity) {
        return Objects.requireNonNull(Quantities.parseBytes(quantity));
    }
}
