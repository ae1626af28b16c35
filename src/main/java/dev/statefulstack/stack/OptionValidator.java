package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ClientValidator;
import dev.statefulstack.internal.generate.ExternalApplication;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.checks.EnvRules;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.model.Client;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.internal.model.NodeLabel;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Registries;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.SecretKeys;
import dev.statefulstack.plan.Toleration;
import java.util.List;

/** Validates each of the options that all stacks share. */
final class OptionValidator extends ChecksBase {
    private static final Rule NULL =
            Rule.fatal("null-argument", "manifests cannot be generated from a missing value", "statefulstack");
    private static final Rule TEXT = Rule.fatal(
            "text-not-unicode",
            "an unpaired surrogate or a NUL character cannot be passed to a process",
            "Unicode, surrogate pairs; execve(2)");
    private static final Rule NAMESPACE_DEFAULT = Rule.info(
            "namespace-default",
            "the namespace is part of every member's DNS name, so changing it later creates a new cluster",
            "statefulstack");
    private static final Rule SECRET = Rule.info(
            "secret-name-unusual",
            "the argument is a Secret name; a password passed here would appear in the manifests, and the pods would not start",
            "statefulstack");
    private static final Rule REPLICAS = Rule.fatal(
            "replicas-out-of-range",
            "a stack needs at least one member, and thousands are most likely a typo",
            "statefulstack");
    private static final Rule ORDINAL = Rule.fatal(
            "first-ordinal-out-of-range",
            "ordinals are non-negative 32-bit integers",
            "kubernetes/kubernetes pkg/apis/apps/validation/validation.go ValidateStatefulSetSpec");
    private static final Rule VERSION = Rule.fatal(
            "kubernetes-version-unknown",
            "the manifests depend on the version, and Kubernetes before " + KubernetesVersion.FLOOR
                    + " lacks spec.ordinals and the PVC retention policy",
            "kubernetes/enhancements KEP-3335, KEP-1847");
    private static final Rule LABEL =
            Rule.fatal("label-illegal", "the API server rejects it", "apimachinery pkg/util/validation/validation.go");
    private static final Rule ALERT_LABEL = Rule.fatal(
            "alert-label-illegal",
            "Prometheus 2 rejects all alerting rules of the stack",
            "prometheus/common model/labels.go, LabelNameRE");
    private static final Rule LABEL_COMPUTED = Rule.fatal(
            "label-computed",
            "selectors and tools depend on this label, and a StatefulSet's selector is immutable",
            "statefulstack");

    /** Far above the newest version, so a higher number is a typo. */
    private static final int NEWEST_MINOR = 99;

    private static final String LABEL_GRAMMAR =
            "use up to 63 lower-case letters, digits and dashes, beginning and ending with a letter or digit";

    private final Options options;

    OptionValidator(Settings settings, Report report) {
        super(settings, report);
        this.options = settings.options();
    }

    @Override
    public boolean isStackIndependent() {
        return true;
    }

    static void check(Settings settings, StackBase<?> stack, Report report) {
        OptionValidator checks = new OptionValidator(settings, report);
        checks.arguments();
        checks.names(stack);
        checks.members();
        checks.amounts();
        checks.env();
        checks.checkValuesArrive();
        checks.missed();
        checks.labels();
        checks.placement();
        checks.monitoring();
    }

    private void arguments() {
        for (Setting<?> setting : options.everything()) {
            if (setting.value() == null) {
                add(NULL, setting, "an argument is null", "pass a value, or remove the call");
            }
            if (setting.isExplicit() && setting.value() instanceof Env.SecretKey secret) {
                secretName(setting, secret.secret());
                key(setting, secret.secret(), secret.key());
            }
            if (setting.isExplicit() && setting.value() instanceof SecretKeys keys) {
                passwords(setting, keys);
            }
            if (setting.value() instanceof NodeConstraints nodes) {
                nodes.labels().forEach(label -> nodeLabel(setting, label));
                nodes.tolerations().forEach(toleration -> toleration(setting, toleration));
            }
            for (Object argument : setting.arguments()) {
                if (argument instanceof String text && !Names.isUnicode(text)) {
                    add(TEXT, setting, "a string contains an unpaired surrogate", "remove the invalid character");
                } else if (argument instanceof Env.SecretKey secret) {
                    new ClientValidator(settings, report).secret(setting, secret);
                }
            }
        }
    }

    /**
     * Secrets are usually named after their stack or their content. Any other single word is a valid name, but may be a password or a user
     * name passed by mistake.
     */
    private void passwords(Setting<?> setting, SecretKeys keys) {
        String stack = settings.name();
        for (Env.SecretKey key : keys.secretKeys()) {
            String name = key.secret();
            if (Names.isLabel(name)
                    && !name.contains("-")
                    && !key.key().endsWith(".crt")
                    && !name.matches("auth|credentials|keys|passwords?|secrets?|users")
                    && !stack.contains(name)
                    && !name.contains(stack)) {
                add(
                        SECRET,
                        setting,
                        "the pods need a Secret named '" + name + "'",
                        "create it before the first apply: statefulstack requirements shows how. If '" + name
                                + "' is a password or a user name, pass the name of the Secret that contains it instead");
                return;
            }
        }
    }

