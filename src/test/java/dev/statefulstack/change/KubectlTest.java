package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.plan.action.KubectlText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubectlTest {
    private static final String REPORT = """
            not seen: kubectl cannot list pods
            for pod in $(kubectl -n shop get pods -o name); do kubectl -n shop delete "$pod"; done
            kubectl create secret generic db
            """;

    @Test
    void everyCommandOfAReportGetsTheContext() {
        assertThat(KubectlText.inContext("eu $1", REPORT)).isEqualTo("""
                not seen: kubectl cannot list pods
                for pod in $(kubectl --context 'eu $1' -n shop get pods -o name); do \
                kubectl --context 'eu $1' -n shop delete "$pod"; done
                kubectl --context 'eu $1' create secret generic db
                """);
        assertThat(KubectlText.inContext("", REPORT)).isEqualTo(REPORT);
    }

    /** {@code @} marks where the context belongs. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "read kubectl@ -n shop logs job/db-reconcile, and delete the Job",
                "kubectl@ taint node a out-of-service=nodeshutdown:NoExecute",
                "kubectl@ delete pvc data-db-0",
                "kubectl@ exec db-0 -c db -- df",
                "cat m.yaml | kubectl@ apply -f -",
                "flux@ suspend kustomization KUSTOMIZATION",
                "run statefulstack restart db -n shop@.",
                "run statefulstack doctor --ask-servers -n shop@",
                "run statefulstack doctor@, or raise --timeout",
                "statefulstack rebalance kafka --factor logs=3 -n shop@ --yes && statefulstack replace db-0 -n shop --yes --context other",
                "statefulstack shell db -n shop@ -- head -n 1",
                "statefulstack apply does that, or kubectl@ -n shop delete job a",
                "kubectl apply never deletes objects, and kubectl create failed",
                "kubectl --context other -n shop get pods",
                "args: 'kubectl get pods'"
            })
    void onlyCommandsGetItAndOnlyOnce(String text) {
        String once = KubectlText.inContext("eu", text.replace("@", ""));
        assertThat(once).isEqualTo(text.replace("@", " --context eu"));
        assertThat(KubectlText.inContext("eu", once)).isEqualTo(once);
    }
}
