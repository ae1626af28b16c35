package dev.statefulstack.internal.maven;

import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/** Lists the Secrets that the project's stacks need in a cluster, and creates the missing passwords and certificates. */
@Mojo(name = "secrets", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class SecretsMojo extends ProcedureMojoBase {
    /** Creates what is missing, and its namespace. Changes no existing value. */
    @Parameter(property = "statefulstack.secrets.create", defaultValue = "false")
    private boolean create;

    /** Writes the Secrets to standard output instead of the cluster, for SOPS or kubeseal. Use it with mvn -q. */
    @Parameter(property = "statefulstack.secrets.print", defaultValue = "false")
    private boolean print;

    /** Issues new certificates from the stacks' private CAs. */
    @Parameter(property = "statefulstack.secrets.renew", defaultValue = "false")
    private boolean renew;

    /** Asks no cluster, and takes all Secrets for missing. */
    @Parameter(property = "statefulstack.secrets.offline", defaultValue = "false")
    private boolean offline;

    /** Secrets to generate even if PVCs or running pods depend on a lost one. */
    @Parameter(property = "statefulstack.secrets.ignoreData")
    private List<@Nullable String> ignoreData;

    /** The password, certificate or CA to replace, as SECRET or SECRET:KEY. */
    @Parameter(property = "statefulstack.secrets.rotate")
    private @Nullable String rotate;

    /** Prints the steps of the rotation, for Secrets that another tool manages. Asks no cluster. */
    @Parameter(property = "statefulstack.secrets.printSteps", defaultValue = "false")
    private boolean printSteps;

    /** Stops the rotation whenever clients outside the cluster must get new values. */
    @Parameter(property = "statefulstack.secrets.pause", defaultValue = "false")
    private boolean pause;

    /** Only checks that the rotation loses no permission of a login. Use it between the printed steps. */
    @Parameter(property = "statefulstack.secrets.check", defaultValue = "false")
    private boolean check;

    /** The checks that the rotation skips: permissions-lost or username-not-read. */
    @Parameter(property = "statefulstack.acceptRisk")
    private List<@Nullable String> acceptRisk;

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = clusterCommand("secrets");
        command.addAll(List.of("--print-steps=" + printSteps, "--pause=" + pause, "--check=" + check));
        command.addAll(List.of("--create=" + create, "--print=" + print, "--renew=" + renew, "--offline=" + offline));
        for (String secret : items("ignoreData", ignoreData, "shop/db")) {
            command.add("--ignore-data=" + secret);
        }
        if (rotate != null) {
            // The goal apply shares this property, and may run in the same build.
            items("acceptRisk", acceptRisk, "permissions-lost").stream()
                    .filter(risk -> risk.matches("permissions-lost|username-not-read"))
                    .forEach(risk -> command.add("--accept-risk=" + risk));
            command.add("--rotate=" + rotate);
            runProcedure(library, command);
            return;
        }
        Library.Outcome outcome = library.run(command);
        if (print) {
            // Past Maven's log, which would add its prefixes.
            GoalOutput.write(outcome.out(), null, mavenVersion());
        }
        report(
                print ? new Library.Outcome(outcome.exitCode(), "", outcome.warnings(), outcome.failure()) : outcome,
                null);
    }
}
