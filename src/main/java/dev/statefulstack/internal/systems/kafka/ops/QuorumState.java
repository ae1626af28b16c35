package dev.statefulstack.internal.systems.kafka.ops;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The output of {@code kafka-metadata-quorum describe --replication}. Source: apache/kafka tools/MetadataQuorumCommand.java. */
record QuorumState(List<Row> rows) {
    /** The directory id of all voters in a static quorum. Older versions lack the column. */
    private static final String NO_DIRECTORY = "AAAAAAAAAAAAAAAAAAAAAA";

    private static final long MAX_LAG_MILLIS = 10_000;
    private static final Pattern ROW = Pattern.compile(
            "(?m)^\\h*(\\d+)\\h+(?:(\\S+)\\h+)?(-?\\d{1,18})\\h+(-?\\d{1,18})\\h+(-?\\d{1,18})\\h+(-?\\d{1,18})\\h+(Leader|Follower|Observer)\\b");

    /** A node. If it has never fetched, both of its times are -1. */
    record Row(String id, String directory, long end, long lag, long fetched, long caughtUp, String status) {
        boolean isLeader() {
            return status.equals("leader");
        }

        boolean isVoter() {
            return !status.equals("observer");
        }
    }

    static QuorumState parse(String answer) {
        return new QuorumState(ROW.matcher(answer)
                .results()
                .map(row -> new Row(
                        row.group(1),
                        Objects.requireNonNullElse(row.group(2), NO_DIRECTORY),
                        Long.parseLong(row.group(3)),
                        Long.parseLong(row.group(4)),
                        Long.parseLong(row.group(5)),
                        Long.parseLong(row.group(6)),
                        row.group(7).toLowerCase(Locale.ROOT)))
                .toList());
    }

    /**
     * Returns one row for each node: that of the volume that has fetched last. The leader lists a former volume as an observer for five
     * more minutes. Source: apache/kafka raft/LeaderState.java, OBSERVER_SESSION_TIMEOUT_MS.
     */
    List<Row> nodes() {
        Map<String, Row> byId = new LinkedHashMap<>();
        rows.forEach(row -> byId.merge(row.id(), row, (one, other) -> other.fetched() > one.fetched() ? other : one));
        return List.copyOf(byId.values());
    }

    List<Row> voters() {
        return rows.stream().filter(Row::isVoter).toList();
    }

    /** Returns whether {@code kraft.version} is at least 1, so that a voter is identified by its volume's directory id too. */
    boolean isDynamic() {
        return voters().stream()
                .anyMatch(row -> !row.isLeader() && !row.directory().equals(NO_DIRECTORY));
    }

    boolean lags(Row row) {
        long now = rows.stream()
                .filter(Row::isLeader)
                .mapToLong(Row::caughtUp)
                .max()
                .orElse(0);
        return row.lag() > 0 && now - row.caughtUp() >= MAX_LAG_MILLIS;
    }
}
