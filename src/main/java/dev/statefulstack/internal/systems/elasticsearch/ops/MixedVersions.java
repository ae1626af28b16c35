package dev.statefulstack.internal.systems.elasticsearch.ops;

import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The shards that lack replicas during an upgrade. A replica cannot run on an older node than its primary, so only the rest of the
 * upgrade makes such a cluster green.
 */
final class MixedVersions {
    /** The letters are those of the data role and the data tiers. The first row follows the health's JSON on its line. */
    private static final Pattern DATA_NODE = Pattern.compile(
            "(?m)(?:^|\\})([\\w.-]+) +(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})\\S* +[a-z]*[cdfhsw][a-z]* *$");

    private static final Pattern COPY = Pattern.compile("(?m)^(\\S+) +(\\d+) +([pr]) +(STARTED|UNASSIGNED) *(\\S*)");

    private final Map<String, Version> versions = new HashMap<>();
    private final Map<String, String> primaries = new HashMap<>();
    private final Map<String, Integer> startedCopies = new HashMap<>();

    /** The shard of each unassigned copy. */
    private final List<String> unassigned = new ArrayList<>();

    /** Reads the output of {@code health.sh}. */
    MixedVersions(String answer) {
        for (Matcher node = DATA_NODE.matcher(answer); node.find(); ) {
            versions.put(
                    node.group(1),
                    Version.of(
                            Integer.parseInt(node.group(2)),
                            Integer.parseInt(node.group(3)),
                            Integer.parseInt(node.group(4))));
        }
        for (Matcher copy = COPY.matcher(answer); copy.find(); ) {
            String shard = copy.group(1) + "/" + copy.group(2);
            if (copy.group(4).equals("UNASSIGNED")) {
                unassigned.add(shard);
                continue;
            }
            startedCopies.merge(shard, 1, Integer::sum);
            if (copy.group(3).equals("p")) {
                primaries.put(shard, copy.group(5));
            }
        }
    }

    /** Returns whether exactly this many copies are unassigned, and each has its primary on a node that the upgrade is done with. */
    boolean explains(long count) {
        return count > 0 && unassigned.size() == count && unassigned.stream().allMatch(this::hasUpgradedPrimary);
    }

    private boolean hasUpgradedPrimary(String shard) {
        Version own = versions.get(primaries.getOrDefault(shard, ""));
        return own != null
                && versions.values().stream().allMatch(own::isAtLeast)
                && versions.values().stream().anyMatch(other -> !other.isAtLeast(own));
    }

    /** Returns one fact for each node that has the only started copy of a shard with replicas. */
    List<Fact> soleCopies() {
        Map<String, String> examples = new TreeMap<>();
        unassigned.stream()
                .filter(shard -> startedCopies.getOrDefault(shard, 0) == 1)
                .sorted()
                .forEach(shard -> examples.putIfAbsent(primaries.getOrDefault(shard, ""), shard));
        return examples.entrySet().stream()
                .map(node -> Fact.soleCopy("it has the only started copy of the shard " + node.getValue())
                        .about(node.getKey())
                        .why("older nodes cannot hold its replicas. Upgrade another data node before this one stops"))
                .toList();
    }
}