    private void names(StackBase<?> stack) {
        Setting<String> name = options.setting(CommonOptions.NAME);
        if (name != null && name.value() != null) {
            name(name, name.value(), stack);
        }
        for (Setting<String> namespace : options.given(CommonOptions.NAMESPACE)) {
            namespace(namespace, namespace.get());
            if (namespace.get().equals("default")) {
                add(
                        NAMESPACE_DEFAULT,
                        namespace,
                        "the namespace is 'default'",
                        "call .namespace(name) with the namespace of this environment");
            }
        }
        for (Setting<String> domain : options.given(CommonOptions.CLUSTER_DOMAIN)) {
            String value = domain.get();
            if (!Names.isSubdomain(value)) {
                add(
                        NameRules.ILLEGAL,
                        domain,
                        "'" + value + "' is not a valid DNS domain",
                        "use the kubelet's clusterDomain, such as cluster.local, without leading or trailing dots");
            }
        }
        for (Setting<String> version : options.given(CommonOptions.KUBERNETES_VERSION)) {
            version(version, version.get());
        }
        for (Setting<String> image : options.given(CommonOptions.IMAGE)) {
            image(image, image.get());
        }
    }

    private void namespace(Setting<?> setting, String name) {
        if (!Names.isLabel(name)) {
            add(NameRules.ILLEGAL, setting, "'" + name + "' is not a valid namespace", LABEL_GRAMMAR);
        }
    }

    private void name(Setting<String> name, String value, StackBase<?> stack) {
        String headless = Identity.headless(value);
        boolean isApplication = stack instanceof ApplicationBase;
        Violation tooLong = NameRules.checkSetName(value, "use at most " + Names.STATEFUL_SET);
        if (stack.hasStatefulSets() && tooLong != null) {
            add(name, tooLong);
        } else if (isApplication && value.length() > Names.LABEL) {
            add(
                    NameRules.ILLEGAL,
                    name,
                    "'" + value + "' has " + value.length() + " characters, and is the value of a label",
                    "use at most " + Names.LABEL);
        } else if (!Names.isServiceName(value)) {
            add(
                    NameRules.ILLEGAL,
                    name,
                    "'" + value + "' is not a valid name for " + (isApplication ? "an application" : "a Service"),
                    "use lower-case letters, digits and dashes, beginning with a letter, not ending with a dash");
        } else if (!isApplication && headless.length() > Names.LABEL) {
            add(
                    NameRules.ILLEGAL,
                    name,
                    "'" + headless + "' is too long for a Service",
                    "use a name of at most " + (value.length() + Names.LABEL - headless.length()) + " characters");
        }
    }

    private void version(Setting<String> version, String value) {
        KubernetesVersion parsed = KubernetesVersion.parse(value);
        if (parsed == null || parsed.minor() > NEWEST_MINOR) {
            add(
                    VERSION,
                    version,
                    "'" + value + "' is not a valid Kubernetes version",
                    "use a version such as \"1.28\"");
        } else if (!parsed.isAtLeast(KubernetesVersion.FLOOR)) {
            add(VERSION, version, value + " is older than " + KubernetesVersion.FLOOR, "upgrade the cluster first");
        }
    }

    private void members() {
        Integer replicas = options.find(CommonOptions.REPLICAS);
        Integer first = options.find(CommonOptions.FIRST_ORDINAL);
        if (replicas == null || first == null) {
            return;
        }
        Setting<Integer> replicasSetting = options.setting(CommonOptions.REPLICAS);
        Setting<Integer> firstSetting = options.setting(CommonOptions.FIRST_ORDINAL);
        if (replicasSetting != null && (replicas < 1 || replicas > Identity.MAX_REPLICAS)) {
            add(
                    REPLICAS,
                    replicasSetting,
                    "the replica count is " + replicas,
                    "use a number from 1 to " + Identity.MAX_REPLICAS
                            + (replicas == 0 ? ". To stop the pods, call .stopped()" : ""));
        } else if (firstSetting != null && (first < 0 || first > Integer.MAX_VALUE - replicas)) {
            add(
                    ORDINAL,
                    firstSetting,
                    "the ordinals would be " + first + " to " + ((long) first + replicas - 1),
                    "use a first ordinal of 0 or more, small enough that all ordinals fit in 32 bits");
        }
    }

