package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.TemplateFields;
import dev.statefulstack.change.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster that runs from manifests of an older version takes those of today, as {@code plan} sees it. */
class OldClustersTest {
    /** Dangers that stay, by rule, with the reason. {@code plan} has the steps for each. */
    private static final Map<String, String> KNOWN = Map.of(
            "sets-roll-together",
            "each rack of Cassandra is a set, and all sets change",
            "es-masters-last",
            "the masters of Elasticsearch are a set, and get their new version last",
            "valkey-maxmemory-lowered",
            "an explicit memory has no room for the former data and its copy in a fork",
            "valkey-maxclients-lowered",
            "a small memory has no room for 10,000 connections",
            "zookeeper-heap-lowered",
            "a small memory has no room for the former heap and the JVM");

    /** A row of the table that tells which fields restart which systems, and why. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([\\w.-]+)`[^|]* \\| ([^|]+) \\| [^|]+ \\|$");

    /** Releases before the first table. One sentence of the changelog covers them. */
    private static final Set<String> BEFORE_THE_TABLES = Set.of("c81d2de", "c058791");

    /** A line of a verdict about a field of the pod template. */
    private static final Pattern PATH = Pattern.compile("(?m)^([a-z][^\\s:]*): ");

    /** Variables and volumes go by their own names, so that a row for one does not cover the next. */
    private static final Pattern NAMED = Pattern.compile("\\b(?:env|volumes|volumeMounts)\\[([^\\]]+)\\]");

    static List<String> commits() throws IOException {
        return ReleasedManifests.commits();
    }

    @ParameterizedTest
    @MethodSource("commits")
    @Tag("exhaustive")
    void anOldClusterTakesTodaysManifests(String commit) throws IOException {
        Map<String, String> released = ReleasedManifests.of(commit);
        List<String> dangers = new ArrayList<>();
        for (Map.Entry<String, String> old : released.entrySet()) {
            for (Verdict verdict : change(old).of(Set.of(Effect.REJECTED, Effect.AT_RISK))) {
                if (!KNOWN.containsKey(verdict.id())) {
                    dangers.add(old.getKey() + ": " + verdict.id() + " " + verdict.spot() + " " + verdict.what());
                }
            }
        }
        assertThat(dangers).isEmpty();
        assertThat(released).hasSizeGreaterThan(90);
    }

    /** Only a live plan has the risks of deletions. */
    @ParameterizedTest
    @MethodSource("commits")
    @Tag("exhaustive")
    void anUpgradeDeletesNothingThatNeedsConsent(String commit) throws IOException {
        for (Map.Entry<String, String> old : ReleasedManifests.of(commit).entrySet()) {
            String[] place = old.getKey().split("/", -1);
            Change change = Changes.between(
                    Snapshot.ofCluster(List.of(old.getValue())),
                    Snapshot.ofText("new", Golden.read(place[0], place[1])).withWholeStacks());
            assertThat(change.of(Set.of(Effect.AT_RISK)))
                    .as(old.getKey())
                    .extracting(Verdict::id)
                    .isSubsetOf(KNOWN.keySet());
        }
    }

    static List<String> commitsInTheChangelog() throws IOException {
        return commits().stream()
                .filter(commit -> !BEFORE_THE_TABLES.contains(commit))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("commitsInTheChangelog")
    void theChangelogSaysWhyPodsRestart(String commit) throws IOException {
        Set<String> unexplained = new TreeSet<>();
        Map<String, String> rows = rows(Files.readString(Path.of("CHANGELOG.md")), commit);
        for (Map.Entry<String, String> old :
                Samples.of(ReleasedManifests.of(commit).entrySet())) {
            // The cases of monitoring are named after their systems.
            String system = old.getKey().replace("monitoring/", "").replaceAll("[/-].*", "");
            for (String field : restarting(change(old))) {
                String systems = rows.getOrDefault(field, "");
                if (!systems.contains("all systems") && !systems.contains(system)) {
                    unexplained.add(system + ": " + field);
                }
            }
        }
        assertThat(unexplained)
                .as("fields that restart pods of %s, and have no row under \"What restarts\" in CHANGELOG.md", commit)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ccccccc, ''", "bbbbbbb, image", "aaaaaaa, args image"})
    void aRowExplainsOnlyRestartsOfItsReleaseAndOlderOnes(String commit, String fields) {
        String changelog = """
                ### Upgrade from ccccccc
                No pod restarts.
                ### Upgrade from bbbbbbb
                #### What restarts
                | `image` | Kafka | a new default |
                ### Upgrade from aaaaaaa
                | `args` | etcd | a new flag |
                """;
        assertThat(String.join(" ", new TreeSet<>(rows(changelog, commit).keySet())))
                .isEqualTo(fields);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'        env:\n'|'        env:\n        - {name: NEW, value: x}\n'|NEW",
                "'      volumes:\n'|'      volumes:\n      - {name: extra, emptyDir: {}}\n'|extra",
                "'value: CONTROLLER\n'|'value: QUORUM\n'|KAFKA_CONTROLLER_LISTENER_NAMES",
                "'      containers:\n'|'      priorityClassName: high\n      containers:\n'|priorityClassName"
            })
    void everyRestartHasAField(String before, String after, String field) throws IOException {
        String old = Files.readString(Path.of("src/test/compat/9c5050a/old.yaml"));
        Change change =
                Changes.between(Snapshot.ofText("old", old), Snapshot.ofText("new", old.replace(before, after)));
        assertThat(restarting(change)).containsExactly(field);
    }

    /** The fields by which pods restart. Where a verdict names none, its whole text, which no row matches. */
    private static Set<String> restarting(Change change) {
        Set<String> fields = new TreeSet<>();
        for (Verdict verdict : change.of(Set.of(Effect.ROLLS))) {
            String what = verdict.what().contains("\n... and ") ? TemplateFields.of(verdict) : verdict.what();
            List<String> paths =
                    PATH.matcher(what).results().map(path -> path.group(1)).toList();
            if (paths.isEmpty()) {
                fields.add(verdict.what());
            }
            // The row of a volume covers its mounts.
            boolean hasVolume = paths.stream().anyMatch(path -> path.contains("volumes"));
            for (String path : paths) {
                if (hasVolume && path.contains("volumeMounts[")) {
                    continue;
                }
                Matcher named = NAMED.matcher(path);
                String whole = path.replaceFirst("(\\bports|Probe)[.\\[].*", "$1");
                fields.add(named.find() ? named.group(1) : whole.replaceAll(".*[./]", ""));
            }
        }
        return fields;
    }

    private static Change change(Map.Entry<String, String> old) throws IOException {
        String[] place = old.getKey().split("/", -1);
        return Changes.between(
                Snapshot.ofText("old", old.getValue()), Snapshot.ofText("new", Golden.read(place[0], place[1])));
    }

    /**
     * The rows in the commit's section, and in those of later releases, which stand above it. A release whose pods do not
     * restart needs no table.
     */
    private static Map<String, String> rows(String changelog, String commit) {
        Matcher section = Pattern.compile("(?m)^### .*" + commit + "(?s:.*?)(?=^#{1,3} |\\z)")
                .matcher(changelog);
        assertThat(section.find())
                .as("CHANGELOG.md has a heading \"### Upgrade from %s\"", commit)
                .isTrue();
        Map<String, String> rows = new HashMap<>();
        Matcher matcher = ROW.matcher(changelog.substring(0, section.end()));
        while (matcher.find()) {
            rows.merge(matcher.group(1), matcher.group(2).toLowerCase(Locale.ROOT), (one, other) -> one + ", " + other);
        }
        return rows;
    }
}
