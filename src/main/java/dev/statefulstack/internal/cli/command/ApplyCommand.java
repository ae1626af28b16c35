package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.apply.Apply;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.runner.EnvironmentProcedure;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.stack.Environments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code apply}: runs the steps that {@code plan --live} prints. */
@Command(
        name = "apply",
        description = {
            "Shows the plan, asks, and runs it with your kubectl: namespace, Secrets, manifests, waits and the servers' own"
                    + " commands.",
            "With several environments, it suspends Argo CD or Flux in all, runs the steps of each in order, and asks for one merge.",
            "After an interruption, the same command continues."
        },
        exitCodeList = {
            "0:the manifests are applied and their pods are ready, or nothing changes",
            "1:the change was refused, a step failed or timed out, or a stack has errors",
            "2:the command line is wrong, or the manifests or the cluster cannot be read",
            "3:paused: it needs an approval, a flag or a manual step"
        })
final class ApplyCommand extends CommandBase {

    @Option(
            names = "--delete-data",
            description = "Also runs steps that delete data, such as the PVCs of removed members.")
    private boolean deleteData;

    @Option(
            names = "--end-rollback",
            description = "Also runs steps that make a rollback impossible, such as finalizing a Kafka upgrade.")
    private boolean endRollback;

    @Option(
            names = "--done",
            paramLabel = "ID",
            split = ",",
            description = "Skips a step that you have done by hand. apply prints the ID when it stops there.")
    private final List<String> done = new ArrayList<>();

    @Option(
            names = "--accept-risk",
            paramLabel = "RULE",
            split = ",",
            description = "Applies a change that is at risk by this rule, although no step removes the risk.")
    private final List<String> acceptedRisks = new ArrayList<>();

    @Option(
            names = "--prune",
            description =
                    "Deletes the objects of these stacks that the manifests lack. Implied for a script, a project,"
                            + " and what generate wrote.")
    private boolean prune;

    @Option(names = "--details", description = "Also shows each object, each Secret and each command in the plan.")
    private boolean details;

    @Mixin
    private final ThrottleOption throttle = new ThrottleOption();

    @Mixin
    private final ProcedureOptions procedure = new ProcedureOptions();

    @Mixin
    private final ClusterInput input = new ClusterInput();

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "apply", () -> {
            ProcedureFlags options =
                    procedure.with(deleteData, endRollback, done, acceptedRisks, throttle.bytesPerSecond());
            Map<String, Deployable> selected = input.selected(main.err);
            if (selected.size() == 1) {
                procedure.run(
                        main,
                        input.cluster(main.err),
                        options,
                        apply(selected.values().iterator().next()));
                return 0;
            }
            List<EnvironmentProcedure> environments = new ArrayList<>();
            input.clusters(selected, main.err)
                    .forEach((name, cluster) -> environments.add(new EnvironmentProcedure(
                            Environments.title(name),
                            procedure.runner(main, cluster, options),
                            apply(Objects.requireNonNull(selected.get(name))),
                            () -> input.printFor(cluster))));
            procedure.runTogether(main, environments);
            return 0;
        });
    }

    private Apply apply(Deployable environment) {
        Snapshot manifests = environment.manifests();
        return new Apply(prune ? manifests.withWholeStacks() : manifests, Systems.changes(), details);
    }
}
