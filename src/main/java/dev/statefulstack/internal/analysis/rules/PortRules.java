package dev.statefulstack.internal.analysis.rules;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.text.values.Names;

/** Rules for port numbers and names. */
@Internal
public final class PortRules {
    public static final Rule RANGE = Rule.fatal(
            "port-out-of-range",
            "the API server rejects the port number",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go");

    public static final Rule NAME = Rule.fatal(
            "port-name-illegal",
            "the API server rejects the port name",
            "apimachinery pkg/util/validation/validation.go IsValidPortName");

    /** The fix for {@link #NAME}. */
    public static final String GRAMMAR =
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
}
