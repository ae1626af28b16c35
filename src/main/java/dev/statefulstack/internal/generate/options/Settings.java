package dev.statefulstack.internal.generate.options;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ExternalApplication;
import dev.statefulstack.internal.generate.NamedImage;
import dev.statefulstack.internal.generate.NetworkAccess;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Framework;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.internal.model.Placement;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.Rbac;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.TargetCluster;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Registries;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackValues;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A typed view of a stack's options, with defaults applied, for modelers and checks. */
public final class Settings {
    private final Options options;
    private @Nullable Security security;

    public Settings(Options options) {
        this.options = options;
    }

    /** Returns a stack's image without validating the stack. */
    public static String imageOf(StackBase<?> stack) {
        return StackValues.options(stack).get(CommonOptions.IMAGE);
    }

    /** Returns all options, for reading the system-specific ones. */
    public Options options() {
        return options;
    }

    public String name() {
        return options.stack();
    }

    public int replicas() {
        return options.get(CommonOptions.REPLICAS);
    }

    public boolean isStopped() {
        return options.find(CommonOptions.STOPPED) != null;
    }

    public int firstOrdinal() {
        return options.get(CommonOptions.FIRST_ORDINAL);
    }

    public String image() {
        return options.get(CommonOptions.IMAGE);
    }

    /** Returns the image for messages: the string {@code "null"} if the argument was null. */
    public String imageText() {
        return String.valueOf(options.find(CommonOptions.IMAGE));
    }

    /** Returns the parsed image, or null if it is missing or invalid. */
    public @Nullable ImageReference imageReference() {
        String image = options.find(CommonOptions.IMAGE);
        return image == null ? null : ImageReference.parse(image);
    }

    /** Returns the official image that the user declared the image compatible with; null if none, or if the image changed since. */
    public <C> @Nullable C contract(Option<NamedImage<C>> option) {
        NamedImage<C> named = options.find(option);
        return named != null && named.image().equals(options.find(CommonOptions.IMAGE)) ? named.contract() : null;
    }

    /** Returns whether the user has declared which official image this one is compatible with. */
    public boolean hasContract(String image) {
        return options.everything().stream()
                .anyMatch(call -> call.value() instanceof NamedImage<?> named
                        && named.image().equals(image));
    }

    public TargetCluster target() {
        return new TargetCluster(
                options.get(CommonOptions.NAMESPACE),
                options.get(CommonOptions.CLUSTER_DOMAIN),
                Objects.requireNonNull(kubernetesVersion()),
                registries(),
                Boolean.TRUE.equals(options.find(CommonOptions.OPEN_SHIFT)),
                hasIpv6());
    }

    /** Returns whether pods have IPv6 addresses, with or without IPv4. */
    public boolean hasIpv6() {
        return options.find(CommonOptions.IPV6) != null;
    }

    public Registries registries() {
        String all = options.find(CommonOptions.REGISTRY);
        Map<String, String> single = map(CommonOptions.SINGLE_REGISTRY);
        return all == null && single.isEmpty() ? Registries.NONE : new Registries(all == null ? "" : all, single);
    }

    /** Returns null if the version is invalid. */
    public @Nullable KubernetesVersion kubernetesVersion() {
        String text = options.find(CommonOptions.KUBERNETES_VERSION);
        return text == null ? null : KubernetesVersion.parse(text);
    }

    public Dns dns() {
        return new Dns(target());
    }

    /** Returns the Helm release that the stack takes over, or null. */
    public @Nullable BitnamiRelease release() {
        return options.find(CommonOptions.RELEASE);
    }

    /** Returns the stack's TLS and credentials. Calls with a null argument are left out. */
    public Security security() {
        if (security == null) {
            Map<String, List<Grant>> grants = new TreeMap<>();
            Map<String, Integer> generations = new TreeMap<>();
            for (Login login : options.values(CommonOptions.LOGIN)) {
                grants.computeIfAbsent(login.name(), name -> new ArrayList<>()).addAll(login.grants());
                Integer generation = login.generation();
                if (generation != null) {
                    // The order of calls must not restore a revoked certificate.
                    generations.merge(login.name(), generation, Math::max);
                }
            }
            List<Login> logins = new ArrayList<>();
            for (Map.Entry<String, List<Grant>> login : grants.entrySet()) {
                logins.add(new Login(login.getKey(), login.getValue(), generations.get(login.getKey())));
            }
            Env.SecretKey tls = options.find(CommonOptions.TLS);
            SecureState state = secureState(options);
            ServerBase.Preparation preparation = options.find(CommonOptions.PREPARATION);
            boolean waitsForSwitch = preparation == ServerBase.Preparation.NONE
                    || (preparation == ServerBase.Preparation.ONLY_WITH_TLS && tls == null);
            security = new Security(
                    name(),
                    state,
                    state != SecureState.NONE && !(state == SecureState.PREPARE && waitsForSwitch),
                    tls == null ? null : tls.secret(),
                    options.find(CommonOptions.ADMIN_PASSWORD),
                    logins);
        }
        return security;
    }

