package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.DnsLabels;
import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** What holds for every pair of versions. */
class ChangePropertyTest {
    /** All golden cases and all files of the catalogue: manifests of many kinds. */
    private static final List<String> MANIFESTS = Stream.concat(
                    Golden.names().stream(),
                    CatalogueFiles.rows().stream().flatMap(row -> Stream.of(row + "/new.yaml", row + "/old.yaml")))
            .toList();

    private static String read(String name) throws IOException {
        return name.endsWith(".yaml") ? Files.readString(CatalogueFiles.file(name)) : Golden.read(name);
    }

    @Provide
    Arbitrary<String> paths() {
        return Arbitraries.of(MANIFESTS);
    }

    /** Few files have one, so an assumption could reject a whole small sample. */
    @Provide
    Arbitrary<String> withServices() throws IOException {
        List<String> found = new ArrayList<>();
        for (String path : MANIFESTS) {
            if (read(path).lines().anyMatch("kind: Service"::equals)) {
                found.add(path);
            }
        }
        return Arbitraries.of(found);
    }

    @Provide
    Arbitrary<String> labels() {
        return DnsLabels.ofMaxLength(30);
    }

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static List<String> ids(Change change) {
        return change.verdicts().stream()
                .map(verdict -> verdict.effect() + " " + verdict.id() + " "
                        + verdict.spot().object().document() + " "
                        + verdict.spot().path())
                .sorted()
                .toList();
    }

    // ---- the same manifests in another form

    @Property(tries = 300, seed = "6579333543111080562")
    void reformattingIsNoChange(@ForAll("paths") String path, @ForAll DumperOptions.FlowStyle style)
            throws IOException {
        String text = read(path);
        assertThat(between(text, dump(load(text), style)).summary()).isEqualTo("nothing changes");
        assertThat(between(dump(load(text), style), text).summary()).isEqualTo("nothing changes");
    }

    @Property(tries = 300, seed = "6579333543111080562")
    void theOrderOfDocumentsAndKeysIsNoChange(@ForAll("paths") String path, @ForAll Random random) throws IOException {
        String text = read(path);
        List<Object> documents = new ArrayList<>();
        for (Object document : load(text)) {
            documents.add(shuffled(document, random));
        }
        Collections.shuffle(documents, random);
        assertThat(between(text, dump(documents, DumperOptions.FlowStyle.BLOCK)).summary())
                .isEqualTo("nothing changes");
    }

    /** Maps have no order; lists keep theirs. */
    private static Object shuffled(Object node, Random random) {
        if (node instanceof Map<?, ?> map) {
            List<Object> keys = new ArrayList<>(map.keySet());
            Collections.shuffle(keys, random);
            Map<Object, Object> other = new LinkedHashMap<>();
            for (Object key : keys) {
                other.put(key, shuffled(map.get(key), random));
            }
            return other;
        }
        if (node instanceof List<?> list) {
            return list.stream().map(item -> shuffled(item, random)).toList();
        }
        return node;
    }

    @Property(tries = 60, seed = "6579333543111080562")
    void howManifestsAreCutIntoFilesSaysNothing(
            @ForAll @IntRange(min = 1, max = 5) int replicas, @ForAll("labels") String name) {
        var stack = StatefulStack.cassandra(name).namespace("p").replicas(replicas);
        Snapshot files = Snapshot.ofFiles("out", stack.manifests().files());
        Snapshot text = Snapshot.ofText("all.yaml", stack.yaml());
        assertThat(Changes.between(files, text).summary()).isEqualTo("nothing changes");
        assertThat(Changes.between(text, files).summary()).isEqualTo("nothing changes");
    }

    @Property(tries = 100, seed = "6579333543111080562")
    void nothingChangesFromAStackToItself(
            @ForAll("labels") String name,
            @ForAll("labels") String namespace,
            @ForAll @IntRange(min = 1, max = 9) int replicas,
            @ForAll @IntRange(max = 1000) int first) {
        var stack = StatefulStack.of(name)
                .namespace(namespace)
                .image("registry.example.com/x:1.0")
                .port("app", 8080)
                .firstOrdinal(first)
                .replicas(replicas);
        Assume.that(stack.findings().stream()
                .noneMatch(finding -> finding.severity() == dev.statefulstack.check.Severity.ERROR));
        assertThat(between(stack.yaml(), stack.yaml()).summary()).isEqualTo("nothing changes");
    }

