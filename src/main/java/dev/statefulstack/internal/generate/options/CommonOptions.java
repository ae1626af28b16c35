package dev.statefulstack.internal.generate.options;

import dev.statefulstack.internal.generate.CompanyRule;
import dev.statefulstack.internal.model.Client;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.NodeLabel;
import dev.statefulstack.internal.model.Placement;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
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
public final class CommonOptions {
    public static final Option<String> NAME = Option.of("name");
    public static final Option<String> NAMESPACE = Option.of("namespace");
    public static final Option<String> CLUSTER_DOMAIN = Option.of("clusterDomain");
    public static final Option<Boolean> IPV6 = Option.of("ipv6");
    public static final Option<String> KUBERNETES_VERSION = Option.of("kubernetesVersion");
    public static final Option<Integer> REPLICAS = Option.of("replicas");
    public static final Option<Boolean> STOPPED = Option.of("stopped");
    public static final Option<Integer> FIRST_ORDINAL = Option.of("firstOrdinal");
    public static final Option<String> IMAGE = Option.of("image");
    public static final Option<Disk> STORAGE =
            Option.withOptionalArgument("storage", disk -> disk.storageClass() == null ? null : "the StorageClass");
    public static final Option<Cpu> CPU =
            Option.withOptionalArgument("cpu", cpu -> cpu.limit() == null ? null : "the limit");
    public static final Option<String> MEMORY = Option.of("memory");
    public static final Option<String> MEMORY_REQUEST = Option.of("memory");
    public static final Option<String> DEFAULT_CPU_LIMIT = Option.of("defaultCpuLimit");
    public static final Option<Env> ENV = Option.of("env");
    public static final Option<Env> ENV_FROM_SECRET = ENV.called("envFromSecret");
    public static final Option<Env> ENV_FROM_CONFIG_MAP = ENV.called("envFromConfigMap");
    public static final Option<String> KEEP_CONFIG_MAP = Option.of("keepConfigMap");

    /** ConfigMap names that others reference, and that may belong to this stack: see {@code ConfigReaders}. */
    public static final Option<String> READ_BY_OTHERS = Option.of("readByOthers");

    /** Records {@code without...} calls that had nothing to remove. */
    public static final Option<String> NOTHING_TO_REMOVE = Option.of("without");

    public static final Option<KeyValue> LABEL = Option.of("label");
    public static final Option<KeyValue> ANNOTATION = Option.of("annotation");
    public static final Option<KeyValue> POD_ANNOTATION = Option.of("podAnnotation");
    public static final Option<String> SERVICE_ACCOUNT = Option.of("serviceAccount");
    public static final Option<NodeLabel> NODE_SELECTOR = Option.of("nodeSelector");
    public static final Option<NodeLabel> NODE_SELECTOR_IN = NODE_SELECTOR.called("nodeSelectorIn");
    public static final Option<NodeLabel> NODE_SELECTOR_EXISTS = NODE_SELECTOR.called("nodeSelectorExists");
    public static final Option<Boolean> NODE_SPREAD = Option.of("requireNodeSpread");
    public static final Option<Toleration> TOLERATION = Option.of("toleration");
    public static final Option<Placement.ZoneSpread> ZONES = Option.of("requireZoneSpread");
    public static final Option<String> PULL_SECRET = Option.of("pullSecret");
    public static final Option<String> PRIORITY_CLASS = Option.of("priorityClass");
    public static final Option<Boolean> BUDGET = Option.of("withoutDisruptionBudget");
    public static final Option<Boolean> NETWORK_POLICY = Option.of("withoutNetworkPolicy");
    public static final Option<Client> CLIENTS = Option.of("clientsFrom");

    /** False is recorded too, because it overrides the environment's value. */
    public static final Option<Boolean> CLIENTS_FROM_ANYWHERE = Option.of("clientsFromAnywhere");

    /** The pods of the applications and workers that use a server. */
    public static final Option<Client> CLIENTS_OF_USES = Option.of("usedBy");

    public static final Option<BitnamiRelease> RELEASE = Option.of("takesOver");
    public static final Option<Issuer> ISSUER = Option.of("certificateFrom");
    public static final Option<SecureState> SECURE = Option.of("secure");

    /** Marks the stack as its clients see it during the first phase of {@code secure}. */
    public static final Option<Boolean> IN_FIRST_PHASE = Option.of("inFirstPhase");

    public static final Option<ServerBase.Preparation> PREPARATION = Option.of("preparation");
    public static final Option<Boolean> INSECURE = Option.of("insecure");
    public static final Option<Env.SecretKey> TLS = Option.of("tls");
    public static final Option<Env.SecretKey> ADMIN_PASSWORD = Option.of("adminPassword");
    public static final Option<Login> LOGIN = Option.of("login");
    public static final Option<Login> LOGIN_OF_APPLICATION = LOGIN.called("uses");

