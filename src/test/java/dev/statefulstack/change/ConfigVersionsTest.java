package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.custom.CustomStack;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code plan} says about ConfigMaps that are named by their content, and about the revert of a bad one. */
class ConfigVersionsTest {
    private static final CustomStack DB = StatefulStack.of("db")
            .namespace("production")
            .image("example/db:1.0")
            .replicas(3)
            .port("sql", 5432);

    private static final String GOOD = DB.file("/etc/db.conf", "a=1\n").yaml();
    private static final String BAD = DB.file("/etc/db.conf", "a=2\n").yaml();

    /** As earlier versions wrote it. */
    private static final String FIXED = GOOD.replace(name(GOOD), "db-config")
            .replaceFirst("  annotations:\n(    (argocd|kustomize|statefulstack).*\n)+", "");

    private static String name(String yaml) {
        return Pattern.compile("db-config(-\\w{10})?")
                .matcher(yaml)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static Change plan(String before, String after) {
        return Changes.between(Snapshot.ofText("old.yaml", before), Snapshot.ofText("new.yaml", after));
    }

    private static List<String> commands(Change change) {
        return change.steps().stream().flatMap(step -> step.commands().stream()).toList();
    }

    private static String configMap(String yaml) {
        return "---\n" + yaml.substring(0, yaml.indexOf("\n---\n") + 1);
    }

    /** The manifests as the API server has them; the StatefulSet gets this status. */
    private static String stored(String yaml, String status) {
        return yaml.replace("\nmetadata:\n", "\nmetadata:\n  uid: 1b\n")
                .replace("kind: StatefulSet\n", "kind: StatefulSet\nstatus: {replicas: 3, " + status + "}\n");
    }

    private static String pod(String name, String revision, String state, String configMap) {
        return """
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: production, labels: {controller-revision-hash: %s}}
                spec: {volumes: [{name: config, configMap: {name: %s}}]}
                status:
                  conditions: [{type: Ready, status: "%s"}]
                  containerStatuses: [{state: {waiting: {reason: %s}}}]
                """.formatted(
                        name,
                        revision,
                        configMap,
                        state.equals("ready") ? "True" : "False",
                        state.equals("crashes") ? "CrashLoopBackOff" : "Other");
    }

    @Test
    void aNewNameIsShownAsTheChangeOfTheContent() {
        Change change = plan(GOOD, BAD);
        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("sts-rolls", "config-renamed");
        assertThat(change.text()).contains("a=1", "a=2", "replaces " + name(GOOD));
        assertThat(commands(change))
                .containsExactly("kubectl apply -f new.yaml", "kubectl -n production rollout status statefulset/db");
    }

    @Test
    void aFixedNameIsExemptedBeforeTheMerge() {
        Change change = plan(FIXED, GOOD).appliedBy(new Applier(Applier.Tool.ARGOCD, true));
        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("sts-rolls", "config-renamed");
        assertThat(change.steps()).hasSize(2);
        assertThat(change.steps().getFirst().commands())
                .containsExactly(
                        "kubectl -n production annotate configmap db-config --overwrite --field-manager=flux-client-side-apply"
                                + " argocd.argoproj.io/compare-options=IgnoreExtraneous argocd.argoproj.io/sync-options=Prune=false"
                                + " kustomize.toolkit.fluxcd.io/prune=disabled");
    }

    @Test
    void noToolPrunesItWhenTheLastFileIsRemoved() {
        assertThat(plan(GOOD, DB.yaml())
                        .appliedBy(new Applier(Applier.Tool.FLUX, true))
                        .verdicts())
                .extracting(Verdict::id)
                .contains("change-object-left");
    }

    @Test
    void earlierVersionsAreListedWhenNoPodUsesThem() {
        String cluster = stored(GOOD + configMap(BAD) + configMap(FIXED), "readyReplicas: 3, updatedReplicas: 3");
        String pod = pod("db-0", "good", "ready", name(GOOD));
        Change change = plan(cluster + pod, GOOD);
        assertThat(change.text()).isEqualTo("nothing changes\n");
        assertThat(change.hint()).endsWith("\n  kubectl -n production delete configmap db-config " + name(BAD));
        assertThat(plan(cluster + pod("backup", "x", "ready", "db-config"), GOOD)
                        .hint())
                .endsWith("delete configmap " + name(BAD));
        assertThat(plan(cluster, GOOD).hint()).as("no pods were seen").isEmpty();
        assertThat(plan(cluster.replace("updatedReplicas: 3", "updatedReplicas: 1") + pod, GOOD)
                        .hint())
                .as("the update has not finished")
                .isEmpty();
    }

    @Test
    void aRevertIsComparedWithWhatTheStatefulSetRefersTo() {
        Change change = plan(stored(BAD + configMap(GOOD) + configMap(FIXED), "readyReplicas: 3"), GOOD);
        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("sts-rolls", "config-renamed");
        assertThat(change.text()).contains("replaces " + name(BAD));
    }

    /** Pods are {@code revision:state} from ordinal 0 up; the last complete revision is {@code old}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OrderedReady | false | bad | old:ready old:ready bad:crashes     | db-2
            OrderedReady | true  | old | old:ready old:ready bad:crashes     | db-2
            OrderedReady | true  | new | old:ready old:ready bad:starts      | db-2
            OrderedReady | true  | new | old:crashes                         | db-0
            OrderedReady | true  | new | old:ready old:ready new:crashes     |
            OrderedReady | true  | new | old:crashes old:ready new:crashes   |
            OrderedReady | true  | new | old:starts old:ready new:ready      |
            OrderedReady | false | old | old:starts old:ready old:ready      |
            Parallel     | false | bad | old:ready old:ready bad:crashes     |
            Parallel     | true  | old | old:ready bad:crashes old:starts    | db-1
            Parallel     | false | bad | old:ready bad:crashes bad:crashes   | -l 'statefulset.kubernetes.io/pod-name in (db-2,db-1),controller-revision-hash in (bad)'
            """)
    void oneCommandFreesAStuckRollout(String policy, boolean isApplied, String update, String pods, String deleted) {
        StringBuilder cluster = new StringBuilder(
                stored(isApplied ? GOOD : BAD, "readyReplicas: 2, currentRevision: old, updateRevision: " + update));
        int ordinal = 0;
        for (String pod : pods.split(" +", -1)) {
            cluster.append(pod("db-" + ordinal++, pod.substring(0, 3), pod.substring(4), name(GOOD)));
        }
        List<String> commands =
                commands(plan(cluster.toString().replace("Parallel", policy), GOOD.replace("Parallel", policy)));
        if (deleted == null) {
            assertThat(commands).noneMatch(command -> command.contains("delete"));
        } else {
            assertThat(commands)
                    .hasSize(isApplied ? 2 : 3)
                    .endsWith(
                            "kubectl -n production delete pod " + deleted + " --wait=false",
                            "kubectl -n production rollout status statefulset/db");
        }
    }
}
