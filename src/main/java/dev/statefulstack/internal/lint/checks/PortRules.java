package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Port;
import org.jspecify.annotations.Nullable;

/** Rules for port numbers and names. */
public final class PortRules {
    public static final Rule RANGE = Rule.fatal(
            "port-out-of-range",
            "the API server rejects the port number",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go");

    static final Rule NAME = Rule.fatal(
            "port-name-illegal",
            "the API server rejects the port name",
            "apimachinery pkg/util/validation/validation.go IsValidPortName");

    /** The fix for {@link #NAME}. */
    static final String GRAMMAR =
            "use up to " + Names.PORT + " lower-case letters, digits and single dashes, with a letter";

    public static final Rule DUPLICATE = Rule.fatal(
            "port-duplicate",
            "two ports of one pod or Service cannot share a number or a name",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go; kubernetes/kubernetes pkg/api/pod/warnings.go");

    static final Rule NAME_MISSING = Rule.info(
            "service-port-name-missing",
            "a port without a name has no SRV record, and the API server rejects a Service with several ports if"
                    + " one has no name",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateServicePort; Kubernetes DNS specification");

    static final Rule NAME_TOO_LONG_FOR_SRV = Rule.info(
            "service-port-name-too-long-for-srv",
            "clients that follow RFC 6335 refuse to look up _<name>._tcp",
            "RFC 6335, 5.1; Kubernetes DNS specification");

    private PortRules() {}

    /** Checks an option's port number. */
    public static @Nullable Violation checkNumber(int number) {
        return checkNumber(number, Integer.toString(number), "port");
    }

    /** Checks a port number, which a manifest's field has in this form. */
    static @Nullable Violation checkNumber(int number, String written, String field) {
        if (Port.isLegal(number)) {
            return null;
        }
        String range = "a number from 1 to " + Port.HIGHEST;
        return written.isBlank()
                ? new Violation(RANGE, "the port has no number", "set " + field + " to " + range)
                : new Violation(RANGE, "the port is " + written, "use " + range);
    }

    /** Checks the name of a container's port. */
    public static @Nullable Violation checkName(String name) {
        return Names.isPortName(name)
                ? null
                : new Violation(NAME, "'" + name + "' is not a valid name for a port", GRAMMAR);
    }
}
