package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.stream.Stream;

/** Runs and checks the procedures that move data. Each call is a part of a stage. */
final class DataMoves {
    private final RunningStack run;

    /** Grants the user the permissions that the manual demands. */
    DataMoves(RunningStack run) {
        this.run = run;
        run.scenario.type(NamespaceAdmin.allowMovingData(run.scenario.namespace));
    }

    /** Runs {@code apply}, which is first killed at each of these lines of its progress. */
    String apply(String options, String... kills) {
        String apply = "apply --yes --prune --delete-data " + options;
        Stream.of(kills)
                .forEach(line ->
                        run.scenario.type(Applies.killed(NamespaceAdmin.MAIN + apply + " manifests.yaml", line)));
        return run.command(apply);
    }

    /** The command must fail with these words, and leave the volumes alone. */
    void refuses(String command, String... words) {
        List<String> before = volumes();
        Result refused = run.scenario.run(command + " 2>&1 | tee -a apply.log");
        assertThat(refused.out()).contains(words);
        assertThat(refused.exitCode()).isOne();
        assertThat(volumes()).isEqualTo(before);
    }

    void refusesToReplace(String pod, String... words) {
        refuses(run.commandLine("replace --delete-data " + pod), words);
    }

    private List<String> volumes() {
        return run.scenario
                .kubectl("get pvc --no-headers -o custom-columns=:.spec.volumeName")
                .lines()
                .toList();
    }

    private String volume(String pod) {
        return run.scenario.kubectl("get pvc data-" + pod + " -o jsonpath={.spec.volumeName}");
    }

    /** Kills {@code replace} when the old pod is gone, and continues it. Returns what both runs have printed. */
    String replace(String pod, boolean isHeld) {
        String old = volume(pod);
        String command = run.commandLine("replace --delete-data " + pod);
        run.scenario.type(Applies.killed(command, isHeld ? "holding" : "has caught up"));
        assertThat(run.scenario.kubectl("get pv " + old)).contains("Retain");
        if (isHeld) {
            assertThat(run.scenario.type("sleep 15; kubectl -n " + run.scenario.namespace
                            + " get pods --field-selector=status.phase=Running"))
                    .doesNotContain(pod + " ");
        }
        String printed = run.logged("cat killed.log; " + command);
        assertThat(printed).contains("This one continues", "replaced " + pod);
        assertThat(volume(pod)).isNotEqualTo(old);
        assertThat(run.scenario.kubectl("get pv --ignore-not-found " + old)).doesNotContain("Retain", "Bound");
        return printed;
    }

    /** Takes the member's disk away, so that its next pod cannot mount it. Returns the PersistentVolume. */
    String loseDisk(String pod) {
        String old = volume(pod);
        String folder = run.scenario.kubectl("get pv " + old + " -o jsonpath={.spec.local.path}");
        run.scenario.type("mv " + folder + " " + folder + ".lost");
        run.scenario.kubectl("delete pod " + pod + " --grace-period=1");
        return old;
    }

    /** Moves the stack to the class {@code fast}, with a kill during the first member. */
    void moveTo(ServerBase<?> stack, String size) {
        run.declare(stack.storage(size, "fast"), Environment::secure);
        apply("", "delete pod");
        assertThat(run.scenario
                        .kubectl("get pvc --no-headers data-db-0 data-db-1 data-db-2")
                        .lines())
                .isNotEmpty()
                .allMatch(line -> line.matches(".* Bound .* " + size + " .* fast .*"));
        assertThat(run.scenario.kubectl("get pv")).doesNotContainPattern("Retain .* " + run.scenario.namespace + "/");
    }

    /** Grows this many volumes to 30Gi. They are folders, so a loop reports the new capacity in place of a storage driver. */
    void expand(ServerBase<?> stack, int count) {
        run.declare(stack.storage("30Gi"), Environment::secure);
        List<String> before = volumes();
        run.scenario.type("""
                %2$sapply --yes manifests.yaml 2>&1 | tee -a apply.log &
                while sleep 5 && kill -0 $!; do
                  kubectl -n %1$s get pvc -o custom-columns=:.metadata.name,:.spec.resources.requests.storage,:.status.capacity.storage |
                    awk '$2 == "30Gi" && $3 != $2 { print $1 }' |
                    xargs -r kubectl -n %1$s patch pvc --subresource=status -p '{"status": {"capacity": {"storage": "30Gi"}}}'
                done
                wait $!
                """.formatted(run.scenario.namespace, NamespaceAdmin.MAIN));
        assertThat(run.scenario.kubectl("get pvc").lines())
                .filteredOn(line -> line.contains(" 30Gi "))
                .hasSize(count);
        assertThat(volumes()).isEqualTo(before);
    }
}
