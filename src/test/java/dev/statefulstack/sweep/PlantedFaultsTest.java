package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.sequence.Command;
import dev.statefulstack.sequence.Declaration;
import dev.statefulstack.sequence.Generator;
import dev.statefulstack.sequence.Invariant;
import dev.statefulstack.sequence.Sequence;
import dev.statefulstack.sequence.Trial;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sequences' checks can fail: each {@link Invariant} catches a command with a planted fault, and passes the real one. */
@Tag("exhaustive")
class PlantedFaultsTest {
    /** One run of a command. */
    private record Call(SimulatedCli cli, Command command, List<Declaration> script) {
        int real() {
            return cli.run(command, script);
        }

        Call kubectl(String line, String input) {
            Kube.Result result = cli.cluster().kube().call(Store.NAMESPACE, input, line.split(" ", -1));
            assertThat(result.isSuccess()).as(result.err()).isTrue();
            return this;
        }

        /** Applies the manifests without any procedure. */
        int appliesBlindly() {
            kubectl("apply -f -", ParsedManifests.yaml(script.getFirst()));
            return 0;
        }

        int fails(String message) {
            throw StoppedException.failed(message);
        }
    }

    /** A sequence with semicolons between its lines, and what the commands that match the verb do instead of their work. */
    private record Planted(String sequence, String verb, ToIntFunction<Call> fault) {
        Trial play(boolean isFaulty) {
            return Trial.of(Sequence.parse(sequence.replace(';', '\n')), stacks -> new SimulatedInstallation(stacks) {
                @Override
                int execute(SimulatedCli cli, Command command, List<Declaration> script) {
                    Call call = new Call(cli, command, script);
                    return isFaulty && command.verb().matches(verb) ? fault.applyAsInt(call) : call.real();
                }
            });
        }

        void trips(Invariant invariant) {
            Trial faulty = play(true);
            assertThat(faulty.violations()).as(faulty::transcript).containsKey(invariant);
        }
    }

    private static final String APPLY = "apply --delete-data --end-rollback";
    private static final String KILLED_REPLACE =
            "install zk; replace zk-1 --delete-data ! KILLED_AFTER 1 delete pod zk-1";

    private static Planted faultFor(Invariant invariant) {
        return switch (invariant) {
            case DELETES_AS_PLANNED ->
                new Planted(
                        "install zk; restart zk",
                        "restart",
                        call -> call.kubectl("delete service zk-headless", "").real());
            case DISRUPTS_SAFELY ->
                new Planted(
                        "install zk; incident MEMBER_GOES_DOWN zk-0; restart zk",
                        "restart",
                        call -> call.kubectl("delete pod zk-1", "").real());
            case KEEPS_DATA ->
                new Planted(
                        "install kafka; incident PARTITION_IS_CREATED kafka; edit kafka brokers=1; " + APPLY,
                        "apply",
                        Call::appliesBlindly);
            case SUCCESS_IS_TRUE -> new Planted("install zk; edit zk memory=6Gi; " + APPLY, "apply", call -> 0);
            case FINISHES -> new Planted("install zk; restart zk", "restart", call -> call.fails("no progress"));
            case STATUS_IS_TRUE -> new Planted(KILLED_REPLACE, "status", call -> 0);
            case NO_DEAD_END ->
                new Planted(
                        KILLED_REPLACE,
                        "status",
                        call -> call.fails("unfinished\n  fix: run statefulstack restart zk"));
            case NOTHING_LEFT ->
                new Planted(
                        "install zk; restart zk",
                        "restart",
                        call -> call.kubectl(
                                        "create -f -",
                                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: statefulstack-scratch-zk}}")
                                .real());
            case READABLE_DATA ->
                new Planted("install db; edit db version=18.7; " + APPLY, "apply", Call::appliesBlindly);
        };
    }

    @ParameterizedTest
    @EnumSource
    void eachInvariantCatchesItsFault(Invariant invariant) {
        Trial real = faultFor(invariant).play(false);
        assertThat(real.violations()).as(real::transcript).isEmpty();

        faultFor(invariant).trips(invariant);
    }

    @Test
    void missingAdviceIsADeadEnd() {
        new Planted(KILLED_REPLACE, "status", call -> 1).trips(Invariant.NO_DEAD_END);
    }

    /** The reason is an expected one for other stacks. */
    @Test
    void anOperationThatAlwaysRefusesIsCaught() {
        for (Sequence operation : Generator.plainOperations()) {
            new Planted(
                            operation.toString(),
                            "(?!status).*",
                            call -> call.fails("nothing was changed, because the stack is stopped"))
                    .trips(Invariant.FINISHES);
        }
    }
}