    @Property(tries = 200, seed = "6579333543111080562")
    void theOrderOfDocumentsInBothVersionsSaysNothingOfAChange(@ForAll("rows") CatalogueTest.Row row)
            throws IOException {
        String old = Files.readString(CatalogueFiles.folder(row.name()).resolve("old.yaml"));
        String now = Files.readString(CatalogueFiles.folder(row.name()).resolve("new.yaml"));
        List<Object> oldDocuments = new ArrayList<>(load(old));
        List<Object> nowDocuments = new ArrayList<>(load(now));
        Collections.reverse(oldDocuments);
        Collections.reverse(nowDocuments);
        assertThat(ids(between(
                        dump(oldDocuments, DumperOptions.FlowStyle.BLOCK),
                        dump(nowDocuments, DumperOptions.FlowStyle.FLOW))))
                .isEqualTo(ids(between(old, now)));
    }

    @Provide
    Arbitrary<CatalogueTest.Row> rows() throws IOException {
        return Arbitraries.of(CatalogueTest.rows());
    }

    // ---- what the API server rejects, in any set that somebody may have

    /** A change that ValidateStatefulSetUpdate refuses, whatever the set. */
    enum Refused {
        SERVICE_NAME {
            @Override
            void apply(Map<String, Object> spec) {
                spec.put("serviceName", "other-than-" + spec.get("serviceName"));
            }
        },
        POD_MANAGEMENT {
            @Override
            void apply(Map<String, Object> spec) {
                spec.put(
                        "podManagementPolicy",
                        "Parallel".equals(spec.get("podManagementPolicy")) ? "OrderedReady" : "Parallel");
            }
        },
        SELECTOR {
            @Override
            void apply(Map<String, Object> spec) {
                map(map(spec, "selector"), "matchLabels").put("added", "x");
                map(map(map(spec, "template"), "metadata"), "labels").put("added", "x");
            }
        },
        LABEL_OF_SELECTOR {
            @Override
            void apply(Map<String, Object> spec) {
                Object first = map(map(spec, "selector"), "matchLabels")
                        .keySet()
                        .iterator()
                        .next();
                map(map(map(spec, "template"), "metadata"), "labels").remove(first);
            }
        },
        CLAIM_SIZE {
            @Override
            void apply(Map<String, Object> spec) {
                map(map(map(claim(spec), "spec"), "resources"), "requests").put("storage", "12345Mi");
            }
        },
        CLAIM_CLASS {
            @Override
            void apply(Map<String, Object> spec) {
                map(claim(spec), "spec").put("storageClassName", "another-one");
            }
        },
        CLAIM_NAME {
            @Override
            void apply(Map<String, Object> spec) {
                map(claim(spec), "metadata").put("name", "another-one");
            }
        },
        CLAIM_LABEL {
            @Override
            void apply(Map<String, Object> spec) {
                map(claim(spec), "metadata").put("labels", Map.of("added", "x"));
            }
        },
        CLAIM_GONE {
            @Override
            void apply(Map<String, Object> spec) {
                spec.remove("volumeClaimTemplates");
            }
        },
        HISTORY {
            @Override
            void apply(Map<String, Object> spec) {
                spec.put("revisionHistoryLimit", 3);
            }
        };

        abstract void apply(Map<String, Object> spec);

        @SuppressWarnings("unchecked")
        static Map<String, Object> map(Map<String, Object> parent, String key) {
            return (Map<String, Object>) parent.get(key);
        }

        @SuppressWarnings("unchecked")
        static Map<String, Object> claim(Map<String, Object> spec) {
            return ((List<Map<String, Object>>) spec.get("volumeClaimTemplates")).getFirst();
        }
    }

