package dev.statefulstack.stack;
import dev.statefulstack.plan.Probe;

import dev.statefulstack.internal.model.stack.BackupSettings;
import dev.statefulstack.internal.model.stack.BackupStore;
import dev.statefulstack.internal.model.stack.Client;
import dev.statefulstack.internal.model.stack.Login;
import dev.statefulstack.internal.model.stack.NodeLabel;
import dev.statefulstack.internal.model.stack.Placement;
import dev.statefulstack.internal.model.stack.PrometheusSettings;
import dev.statefulstack.internal.model.stack.RestoreSettings;
import dev.statefulstack.internal.model.stack.SecureState;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.plan.Toleration;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The options that every stack has. */
final class CommonOptions {
    static final Option<String> NAME = Option.of("name");
    static final Option<String> NAMESPACE = Option.of("namespace");
    static final Option<String> CLUSTER_DOMAIN = Option.of("clusterDomain");
    static final Option<Boolean> IPV6 = Option.of("ipv6");
    static final Option<String> KUBERNETES_VERSION = Option.of("kubernetesVersion");
    static final Option<Integer> REPLICAS = Option.of("replicas");
    static final Option<Boolean> STOPPED = Option.of("stopped");
    static final Option<Integer> FIRST_ORDINAL = Option.of("firstOrdinal");
    static final Option<String> IMAGE = Option.of("image");
    static final Option<Disk> STORAGE =
            Option.withOptionalArgument("storage", disk -> disk.storageClass() == null ? null : "the StorageClass");
    static final Option<Cpu> CPU = Option.withOptionalArgument("cpu", cpu -> cpu.limit() == null ? null : "the limit");
    static final Option<String> MEMORY = Option.of("memory");
    static final Option<String> MEMORY_REQUEST = Option.of("memory");
    static final Option<String> DEFAULT_CPU_LIMIT = Option.of("defaultCpuLimit");
    static final Option<Env> ENV = Option.of("env");
    static final Option<Env> ENV_FROM_SECRET = ENV.called("envFromSecret");
    static final Option<Env> ENV_FROM_CONFIG_MAP = ENV.called("envFromConfigMap");
    static final Option<String> KEEP_CONFIG_MAP = Option.of("keepConfigMap");

    /** ConfigMap names that others reference, and that may belong to this stack: see {@link ConfigReaders}. */
    static final Option<String> READ_BY_OTHERS = Option.of("readByOthers");

    /** Records {@code without...} calls that had nothing to remove. */
    static final Option<String> NOTHING_TO_REMOVE = Option.of("without");

    static final Option<KeyValue> LABEL = Option.of("label");
    static final Option<KeyValue> ANNOTATION = Option.of("annotation");
    static final Option<KeyValue> POD_ANNOTATION = Option.of("podAnnotation");
    static final Option<String> SERVICE_ACCOUNT = Option.of("serviceAccount");
    static final Option<NodeLabel> NODE_SELECTOR = Option.of("nodeSelector");
    static final Option<NodeLabel> NODE_SELECTOR_IN = NODE_SELECTOR.called("nodeSelectorIn");
    static final Option<NodeLabel> NODE_SELECTOR_EXISTS = NODE_SELECTOR.called("nodeSelectorExists");
    static final Option<Boolean> NODE_SPREAD = Option.of("requireNodeSpread");
    static final Option<Toleration> TOLERATION = Option.of("toleration");
    static final Option<Placement.ZoneSpread> ZONES = Option.of("requireZoneSpread");
    static final Option<String> PULL_SECRET = Option.of("pullSecret");
    static final Option<String> PRIORITY_CLASS = Option.of("priorityClass");
    static final Option<Boolean> BUDGET = Option.of("withoutDisruptionBudget");
    static final Option<Boolean> NETWORK_POLICY = Option.of("withoutNetworkPolicy");
    static final Option<Client> CLIENTS = Option.of("clientsFrom");

    /** False is recorded too, because it overrides the environment's value. */
    static final Option<Boolean> CLIENTS_FROM_ANYWHERE = Option.of("clientsFromAnywhere");

    /** The pods of the applications and workers that use a server. */
    static final Option<Client> CLIENTS_OF_USES = Option.of("usedBy");

    static final Option<BitnamiRelease> RELEASE = Option.of("takesOver");
    static final Option<Issuer> ISSUER = Option.of("certificateFrom");
    static final Option<SecureState> SECURE = Option.of("secure");

    /** Marks the stack as its clients see it during the first phase of {@code secure}. */
    static final Option<Boolean> IN_FIRST_PHASE = Option.of("inFirstPhase");

    static final Option<ServerBase.Preparation> PREPARATION = Option.of("preparation");
    static final Option<Boolean> INSECURE = Option.of("insecure");
    static final Option<Env.SecretKey> TLS = Option.of("tls");
    static final Option<Env.SecretKey> ADMIN_PASSWORD = Option.of("adminPassword");
    static final Option<Login> LOGIN = Option.of("login");
    static final Option<Login> LOGIN_OF_APPLICATION = LOGIN.called("uses");

    /** Empty if the stack opts out of its environment's monitoring. */
    static final Option<Optional<PrometheusSettings>> MONITORING =
            Option.holding("monitoring", "settings", CommonOptions::namesOf);

