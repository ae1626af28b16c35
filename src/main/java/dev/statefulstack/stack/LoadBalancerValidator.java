package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.IpAddresses;
import dev.statefulstack.plan.Names;
import dev.statefulstack.plan.SecureState;
import java.math.BigInteger;

/** Checks the arguments of {@code external}. */
final class LoadBalancerValidator extends ChecksBase {
    private static final Rule ILLEGAL = Rule.fatal(
            "external-illegal",
            "the certificate needs a DNS name, and the Service and the NetworkPolicy need address ranges",
            "statefulstack");
    private static final Rule OPEN = Rule.fatal(
            "external-not-secure",
            "outside the Kubernetes cluster, every connection needs TLS and authentication",
            "statefulstack");
    private static final Rule EVERYBODY = Rule.warning(
            "external-admits-all", "any host and any pod can reach the server, and try passwords", "statefulstack");

    private static final String EXAMPLE = "write a range such as \"203.0.113.0/24\" or \"2001:db8::/32\"";

    private LoadBalancerValidator(Settings settings, Report report) {
        super(settings, report);
    }

    static void check(Settings settings, Report report) {
        Setting<LoadBalancer> call = settings.options().setting(LoadBalancer.OPTION);
        if (call != null && call.value() != null) {
            new LoadBalancerValidator(settings, report).check(call);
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
        String host = call.get().host();
        if (!Names.isSubdomain(host) || host.matches("[0-9.]+")) {
            add(
                    ILLEGAL,
                    call,
                    "'" + host + "' is not a DNS name",
                    "first write the name that clients connect to, in lower case and without a port, such as \"db.example.com\"");
        }
        if (call.get().ranges().isEmpty()) {
            add(ILLEGAL, call, "no client address is admitted", "after the host name, " + EXAMPLE);
        }
        call.get().ranges().forEach(range -> range(call, range));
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
    }
}
