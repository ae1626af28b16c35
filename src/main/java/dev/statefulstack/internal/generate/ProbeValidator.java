package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the probes of a container. */
public final class ProbeValidator extends ChecksBase {
    private static final Rule PROBE_PORT = Rule.fatal(
            "probe-port-unknown",
            "the probe never succeeds",
            "pkg/probe; kubernetes/kubernetes pkg/kubelet/prober: a port by name is one of the container's");
    private static final Rule PROBE_INCOMPLETE = Rule.fatal(
            "probe-incomplete",
            "the API server rejects it",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateHandler");
    private static final Rule PROBE_TIMING = Rule.fatal(
            "probe-timing-illegal",
            "the API server rejects it",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateProbe");
    private static final Rule PROBE_REFERENCE = Rule.error(
            "probe-env-ref",
            "Kubernetes does not expand $(NAME) in probes; a shell runs NAME as a command that does not"
                    + " exist, so the value is empty and the probe may pass for the wrong reason",
            "kubernetes/kubernetes pkg/kubelet/prober/prober.go; kubernetes/api core/v1 ExecAction");

    private final Options options;
    private final List<Port> ports;

    ProbeValidator(Settings settings, Report report) {
        this(settings, report, settings.options().values(ProcessOptions.PORT));
    }

    public ProbeValidator(Settings settings, Report report, List<Port> ports) {
        super(settings, report);
        this.options = settings.options();
        this.ports = ports;
    }

    void run() {
        for (Option<Probe> option :
                List.of(ProcessOptions.STARTUP, ProcessOptions.READINESS, ProcessOptions.LIVENESS)) {
            Setting<Probe> setting = options.setting(option);
            if (setting != null && setting.value() != null) {
                probe(setting, setting.value());
            }
        }
    }

    public void probe(Setting<Probe> setting, Probe probe) {
        if (probe.period() < 1 || probe.timeout() < 1 || probe.failures() < 1) {
            add(
                    PROBE_TIMING,
                    setting,
                    "periodSeconds is " + probe.period() + ", timeoutSeconds is " + probe.timeout()
                            + ", and failureThreshold is " + probe.failures(),
                    "use 1 or more for each");
        }
        if (!isComplete(probe.action())) {
            add(
                    PROBE_INCOMPLETE,
                    setting,
                    "an argument of the probe is null or empty",
                    "pass its port, path or command");
            return;
        }
        String port = portOf(probe);
        if (port != null && isUdp(port)) {
            add(
                    PROBE_PORT,
                    setting,
                    "the port '" + port + "' is a UDP port, but the kubelet probes over TCP",
                    "use a TCP port, or run a command: Probe.exec(...)");
        } else if (port != null
                && ports.stream().noneMatch(known -> known.name().equals(port))) {
            if (options.setting(CommonOptions.STARTUP) != null) {
                add(
                        PROBE_PORT,
                        setting,
                        "not every member has a port '" + port + "'",
                        "use a port that all the members' containers list, or run a command: Probe.exec(...)");
                return;
            }
            add(
                    PROBE_PORT,
                    setting,
                    "there is no port '" + port + "'; the ports are "
                            + ports.stream().map(Port::name).toList(),
                    "use one of them, or add .port(\"" + port + "\", number, Port.Role.PROBE)");
        }
        if (probe.action() instanceof Probe.Exec exec) {
            for (String word : exec.command()) {
                for (String reference : EnvReferences.in(word)) {
                    if (EnvReferences.isVariable(reference)) {
                        add(
                                PROBE_REFERENCE,
                                setting,
                                "the command contains $(" + reference + ")",
                                "read the variable in a shell: Probe.exec(\"sh\", \"-c\", \"... $" + reference + "\")");
                    }
                }
            }
        }
    }

    private boolean isUdp(String name) {
        return ports.stream().anyMatch(port -> port.name().equals(name) && port.protocol() == Port.Protocol.UDP);
    }

    /** Returns the liveness setting if it performs the same action as the readiness probe, or else null. */
    @Nullable
    Setting<?> livenessLikeReadiness() {
        Probe liveness = options.find(ProcessOptions.LIVENESS);
        Probe readiness = options.find(ProcessOptions.READINESS);
        if (readiness == null) {
            readiness = ProcessModeler.defaultReadiness(ports);
        }
        boolean same =
                liveness != null && readiness != null && liveness.action().equals(readiness.action());
        return same ? options.setting(ProcessOptions.LIVENESS) : null;
    }

    private static boolean isComplete(Probe.Action action) {
        if (action instanceof Probe.Tcp tcp) {
            return tcp.port() != null;
        }
        if (action instanceof Probe.Http http) {
            return http.port() != null && http.path() != null;
        }
        if (action instanceof Probe.Grpc grpc) {
            return grpc.port() != null;
        }
        return !(action instanceof Probe.Exec exec) || !exec.command().isEmpty();
    }

    private static @Nullable String portOf(Probe probe) {
        if (probe.action() instanceof Probe.Tcp tcp) {
            return tcp.port();
        }
        if (probe.action() instanceof Probe.Http http) {
            return http.port();
        }
        return probe.action() instanceof Probe.Grpc grpc ? grpc.port() : null;
    }
}