    /** Returns the settings without {@code secure}: during its phases, those of the connections that still exist. */
    public Settings withoutSecure() {
        return new Settings(options.without(CommonOptions.SECURE));
    }

    public @Nullable Setting<?> secureSetting() {
        return options.setting(CommonOptions.SECURE);
    }

    public @Nullable Setting<?> clientsSetting() {
        return options.setting(CommonOptions.CLIENTS);
    }

    /** Returns the stack's own call of {@code clientsFromAnywhere}; null if there is none. */
    public @Nullable Setting<?> anywhereSetting() {
        Setting<Boolean> call = options.setting(CommonOptions.CLIENTS_FROM_ANYWHERE);
        return call != null && call.get() && !call.isShared() ? call : null;
    }

    public @Nullable Setting<?> insecureSetting() {
        return options.setting(CommonOptions.INSECURE);
    }

    public @Nullable Setting<Env.SecretKey> tlsSetting() {
        return options.setting(CommonOptions.TLS);
    }

    public @Nullable Setting<Env.SecretKey> adminPasswordSetting() {
        return options.setting(CommonOptions.ADMIN_PASSWORD);
    }

    /** Null where the password is the system's default. */
    public @Nullable Setting<?> explicitAdminPassword() {
        return options.explicit(CommonOptions.ADMIN_PASSWORD);
    }

    /** Returns the calls of {@code login}, several of which can have the same name. */
    public List<Setting<Login>> loginSettings() {
        return options.given(CommonOptions.LOGIN);
    }

    /** Whether a worker's login on this server is also declared with {@code login}, or named by an application. */
    public boolean hasOtherUser(String login) {
        return loginSettings().stream()
                        .anyMatch(call -> call.isCallOf(CommonOptions.LOGIN)
                                && call.get().name().equals(login))
                || applications().stream().anyMatch(each -> login.equals(each.options.find(ApplicationOptions.LOGIN)));
    }

    /** Returns the certificate in this Secret, with the user's cert-manager issuer if there is one. */
    public Certificate certificate(String secret, List<String> names, Set<Certificate.Need> needs) {
        return new Certificate(secret, names, needs, options.find(CommonOptions.ISSUER));
    }

    /** Returns the members' user ID: the image's, or Bitnami's if the stack takes over a release and its files. */
    public long user(long ofImage) {
        return release() == null ? ofImage : BitnamiRelease.USER;
    }

    /** Returns whether {@link #resources} and {@link #storageSize} have values. During the checks, the user may have passed null. */
    public boolean hasSizes() {
        return options.find(CommonOptions.CPU) != null
                && options.find(CommonOptions.MEMORY) != null
                && options.find(CommonOptions.STORAGE) != null;
    }

    public Resources resources() {
        CommonOptions.Cpu cpu = options.get(CommonOptions.CPU);
        String memory = options.get(CommonOptions.MEMORY);
        return new Resources(
                cpu.request(),
                cpu.limit(),
                Objects.requireNonNullElse(options.find(CommonOptions.MEMORY_REQUEST), memory),
                memory);
    }

    /** Returns the members' CPU request, rounded down; 0 if it is invalid. */
    public long wholeCores() {
        CommonOptions.Cpu cpu = options.find(CommonOptions.CPU);
        BigDecimal cores = cpu == null ? null : Quantities.parse(cpu.request());
        return cores == null ? 0 : cores.longValue();
    }

    /** Whether a development environment has replaced the sizes. */
    public boolean isDevelopment() {
        return options().find(CommonOptions.DEVELOPMENT) != null;
    }

    /** Returns the user's value of a variable: null if there is none, and empty if only the pod knows it. */
    public @Nullable String envText(String name) {
        for (Setting<Env> call : envSettings()) {
            if (call.get().name().equals(name)) {
                return call.get().source() instanceof Env.Text value ? value.text() : "";
            }
        }
        return null;
    }

