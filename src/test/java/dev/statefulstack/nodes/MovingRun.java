package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The secure server {@code db} through the procedures that move data, while the application of a {@link SecuringRun} writes to it. */
final class MovingRun implements AutoCloseable {
    final SecuringRun run;
    private final String namespace;

    MovingRun(String system, Protocol protocol, ServerBase<?> stack) throws IOException {
        run = new SecuringRun(system, "moving", protocol);
        namespace = system + "-moving";
        run.manifests(stack, Environment::secure);
        run.stage("the first start", () -> run.command("apply --yes"));
        run.type(NamespaceAdmin.allowMovingData(namespace));
    }

    String verb(String arguments) {
        return SecuringRun.MAIN + arguments + " -n " + namespace + " --yes";
    }

    /** Runs a command in the administrator's shell. */
    String shell(String command) {
        return run.type(SecuringRun.MAIN + "shell db -n " + namespace + " -- " + command + " </dev/null");
    }

    /** Runs {@code apply}, which is first killed at each of these lines of its progress. */
    String apply(String options, String... kills) {
        String apply = "apply --yes --prune --delete-data " + options;
        Stream.of(kills).forEach(line -> run.type(Applies.killed(SecuringRun.MAIN + apply + " manifests.yaml", line)));
        return run.command(apply);
    }

    /** The command must fail with these words, and leave the volumes alone. */
    void refuses(String command, String... words) {
        List<String> before = volumes();
        Result refused = run.run(command + " 2>&1 | tee -a apply.log");
        assertThat(refused.out()).contains(words);
        assertThat(refused.exitCode()).isOne();
        assertThat(volumes()).isEqualTo(before);
    }

    void refusesToReplace(String pod, String... words) {
        refuses(verb("replace --delete-data " + pod), words);
    }

    private List<String> volumes() {
        return run.kubectl("get pvc --no-headers -o custom-columns=:.spec.volumeName")
                .lines()
                .toList();
    }

    private String volume(String pod) {
        return run.kubectl("get pvc data-" + pod + " -o jsonpath={.spec.volumeName}");
    }

    /** Kills {@code replace} when the old pod is gone, and continues it. Returns what both runs have printed. */
    String replace(String pod, boolean isHeld) {
        String old = volume(pod);
        String command = verb("replace --delete-data " + pod);
        run.type(Applies.killed(command, isHeld ? "holding" : "has caught up"));
        assertThat(run.kubectl("get pv " + old)).contains("Retain");
        if (isHeld) {
            assertThat(run.type(
                            "sleep 15; kubectl -n " + namespace + " get pods --field-selector=status.phase=Running"))
                    .doesNotContain(pod + " ");
        }
        String printed = run.type("cat killed.log; " + command + " 2>&1 | tee -a apply.log");
        assertThat(printed).contains("This one continues", "replaced " + pod);
        assertThat(volume(pod)).isNotEqualTo(old);
        assertThat(run.kubectl("get pv --ignore-not-found " + old)).doesNotContain("Retain", "Bound");
        return printed;
    }

    /** Takes the member's disk away, so that its next pod cannot mount it. Returns the PersistentVolume. */
    String loseDisk(String pod) {
        String old = volume(pod);
        String folder = run.kubectl("get pv " + old + " -o jsonpath={.spec.local.path}");
        run.type("mv " + folder + " " + folder + ".lost");
        run.kubectl("delete pod " + pod + " --grace-period=1");
        return old;
    }

    /** Applies a stack that has 2Gi of the class {@code fast}, with a kill during the first member. */
    void moveTo(ServerBase<?> stack) {
        run.manifests(stack, Environment::secure);
        run.stage("another StorageClass", () -> {
            apply("", "delete pod");
            assertThat(run.kubectl("get pvc --no-headers data-db-0 data-db-1 data-db-2")
                            .lines())
                    .isNotEmpty()
                    .allMatch(line -> line.matches(".* Bound .* 2Gi .* fast .*"));
            assertThat(run.kubectl("get pv")).doesNotContainPattern("Retain .* " + namespace + "/");
        });
    }

    /** Grows this many volumes to 30Gi. They are folders, so a loop reports the new capacity in place of a storage driver. */
    void expand(ServerBase<?> stack, int count) {
        run.manifests(stack.storage("30Gi"), Environment::secure);
        run.stage("larger volumes", () -> {
            List<String> before = volumes();
            run.type("""
                    %2$sapply --yes manifests.yaml 2>&1 | tee -a apply.log &
                    while sleep 5 && kill -0 $!; do
                      kubectl -n %1$s get pvc -o custom-columns=:.metadata.name,:.spec.resources.requests.storage,:.status.capacity.storage |
                        awk '$2 == "30Gi" && $3 != $2 { print $1 }' |
                        xargs -r kubectl -n %1$s patch pvc --subresource=status -p '{"status": {"capacity": {"storage": "30Gi"}}}'
                    done
                    wait $!
                    """.formatted(namespace, SecuringRun.MAIN));
            assertThat(run.kubectl("get pvc").lines())
                    .filteredOn(line -> line.contains(" 30Gi "))
                    .hasSize(count);
            assertThat(volumes()).isEqualTo(before);
        });
    }

    @Override
    public void close() {
        run.close();
    }
}
