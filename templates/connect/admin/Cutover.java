import java.util.*;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Says whether clients can move to a mirror's target. They can if:
 *
 * <ol>
 *   <li>each topic has the source's partitions, and keeps at least as much;
 *   <li>each partition has the source's oldest and newest record;
 *   <li>each group would continue at or before the record that it would read next on the source.
 * </ol>
 */
final class Cutover {
    /** The topics whose differences the user accepts. */
    static final String PARTIAL = "statefulstack.partial.topics";

    private static final String ACCEPT = ". If that is intended, add it to the mirror's " + PARTIAL;

    private final Mirror mirror;
    private final Connector connector;
    private final Set<TopicPartition> partitions;
    private final Map<String, TopicSettings> sources;
    private final Map<String, TopicSettings> copies = new HashMap<>();
    private final Set<TopicPartition> onTarget = new HashSet<>();
    private boolean hasExceptions;

    Cutover(Mirror mirror, Set<TopicPartition> partitions, Map<String, TopicSettings> sources) {
        this.mirror = mirror;
        this.connector = mirror.connector();
        this.partitions = partitions;
        this.sources = new TreeMap<>(sources);
    }

    /** @param all the source's topics */
    void compareTopics(Set<String> all) throws Exception {
        for (String pattern : connector.setting("topics").strip().split("\\s*,\\s*", -1)) {
            if (!pattern.matches("([.][*])?") && all.stream().noneMatch(topic -> Mirror.matches(pattern, topic))) {
                warn("'" + pattern + "' in its topics matches no topic of the source", "write a regular expression for whole names, such as orders-.*");
            }
        }
        except("leaves out the topics", all, topic -> !sources.containsKey(topic) && !topic.equals("_statefulstack"));
        except("does not compare the topics", sources.keySet(), this::isPartial);
        onTarget.addAll(mirror.target().partitions(sources.keySet().stream().map(mirror::copyOf).toList()));
        Map<String, Long> counts = count(partitions);
        Map<String, Long> copyCounts = count(onTarget);
        Map<String, TopicSettings> found = TopicSettings.of(mirror.target().admin, copyCounts.keySet());
        for (String topic : sources.keySet()) {
            String copy = mirror.copyOf(topic);
            if (!found.containsKey(copy)) {
                throw Difference.pending("the target does not have the topic " + copy + " yet");
            }
            copies.put(topic, found.get(copy));
            if (isPartial(topic)) {
                continue;
            }
            if (!copy.equals(topic)) {
                warn("MirrorMaker renames the topic " + topic + " to " + copy, "let its clients use that name, and add it to the mirror's " + PARTIAL);
            }
            if (copyCounts.get(copy) > counts.getOrDefault(topic, 0L)) {
                warn("the topic " + topic + " has " + copyCounts.get(copy) + " partitions on the target, and " + counts.get(topic)
                        + " on the source, so new records of a key would go to another partition", "create it with as many" + ACCEPT);
            }
            compareSettings(topic, sources.get(topic), found.get(copy));
        }
    }

    private void compareSettings(String topic, TopicSettings source, TopicSettings copy) {
        List<String> less = copy.lessThan(source);
        for (String key : copy.otherThan(source)) {
            String what = "the topic " + topic + " has " + key + "=" + copy.get(key) + " on the target, and " + source.get(key) + " on the source";
            if (less.contains(key)) {
                warn(what, "declare it on the target, with .topicConfig(\"" + mirror.copyOf(topic) + "\", \"" + key + "\", \"" + source.get(key) + "\")" + ACCEPT);
            } else {
                connector.note(what);
            }
        }
    }

