package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.plan.checks.TemplateFields;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster that runs from manifests of the {@link LastRelease} takes those of today, as {@code plan} sees it. */
class OldClustersTest {
    /** Dangers of any new pod template or image, or of a new default, by rule, with the reason. {@code plan} has the steps or the call. */
    private static final Map<String, String> KNOWN = Map.of(
            "sets-roll-together",
            "each rack of Cassandra is a set, and all sets change",
            "automatic-failover-ends",
            "PostgreSQL, Valkey and Redis promote no member that may lack acknowledged writes",
            "network-closes-by-default",
            "a stack admits only its namespace",
            "login-loses-commands",
            "a login of Valkey or Redis cannot list the keys of others",
            "es-masters-last",
            "the masters of Elasticsearch are a set, and get their new version last");

    /** A version's section of the changelog, with its subsections. */
    private static final Pattern SECTION = Pattern.compile("(?ms)^## .*?(?=^## |\\z)");

    /** A row of the table that tells which fields restart which systems, and why. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\| ([^|]+) \\| [^|]+ \\|$");

    /** One of the fields in a row's first cell. */
    private static final Pattern FIELD = Pattern.compile("`([\\w.\\[\\]-]+)`");

    /** A line of a verdict about a field of the pod template. */
    private static final Pattern PATH = Pattern.compile("(?m)^([a-z][^\\s:]*): ");

    /** Variables and volumes go by their own names, so that a row for one does not cover the next. */
    private static final Pattern NAMED = Pattern.compile("\\b(?:env|volumes|volumeMounts)\\[([^\\]]+)\\]");

    @Test
    @Tag("exhaustive")
    void anOldClusterTakesTodaysManifests() throws IOException {
        Map<String, String> released = LastRelease.manifests();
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
    @Test
    @Tag("exhaustive")
    void anUpgradeDeletesNothingThatNeedsConsent() throws IOException {
        for (Map.Entry<String, String> old : LastRelease.manifests().entrySet()) {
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

    @Test
    void theChangelogSaysWhyPodsRestart() throws IOException {
        Set<String> unexplained = new TreeSet<>();
        Map<String, String> rows = rows(Files.readString(Path.of("CHANGELOG.md")));
        Map<String, String> released = LastRelease.manifests();
        for (Map.Entry<String, String> old : Samples.of(released.entrySet())) {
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
                .as(
                        "fields that restart pods of %s, and have no row in CHANGELOG.md's topmost section",
                        LastRelease.COMMIT)
                .isEmpty();
    }

    @Test
    void aRowExplainsEachFieldOfItsFirstCell() {
        String changelog = """
                # Changelog
                ## 0.4.0
                ### What restarts
                | field | systems | why |
                |---|---|---|
                | `image`, `config` volume | Kafka | a new default for `.heap` |
                | `image` | Valkey with `.proxy` | a new proxy |
                ## 0.3.0
                | `args` | etcd | a new flag |
                """;
        Map<String, String> expected = Map.of("image", "kafka, valkey with `.proxy`", "config", "kafka");
        assertThat(rows(changelog)).isEqualTo(expected);
    }

    @Test
    void aRowOfAnOlderVersionExplainsNothing() {
        String changelog = """
                ## 0.4.0
                No pod restarts.
                ## 0.3.0
                | `args` | etcd | a new flag |
                """;
        assertThat(rows(changelog)).isEmpty();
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
    void everyRestartHasAField(String before, String after, String field) {
        String old =
                StatefulStack.kafka("kafka").namespace("production").replicas(3).yaml();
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

    /** Returns the systems of each field in the topmost section. A version that restarts no pod needs no table. */
    private static Map<String, String> rows(String changelog) {
        Matcher section = SECTION.matcher(changelog);
        assertThat(section.find()).as("CHANGELOG.md has a version's section").isTrue();
        Map<String, String> rows = new HashMap<>();
        Matcher row = ROW.matcher(section.group());
        while (row.find()) {
            String systems = row.group(2).toLowerCase(Locale.ROOT);
            Matcher field = FIELD.matcher(row.group(1));
            while (field.find()) {
                rows.merge(field.group(1), systems, (one, other) -> one + ", " + other);
            }
        }
        return rows;
    }
}