    /** Empty if the stack opts out of its environment's monitoring. */
    public static final Option<Optional<PrometheusSettings>> MONITORING =
            Option.holding("monitoring", "settings", CommonOptions::namesOf);

    /** Empty if the stack opts out of its environment's backup. */
    public static final Option<Optional<BackupSettings>> BACKUP = Option.holding(
            "backup",
            "stores",
            backup -> backup.map(CommonOptions::storeOf).stream().toList());

    public static final Option<RestoreSettings> RESTORE = Option.of("restoredFrom");
    public static final Option<Boolean> STARTS_EMPTY = Option.of("startsEmpty");

    public static final Option<Edit<?>> EDIT = Option.of("edit");
    public static final Option<Consumer<? super PodTemplateSpec>> EDIT_PODS = Option.of("editPods");
    public static final Option<KeyValue> ALLOW = Option.of("allow");

    public static final Option<String> STORAGE_CLASS = Option.of("storageClass");

    /** This option and the next three exist only on environments. */
    public static final Option<String> REGISTRY = Option.of("registry");

    public static final Option<KeyValue> SINGLE_REGISTRY = Option.of("registry");
    public static final Option<Boolean> EXTERNAL_SECRETS = Option.of("externalSecrets");
    public static final Option<Boolean> OPEN_SHIFT = Option.of("openShift");

    public static final Option<Boolean> DEVELOPMENT = Option.of("development");

    /** The name of the stack's environment, if that has one. */
    public static final Option<String> ENVIRONMENT = Option.of("environment");

    public static final Option<String> CONTEXT = Option.of("context");

    /** The rules of the stack's environment. */
    public static final Option<CompanyRule<?>> REQUIRE = Option.of("require");

    /** The stack as it was before {@code DevelopmentShape} shrank it. */
    public static final Option<StackBase<?>> FULL_SIZE = Option.of("development");

    /** Marks a stack of a development environment that runs in Compose. */
    public static final Option<Boolean> LOCAL = Option.of("development");

    /** The calls that such a stack has lost, because they would reach a real store or cluster. */
    public static final Option<Setting<?>> NOT_RUN_LOCALLY = Option.of("development");

    /** Options whose environment and stack values are merged. For all others, the stack's value overrides the environment's. */
    private static final List<Option<?>> MERGED = List.of(
            LABEL,
            ANNOTATION,
            POD_ANNOTATION,
            NODE_SELECTOR,
            TOLERATION,
            PULL_SECRET,
            SINGLE_REGISTRY,
            EDIT_PODS,
            REQUIRE);

    public static final Option<HelperSize> HELPER_RESOURCES = Option.of("helperResources");

    public static final Option<Probe> STARTUP = Option.of("startup");

    /** A volume's size and StorageClass; null for the default StorageClass. */
    public record Disk(String size, @Nullable String storageClass) {}

    /** A CPU request and limit; null for no limit. */
    public record Cpu(String request, @Nullable String limit) {}

    /** A change to one generated object. */
    public record Edit<T extends HasMetadata>(Class<T> type, String name, Consumer<? super T> change) {}

    private CommonOptions() {}

    /** The value of {@link #MONITORING}. */
    @SuppressWarnings("NullableOptional") // null stands for a null argument, as in all options
    public static @Nullable Optional<PrometheusSettings> monitoring(@Nullable Prometheus prometheus) {
        PrometheusSettings watcher = OptionValues.prometheus(prometheus);
        return watcher == null ? null : Optional.of(watcher);
    }

    /** The value of {@link #BACKUP}. */
    @SuppressWarnings("NullableOptional") // null stands for a null argument, as in all options
    public static @Nullable Optional<BackupSettings> backup(@Nullable Backup backup) {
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
    public static @Nullable Object[] arguments(@Nullable String key, String[] values) {
        List<@Nullable Object> all = new ArrayList<>();
        all.add(key);
        all.addAll(values == null ? Collections.singletonList(null) : Arrays.asList(values));
        return all.toArray();
    }

    static boolean isMerged(Option<?> option) {
        return MERGED.contains(option);
    }

    /** Adds the shared defaults. Changing one changes users' manifests, and restarts their pods. */
    public static Options withDefaults(Options options) {
        return options.orElse(NAMESPACE, "default")
                .orElse(CLUSTER_DOMAIN, "cluster.local")
                .orElse(KUBERNETES_VERSION, KubernetesVersion.DEFAULT)
                .orElse(REPLICAS, 3)
                .orElse(FIRST_ORDINAL, 0)
                .orElse(ZONES, Placement.ZoneSpread.PREFERRED)
                .orElse(BUDGET, true)
                .orElse(NETWORK_POLICY, true);
    }

    public record HelperSize(String helper, String cpu, String memory) {}
}