    /** Empty if the stack opts out of its environment's backup. */
    static final Option<Optional<BackupSettings>> BACKUP = Option.holding(
            "backup",
            "stores",
            backup -> backup.map(CommonOptions::storeOf).stream().toList());

    static final Option<RestoreSettings> RESTORE = Option.of("restoredFrom");
    static final Option<Boolean> STARTS_EMPTY = Option.of("startsEmpty");

    static final Option<Edit<?>> EDIT = Option.of("edit");
    static final Option<Consumer<? super PodTemplateSpec>> EDIT_PODS = Option.of("editPods");
    static final Option<KeyValue> ALLOW = Option.of("allow");

    static final Option<String> STORAGE_CLASS = Option.of("storageClass");

    /** This option and the next three exist only on environments. */
    static final Option<String> REGISTRY = Option.of("registry");

    static final Option<KeyValue> SINGLE_REGISTRY = Option.of("registry");
    static final Option<Boolean> EXTERNAL_SECRETS = Option.of("externalSecrets");
    static final Option<Boolean> OPEN_SHIFT = Option.of("openShift");

    static final Option<Boolean> DEVELOPMENT = Option.of("development");

    /** The name of the stack's environment, if that has one. */
    static final Option<String> ENVIRONMENT = Option.of("environment");

    static final Option<String> CONTEXT = Option.of("context");

    /** The stack as it was before {@link DevelopmentShape} shrank it. */
    static final Option<StackBase<?>> FULL_SIZE = Option.of("development");

    /** Options whose environment and stack values are merged. For all others, the stack's value overrides the environment's. */
    private static final List<Option<?>> MERGED = List.of(
            LABEL, ANNOTATION, POD_ANNOTATION, NODE_SELECTOR, TOLERATION, PULL_SECRET, SINGLE_REGISTRY, EDIT_PODS);

    static final Option<HelperSize> HELPER_RESOURCES = Option.of("helperResources");

    static final Option<Probe> STARTUP = Option.of("startup");



    /** A volume's size and StorageClass; null for the default StorageClass. */
    record Disk(String size, @Nullable String storageClass) {}

    /** A CPU request and limit; null for no limit. */
    record Cpu(String request, @Nullable String limit) {}

    /** A change to one generated object. */
    record Edit<T extends HasMetadata>(Class<T> type, String name, Consumer<? super T> change) {}

    private CommonOptions() {}

    /** The value of {@link #MONITORING}. */
    @SuppressWarnings("NullableOptional") // null stands for a null argument, as in all options
    static @Nullable Optional<PrometheusSettings> monitoring(@Nullable Prometheus prometheus) {
        PrometheusSettings watcher = OptionValues.prometheus(prometheus);
        return watcher == null ? null : Optional.of(watcher);
    }

    /** The value of {@link #BACKUP}. */
    @SuppressWarnings("NullableOptional") // null stands for a null argument, as in all options
    static @Nullable Optional<BackupSettings> backup(@Nullable Backup backup) {
        BackupSettings settings = OptionValues.backup(backup);
        return settings == null ? null : Optional.of(settings);
    }

    /** An invalid URL is not printed, because it can contain a credential. */
    private static String storeOf(BackupSettings backup) {
        BackupStore store = backup.store();
        if (store.check().stream().anyMatch(BackupStore.Remark::isError)) {
            return "an invalid store";
        }
        return store.options().url() + (store.options().endpoint() == null ? "" : " at " + store.endpointUrl());
    }

    private static List<String> namesOf(Optional<PrometheusSettings> monitoring) {
        List<String> names = new ArrayList<>();
        monitoring.ifPresent(watcher -> {
            watcher.labels().keySet().forEach(key -> names.add("label " + key));
            watcher.alertLabels().keySet().forEach(key -> names.add("alertLabel " + key));
            watcher.disabledAlerts().forEach(alert -> names.add("withoutAlert " + alert));
            watcher.namespaces().forEach(namespace -> names.add("scrapedFrom " + namespace));
        });
        // This is the default, so the first call may not have set it.
        names.remove("scrapedFrom monitoring");
        return names;
    }

    /** Returns the arguments of a call with a key and any number of values. */
    static @Nullable Object[] arguments(@Nullable String key, String[] values) {
        List<@Nullable Object> all = new ArrayList<>();
        all.add(key);
        all.addAll(values == null ? Collections.singletonList(null) : Arrays.asList(values));
        return all.toArray();
    }

    static boolean isMerged(Option<?> option) {
        return MERGED.contains(option);
    }

    /** Adds the shared defaults. Changing one changes users' manifests, and restarts their pods. */
    static Options withDefaults(Options options) {
        return options.orElse(NAMESPACE, "default")
                .orElse(CLUSTER_DOMAIN, "cluster.local")
                .orElse(KUBERNETES_VERSION, KubernetesVersion.DEFAULT)
                .orElse(REPLICAS, 3)
                .orElse(FIRST_ORDINAL, 0)
                .orElse(ZONES, Placement.ZoneSpread.PREFERRED)
                .orElse(BUDGET, true)
                .orElse(NETWORK_POLICY, true);
    }


    record HelperSize(String helper, String cpu, String memory) {}
}