    /** Returns the resources that the user has given to a helper. */
    public Optional<Resources> helperResources(String helper) {
        return options.values(CommonOptions.HELPER_RESOURCES).stream()
                .filter(size -> size.helper().equals(helper))
                .findFirst()
                .map(size -> new Resources(size.cpu(), null, size.memory()));
    }

    /** The size of each member's volume, of a system that always has one. */
    public String storageSize() {
        return options.get(CommonOptions.STORAGE).size();
    }

    /** Returns the volumeClaimTemplate for the members' data. */
    public Storage.Claim claim(String name, String mountPath) {
        CommonOptions.Disk disk = options.get(CommonOptions.STORAGE);
        String storageClass =
                disk.storageClass() == null ? options.find(CommonOptions.STORAGE_CLASS) : disk.storageClass();
        return new Storage.Claim(name, mountPath, disk.size(), storageClass);
    }

    /**
     * Returns a model of these parts, with the options that all stacks share.
     *
     * @param version of the system, or null when it is not known
     */
    public StackModel model(String system, @Nullable String version, StackModel.Parts parts) {
        Map<String, String> annotations = map(CommonOptions.ANNOTATION);
        for (KeyValue allow : options.values(CommonOptions.ALLOW)) {
            annotations.put(Document.ALLOW + allow.key(), allow.value());
        }
        if (options.find(CommonOptions.DEVELOPMENT) != null) {
            annotations.put(Labels.DEVELOPMENT, "true");
        }
        String environment = options.find(CommonOptions.ENVIRONMENT);
        if (environment != null) {
            annotations.put(Labels.ENVIRONMENT, environment);
        }
        if (security().state() != SecureState.NONE) {
            annotations.put(Labels.SECURE, security().state().annotation());
        }
        BitnamiRelease release = release();
        Labels labels = new Labels(
                system,
                name(),
                release == null ? null : release.name(),
                version,
                map(CommonOptions.LABEL),
                annotations,
                map(CommonOptions.POD_ANNOTATION),
                ofEnvironment(CommonOptions.POD_ANNOTATION));
        Placement placement = new Placement(
                new NodeConstraints(
                        options.values(CommonOptions.NODE_SELECTOR), options.values(CommonOptions.TOLERATION)),
                Collections.emptyMap(),
                options.get(CommonOptions.ZONES),
                Boolean.TRUE.equals(options.find(CommonOptions.NODE_SPREAD)),
                options.find(CommonOptions.DEFAULT_CPU_LIMIT),
                options.find(CommonOptions.SERVICE_ACCOUNT),
                options.values(CommonOptions.PULL_SECRET),
                options.find(CommonOptions.PRIORITY_CLASS),
                Rbac.NONE);
        StackModel.Protection protection = new StackModel.Protection(
                options.get(CommonOptions.BUDGET),
                options.get(CommonOptions.NETWORK_POLICY),
                NetworkAccess.of(options));
        return new StackModel(target(), labels, placement, protection, parts);
    }

    /** Returns the model of a single group, with its headless Service, its client Service and its safeguards. */
    public StackModel model(String system, @Nullable String version, Group group) {
        Identity identity = group.identity();
        List<Port> reachable = new ArrayList<>(Port.withRole(group.ports(), Port.Role.CLIENT));
        List<ServiceModel> accesses = new ArrayList<>();
        List<Port> members = new ArrayList<>(reachable);
        members.addAll(Port.withRole(group.ports(), Port.Role.PEER));
        members.addAll(Port.withRole(group.ports(), Port.Role.METRICS));
        accesses.add(new ServiceModel(identity.headless(), ServiceModel.Kind.MEMBERS, identity.role(), members));
        if (!reachable.isEmpty()) {
            accesses.add(new ServiceModel(name(), ServiceModel.Kind.CLIENTS, identity.role(), reachable));
        }
        Safeguards guard = new Safeguards(name(), identity.role(), group.ports(), 1);
        return model(system, version, new StackModel.Parts(List.of(group), accesses, List.of(guard), List.of()));
    }

    /** A finding about the setting of an option of this stack, or about its default. */
    public Finding finding(Rule rule, @Nullable Setting<?> about, String what, String fix) {
        return about == null
                ? new Finding(rule, name(), what, fix, options.creationSite().toString())
                : about.finding(rule, name(), what, fix);
    }

    /** Returns the violation as a finding about the user's call. */
    public Finding finding(@Nullable Setting<?> about, Violation violation) {
        return finding(violation.rule(), about, violation.what(), violation.fixOfCall());
    }

