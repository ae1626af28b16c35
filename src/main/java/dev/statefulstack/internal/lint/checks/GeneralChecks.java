package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.fields.ApiVersions;
import dev.statefulstack.internal.lint.fields.FieldValues;
import dev.statefulstack.internal.lint.fields.Kinds;
import dev.statefulstack.internal.lint.fields.RequiredFields;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import java.util.ArrayList;
import java.util.List;

/** Runs the system-independent checks of manifests. */
public final class GeneralChecks {
    /** Checks of a single document. Both stack options and third-party YAML can violate them. */
    private static final List<ManifestCheck> SINGLE = List.of(
            new ObjectNames(),
            new Ports(),
            new Amounts(),
            new EnvVariables(),
            new PodTemplates(),
            new ProbeCommands(),
            new EnvSources(),
            new ConfigSecrets(),
            new LineEndCheck(),
            new Sizes());

    /** Checks that compare several documents. */
    private static final List<ManifestCheck> ACROSS = List.of(
            new DuplicateObjects(), new ServiceWiring(), new PeerAddresses(), new SelectorOverlap(), new ClaimNames());

    /** Checks that no option can violate, so a stack runs them only if its objects were edited. */
    private static final class Rest {
        private static final List<ManifestCheck> ALL = List.of(
                new HeadlessServices(),
                new HeadlessBackends(),
                new GrpcTargets(),
                new ServiceCheck(),
                new ServiceTargets(),
                new ServiceLinks(),
                new CalledServices(),
                new GeneratedPasswords(),
                new VariableReferences(),
                new Quorum(),
                new UpdateStrategyCheck(),
                new Budgets(),
                new ReadinessCheck(),
                new ClaimCheck(),
                new SeparateData(),
                new DataPlaces(),
                new PolicyCheck(),
                new EgressCheck(),
                new QuotaKeys(),
                new Quotas(),
                new LimitRanges(),
                new MonitorCheck(),
                new Autoscaling(),
                new FluxVariables(),
                new OpenShift(),
                new ServerPods(),
                new Scheduling(),
                new PodSecurityCheck(),
                new ApiVersions(),
                new Kinds(),
                new RequiredFields(),
                new FieldValues());

        private Rest() {}
    }

    /** Not in {@link #rules}: it reports a bug, so no example manifest can trigger it. */
    public static final Rule FAILED = Rule.warning(
            "check-failed",
            "a check failed with an exception, so its findings are missing; the other checks are complete",
            "statefulstack");

    private GeneralChecks() {}

    public static List<Rule> rules() {
        List<Rule> rules = new ArrayList<>();
        for (List<ManifestCheck> checks : List.of(SINGLE, ACROSS, Rest.ALL)) {
            for (ManifestCheck check : checks) {
                rules.addAll(check.rules());
            }
        }
        return rules;
    }

    /** Runs the checks that stack options can violate. */
    public static void run(Inventory all) {
        check(SINGLE, all);
        check(ACROSS, all);
    }

    /** Runs the checks that {@link #run} omits, which only edits and third-party manifests can violate. */
    public static void runRest(List<Document> documents, List<ManifestCheck> systems) {
        check(Rest.ALL, new Inventory(documents, null, systems));
    }

    /** Runs all checks, for third-party manifests. */
    public static void runAll(Inventory all) {
        check(SINGLE, all);
        check(ACROSS, all);
        check(Rest.ALL, all);
    }

    /** Runs only the cross-document checks, for documents that have passed the others. */
    public static void runAcross(List<Document> documents) {
        check(ACROSS, new Inventory(documents, null));
    }

    private static void check(List<ManifestCheck> checks, Inventory all) {
        for (ManifestCheck check : checks) {
            run(check, all);
        }
    }

    /** Runs one check. If it throws, only its own findings are lost. */
    public static void run(ManifestCheck check, Inventory all) {
        try {
            check.check(all);
        } catch (RuntimeException e) {
            if (!all.documents().isEmpty()) {
                all.documents()
                        .getFirst()
                        .report(
                                FAILED,
                                "",
                                check.getClass().getSimpleName() + ": " + e,
                                "report it as a bug of statefulstack, with these manifests");
            }
        }
    }
}