    private void amounts() {
        for (Setting<CommonOptions.Disk> disk : options.given(CommonOptions.STORAGE)) {
            add(disk, AmountRules.checkSize(disk.get().size(), "100Gi"));
            storageClass(disk, disk.get().storageClass());
        }
        for (Setting<CommonOptions.HelperSize> helper : options.given(CommonOptions.HELPER_RESOURCES)) {
            cores(helper, helper.get().cpu(), true);
            add(helper, AmountRules.checkSize(helper.get().memory(), "512Mi"));
        }
        for (Setting<String> memory : options.given(CommonOptions.MEMORY)) {
            add(memory, AmountRules.checkSize(memory.get(), "4Gi"));
        }
        for (Setting<CommonOptions.Cpu> cpu : options.given(CommonOptions.CPU)) {
            cpu(cpu, cpu.get());
        }
        for (Setting<String> limit : options.given(CommonOptions.DEFAULT_CPU_LIMIT)) {
            cores(limit, limit.get(), false);
        }
        for (Setting<String> request : options.given(CommonOptions.MEMORY_REQUEST)) {
            add(request, AmountRules.checkSize(request.get(), "4Gi"));
            add(request, AmountRules.checkLimit("", request.get(), options.get(CommonOptions.MEMORY)));
        }
    }

    private void cpu(Setting<CommonOptions.Cpu> setting, CommonOptions.Cpu cpu) {
        cores(setting, cpu.request(), true);
        if (cpu.limit() != null) {
            cores(setting, cpu.limit(), false);
            add(setting, AmountRules.checkLimit("", cpu.request(), cpu.limit()));
        }
    }

    private void env() {
        for (Setting<Env> env : options.given(CommonOptions.ENV)) {
            Env value = env.get();
            add(env, EnvRules.checkName(value.name(), settings.kubernetesVersion()));
            if (value.source() instanceof Env.Text text) {
                add(env, EnvRules.checkPassword(value.name(), text.text()));
            }
            if (value.source() instanceof Env.SecretKey secret) {
                keyOfObject(env, secret.secret(), secret.key());
            } else if (value.source() instanceof Env.ConfigKey config) {
                keyOfObject(env, config.configMap(), config.key());
            } else if (value.source() == Env.Self.ORDINAL) {
                ordinal(env, "extract the ordinal from the end of $POD_NAME in a shell");
            } else if (value.source() == Env.Self.ZONE) {
                zoneLabel(env, "");
            } else if (value.source() instanceof ClientView view) {
                new ClientValidator(settings, report).address(env, view);
            }
        }
    }

    /** Kubernetes' syntax applies to variables and JVM options, while each system encodes the values of {@code config}. */
    private void checkValuesArrive() {
        for (Setting<Env> call : options.given(CommonOptions.ENV)) {
            if (call.get().source() instanceof Env.Text value) {
                checkNoNul(call, value.text());
                checkDollars(call, value.text());
            }
        }
        options.given(JvmOptions.OPTION).forEach(call -> checkDollars(call, call.get()));
        for (Setting<?> call : options.everything()) {
            if (call.isConfig() && call.value() instanceof KeyValue line) {
                checkNoNul(call, line.value());
            }
        }
    }

    private void checkNoNul(Setting<?> call, String value) {
        if (value.indexOf('\0') >= 0) {
            add(
                    TEXT,
                    call,
                    "the value contains a NUL character",
                    "remove it: variables and settings cannot contain one");
        }
    }

    private void checkDollars(Setting<?> call, String value) {
        if (EnvReferences.losesDollar(value)) {
            add(EnvRules.COLLAPSED, call, "$$ in the value becomes $", "write $$$$ for two dollar signs, or $ for one");
        }
    }

    private void missed() {
        for (Setting<String> name : options.all(CommonOptions.NOTHING_TO_REMOVE)) {
            reportNoEffect(
                    name,
                    "no earlier call added '" + name.value() + "'",
                    "check the name; generated values and those of the environment cannot be removed");
        }
    }

    private void labels() {
        for (Setting<KeyValue> label : options.given(CommonOptions.LABEL)) {
            ownLabel(label, label.get());
        }
        for (Setting<KeyValue> label : options.given(ExternalApplication.POD_SELECTOR)) {
            label(label, label.get());
        }
        for (Setting<NodeLabel> selector : options.given(CommonOptions.NODE_SELECTOR)) {
            nodeLabel(selector, selector.get());
        }
        for (Option<KeyValue> option : List.of(CommonOptions.ANNOTATION, CommonOptions.POD_ANNOTATION)) {
            for (Setting<KeyValue> annotation : options.given(option)) {
                KeyValue value = annotation.get();
                key(annotation, value.key(), Names.isAnnotationKey(value.key()));
            }
        }
    }

    private void ownLabel(Setting<?> setting, KeyValue label) {
        if (label(setting, label) && Labels.isComputed(label.key())) {
            add(
                    LABEL_COMPUTED,
                    setting,
                    label.key() + " is computed from the stack's name and system",
                    "use another key, such as one with your own prefix");
        }
    }

