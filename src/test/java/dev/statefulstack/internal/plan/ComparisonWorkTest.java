package dev.statefulstack.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts how often a comparison traces the credentials of a container, which takes time in proportion to its size. */
class ComparisonWorkTest {
    private static final class CountingSystem implements SystemComparison {
        final List<String> traced = new ArrayList<>();

        @Override
        public List<Credential> credentials(Workload workload, MapNode container) {
            traced.add(workload.namespace());
            return List.of();
        }

        @Override
        public boolean owns(Workload set) {
            return false;
        }

        @Override
        public void check(Versions versions, Verdicts verdicts) {}
    }

    /** Returns the namespace of each container that was traced. */
    private static List<String> traced(String old, String now) {
        CountingSystem system = new CountingSystem();
        KubernetesVersion version = KubernetesVersion.FLOOR;
        Change change = VersionComparison.between(
                Snapshot.ofText("old", old), Snapshot.ofText("new", now), List.of(system), version, version);
        assertThat(change.steps()).isNotEmpty();
        return system.traced;
    }

    private static String workload(String kind, int secrets) {
        String variables = IntStream.range(0, secrets)
                .mapToObj(i -> "{name: V" + i + ", valueFrom: {secretKeyRef: {name: s" + i + ", key: k}}}")
                .collect(Collectors.joining(", "));
        String job = "{template: {spec: {restartPolicy: Never, containers: [{name: c, image: 'c:1', env: [" + variables
                + "]}]}}}";
        return "apiVersion: batch/v1\nkind: " + kind + "\nmetadata: {name: users, namespace: shop}\nspec: "
                + (kind.equals("Job") ? job : "{schedule: '@daily', jobTemplate: {spec: " + job + "}}") + "\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"Job", "CronJob"})
    void moreDifferencesDoNotRepeatTheWorkForTheWholeObject(String kind) {
        assertThat(traced(workload(kind, 1), workload(kind, 30)))
                .isNotEmpty()
                .hasSameSizeAs(traced(workload(kind, 1), workload(kind, 2)));
    }

    @Test
    void anUnchangedNamespaceIsNotTraced() {
        String other =
                "---\n" + StatefulStack.etcd("etcd").namespace("other").secure().yaml();
        assertThat(traced(workload("CronJob", 1) + other, workload("CronJob", 2) + other))
                .containsOnly("shop");
    }
}
