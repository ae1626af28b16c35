package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code secrets}: the Secrets that manifests need, in a cluster. */
@Command(
        name = "secrets",
        description = {
            "Lists the Secrets that the manifests need, and creates the missing passwords and certificates.",
            "Uses your kubectl. Only --renew and --rotate replace a value, and only --print shows one."
        },
        exitCodeList = {
            "0:nothing is missing, or --print, --renew or --rotate has done its work",
            "1:a Secret is missing, refused or due for renewal, a rotation failed, or a stack has errors",
            "2:the command line is wrong, the manifests cannot be read, or kubectl fails",
            "3:--rotate paused: it needs an approval, or has --pause"
        })
final class SecretsCommand extends CommandBase {
    private static final String NOTHING_TO_RENEW = "nothing to renew: no certificate comes from a stack's private CA";

    @Option(names = "--create", description = "Creates what is missing, and its namespace. Changes no existing value.")
    private boolean create;

    @Option(
            names = "--print",
            description = "Writes the Secrets to standard output instead of the cluster, for SOPS or kubeseal.")
    private boolean print;

    @Option(names = "--renew", description = "Issues new certificates from the stacks' private CAs.")
    private boolean renew;

    @Option(names = "--offline", description = "Asks no cluster, and takes all Secrets for missing.")
    private boolean offline;

    @Option(
            names = "--ignore-data",
            paramLabel = "SECRET",
            description = "Generates this Secret even if PVCs or running pods depend on a lost one. Repeatable.")
    private final List<String> ignoredData = new ArrayList<>();

    @Option(
            names = "--rotate",
            paramLabel = "SECRET[:KEY]",
            description =
                    "Replaces a password, a certificate or a CA, and restarts what needs it. After an interruption, the same command continues.")
    private @Nullable String rotate;

    @Option(
            names = "--print-steps",
            description = "Prints the steps of --rotate, for Secrets that another tool manages. Asks no cluster.")
    private boolean printSteps;

    @Option(names = "--pause", description = "Stops --rotate whenever clients outside the cluster must get new values.")
    private boolean pause;

    @Option(
            names = "--check",
            description =
                    "Only checks that --rotate loses no permission of a login. Use it between the steps of --print-steps.")
    private boolean check;

    @Option(
            names = "--accept-risk",
            paramLabel = "ID",
            description = "Skips a check of --rotate: permissions-lost or username-not-read. Repeatable.")
    private final List<String> acceptedRisks = new ArrayList<>();

    @Mixin
    private final ProcedureOptions procedure = new ProcedureOptions();

    @Mixin
    private final ClusterInput input = new ClusterInput();

    @Override
    public Integer call() {

        return Terminal.exitCode(main, "secrets", () -> {
            checkOptions();
            if (rotate != null) {
                return rotate(rotate);
            }
            SecretPlan plan = plan(input.manifests(main.err).documents());
            if (plan.statuses().isEmpty()) {
                report("the manifests need no Secret");
                return 0;
            }
            if (renew) {
                return renew(plan);
            }
            return create || print ? create(plan) : list(plan, this::report);
        });
    }

    private int rotate(String name) throws UserError {
        ProcedureFlags options = procedure.with(false, false, List.of(), acceptedRisks, Console.DEFAULT_THROTTLE);
        Rotate rotation = new Rotate(input.manifests(main.err), Systems.changes(), name);
        if (printSteps) {
            main.out.print(rotation.steps());
        } else if (check) {
            rotation.checkUserChange(input.clusterToChange(main.err), options, main.out);
        } else {
            procedure.run(main, input.clusterToChange(main.err), options, rotation.procedure(pause));
        }
        return 0;
    }

    private void checkOptions() {
        if (rotate == null && (printSteps || pause)) {
            throw new UnusableInputException(
                    "--print-steps and --pause belong to --rotate\n  fix: add --rotate SECRET");
        }
        if ((rotate == null || printSteps) && (check || !acceptedRisks.isEmpty())) {
            throw new UnusableInputException(
                    "--check and --accept-risk belong to a rotation in a cluster\n  fix: add --rotate SECRET, and leave out --print-steps");
        }
        if (!Rotate.RISKS.containsAll(acceptedRisks)) {
            throw new UnusableInputException(
                    "--accept-risk: a rotation has no such risk\n  fix: write " + String.join(" or ", Rotate.RISKS));
        }
        if (rotate != null && (create || print || renew || (offline && !printSteps))) {
            throw new UnusableInputException(
                    "--rotate cannot be combined with --create, --print, --renew or --offline\n  fix: to see its steps, add --print-steps");
        }
        if (create && (print || renew)) {
            throw new UnusableInputException(
                    "--create cannot be combined with --print or --renew\n  fix: run one after the other");
        }
        if (offline && (create || renew || input.hasContext())) {
            throw new UnusableInputException(
                    "--create, --renew and --context need a cluster\n  fix: leave out --offline, or use --print");
        }
    }

    /** With {@code --print}, standard output has nothing but YAML. */
    private void report(Object message) {
        (print ? main.err : main.out).println(message);
    }

    private SecretPlan plan(List<Document> documents) {
        if (offline) {
            return SecretPlan.offline(documents, Systems.changes());
        }
        Cluster cluster = create || renew || print ? input.clusterToChange(main.err) : input.cluster(main.err);
        if (!cluster.context().isEmpty()) {
            report(cluster.contextLine());
        }
        return SecretPlan.of(documents, Systems.changes(), cluster, ignoredData);
    }

    private static int list(SecretPlan plan, Consumer<Object> report) {
        plan.namespacesOfManual().forEach(report);
        plan.statuses().forEach(report);
        if (!plan.in(State.MISSING).isEmpty() && plan.in(State.REFUSED).isEmpty()) {
            report.accept("To generate what is missing, add --create, or --print for SOPS and Sealed Secrets.");
        }
        return plan.in(State.MISSING, State.RENEW, State.MANUAL, State.REFUSED).isEmpty() ? 0 : 1;
    }

    private int create(SecretPlan plan) {
        Consumer<Object> report = this::report;
        List<SecretStatus> refused = plan.in(State.REFUSED);
        if (!refused.isEmpty()) {
            refused.forEach(report);
            main.failure.println("secrets: nothing was generated, because a Secret is refused");
            return 1;
        }
        if (print) {
            main.data.print(plan.print(report::accept));
        } else {
            plan.create(report::accept);
        }
        plan.in(State.RENEW).forEach(report);
        plan.namespacesOfManual().forEach(report);
        (print ? plan.manualAfterPrint() : plan.manualAfterCreate()).forEach(report);
        if (plan.in(State.MISSING, State.MANUAL).isEmpty()) {
            report.accept("no Secret is missing");
        }
        // A pipeline must not drop values that were printed.
        return print || plan.in(State.MANUAL).isEmpty() ? 0 : 1;
    }

    private int renew(SecretPlan plan) {
        Consumer<Object> report = this::report;
        String yaml = print ? plan.printRenewed(report::accept) : "";
        main.data.print(yaml);
        if (print ? yaml.isEmpty() : !plan.renew(report::accept)) {
            report.accept(NOTHING_TO_RENEW);
        }
        return 0;
    }
}
