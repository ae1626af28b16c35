package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.checks.EnvRules;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.KubernetesVersion;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** The base class of option validators. */
public abstract class ChecksBase {
    public static final Rule NO_EFFECT =
            Rule.warning("option-without-effect", "the call has no effect", "statefulstack");

    static final Rule NOT_SECURE = Rule.fatal(
            "option-not-secure",
            "a secure stack encrypts and authenticates every connection, with credentials that it manages itself",
            "statefulstack");

    static final Rule EXPORTER_AS_ADMINISTRATOR = Rule.info(
            "exporter-as-administrator",
            "whoever takes over the exporter's pod can read and delete all data",
            "statefulstack");

    static final Rule MEMBERS_TRUST_ISSUER = Rule.info(
            "members-trust-clients-ca",
            "whoever has a certificate of that CA and reaches the members' port is accepted as a member",
            "Elastic documentation: set up basic security");

    protected static final Rule BACKUP_ILLEGAL =
            Rule.fatal("backup-illegal", "the backup or the restore would fail in the cluster", "statefulstack");

    static final Rule ORDINAL_LABEL = Rule.fatal(
            "pod-index-label-missing",
            "without the label, the variable is empty, so all members get the same ID",
            "kubernetes/enhancements KEP-4017");
    public static final Rule IMAGE =
            Rule.fatal("image-illegal", "no node can pull it", "distribution/reference grammar");

    /** Reported by systems whose options would create pods that the release does not have. */
    public static final Rule OTHER_PODS = Rule.fatal(
            "release-pods-differ",
            "a PVC is matched to its pod by name, so pods with other names get new, empty volumes",
            "Kubernetes documentation: StatefulSet, stable storage");

    protected final Settings settings;
    protected final Report report;

    protected ChecksBase(Settings settings, Report report) {
        this.settings = settings;
        this.report = report;
    }

    /** Adds a finding about the user's call, or about the stack if the setting is null. */
    public final void add(Rule rule, @Nullable Setting<?> about, String what, String fix) {
        report.add(
                about != null && about.isShared() && isStackIndependent()
                        ? about.finding(rule, "environment", what, fix)
                        : settings.finding(rule, about, what, fix));
    }

    /** Returns whether the findings are independent of the stack, so that an environment's option is reported only once. */
    public boolean isStackIndependent() {
        return false;
    }

    /** Adds the violation at the user's call, if there is one. */
    protected final void add(@Nullable Setting<?> about, @Nullable Violation violation) {
        if (violation != null) {
            add(violation.rule(), about, violation.what(), violation.fixOfCall());
        }
    }

    /** Reports a call that has no effect, if the user made it. */
    protected final void reportNoEffect(@Nullable Setting<?> said, String why, String fix) {
        if (said != null) {
            add(NO_EFFECT, said, said + " has no effect: " + why, fix);
        }
    }

    /**
     * Reports a call that a secure stack cannot have, if the stack is secure and the user made the call.
     *
     * @param why continues "the call", as in "opens a port without TLS"
     */
    protected final void refuseInSecureStack(@Nullable Setting<?> call, String why) {
        if (call != null && call.isExplicit() && settings.security().state() == SecureState.SECURE) {
            add(
                    NOT_SECURE,
                    call,
                    "the stack is secure, and the call " + why,
                    "remove the call. A running cluster keeps it in the phases, from .secure(Phase.PREPARE) on");
        }
    }

    /** The same for a call that also conflicts with the phases of {@code secure}. */
    protected final void refuseFromFirstPhase(@Nullable Setting<?> call, String why) {
        if (call != null && call.isExplicit() && settings.security().hasSecureCredentials()) {
            add(NOT_SECURE, call, "the stack is secure, and the call " + why, "remove the call, or .secure()");
        }
    }

    /** Reports a phase in a cluster that has an administrator already, whose password no option names. */
    protected final void requireAdminPasswordInPhase(String user) {
        Security security = settings.security();
        if (security.state().isPhase() && security.hasSecureCredentials() && settings.adminPasswordSetting() == null) {
            add(
                    NOT_SECURE,
                    settings.secureSetting(),
                    "the cluster has the user " + user + " already, and would reject a generated password",
                    "call .adminPassword(secret, key) with the current password of " + user);
        }
    }

