package dev.statefulstack.etcd;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.monitoring.Signals;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.ClientNeeds;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Quantities;
import dev.statefulstack.plan.Version;
import dev.statefulstack.rules.AmountRules;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;
import java.util.ArrayList;
import java.util.List;

/**
 * An etcd cluster. The members' addresses and list, and how large the database may grow, are computed.
 *
 * <p>All of it is in arguments: the image has no shell, and etcd refuses a setting that stands in a variable too.
 */
@CheckReturnValue
public final class EtcdStack extends SystemStackBase<EtcdStack> {
    private static final Rule QUOTA = Rule.error(
            "etcd-quota-over-volume",
            "a defragmentation writes a second copy of the database, and the member stops if the volume is full",
            "etcd documentation: maintenance, space quota and defragmentation");

    private static final Rule TIME =
            Rule.fatal("etcd-history-illegal", "the server does not start", "etcd-io/etcd server/embed/config.go");

    private static final Option<String> QUOTA_SIZE = Option.of("quota");
    private static final Option<String> HISTORY = Option.of("history");
    private static final Option<Boolean> FOUNDED = Option.of("bootstrapped");

    /** Beyond it the server warns at its start. Source: etcd documentation, system limits: storage size limit. */
    private static final long LARGEST = 8L << 30;

    private EtcdStack(Options options) {
        super(Etcd.SPEC, isTakenOver(options) ? options.withDefault(FOUNDED, true) : options);
    }

    /** A cluster called {@code name}, which is also the name of its client Service and StatefulSet. */
    public static EtcdStack named(String name) {
        return new EtcdStack(
                options(name, Etcd.SPEC.defaultImage(), "10Gi", "500m", "1Gi").orElse(HISTORY, "1h"));
    }

    /**
     * Sets the size of the database at which the cluster refuses writes. Default: half of the volume, 8Gi at most.
     *
     * @param size a Kubernetes quantity such as {@code 4Gi}
     */
    public EtcdStack quota(String size) {
        return set(QUOTA_SIZE, size);
    }

    /**
     * Sets how long earlier versions of keys are kept; without a limit they would fill the database. Default:
     * {@code 1h}.
     *
     * @param time such as {@code 30m}; a number alone is hours
     */
    public EtcdStack history(String time) {
        return set(HISTORY, time);
    }

    /**
     * Declares that the cluster exists, so that an empty member joins it instead of bootstrapping another one. Add it after the
     * first apply: the members restart once.
     */
    public EtcdStack bootstrapped() {
        return record(FOUNDED, true);
    }

    /** @deprecated use {@link #bootstrapped()}, which generates the same manifests */
    @Deprecated
    public EtcdStack founded() {
        return record(FOUNDED.called("founded"), true);
    }

    /**
     * Goes on with the volumes of a release of Bitnami's chart, online and one pod after the other. The stack is called
     * like the release's client Service, and the {@link #image} has the version that runs now.
     *
     * <p>Selectors, labels and user are those of the chart then, and the cluster counts as {@link #bootstrapped}.
     */
    public EtcdStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    @Override
    protected EtcdStack copy(Options options) {
        return new EtcdStack(options);
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return ClientNeeds.of("http", null, null, null);
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        Setting<String> history = settings.options().setting(HISTORY);
        if (history != null && history.value() != null && !history.value().matches("[0-9]{1,6}[smh]?")) {
            report.add(settings.finding(
                    TIME,
                    history,
                    "'" + history.value() + "' is not a valid duration",
                    "write one such as \"30m\" or \"24h\""));
        }
        Setting<String> setting = settings.options().setting(QUOTA_SIZE);
        String text = setting == null ? null : setting.value();
        if (text == null) {
            return;
        }
        Long quota = Quantities.parseBytes(text);
        Long volume = Quantities.parseBytes(settings.storageSize());
        if (quota == null) {
            report.add(settings.finding(
                    AmountRules.ILLEGAL,
                    setting,
                    "'" + text + "' is not a positive, whole number of bytes",
                    AmountRules.mend(text, "4Gi")));
        } else if (volume != null && quota > volume / 2) {
            report.add(settings.finding(
                    QUOTA,
                    setting,
                    "the quota is " + text + " and the volume " + settings.storageSize(),
                    "use half of the volume at most, or more .storage(size)"));
        }
    }

