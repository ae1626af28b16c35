package dev.statefulstack.custom;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ProcessValidator;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.QuorumRules;
import dev.statefulstack.internal.model.Group;

/** Validates the options of a custom stack. */
final class CustomValidator extends ChecksBase {
    private static final Rule STORAGE_WITHOUT_PATH =
            Rule.fatal("storage-without-path", "an unmounted volume stores no data", "statefulstack");
    private static final Rule PATH_WITHOUT_STORAGE = Rule.fatal(
            "path-without-storage",
            "the size in a volumeClaimTemplate is immutable, so there is no default",
            "kubernetes/kubernetes pkg/apis/apps/validation/validation.go ValidateStatefulSetUpdate");
    private static final Rule ORDERED_QUORUM = Rule.warning(
            "quorum-started-in-order",
            "a member that needs a quorum to become ready waits forever, because later members start only after it is ready",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go processReplica");
    private static final Rule LIVENESS_QUORUM = Rule.warning(
            "quorum-liveness",
            "if the probe needs a quorum, losing the quorum also restarts the surviving members",
            "statefulstack");

    private final Options options;

    CustomValidator(Settings settings, Report report) {
        super(settings, report);
        this.options = settings.options();
    }

    void run() {
        ProcessValidator process = new ProcessValidator(settings, report, Group.Kind.STATEFUL);
        storage(process);
        process.run();
        process.seconds(options.setting(CustomOptions.MIN_READY));
        process.program(options.setting(CustomOptions.BEFORE_STOP));
        if (options.find(CustomOptions.MAJORITY) != null) {
            majority(process);
        }
    }

    private void storage(ProcessValidator process) {
        Setting<String> data = options.setting(CustomOptions.DATA);
        Setting<?> storage = settings.storageSetting();
        if (data != null && data.value() != null) {
            process.mountPath(data, data.value());
        }
        if (storage != null && data == null) {
            add(
                    STORAGE_WITHOUT_PATH,
                    storage,
                    ".data(path) is missing, so the volume is not mounted",
                    "call .data(\"/var/lib/" + settings.name() + "\") with the directory that the image writes to");
        } else if (data != null && storage == null) {
            add(
                    PATH_WITHOUT_STORAGE,
                    data,
                    ".storage(size) is missing, so the volume has no size",
                    "call .storage(\"10Gi\")");
        }
    }

    /** Validates the number of voting members. */
    static void majority(Settings settings, Report report) {
        Setting<Integer> setting = settings.replicasSetting();
        Integer members = setting == null ? null : setting.value();
        Violation even = members == null ? null : QuorumRules.checkCount(members);
        if (even != null) {
            report.add(settings.finding(setting, even));
        }
    }

    private void majority(ProcessValidator process) {
        majority(settings, report);
        Setting<Boolean> inOrder = options.setting(CustomOptions.IN_ORDER);
        if (inOrder != null && settings.replicas() > 1) {
            add(
                    ORDERED_QUORUM,
                    inOrder,
                    "members start in order, but need a quorum",
                    "remove the call, or allow this rule if readiness does not need a quorum");
        }
        Setting<?> liveness = process.livenessLikeReadiness();
        if (liveness != null) {
            add(
                    LIVENESS_QUORUM,
                    liveness,
                    "the liveness probe is the same as the readiness probe",
                    "use a liveness probe that only checks that the process responds, or remove it");
        }
    }
}