    /** @param copied the source's offset of the last record that Connect has confirmed */
    void compareRecords(Map<TopicPartition, Long> copied) throws Exception {
        Records source = mirror.source();
        Map<TopicPartition, Records.Range> ranges = source.ranges(partitions);
        Map<TopicPartition, Digest> newest = source.last(ranges, Digest::of);
        Predicate<Map.Entry<TopicPartition, Digest>> isUncopied = each -> each.getValue().offset() > copied.getOrDefault(each.getKey(), -1L);
        Progress progress = connector.progress();
        // Only these count, because a busy partition would hide one whose task hangs.
        Map<TopicPartition, Long> unfinished = new HashMap<>();
        progress.mark(() -> newest).entrySet().stream()
                .filter(mark -> isUncopied.test(mark) && !isPartial(mark.getKey().topic()) && newest.containsKey(mark.getKey()))
                .forEach(mark -> unfinished.put(mark.getKey(), copied.getOrDefault(mark.getKey(), -1L)));
        if (!unfinished.isEmpty()) {
            progress.require(unfinished, unfinished.keySet().iterator().next() + " has records to copy");
        }
        String behind = newest.entrySet().stream().filter(isUncopied).map(each -> each.getKey() + " has records to copy").findAny().orElse("");
        if (behind.isEmpty()) {
            behind = openTransaction(ranges);
        }
        if (!connector.setting("transforms").isBlank()) {
            connector.note(connector.name() + (behind.isEmpty() ? " has caught up, but its transforms prevent a comparison" : " is behind: " + behind));
            return;
        }
        Copies target = new Copies(mirror, sources, copies, onTarget);
        Map<TopicPartition, Long> expiries = new HashMap<>();
        partitions.forEach(each -> expiries.put(each, sources.get(each.topic()).expiry()));
        expiries.values().removeIf(expiry -> expiry == 0);
        Map<TopicPartition, Digest> oldest = source.first(source.since(ranges, expiries), Digest::of);
        Map<TopicPartition, Digest> arrived = new HashMap<>(newest);
        for (var records : List.of(oldest, arrived)) {
            records.entrySet().removeIf(isUncopied.or(each -> isPartial(each.getKey().topic())));
        }
        Set<TopicPartition> lost = target.lackOldest(oldest);
        reportMissing("oldest", lost);
        arrived.keySet().removeAll(lost);
        reportMissing("newest", target.lackNewest(arrived));
        if (behind.isEmpty()) {
            behind = compareGroups(target, ranges);
        }
        connector.note(connector.name() + " is " + (!behind.isEmpty() ? "behind: " + behind
                : connector.hasDifferences() ? "not ready: its target differs from the source"
                : "ready for the cutover" + (hasExceptions ? ", except for what is named above" : "")));
    }

    private void reportMissing(String end, Set<TopicPartition> missing) {
        Map<String, Set<Integer>> byTopic = new TreeMap<>();
        missing.forEach(each -> byTopic.computeIfAbsent(each.topic(), topic -> new TreeSet<>()).add(each.partition()));
        byTopic.forEach((topic, numbers) -> {
            String what = "the target lacks the " + end + " records of the topic " + topic + ", in the partitions " + numbers;
            // Each cluster has its own segments, so the same limit in bytes does not delete the same records.
            if (end.equals("oldest") && sources.get(topic).limit("retention.bytes") != Long.MAX_VALUE && copies.get(topic).lessThan(sources.get(topic)).isEmpty()) {
                warn(what + ", and retention.bytes limits it on both clusters", "raise that on the target, and copy the topic again" + ACCEPT);
            } else {
                connector.add(Difference.error(what, "keep the source, and copy the topic again, as the page about Kafka Connect describes" + ACCEPT, 0));
            }
        });
    }