    /** Returns the call that enables monitoring, or null if it is disabled. */
    public @Nullable Setting<?> monitoring() {
        return prometheus() == null ? null : options.setting(CommonOptions.MONITORING);
    }

    public @Nullable PrometheusSettings prometheus() {
        Optional<PrometheusSettings> monitoring = options.find(CommonOptions.MONITORING);
        return monitoring == null || ExternalApplication.is(options) ? null : monitoring.orElse(null);
    }

    /** Returns null without a backup. A system that has no backups ignores its environment's. */
    public @Nullable BackupSettings backup() {
        Optional<BackupSettings> backup = options.find(CommonOptions.BACKUP);
        return backup == null ? null : backup.orElse(null);
    }

    public @Nullable RestoreSettings restore() {
        return options.find(CommonOptions.RESTORE);
    }

    public boolean startsEmpty() {
        return Boolean.TRUE.equals(options.find(CommonOptions.STARTS_EMPTY));
    }

    /** Returns the call that sets the backup, or else the restore; null if there is neither. */
    public @Nullable Setting<?> backupOrRestoreSetting() {
        return backup() == null ? options.setting(CommonOptions.RESTORE) : options.setting(CommonOptions.BACKUP);
    }

    /** Returns the minute of the stack's CronJobs, so that those of an environment do not all start at once. */
    public int minute() {
        return Math.floorMod((options.get(CommonOptions.NAMESPACE) + "/" + name()).hashCode(), 60);
    }

    public boolean hasNetworkPolicies() {
        return Boolean.TRUE.equals(options.find(CommonOptions.NETWORK_POLICY));
    }

    public @Nullable Setting<Integer> replicasSetting() {
        return options.setting(CommonOptions.REPLICAS);
    }

    /** Null where the number is the default. */
    public @Nullable Setting<Integer> explicitReplicas() {
        return options.explicit(CommonOptions.REPLICAS);
    }

    public @Nullable Setting<Integer> firstOrdinalSetting() {
        return options.setting(CommonOptions.FIRST_ORDINAL);
    }

    /** Returns null if the user set no storage and the system has no default. */
    public @Nullable Setting<?> storageSetting() {
        return options.setting(CommonOptions.STORAGE);
    }

    /** Null where the size is the default. */
    public @Nullable Setting<?> explicitStorage() {
        return options.explicit(CommonOptions.STORAGE);
    }

    public @Nullable Setting<String> imageSetting() {
        return options.setting(CommonOptions.IMAGE);
    }

    public @Nullable Setting<String> memorySetting() {
        return options.setting(CommonOptions.MEMORY);
    }

    /** Returns whether the user sets this variable. */
    public boolean hasEnv(String name) {
        return envSettings().stream().anyMatch(call -> call.get().name().equals(name));
    }

    public List<Setting<Env>> envSettings() {
        return options.given(CommonOptions.ENV);
    }

    /** Returns only the environment's values. A stack's pod annotations are not put on Job pods, where they would rerun the Jobs. */
    private Map<String, String> ofEnvironment(Option<KeyValue> option) {
        Map<String, String> map = new TreeMap<>();
        for (Setting<KeyValue> setting : options.given(option)) {
            if (setting.isShared()) {
                map.put(setting.get().key(), setting.get().value());
            }
        }
        return map;
    }

    private Map<String, String> map(Option<KeyValue> option) {
        Map<String, String> map = new TreeMap<>();
        for (KeyValue entry : options.values(option)) {
            map.put(entry.key(), entry.value());
        }
        return map;
    }

    /** Returns the settings of the applications that use this server, which may not be valid yet. */
    public List<Settings> applications() {
        return Objects.requireNonNullElse(options.find(ApplicationOptions.USED_BY), List.of());
    }

    /** Returns the framework of an application; null for none. */
    public @Nullable Framework framework() {
        return options.find(ApplicationOptions.FRAMEWORK);
    }

    /** Returns whether the stack has one load balancer for clients outside the Kubernetes cluster. */
    public boolean isExternal() {
        return options.find(StackValues.EXTERNAL) != null;
    }

    public @Nullable Setting<?> externalPoolerSetting() {
        return options.setting(StackValues.EXTERNAL_POOLER);
    }

    public static SecureState secureState(Options options) {
        return Objects.requireNonNullElse(options.find(CommonOptions.SECURE), SecureState.NONE);
    }

    /** Returns the version in the image's tag; null if it has none. */
    public @Nullable Version imageVersion() {
        ImageReference image = imageReference();
        return image == null ? null : image.version();
    }
}
