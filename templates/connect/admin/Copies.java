import java.util.*;
import java.util.function.*;
import org.apache.kafka.common.TopicPartition;

/** Looks for records of a mirror's source on its target. Its methods take and return the source's partitions. */
final class Copies {
    /** How far a record may lie behind newer ones at the start of a partition. It keeps the search for a deleted record short. */
    private static final long DISORDER = 100_000;

    private static final int EARLY = 1000;

    private final Mirror mirror;
    private final Map<String, TopicSettings> sources;
    private final Map<String, TopicSettings> copies;
    private final Map<TopicPartition, Records.Range> ranges;

    /** Both maps of settings have the source's names. */
    Copies(Mirror mirror, Map<String, TopicSettings> sources, Map<String, TopicSettings> copies, Set<TopicPartition> onTarget) {
        this.mirror = mirror;
        this.sources = sources;
        this.copies = copies;
        ranges = mirror.target().ranges(onTarget);
    }

    /** Returns the number of the target's offsets from this one on. */
    long size(TopicPartition partition, long from) {
        Records.Range range = range(partition);
        return range.to() - Math.max(range.from(), from);
    }

    Set<TopicPartition> lackOldest(Map<TopicPartition, Digest> wanted) {
        Map<TopicPartition, Digest> first = mirror.target().first(onTarget(wanted.keySet(), Map.of()), Digest::of);
        Map<TopicPartition, Records.Range> places = onTarget(wanted.keySet(), Map.of());
        wanted.forEach((partition, record) -> {
            Digest head = first.get(mirror.copyOf(partition));
            if (head != null && keepsTimestamps(partition) && head.timestamp() > record.timestamp() && record.timestamp() >= 0) {
                places.put(mirror.copyOf(partition), new Records.Range(head.offset(), Math.min(range(partition).to(), head.offset() + DISORDER)));
            }
        });
        Map<TopicPartition, Digest> others = others(wanted, first);
        others.keySet().removeIf(this::hasCompactedStart);
        return lack(others, places, Map.of());
    }

    /** Following one key through a large compacted partition could take hours. If nothing was deleted, both sides share another early record. */
    private boolean hasCompactedStart(TopicPartition partition) {
        if (!isCompacted(partition) || range(partition).from() > 0 || range(partition).to() < DISORDER) {
            return false;
        }
        List<Digest> early = new ArrayList<>();
        mirror.source().scan(mirror.source().ranges(Set.of(partition)), (key, record) -> early.add(Digest.of(record)) && early.size() >= EARLY);
        List<Digest> copied = new ArrayList<>();
        mirror.target().scan(onTarget(Set.of(partition), Map.of()), (key, record) -> copied.add(Digest.of(record)) && copied.size() >= EARLY);
        return early.stream().anyMatch(record -> copied.stream().anyMatch(copy -> record.isSame(copy, keepsTimestamps(partition))));
    }

    private boolean isCompacted(TopicPartition partition) {
        return sources.get(partition.topic()).compacts() && copies.get(partition.topic()).compacts();
    }

    Set<TopicPartition> lackNewest(Map<TopicPartition, Digest> wanted) {
        Map<TopicPartition, Records.Range> places = onTarget(wanted.keySet(), Map.of());
        return lack(others(wanted, mirror.target().last(places, Digest::of)), places, Map.of());
    }

    /** Returns the partitions that lack the record at or after a position. */
    Set<TopicPartition> lackFrom(Map<TopicPartition, Digest> wanted, Map<TopicPartition, Long> positions) {
        return lack(new HashMap<>(wanted), onTarget(wanted.keySet(), positions), positions);
    }

    private Map<TopicPartition, Digest> others(Map<TopicPartition, Digest> wanted, Map<TopicPartition, Digest> found) {
        Map<TopicPartition, Digest> others = new HashMap<>(wanted);
        others.entrySet().removeIf(each -> found.containsKey(mirror.copyOf(each.getKey()))
                && each.getValue().isSame(found.get(mirror.copyOf(each.getKey())), keepsTimestamps(each.getKey())));
        return others;
    }

    private Set<TopicPartition> lack(Map<TopicPartition, Digest> wanted, Map<TopicPartition, Records.Range> places, Map<TopicPartition, Long> positions) {
        // The source may delete an expired record at any moment, and so may the target.
        wanted.entrySet().removeIf(each -> each.getValue().timestamp() >= 0 && each.getValue().timestamp() < sources.get(each.getKey().topic()).expiry());
        Map<TopicPartition, Long> timestamps = new HashMap<>();
        wanted.forEach((partition, record) -> {
            if (keepsTimestamps(partition) && record.timestamp() >= 0 && ranges.containsKey(mirror.copyOf(partition))) {
                timestamps.put(mirror.copyOf(partition), record.timestamp());
            }
        });
        removeFound(wanted, wanted.keySet(), mirror.target().since(places, timestamps), (partition, found) -> wanted.get(partition).isSame(found, keepsTimestamps(partition)));

        // The clusters compact at different times. A record may go once its key has a later one, and a key once it has a tombstone.
        Set<TopicPartition> superseded = followedBy(wanted, record -> true);
        removeFound(wanted, superseded, onTarget(superseded, positions), (partition, found) -> wanted.get(partition).key().equals(found.key()));
        wanted.entrySet().removeIf(each -> isCompacted(each.getKey()) && each.getValue().isTombstone());
        wanted.keySet().removeAll(followedBy(wanted, Digest::isTombstone));
        return wanted.keySet();
    }

    /** Returns the compacted partitions in which the source has a later record of this kind for the same key. */
    private Set<TopicPartition> followedBy(Map<TopicPartition, Digest> records, Predicate<Digest> kind) {
        Set<TopicPartition> compacted = new HashSet<>(records.keySet());
        compacted.removeIf(each -> !isCompacted(each));
        Map<TopicPartition, Records.Range> later = mirror.source().ranges(compacted);
        later.replaceAll((partition, range) -> new Records.Range(records.get(partition).offset() + 1, range.to()));
        return mirror.source().scan(later, (partition, record) -> {
            Digest digest = Digest.of(record);
            return digest.key().equals(records.get(partition).key()) && kind.test(digest);
        });
    }

    private void removeFound(Map<TopicPartition, Digest> wanted, Set<TopicPartition> searched, Map<TopicPartition, Records.Range> places,
            BiPredicate<TopicPartition, Digest> matches) {
        Map<TopicPartition, TopicPartition> origins = new HashMap<>();
        searched.stream().filter(wanted::containsKey).forEach(each -> origins.put(mirror.copyOf(each), each));
        Map<TopicPartition, Records.Range> own = new HashMap<>(places);
        own.keySet().retainAll(origins.keySet());
        mirror.target().scan(own, (copy, record) -> matches.test(origins.get(copy), Digest.of(record))).forEach(copy -> wanted.remove(origins.get(copy)));
    }

    /** Returns the ranges by the target's partitions. */
    private Map<TopicPartition, Records.Range> onTarget(Set<TopicPartition> partitions, Map<TopicPartition, Long> positions) {
        Map<TopicPartition, Records.Range> own = new HashMap<>();
        for (TopicPartition each : partitions) {
            own.put(mirror.copyOf(each), new Records.Range(Math.max(range(each).from(), positions.getOrDefault(each, 0L)), range(each).to()));
        }
        return own;
    }

    private Records.Range range(TopicPartition partition) {
        return ranges.getOrDefault(mirror.copyOf(partition), new Records.Range(0, 0));
    }

    private boolean keepsTimestamps(TopicPartition partition) {
        return copies.get(partition.topic()).keepsTimestamps();
    }
}
