package dev.statefulstack.etcd;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.etcd.EtcdBackup;
import dev.statefulstack.internal.systems.etcd.EtcdConfig;
import dev.statefulstack.internal.systems.etcd.EtcdConfigValidator;
import dev.statefulstack.internal.systems.etcd.EtcdContract;
import dev.statefulstack.internal.systems.etcd.EtcdGate;
import dev.statefulstack.internal.systems.etcd.EtcdLogins;
import dev.statefulstack.internal.systems.etcd.EtcdSecurity;
import dev.statefulstack.internal.systems.etcd.EtcdSecurityMode;
import dev.statefulstack.internal.systems.etcd.EtcdSecurityValidator;
import dev.statefulstack.internal.systems.etcd.EtcdSignals;
import dev.statefulstack.internal.systems.etcd.EtcdSizing;
import dev.statefulstack.internal.systems.etcd.lint.EtcdLint;
import dev.statefulstack.internal.text.values.GoDuration;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.SupportsBackup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * An etcd cluster. The stack computes the peer and client URLs, the initial cluster and the space quota.
 *
 * <p>It passes them as flags, because the image has no shell. etcd exits if an {@code ETCD_*} variable repeats one of them.
 */
@CheckReturnValue
public final class EtcdStack extends SystemStackBase<EtcdStack> implements SupportsBackup<EtcdStack> {
    private static final Rule QUOTA = Rule.error(
            "etcd-quota-over-volume",
            "defragmentation writes a second copy of the database, and the member exits if the volume is full",
            "etcd documentation: maintenance, space quota and defragmentation");

    private static final Rule TIME =
            Rule.fatal("etcd-history-illegal", "the server does not start", "etcd-io/etcd server/embed/config.go");

    private static final Rule QUOTA_OVER_MEMORY = Rule.warning(
            "etcd-quota-far-above-memory",
            "a member keeps an index of all keys in memory, so it can be OOM-killed before the quota stops the writes",
            "statefulstack");

    private static final Option<String> QUOTA_SIZE = Option.of("quota");
    private static final Option<String> HISTORY = Option.of("history");
    private static final Option<Boolean> BOOTSTRAPPED = Option.of("bootstrapped");

    /** etcd warns at startup about a larger quota. Source: etcd documentation, system limits: storage size limit. */
    private static final long MAX_QUOTA = 8L << 30;

    private EtcdStack(Options options) {
        super(new EtcdLint(Etcd.SPEC), isTakenOver(options) ? options.withDefault(BOOTSTRAPPED, true) : options);
    }

    /** Creates an etcd stack. Its client Service and StatefulSet are also called {@code name}. */
    public static EtcdStack named(String name) {
        return new EtcdStack(
                options(name, Etcd.SPEC.defaultImage(), "10Gi", "500m", "1Gi").orElse(HISTORY, "1h"));
    }

    /**
     * Sets the space quota ({@code --quota-backend-bytes}): the database size at which etcd raises the NOSPACE alarm and
     * rejects writes. Default: half of the volume, at most 8Gi.
     *
     * @param size a Kubernetes quantity such as {@code 4Gi}
     */
    public EtcdStack quota(String size) {
        return set(QUOTA_SIZE, size);
    }

    /** Undoes {@link #quota}, so that the quota follows the volume again. */
    public EtcdStack withoutQuota() {
        return unset(QUOTA_SIZE);
    }

    /**
     * Sets the auto-compaction retention: how long etcd keeps old revisions of keys. Without compaction they would fill the
     * database. Default: {@code 1h}.
     *
     * @param time such as {@code 1h30m}; a number without a unit means hours
     */
    public EtcdStack history(String time) {
        return set(HISTORY, time);
    }