    /** Reports that the exporter which this call adds authenticates as the administrator, unless the stack is secure. */
    protected final void reportExporterAsAdministrator(@Nullable Setting<?> call, String user, String fix) {
        if (call != null && !settings.security().hasSecureCredentials()) {
            add(EXPORTER_AS_ADMINISTRATOR, call, "the exporter authenticates as the administrator " + user, fix);
        }
    }

    /** Reports that a members' port accepts every certificate of the user's issuer, if there is one and the stack is not secure. */
    protected final void reportMembersTrustIssuer(int port) {
        Setting<?> issuer = settings.options().setting(CommonOptions.ISSUER);
        if (issuer != null && !settings.security().hasSecureCredentials()) {
            add(
                    MEMBERS_TRUST_ISSUER,
                    issuer,
                    "port " + port + " accepts every certificate that this issuer signs",
                    "use an issuer that signs nothing else, or call .secure(), which gives the members their own CA");
        }
    }

    /** Validates an object name. */
    protected final void objectName(Setting<?> setting, String name) {
        if (!Names.isSubdomain(name)) {
            illegalName(setting, name);
        }
    }

    /** Validates the name of a StorageClass, if there is one. */
    protected final void storageClass(Setting<?> setting, @Nullable String name) {
        if (name != null && !Names.isStorageClass(name)) {
            illegalName(setting, name);
        }
    }

    /** Validates a Secret name without printing it, because users sometimes pass the password instead. */
    protected final void secretName(Setting<?> setting, String name) {
        if (!Names.isSubdomain(name)) {
            add(
                    NameRules.ILLEGAL,
                    setting.hiding(name),
                    "the name of the Secret is not valid",
                    "pass the name of a Secret, not the password: store the password in the Secret. Use lower-case"
                            + " letters, digits, dashes and dots, beginning and ending with a letter or digit");
        }
    }

    /** Validates a reference to a key of a ConfigMap or Secret. */
    protected final void keyOfObject(Setting<?> setting, String name, String key) {
        objectName(setting, name);
        key(setting, name, key);
    }

    /** Validates a ConfigMap or Secret key. */
    protected final void key(Setting<?> setting, String name, String key) {
        if (!Names.isDataKey(key)) {
            add(NameRules.ILLEGAL, setting, "'" + key + "' is not a valid key", "use a key of '" + name + "'");
        }
    }

    /** Validates and returns a CPU quantity; zero if it is invalid. */
    protected final BigDecimal cores(@Nullable Setting<?> setting, String text, boolean isRequest) {
        add(setting, AmountRules.checkCpu(text, isRequest));
        BigDecimal amount = Quantities.parse(text);
        return amount == null ? BigDecimal.ZERO : amount.max(BigDecimal.ZERO);
    }

    /** Validates an image name. */
    protected final void image(Setting<?> setting, String name) {
        if (ImageReference.parse(name) == null) {
            add(
                    IMAGE,
                    setting,
                    "'" + name + "' is not a valid image name",
                    "use the format registry/path/name:tag, with a path in lower case");
        }
    }

    /** Reports a Kubernetes version that lacks the pod-index label. */
    protected final void ordinal(Setting<?> setting, String instead) {
        KubernetesVersion version = settings.kubernetesVersion();
        if (version != null && !version.isAtLeast(KubernetesVersion.POD_INDEX_LABEL)) {
            add(
                    ORDINAL_LABEL,
                    setting,
                    "Kubernetes " + version + " does not label pods with their ordinal",
                    "call .kubernetesVersion(\"" + KubernetesVersion.POD_INDEX_LABEL
                            + "\") if the cluster runs that version or later, or " + instead);
        }
    }

    /** Reports a Kubernetes version that lacks the zone label of pods. The suffix ends the fix. */
    protected final void zoneLabel(@Nullable Setting<?> setting, String suffix) {
        KubernetesVersion version = settings.kubernetesVersion();
        if (setting != null && version != null && !version.isAtLeast(KubernetesVersion.ZONE_LABEL)) {
            add(
                    EnvRules.ZONE_LABEL,
                    setting,
                    "Kubernetes " + version + " does not label pods with the zone of their node",
                    "call .kubernetesVersion(\"" + KubernetesVersion.ZONE_LABEL
                            + "\") if the cluster runs that version or later" + suffix);
        }
    }

    /** Reports an invalid object name. */
    protected final void illegalName(Setting<?> setting, String name) {
        add(
                NameRules.ILLEGAL,
                setting,
                "'" + name + "' is not a valid object name",
                "use lower-case letters, digits, dashes and dots, beginning and ending with a letter or digit");
    }
}
