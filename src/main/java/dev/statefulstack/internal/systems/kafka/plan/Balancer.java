package dev.statefulstack.internal.systems.kafka.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Evens out the number of replicas per broker with the fewest moves. This is a minimum-cost flow: it repeatedly passes a replica from a
 * fuller broker to an emptier one along the cheapest path, where a move costs one, and undoing a move earns one. The graph has only the
 * brokers as nodes, so the time grows linearly with the partitions. Brokers are numbered from 0.
 */
final class Balancer {
    /** The brokers of one partition. At first it must keep as many of its former brokers as its rule allows. */
    interface Item {
        /** Returns the brokers, which the balancer changes in place. */
        int[] brokers();

        boolean wasOn(int broker);

        /** Whether a replica may move to a broker that has none. */
        boolean allows(int from, int to);
    }

    private static final int UNREACHABLE = Integer.MAX_VALUE;

    /** A move costs -1, 0 or 1. */
    private static final int COSTS = 3;

    private final List<? extends Item> items;
    private final int size;
    private final int[] load;
    private final int highestCost;
    private final BitSet[] itemsOn;

    /** For each {@link #edge}: how many items can take it, and where the search for the next one begins. */
    private final int[] candidates;

    private final int[] cursors;

    private Balancer(List<? extends Item> items, int[] fixed, boolean mayMoveMore) {
        this.items = items;
        size = fixed.length;
        load = fixed.clone();
        highestCost = mayMoveMore ? 1 : 0;
        itemsOn = new BitSet[size];
        Arrays.setAll(itemsOn, broker -> new BitSet());
        candidates = new int[size * size * COSTS];
        cursors = new int[candidates.length];
    }

    /**
     * Balances the items.
     *
     * @param fixed each broker's load besides these items
     * @param mayMoveMore false to choose only among the placements that move no more than the items do already
     */
    static void balance(List<? extends Item> items, int[] fixed, boolean mayMoveMore) {
        Balancer balancer = new Balancer(items, fixed, mayMoveMore);
        for (int i = 0; i < items.size(); i++) {
            balancer.count(i, 1);
        }
        boolean hasImproved = true;
        while (hasImproved) {
            hasImproved = Arrays.stream(balancer.load)
                    .boxed()
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .anyMatch(balancer::relieve);
        }
    }

    private int edge(int from, int to, int cost) {
        return (from * size + to) * COSTS + cost + 1;
    }

    private static int cost(Item item, int from, int to) {
        return (item.wasOn(from) ? 1 : 0) - (item.wasOn(to) ? 1 : 0);
    }

    static int indexOf(int[] brokers, int broker) {
        for (int i = 0; i < brokers.length; i++) {
            if (brokers[i] == broker) {
                return i;
            }
        }
        return -1;
    }

    private static boolean canMove(Item item, int from, int to) {
        return indexOf(item.brokers(), to) < 0 && item.allows(from, to);
    }

    /** Adds an item to the tables, or with -1 removes it. */
    private void count(int index, int sign) {
        Item item = items.get(index);
        for (int from : item.brokers()) {
            load[from] += sign;
            itemsOn[from].set(index, sign > 0);
            for (int to = 0; to < size; to++) {
                if (canMove(item, from, to)) {
                    candidates[edge(from, to, cost(item, from, to))] += sign;
                }
            }
        }
    }

    private int cheapest(int from, int to) {
        for (int cost = -1; cost <= highestCost; cost++) {
            if (candidates[edge(from, to, cost)] > 0) {
                return cost;
            }
        }
        return UNREACHABLE;
    }

    /** Moves replicas away from a broker with this load, if that improves the balance, or saves a move at the same balance. */
    private boolean relieve(int level) {
        int[] previous = new int[size];
        int[] distance = distances(level, previous);
        int target = IntStream.range(0, size)
                .filter(broker -> distance[broker] != UNREACHABLE)
                .boxed()
                .min(Comparator.<Integer>comparingInt(broker -> load[broker])
                        .thenComparingInt(broker -> distance[broker]))
                .orElseThrow();
        int gap = level - load[target];
        if (gap == 0 || (gap == 1 && distance[target] >= 0)) {
            return false;
        }
        List<Integer> path = new ArrayList<>();
        for (int to = target; previous[to] >= 0; to = previous[to]) {
            path.add(edge(previous[to], to, cheapest(previous[to], to)));
        }
        for (int left = Math.max(1, gap / 2);
                left > 0 && path.stream().allMatch(edge -> candidates[edge] > 0);
                left--) {
            path.forEach(this::move);
        }
        return true;
    }

    /** Bellman-Ford. Of two paths with one cost it takes the shorter, whose moves cannot exclude each other. */
    private int[] distances(int level, int[] previous) {
        int[] distance = new int[size];
        Arrays.fill(previous, -1);
        Arrays.setAll(distance, broker -> load[broker] == level ? 0 : UNREACHABLE);
        BitSet open = new BitSet();
        IntStream.range(0, size).filter(broker -> load[broker] == level).forEach(open::set);
        for (int from = 0; !open.isEmpty(); from = (from + 1) % size) {
            for (int to = 0; to < size && open.get(from); to++) {
                int cost = cheapest(from, to);
                if (cost != UNREACHABLE && distance[from] + cost * (size + 1) + 1 < distance[to]) {
                    distance[to] = distance[from] + cost * (size + 1) + 1;
                    previous[to] = from;
                    open.set(to);
                }
            }
            open.clear(from);
        }
        return distance;
    }

    private void move(int edge) {
        if (candidates[edge] == 0) {
            throw new IllegalStateException("the moves of a shortest path exclude each other");
        }
        int from = edge / COSTS / size;
        int to = edge / COSTS % size;
        int index = itemsOn[from].nextSetBit(cursors[edge]);
        while (index < 0
                || !canMove(items.get(index), from, to)
                || edge(from, to, cost(items.get(index), from, to)) != edge) {
            index = itemsOn[from].nextSetBit(index + 1);
        }
        cursors[edge] = index;
        int[] brokers = items.get(index).brokers();
        count(index, -1);
        brokers[indexOf(brokers, from)] = to;
        count(index, 1);
    }
}