    /**
     * Sets a flag of the server by its name without the leading dashes, such as {@code max-request-bytes}, or replaces its value.
     * Changing it restarts the members. URLs, directories and certificates are computed, and cannot be set.
     */
    public EtcdStack config(String key, String value) {
        return put(EtcdConfig.OPTION, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #config} added. */
    public EtcdStack withoutConfig(String key) {
        return unset(EtcdConfig.OPTION, key, "withoutConfig");
    }

    /**
     * Forbids any bootstrap ({@code --initial-cluster-state=existing}), even if all members have lost their volumes. Add it only after the
     * first apply; it causes one rolling restart.
     */
    public EtcdStack bootstrapped() {
        return record(BOOTSTRAPPED, true);
    }

    /**
     * Migrates a release of Bitnami's Helm chart in place: reuses its PVCs and replaces its pods in a rolling update. Name
     * the stack after the release's client Service, and set {@link #image} to the version that is running.
     *
     * <p>The stack keeps the chart's selectors, labels and user id. It implies {@link #bootstrapped}.
     */
    public EtcdStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    @Override
    public EtcdStack backup(Backup store) {
        return backup("backup", store);
    }

    @Override
    public EtcdStack restoredFrom(BackupSource source) {
        return restoredFrom("restoredFrom", source);
    }

    @Override
    protected BackupMethod backupMethod(Settings settings, StackModel model) {
        return EtcdBackup.method(settings, model.groups().getFirst(), quota(settings));
    }

    @Override
    protected EtcdStack copy(Options options) {
        return new EtcdStack(options);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        return shape.size("256Mi").reset(QUOTA_SIZE).set(BOOTSTRAPPED, false);
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return EtcdSecurity.clientNeeds(settings.security());
    }

    @Override
    protected ConfigContract configContract(Settings settings) {
        return EtcdContract.of(settings);
    }

    @Override
    protected Encryption encryption(Settings settings) {
        return EtcdSecurity.encryption(settings);
    }

    @Override
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        return EtcdSecurityMode.of(settings.security()).hasUsers() ? EtcdLogins.desiredState(settings, model) : null;
    }

    @Override
    protected boolean forbidsBootstrap(Settings settings) {
        return Boolean.TRUE.equals(settings.options().find(BOOTSTRAPPED));
    }

    @Override
    protected Set<String> reservedLogins() {
        return Collections.singleton(EtcdSecurity.ROOT);
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return common.withUrl()
                .with("KEY_PREFIX", EtcdLogins.keyPrefix(common.login().name()));
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        new EtcdSecurityValidator(settings, report).run();
        new EtcdConfigValidator(settings, report).run();
        Setting<String> history = settings.options().setting(HISTORY);
        if (history != null && history.value() != null && !isRetention(history.value())) {
            report.add(settings.finding(
                    TIME,
                    history,
                    "'" + history.value() + "' is not a valid duration",
                    "use a duration such as \"1h30m\" or \"24h\""));
        }
        if (settings.hasSizes()) {
            checkQuota(settings, report);
        }
    }

    /** A number of hours, or a duration. Source: etcd-io/etcd server/embed/etcd.go parseCompactionRetention. */
    private static boolean isRetention(String text) {
        Long time = GoDuration.parse(text.matches("\\+?[0-9]+") ? text + "h" : text);
        return time != null && time >= 0;
    }

    private static void checkQuota(Settings settings, Report report) {
        Setting<String> setting = settings.options().setting(QUOTA_SIZE);
        if (EtcdSizing.isFarAboveMemory(quota(settings), settings) && !settings.isDevelopment()) {
            report.add(settings.finding(
                    QUOTA_OVER_MEMORY,
                    setting == null ? settings.memorySetting() : setting,
                    "the quota is " + (quota(settings) >> 20) + "Mi and the memory "
                            + settings.resources().memory(),
                    "raise .memory(size), or set .quota(size) to at most eight times that"));
        }
        String text = setting == null ? null : setting.value();
        if (text == null) {
            return;
        }
        Long quota = Quantities.parseBytes(text);
        Long volume = Quantities.parseBytes(settings.storageSize());
        Violation invalid = AmountRules.checkBytes(text, "4Gi");
        if (invalid != null) {
            report.add(settings.finding(setting, invalid));
        } else if (quota != null && volume != null && quota > volume / 2) {
            report.add(settings.finding(
                    QUOTA,
                    setting,
                    "the quota is " + text + " and the volume " + settings.storageSize(),
                    "use at most half of the volume, or raise .storage(size)"));
        }
    }

    @Override
    protected List<Rule> rules() {
        return Lists.concat(
                super.rules(), Rule.in(EtcdConfigValidator.class, EtcdSecurityValidator.class, SettingRules.class));
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new EtcdSizing(settings);
    }

    private static long quota(Settings settings) {
        String explicit = settings.options().find(QUOTA_SIZE);
        Long bytes = Quantities.parseBytes(explicit == null ? settings.storageSize() : explicit);
        long size = bytes == null ? MAX_QUOTA : bytes;
        return explicit == null ? Math.min(MAX_QUOTA, size / 2) : size;
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        EtcdSecurityMode mode = EtcdSecurityMode.of(settings.security());
        String peer = mode.activePeerPort().url();
        String client = "://{host}:{port:etcd-client}";
        StringJoiner listenPeers = new StringJoiner(",");
        mode.peerPorts().forEach(port -> listenPeers.add(port.url()));
        // One port serves both protocols if both are listed.
        StringJoiner listenClients = new StringJoiner(",");
        mode.clientSchemes().forEach(scheme -> listenClients.add(scheme + client));
        CustomStack member = members.user(settings.user(1000))
                .readOnlyRoot()
                .data("/var/lib/etcd")
                .port("etcd-client", 2379);
        for (EtcdSecurityMode.PeerPort port : mode.peerPorts()) {
            member = member.port(port.name, port.number, Port.Role.PEER);
        }
        member = member.port("etcd-metrics", EtcdConfig.METRICS_PORT, Port.Role.METRICS)
                .command("/usr/local/bin/etcd")
                .arg("--name=$(POD_NAME)")
                // A subdirectory, because a new volume contains lost+found.
                .arg("--data-dir=/var/lib/etcd/data")
                .arg("--listen-peer-urls=", Peers.self(listenPeers.toString().replace("{host}", "0.0.0.0")))
                .arg(
                        "--listen-client-urls=",
                        Peers.self(listenClients.toString().replace("{host}", "0.0.0.0")))
                .arg("--initial-advertise-peer-urls=", Peers.self(peer))
                .arg("--advertise-client-urls=", Peers.self(mode.clientSchemes().getFirst() + client))
                .arg("--initial-cluster=", Peers.all("{name}=" + peer))
                .arg("--initial-cluster-token=" + settings.target().namespace() + "-" + settings.name())
                .arg("--listen-metrics-urls=", Peers.self("http://0.0.0.0:{port:etcd-metrics}"))
                .arg("--quota-backend-bytes=" + quota(settings))
                .arg("--auto-compaction-mode=periodic")
                .arg("--auto-compaction-retention=" + settings.options().get(HISTORY))
                // The client port is closed until there is a quorum; the metrics port responds earlier.
                .startup(Lifecycle.patient(Probe.http("etcd-metrics", "/readyz")))
                .readiness(Probe.http("etcd-metrics", "/readyz"))
                .liveness(Probe.http("etcd-metrics", "/livez").failures(6));
        List<String> flags = new ArrayList<>();
        if (forbidsBootstrap(settings)) {
            flags.add(EtcdGate.STATE + "=existing");
        }
        flags.addAll(EtcdConfig.flags(settings));
        flags.addAll(EtcdSecurity.flags(settings));
        for (String flag : flags) {
            member = member.arg(flag);
        }
        return settings.hasEnv(EtcdSizing.GO_LIMIT)
                ? member
                : member.env(EtcdSizing.GO_LIMIT, new EtcdSizing(settings).goLimit());
    }

    @Override
    protected StackModel complete(StackModel members, Settings settings) {
        return EtcdGate.addTo(EtcdSecurity.addTo(members, settings.security()));
    }

    @Override
    protected Signals signals(Settings settings) {
        return EtcdSignals.of(settings);
    }
}
