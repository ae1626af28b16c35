package dev.statefulstack.stack;

import static dev.statefulstack.internal.generate.LoadBalancerRules.AWS;
import static dev.statefulstack.internal.generate.LoadBalancerRules.UNFIT;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.LoadBalancerRules;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.values.IpAddresses;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Port;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/** Checks the arguments of {@code external}. */
final class LoadBalancerValidator extends ChecksBase {
    private static final Rule ILLEGAL = Rule.fatal(
            "external-illegal", "the certificate, the Service or the NetworkPolicy would be invalid", "statefulstack");
    private static final Rule OPEN = Rule.fatal(
            "external-not-secure",
            "outside the Kubernetes cluster, every connection needs TLS and authentication",
            "statefulstack");
    private static final Rule EVERYBODY = Rule.warning(
            "external-admits-all", "any host and any pod can reach the server, and try passwords", "statefulstack");

    private static final Rule FAMILY = Rule.warning(
            "external-range-of-other-family",
            "the range admits no client, and some clouds then fail to create the load balancer",
            "statefulstack");

    private static final String EXAMPLE = "write a range such as \"203.0.113.0/24\" or \"2001:db8::/32\"";

    private LoadBalancerValidator(Settings settings, Report report) {
        super(settings, report);
    }

    static void check(Settings settings, Report report) {
        List<Setting<LoadBalancer>> calls = LoadBalancerModeler.calls(settings);
        for (Setting<LoadBalancer> call : calls) {
            new LoadBalancerValidator(settings, report).check(call);
        }
        if (calls.size() == 2 && calls.get(0).get().host.equals(calls.get(1).get().host)) {
            report.add(settings.finding(
                    ILLEGAL,
                    calls.get(1),
                    "both load balancers have the same host, but each gets its own address",
                    "use another DNS name for the pooler"));
        }
    }

    /** Checks the names of ports, which only the model has. */
    static void check(Settings settings, StackModel model, Report report) {
        for (Setting<LoadBalancer> call : LoadBalancerModeler.calls(settings)) {
            List<String> known = LoadBalancerModeler.target(call, model, settings).ports().stream()
                    .map(Port::name)
                    .toList();
            for (String name : call.get().ports) {
                if (!known.contains(name)) {
                    report.add(settings.finding(
                            ILLEGAL,
                            call,
                            "the Service has no port '" + name + "'",
                            "name some of " + String.join(", ", known)));
                }
            }
        }
    }

    private void check(Setting<LoadBalancer> call) {
        if (settings.security().state() != SecureState.SECURE) {
            add(
                    OPEN,
                    call,
                    "the stack is not secure",
                    "call .secure() on the stack or its environment. A running cluster first goes through the phases without this call");
        }
        String host = call.get().host;
        if (!Names.isSubdomain(host) || host.matches("[0-9.]+")) {
            add(
                    ILLEGAL,
                    call,
                    "'" + host + "' is not a DNS name",
                    "first write the name that clients connect to, in lower case and without a port, such as \"db.example.com\"");
        }
        if (call.get().ranges.isEmpty()) {
            add(ILLEGAL, call, "no client address is admitted", "after the host name, " + EXAMPLE);
        }
        call.get().ranges.forEach(range -> range(call, range));
        String className = call.get().className;
        if (className != null && !Names.isQualifiedName(className)) {
            add(
                    ILLEGAL,
                    call,
                    "'" + className + "' is not a load balancer class",
                    "write a name such as \"service.k8s.aws/nlb\"");
        }
        annotations(call, call.get().annotationsByKey());
    }

    private void annotations(Setting<?> call, Map<String, String> annotations) {
        annotations.forEach((key, value) -> {
            if (!Names.isAnnotationKey(key) || !Names.isUnicode(value)) {
                add(
                        ILLEGAL,
                        call,
                        "the annotation '" + key + "' has no valid key and value",
                        "pass a key such as example.com/team, and a string");
            } else if (key.equals(Labels.EXTERNAL_HOST)) {
                add(ILLEGAL, call, "the stack sets " + key + " to the host", "remove the annotation");
            } else if (key.equals(AWS + "ssl-cert") || key.equals(LoadBalancerRules.PROXY_PROTOCOL)) {
                add(
                        UNFIT,
                        call,
                        "with " + key + ", the server does not get the client's TLS handshake",
                        "remove the annotation");
            }
        });
        boolean hasIpTargets =
                "ip".equals(annotations.get(AWS + "nlb-target-type")) || "nlb-ip".equals(annotations.get(AWS + "type"));
        String attributes = annotations.getOrDefault(AWS + "target-group-attributes", "");
        String preserve = "preserve_client_ip.enabled=";
        if (hasIpTargets ? !attributes.contains(preserve + "true") : attributes.contains(preserve + "false")) {
            add(
                    UNFIT,
                    call,
                    "the pods see the load balancer's address, which the NetworkPolicy admits only if a range contains it",
                    "add .annotation(\"" + AWS + "target-group-attributes\", \"" + preserve + "true\")");
        }
    }

    private void range(Setting<?> call, String range) {
        String[] parts = range.split("/", 2);
        BigInteger address = range.contains(":") ? IpAddresses.ipv6(parts[0]) : IpAddresses.ipv4(parts[0]);
        int bits = range.contains(":") ? 128 : 32;
        if (address != null && parts.length == 1) {
            add(
                    ILLEGAL,
                    call,
                    "'" + range + "' has no prefix length",
                    "write \"" + range + "/" + bits + "\" for this one address");
        } else if (address == null || !parts[1].matches("0|[1-9]\\d{0,2}") || Integer.parseInt(parts[1]) > bits) {
            add(ILLEGAL, call, "'" + range + "' is not an address range", EXAMPLE);
        } else if (address.signum() != 0 && address.getLowestSetBit() < bits - Integer.parseInt(parts[1])) {
            add(
                    ILLEGAL,
                    call,
                    "'" + range + "' could mean one address or its whole network",
                    "write \"" + parts[0] + "/" + bits + "\", or the first address of the network");
        } else if (parts[1].equals("0")) {
            add(EVERYBODY, call, range + " admits every address", "name the ranges of your clients");
        }
        if (address != null && bits == 128 && !settings.hasIpv6()) {
            add(
                    FAMILY,
                    call,
                    range + " is an IPv6 range, and the stack has only IPv4",
                    "remove the range, or call .ipv6() if the cluster has IPv6");
        }
    }
}