    private static long quota(Settings settings) {
        String said = settings.options().find(QUOTA_SIZE);
        Long bytes = Quantities.parseBytes(said == null ? settings.storageSize() : said);
        long size = bytes == null ? LARGEST : bytes;
        return said == null ? Math.min(LARGEST, size / 2) : size;
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        CustomStack member = members.user(settings.user(1000))
                .readOnlyRoot()
                .data("/var/lib/etcd")
                .port("etcd-client", 2379)
                .port("etcd-server", 2380, Port.Role.PEER)
                .port("etcd-metrics", 8080, Port.Role.METRICS)
                .command("/usr/local/bin/etcd")
                .arg("--name=$(POD_NAME)")
                // Below the mount: a new volume holds lost+found.
                .arg("--data-dir=/var/lib/etcd/data")
                .arg("--listen-peer-urls=", Peers.self("http://0.0.0.0:{port:etcd-server}"))
                .arg("--listen-client-urls=", Peers.self("http://0.0.0.0:{port:etcd-client}"))
                .arg("--initial-advertise-peer-urls=", Peers.self("http://{host}:{port:etcd-server}"))
                .arg("--advertise-client-urls=", Peers.self("http://{host}:{port:etcd-client}"))
                .arg("--initial-cluster=", Peers.all("{name}=http://{host}:{port:etcd-server}"))
                .arg("--initial-cluster-state=" + (settings.options().find(FOUNDED) == null ? "new" : "existing"))
                .arg("--initial-cluster-token=" + settings.site().namespace() + "-" + settings.name())
                .arg("--listen-metrics-urls=", Peers.self("http://0.0.0.0:{port:etcd-metrics}"))
                .arg("--quota-backend-bytes=" + quota(settings))
                .arg("--auto-compaction-mode=periodic")
                .arg("--auto-compaction-retention=" + settings.options().get(HISTORY))
                // The port for clients is closed until there is a majority; the one for metrics answers before.
                .startup(Probe.http("etcd-metrics", "/readyz").failures(90))
                .readiness(Probe.http("etcd-metrics", "/readyz"))
                .liveness(Probe.http("etcd-metrics", "/livez").failures(6));
        for (String flag : corruptionChecks(settings)) {
            member = member.arg(flag);
        }
        return member;
    }

    /**
     * A member compares its hash with the others' at its start, and the leader compares all periodically. etcd exits on an unknown
     * flag and on an option that is set twice, so an image without a version and the user's own variables get none. Source:
     * etcd-io/etcd server/embed/config.go.
     */
    private static List<String> corruptionChecks(Settings settings) {
        ImageReference image = settings.imageReference();
        Version version = image == null ? null : image.version();
        if (version == null) {
            return List.of();
        }
        boolean hasFeatureGates = version.isAtLeast(Version.of(3, 6, 0));
        List<String> flags = new ArrayList<>();
        if (!hasVariable(settings, "ETCD_FEATURE_GATES")
                && !hasVariable(settings, "ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK")) {
            flags.add(
                    hasFeatureGates
                            ? "--feature-gates=InitialCorruptCheck=true"
                            : "--experimental-initial-corrupt-check=true");
        }
        if (!hasVariable(settings, "ETCD_CORRUPT_CHECK_TIME")
                && !hasVariable(settings, "ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME")) {
            flags.add(hasFeatureGates ? "--corrupt-check-time=10m" : "--experimental-corrupt-check-time=10m");
        }
        return flags;
    }

    private static boolean hasVariable(Settings settings, String name) {
        for (Setting<Env> setting : settings.envSettings()) {
            Env variable = setting.value();
            if (variable != null && variable.name().equals(name)) {
                return true;
            }
        }
        return false;
    }

    @Override
    protected Signals signals(Settings settings) {
        return EtcdSignals.ALL;
    }
}