    private void monitoring() {
        Setting<?> call = settings.monitoring();
        PrometheusSettings watcher = settings.prometheus();
        if (call == null || watcher == null) {
            return;
        }
        watcher.labels().forEach((key, value) -> ownLabel(call, new KeyValue(key, value)));
        for (String namespace : watcher.namespaces()) {
            namespace(call, namespace);
        }
        watcher.alertLabels().forEach((name, value) -> {
            if (!name.matches("[a-zA-Z][a-zA-Z0-9_]*")) {
                add(
                        ALERT_LABEL,
                        call,
                        "'" + name + "' is not a valid alert label name",
                        "use letters, digits and '_', beginning with a letter");
            } else if (!Names.isUnicode(value)) {
                add(TEXT, call, "a string contains an unpaired surrogate", "remove the invalid character");
            }
        });
    }

    private boolean label(Setting<?> setting, KeyValue entry) {
        if (!Names.isLabelValue(entry.value())) {
            add(
                    LABEL,
                    setting,
                    "'" + entry.value() + "' is not a valid label value",
                    "use up to 63 letters, digits, '-', '_' and '.', beginning and ending with a letter or digit");
            return false;
        }
        return key(setting, entry.key(), Names.isQualifiedName(entry.key()));
    }

    private boolean key(Setting<?> setting, String key, boolean isLegal) {
        if (!isLegal) {
            add(LABEL, setting, "'" + key + "' is not a valid key", "use a key such as team or example.com/team");
        }
        return isLegal;
    }

    private void placement() {
        for (Option<String> option :
                List.of(CommonOptions.SERVICE_ACCOUNT, CommonOptions.PULL_SECRET, CommonOptions.PRIORITY_CLASS)) {
            for (Setting<String> name : options.given(option)) {
                objectName(name, name.get());
            }
        }
        for (Setting<String> storageClass : options.given(CommonOptions.STORAGE_CLASS)) {
            storageClass(storageClass, storageClass.get());
        }
        for (Setting<String> registry : options.given(CommonOptions.REGISTRY)) {
            registry(registry, registry.get());
        }
        for (Setting<KeyValue> registry : options.given(CommonOptions.SINGLE_REGISTRY)) {
            registry(registry, registry.get().value());
            if (ImageReference.parse(registry.get().key() + "/image") == null
                    || registry.get().key().indexOf('/') >= 0) {
                add(
                        ChecksBase.IMAGE,
                        registry,
                        "'" + registry.get().key() + "' is not a registry host",
                        "use the host that the image names start with, such as quay.io, or docker.io for images without a host");
            }
        }
        clients();
        for (Setting<Toleration> toleration : options.given(CommonOptions.TOLERATION)) {
            toleration(toleration, toleration.get());
        }
    }

    private void toleration(Setting<?> setting, Toleration toleration) {
        label(setting, new KeyValue(toleration.key(), toleration.value() == null ? "" : toleration.value()));
    }

    private void nodeLabel(Setting<?> setting, NodeLabel label) {
        if (label.match() == NodeLabel.Match.IN && label.values().isEmpty()) {
            add(
                    LABEL,
                    setting,
                    "the selector of '" + label.key() + "' has no values",
                    "name the values, or call .nodeSelectorExists(key) for any");
        }
        if (key(setting, label.key(), Names.isQualifiedName(label.key()))) {
            for (String value : label.values()) {
                label(setting, new KeyValue(label.key(), value));
            }
        }
    }

    /** Validates a mirror: a host with an optional path. */
    private void registry(Setting<?> setting, String mirror) {
        if (!Registries.isHost(mirror.split("/", 2)[0]) || ImageReference.parse(mirror + "/image") == null) {
            add(
                    ChecksBase.IMAGE,
                    setting,
                    "'" + mirror + "' is not a valid registry mirror",
                    "use a host with an optional path, such as registry.example.com/hub, without https://, a tag, or a"
                            + " trailing slash");
        }
    }

    private void clients() {
        for (Setting<Client> client : options.given(CommonOptions.CLIENTS)) {
            if (client.argument(0) instanceof String) {
                // The label of another stack is checked with that stack's name.
                client.get().labels().forEach((key, value) -> label(client, new KeyValue(key, value)));
            }
            namespace(client, client.get().namespace());
        }
        if (!settings.hasNetworkPolicies() || settings.anywhereSetting() != null) {
            reportNoEffect(
                    options.setting(CommonOptions.CLIENTS),
                    settings.hasNetworkPolicies()
                            ? ".clientsFromAnywhere() admits all pods"
                            : "it needs the NetworkPolicy, which .withoutNetworkPolicy() omits",
                    "remove one of the two calls");
        }
    }
}