    /** Committed records can wait behind an open transaction, where no consumer sees them. */
    private String openTransaction(Map<TopicPartition, Records.Range> ranges) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(each -> latest.put(each, OffsetSpec.latest()));
        return mirror.source().admin.listOffsets(latest).all().get().entrySet().stream()
                .filter(each -> each.getValue().offset() > ranges.get(each.getKey()).to())
                .map(each -> each.getKey() + " has new records or an open transaction")
                .findAny()
                .orElse("");
    }

    /** Returns what MirrorMaker has yet to copy; empty for nothing. */
    private String compareGroups(Copies target, Map<TopicPartition, Records.Range> ranges) throws Exception {
        Groups groups = new Groups(mirror.source().admin);
        Map<String, String> types = groups.list();
        if (!Groups.knowsAllTypes()) {
            except("cannot list groups of these types with Kafka 4.0's client:", Set.of("streams and share"), type -> true);
        }
        except("leaves out the groups", types.keySet(), group -> !mirror.selects("groups", group));
        types.keySet().removeIf(group -> !mirror.selects("groups", group));
        List<String> behind = new ArrayList<>();
        for (var batch : Clients.batches(types.keySet())) {
            var copiedOffsets = new Groups(mirror.target().admin).askOffsets(batch.stream().filter(group -> types.get(group).equals(Groups.CONSUMER)).toList(), types);
            for (var answer : groups.askOffsets(batch, types).entrySet()) {
                String group = answer.getKey();
                Map<TopicPartition, Records.Range> unread = new HashMap<>();
                Groups.offsets(answer.getValue().get()).forEach((partition, offset) -> {
                    if (ranges.containsKey(partition) && !isPartial(partition.topic())) {
                        unread.put(partition, new Records.Range(Math.max(offset, ranges.get(partition).from()), ranges.get(partition).to()));
                    }
                });
                if (unread.isEmpty()) {
                    continue;
                }
                if (!copiedOffsets.containsKey(group)) {
                    warn("MirrorMaker cannot copy the offsets of the " + types.get(group).toLowerCase(Locale.ROOT) + " group " + group,
                            "set its offsets on the target yourself, and add it to the mirror's groups.exclude");
                } else if (!compareGroup(group, unread, Groups.offsets(copiedOffsets.get(group).get()), target)) {
                    behind.add(group);
                }
            }
        }
        return behind.isEmpty() ? "" : "all records are copied, but not the offsets of the groups " + behind;
    }

    /** Returns whether the group has its offsets. Without one, it would start where auto.offset.reset says, which by default skips all. */
    private boolean compareGroup(String group, Map<TopicPartition, Records.Range> unread, Map<TopicPartition, Long> offsets, Copies target) {
        Map<TopicPartition, Digest> next = mirror.source().first(unread, Digest::of);
        Map<TopicPartition, Long> positions = new HashMap<>();
        long repeated = 0;
        boolean isComplete = true;
        for (var each : unread.entrySet()) {
            Long position = offsets.get(mirror.copyOf(each.getKey()));
            if (position == null) {
                isComplete &= !next.containsKey(each.getKey()) && target.size(each.getKey(), 0) == 0;
                next.remove(each.getKey());
            } else {
                positions.put(each.getKey(), position);
                repeated += Math.max(0, target.size(each.getKey(), position) - Math.max(0, each.getValue().to() - each.getValue().from()));
            }
        }
        Set<TopicPartition> skipping = target.lackFrom(next, positions);
        if (!skipping.isEmpty()) {
            warn("the group " + group + " would skip records of " + skipping + " on the target",
                    "stop its consumers there, and set it back with kafka-consumer-groups --reset-offsets");
        } else if (repeated > 0) {
            connector.note("the group " + group + " would read about " + repeated + " records again");
        }
        return isComplete;
    }

    private boolean isPartial(String topic) {
        return Mirror.matches(connector.setting(PARTIAL), topic);
    }

    private void warn(String what, String fix) {
        connector.add(Difference.warning(what, fix, 0));
    }

    private void except(String what, Set<String> names, Predicate<String> applies) {
        for (var line : Clients.batches(names.stream().filter(applies).sorted().toList(), 400, name -> name.length() + 2)) {
            hasExceptions = true;
            connector.note(connector.name() + " " + what + " " + String.join(", ", line));
        }
    }

    private static Map<String, Long> count(Set<TopicPartition> partitions) {
        Map<String, Long> counts = new HashMap<>();
        partitions.forEach(each -> counts.merge(each.topic(), 1L, Long::sum));
        return counts;
    }
}
