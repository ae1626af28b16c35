package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.PodRole;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The topology of a cluster: its datacenters, racks, pods and seed nodes.
 *
 * <p>A cluster without declared racks is one StatefulSet named after the stack. Once racks or datacenters are
 * declared, every name includes datacenter and rack, so that adding another renames nothing.
 */
public record RingLayout(List<Center> centers) {
    private static final String DATA_CENTER_LABEL = Labels.PREFIX + "dc";
    private static final String RACK_LABEL = Labels.PREFIX + "rack";

    /** Source: the image's cassandra-rackdc.properties. */
    public static final String DEFAULT_DATA_CENTER = "dc1";

    /** The maximum number of seeds per datacenter. Source: DataStax documentation. */
    private static final int MAX_SEEDS = 3;

    /**
     * A datacenter.
     *
     * @param declaration the call that declared it, or null
     * @param objectName the name of its client Service, PodDisruptionBudget and NetworkPolicy
     * @param declared whether object names include its name
     */
    public record Center(
            String name,
            @Nullable Setting<?> declaration,
            String objectName,
            boolean declared,
            PodRole role,
            List<RackPods> parts) {
        int pods() {
            int pods = 0;
            for (RackPods part : parts) {
                pods += part.identity.replicas();
            }
            return pods;
        }

        int initialReplicas() {
            int founders = 0;
            for (RackPods part : parts) {
                founders += part.initialReplicas;
            }
            return founders;
        }
    }

    /**
     * The pods of one rack.
     *
     * @param initialReplicas the number of its pods when the cluster was bootstrapped
     */
    record RackPods(Rack rack, Identity identity, int initialReplicas) {
        /** The number of initial pods that still exist. */
        int remainingInitialReplicas() {
            return Math.min(initialReplicas, identity.replicas());
        }
    }

    /** The layout as declared, even if it is invalid. */
    public static RingLayout of(Settings settings) {
        List<Center> centers = new ArrayList<>();
        List<Rack> racks = new ArrayList<>(settings.options().values(CassandraOptions.RACKS));
        racks.addAll(settings.options().values(CassandraOptions.LATER_RACKS));
        for (Setting<DataCenterSettings> setting : settings.options().given(CassandraOptions.DATA_CENTERS)) {
            centers.add(center(settings, setting.get(), setting, true));
        }
        if (centers.isEmpty()) {
            String name = settings.options().find(CassandraOptions.DATA_CENTER_NAME);
            DataCenterSettings only = DataCenterSettings.named(name == null ? DEFAULT_DATA_CENTER : name)
                    .withRacks(racks);
            Setting<?> about = racks.isEmpty()
                    ? settings.options().setting(CassandraOptions.DATA_CENTER_NAME)
                    : settings.options()
                            .setting(racks.getLast().initial() ? CassandraOptions.RACKS : CassandraOptions.LATER_RACKS);
            centers.add(center(settings, only, about, !racks.isEmpty()));
        }
        return new RingLayout(List.copyOf(centers));
    }

    private static Center center(
            Settings settings, DataCenterSettings described, @Nullable Setting<?> about, boolean declared) {
        int pods = described.replicas() == null ? settings.replicas() : described.replicas();
        Integer founders = described.initialReplicas() == null
                ? settings.options().find(CassandraOptions.INITIAL_REPLICAS)
                : described.initialReplicas();
        int founding = founders == null ? pods : founders;
        String object = declared ? settings.name() + "-" + described.name() : settings.name();
        PodRole role = declared ? PodRole.ALL.with(DATA_CENTER_LABEL, described.name()) : PodRole.ALL;

        int foundingRacks = 0;
        for (Rack rack : described.racks()) {
            foundingRacks += rack.initial() ? 1 : 0;
        }
        List<RackPods> parts = new ArrayList<>();
        int foundingRack = 0;
        for (Rack rack : described.racks()) {
            Identity identity = new Identity(
                    declared ? object + "-" + rack.name() : object,
                    declared ? role.with(RACK_LABEL, rack.name()) : role,
                    Identity.headless(object),
                    share(pods, described.racks().size(), parts.size()),
                    settings.firstOrdinal());
            parts.add(
                    new RackPods(rack, identity, rack.initial() ? share(founding, foundingRacks, foundingRack++) : 0));
        }
        return new Center(described.name(), about, object, declared, role, List.copyOf(parts));
    }

    /** Distributes pods evenly; the first racks get one more each for the remainder. */
    private static int share(int pods, int racks, int index) {
        return pods / racks + (index < pods % racks ? 1 : 0);
    }

    /**
     * The seed nodes, which are the same for every pod.
     *
     * <p>A seed joins without streaming data, so only initial pods may be seeds. Two are better than one, because no node
     * can restart while the only seed is down. Not all pods are seeds, because a seed that lost its disk comes back empty.
     * Source: apache/cassandra locator/SimpleSeedProvider.java and service/StorageService.java; the selection is our own.
     */
    List<Member> seeds(Dns dns) {
        List<Member> seeds = new ArrayList<>();
        for (Center center : centers) {
            List<RackPods> founding = new ArrayList<>();
            boolean pairs = true;
            for (RackPods part : center.parts()) {
                if (part.remainingInitialReplicas() > 0) {
                    founding.add(part);
                    pairs &= part.remainingInitialReplicas() > 1;
                }
            }
            if (founding.size() == 1) {
                RackPods only = founding.getFirst();
                int count = only.remainingInitialReplicas() >= 3 ? 2 : 1;
                seeds.addAll(only.identity().members(dns).subList(0, count));
            } else {
                int most = pairs ? MAX_SEEDS : MAX_SEEDS - 1;
                int count = Math.min(most, pairs ? founding.size() : founding.size() - 1);
                for (int i = 0; i < count; i++) {
                    seeds.add(founding.get(i).identity().members(dns).getFirst());
                }
            }
        }
        return seeds;
    }
}
