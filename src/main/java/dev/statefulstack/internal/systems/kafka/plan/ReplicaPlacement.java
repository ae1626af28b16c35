package dev.statefulstack.internal.systems.kafka.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Computes a reassignment. Its goals, in this order: each partition spreads evenly over the racks; the brokers have equally many
 * replicas; few replicas move. It then balances the preferred leaders by reordering, which copies nothing.
 */
final class ReplicaPlacement {
    private final List<Integer> ids;
    private final Map<Integer, Integer> indexes = new HashMap<>();
    private final int[] racks;

    /** The replicas that are placed so far. */
    private final int[] load;

    private ReplicaPlacement(Map<Integer, String> brokers) {
        ids = List.copyOf(new TreeSet<>(brokers.keySet()));
        ids.forEach(id -> indexes.put(id, indexes.size()));
        List<String> names = List.copyOf(brokers.values());
        racks = ids.stream().mapToInt(id -> names.indexOf(brokers.get(id))).toArray();
        load = new int[ids.size()];
    }

    /**
     * Returns the partitions that change. No replication factor may exceed the number of brokers.
     *
     * @param brokers the rack of each broker that stays, by its id
     * @param factors new replication factors by topic. If there are any, no replica moves for balance alone
     */
    static List<Partition.Move> moves(
            List<Partition> partitions, Map<Integer, String> brokers, Map<String, Integer> factors) {
        return new ReplicaPlacement(brokers).place(partitions, factors);
    }

    private List<Partition.Move> place(List<Partition> partitions, Map<String, Integer> factors) {
        int[] fixedReplicas = new int[load.length];
        int[] fixedLeaders = new int[load.length];
        List<Replicas> items = new ArrayList<>();
        for (Partition partition : mixed(partitions)) {
            int[] former = partition.replicas().stream()
                    .mapToInt(id -> indexes.getOrDefault(id, -1))
                    .toArray();
            if (factors.isEmpty() || factors.containsKey(partition.topic()) || Balancer.indexOf(former, -1) >= 0) {
                items.add(new Replicas(partition, former, factors.getOrDefault(partition.topic(), former.length)));
            } else {
                Arrays.stream(former).forEach(broker -> fixedReplicas[broker]++);
                fixedLeaders[former[0]]++;
            }
        }
        Balancer.balance(items, fixedReplicas, factors.isEmpty());
        List<Leader> leaders = items.stream().map(Leader::new).toList();
        Balancer.balance(leaders, fixedLeaders, factors.isEmpty());
        return leaders.stream()
                .map(Leader::move)
                .filter(move -> !move.replicas().equals(move.partition().replicas()))
                .toList();
    }

    /** In the order of their names, a new broker would get whole topics, and with them an uneven share of the bytes. */
    private static List<Partition> mixed(List<Partition> partitions) {
        return partitions.stream()
                .sorted(Comparator.comparingInt(
                        partition -> (partition.topic().hashCode() * 8191 + partition.number()) * 0x9E3779B9))
                .toList();
    }

    private final class Replicas implements Balancer.Item {
        private final Partition partition;
        private final int[] former;
        private final int[] brokers;

        /** A lower factor keeps the leader, so that clients notice nothing. */
        private final int pinned;

        Replicas(Partition partition, int[] former, int factor) {
            this.partition = partition;
            this.former = former;
            pinned = factor < former.length ? indexes.getOrDefault(partition.leader(), -1) : -1;
            brokers = new int[factor];
            Arrays.fill(brokers, -1);
            for (int i = 0; i < factor; i++) {
                brokers[i] = i == 0 && pinned >= 0 ? pinned : best();
                load[brokers[i]]++;
            }
        }

        /** Returns a free broker in the least used rack: one that has the data, or else the emptiest. */
        private int best() {
            int best = -1;
            long lowest = Long.MAX_VALUE;
            for (int broker = 0; broker < load.length; broker++) {
                long rank = ((2L * inRackOf(broker) + (wasOn(broker) ? 0 : 1)) << Integer.SIZE) + load[broker];
                if (rank < lowest && Balancer.indexOf(brokers, broker) < 0) {
                    best = broker;
                    lowest = rank;
                }
            }
            return best;
        }

        private int inRackOf(int broker) {
            int count = 0;
            for (int other : brokers) {
                count += other >= 0 && racks[other] == racks[broker] ? 1 : 0;
            }
            return count;
        }

        @Override
        public int[] brokers() {
            return brokers;
        }

        @Override
        public boolean wasOn(int broker) {
            return Balancer.indexOf(former, broker) >= 0;
        }

        @Override
        public boolean allows(int from, int to) {
            return from != pinned && (racks[from] == racks[to] || inRackOf(to) < inRackOf(from));
        }
    }

    private final class Leader implements Balancer.Item {
        private final Replicas replicas;
        private final int[] broker;

        Leader(Replicas replicas) {
            this.replicas = replicas;
            broker = new int[] {replicas.brokers[Math.max(0, Balancer.indexOf(replicas.brokers, replicas.former[0]))]};
        }

        @Override
        public int[] brokers() {
            return broker;
        }

        @Override
        public boolean wasOn(int other) {
            return other == replicas.former[0];
        }

        @Override
        public boolean allows(int from, int to) {
            return Balancer.indexOf(replicas.brokers, to) >= 0;
        }

        /** The followers that stay keep their order. */
        Partition.Move move() {
            return new Partition.Move(
                    replicas.partition,
                    Stream.of(broker, replicas.former, replicas.brokers)
                            .flatMapToInt(Arrays::stream)
                            .filter(each -> Balancer.indexOf(replicas.brokers, each) >= 0)
                            .distinct()
                            .mapToObj(ids::get)
                            .toList());
        }
    }
}