    @Property(tries = 500, seed = "6579333543111080562")
    @SuppressWarnings("unchecked")
    void whatTheServerRejectsIsRejectedHere(@ForAll("paths") String path, @ForAll Refused refused) throws IOException {
        String text = read(path);
        List<Object> documents = load(text);
        for (Object document : documents) {
            Map<String, Object> root = (Map<String, Object>) document;
            if ("StatefulSet".equals(root.get("kind"))) {
                Map<String, Object> spec = (Map<String, Object>) root.get("spec");
                if (spec.containsKey("volumeClaimTemplates") || !refused.name().startsWith("CLAIM")) {
                    refused.apply(spec);
                }
            }
        }
        Assume.that(!documents.equals(load(text)) && !text.contains("revisionHistoryLimit"));
        Change change = between(text, dump(documents, DumperOptions.FlowStyle.BLOCK));
        assertThat(change.has(List.of(Effect.REJECTED))).as(change.text()).isTrue();
    }

    @Property(tries = 200, seed = "6579333543111080562")
    @SuppressWarnings("unchecked")
    void aServiceIsHeadlessForLife(@ForAll("withServices") String path) throws IOException {
        String text = read(path);
        List<Object> documents = load(text);
        for (Object document : documents) {
            Map<String, Object> root = (Map<String, Object>) document;
            if ("Service".equals(root.get("kind"))) {
                Map<String, Object> spec = (Map<String, Object>) root.get("spec");
                spec.put("clusterIP", "None".equals(spec.get("clusterIP")) ? "10.96.0.77" : "None");
                spec.put("type", "ClusterIP");
            }
        }
        Change change = between(text, dump(documents, DumperOptions.FlowStyle.BLOCK));
        assertThat(change.has(List.of(Effect.REJECTED))).as(change.text()).isTrue();
    }

    // ---- whatever the text

    @Property(tries = 1000, seed = "6579333543111080562")
    void anyTwoFilesAreComparedOrRefused(@ForAll("paths") String old, @ForAll("paths") String now) throws IOException {
        try {
            Change change = between(read(old), read(now));
            assertThat(change.verdicts()).allSatisfy(verdict -> {
                assertThat(verdict.what()).isNotBlank();
                assertThat(verdict.spot().before().line()
                                + verdict.spot().after().line())
                        .isPositive();
                assertThat(verdict.remedy().fix()).doesNotContain("\n");
            });
            Change back = between(read(now), read(old));
            if (change.verdicts().isEmpty()) {
                assertThat(back.verdicts()).allMatch(ChangePropertyTest::leavesOut);
            } else if (back.verdicts().isEmpty()) {
                assertThat(change.verdicts()).allMatch(ChangePropertyTest::leavesOut);
            }
        } catch (UnusableInputException e) {
            assertThat(e).hasMessageContaining("no object is in both versions");
        }
    }

    /**
     * The only differences that may count in one direction alone. A Job without {@code completions} is stored with 1, so
     * writing 1 changes nothing; leaving a written 1 out removes it. Without a namespace, the objects may be anywhere.
     */
    private static boolean leavesOut(Verdict verdict) {
        return verdict.what().startsWith("removed: ") || verdict.rule().id().equals("namespace-removed");
    }

    @Property(tries = 300, seed = "6579333543111080562")
    void noTextMakesItFail(@ForAll String old, @ForAll String now, @ForAll("paths") String path) throws IOException {
        for (String text : List.of(now, old + "\n---\n" + read(path))) {
            try {
                Change change = between(text, read(path));
                assertThat(change.json()).startsWith("{\n  \"summary\": ");
                assertThat(change.text()).endsWith("\n");
            } catch (UnusableInputException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
    }

    private static List<Object> load(String text) {
        List<Object> documents = new ArrayList<>();
        new Yaml().loadAll(text).forEach(documents::add);
        return documents;
    }

    private static String dump(List<Object> documents, DumperOptions.FlowStyle style) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(style);
        StringBuilder text = new StringBuilder();
        for (Object document : documents) {
            // kubectl wants the separator on a line of its own.
            text.append("---\n").append(new Yaml(options).dump(document));
        }
        return text.toString();
    }
}
