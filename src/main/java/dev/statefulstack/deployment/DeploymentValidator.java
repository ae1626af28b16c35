package dev.statefulstack.deployment;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ProcessValidator;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.KubernetesVersion;

/** Validates the options of a headless Deployment. */
final class DeploymentValidator extends ChecksBase {
    private static final Rule NO_CLIENT_PORT = Rule.fatal(
            "headless-deploy-no-client-port",
            "the headless Service would have no port that clients can connect to",
            "statefulstack");
    private static final Rule IDENTITY = Rule.fatal(
            "headless-deploy-identity",
            "the pods of a Deployment are interchangeable: they have no ordinals and no per-pod volumes",
            "Kubernetes documentation: Deployments and StatefulSets");
    private static final Rule SINGLE = Rule.info(
            "headless-deploy-single-replica",
            "clients cannot balance across one pod, and the DNS name does not resolve while that pod is not ready",
            "coredns plugin/kubernetes/kubernetes.go findServices");
    private static final Rule SLEEP_PROGRAM = Rule.info(
            "drain-needs-sleep-program",
            "before Kubernetes " + KubernetesVersion.SLEEP_ACTION
                    + ", the preStop hook runs the image's sleep program; if that is"
                    + " missing, the pod stops immediately while clients still use its address",
            "kubernetes/enhancements KEP-3960");
    private static final Rule DRAIN_OVER_GRACE = Rule.fatal(
            "drain-over-grace",
            "the drain time counts toward the grace period, so the process would be killed before it receives SIGTERM;"
                    + " Kubernetes "
                    + KubernetesVersion.SLEEP_ACTION + " and later reject the pod",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateSleepAction");

    DeploymentValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        ProcessValidator process = new ProcessValidator(settings, report, Group.Kind.STATELESS);
        process.run();
        if (process.hasPorts() && DeploymentModeler.clientPorts(settings).isEmpty()) {
            add(NO_CLIENT_PORT, null, "the stack has no TCP client port", "call .port(\"grpc\", 50051)");
        }
        identity();
        drain(process);
        Setting<Integer> replicas = settings.replicasSetting();
        if (settings.replicas() == 1) {
            add(SINGLE, replicas, "the Deployment has only one pod", "use .replicas(2) or more");
        }
    }

    private void identity() {
        if (settings.storageSetting() != null) {
            add(
                    IDENTITY,
                    settings.storageSetting(),
                    "a Deployment cannot have a volume for each pod",
                    "use StatefulStack.of(\"" + settings.name() + "\"), or .scratch(path) for temporary data");
        }
        if (settings.firstOrdinal() != 0) {
            add(
                    IDENTITY,
                    settings.firstOrdinalSetting(),
                    "a Deployment has no first ordinal",
                    "remove the call, or use StatefulStack.of(\"" + settings.name() + "\")");
        }
        for (Setting<Env> env : settings.envSettings()) {
            if (env.get().source() == Env.Self.ORDINAL) {
                add(
                        IDENTITY,
                        env,
                        "the pods of a Deployment have no ordinal",
                        "use StatefulStack.of(\"" + settings.name() + "\")");
            }
        }
    }

    private void drain(ProcessValidator process) {
        Setting<Integer> drain = settings.options().setting(DeploymentOptions.DRAIN);
        process.seconds(drain);
        KubernetesVersion version = settings.kubernetesVersion();
        int seconds = settings.options().get(DeploymentOptions.DRAIN);
        Setting<Integer> grace = process.grace();
        if (grace != null && grace.value() != null && seconds > 0 && grace.value() <= seconds) {
            add(
                    DRAIN_OVER_GRACE,
                    grace,
                    "the grace period is " + Counts.of(grace.value(), "second") + ", and the drain takes "
                            + Counts.of(seconds, "second"),
                    "call .grace(" + (seconds + DeploymentModeler.IN_FLIGHT_SECONDS)
                            + ") or more, or a shorter .drain(seconds)");
        }
        if (seconds > 0 && version != null && !version.isAtLeast(KubernetesVersion.SLEEP_ACTION)) {
            add(
                    SLEEP_PROGRAM,
                    drain,
                    "Kubernetes " + version + " has no sleep action to wait " + Counts.of(seconds, "second"),
                    "call .kubernetesVersion(\"" + KubernetesVersion.SLEEP_ACTION
                            + "\") if the cluster runs that version or later, or make sure that the image contains sleep");
        }
    }
}
