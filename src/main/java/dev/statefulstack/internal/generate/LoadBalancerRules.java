package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Rule;

/** The rule for the annotations of any stack's load balancers. */
public final class LoadBalancerRules {
    public static final Rule UNFIT = Rule.warning(
            "external-annotation-unfit",
            "the load balancer must pass TCP through unchanged, with the client's address",
            "kubernetes-sigs/aws-load-balancer-controller docs/guide/service/annotations.md");

    public static final String AWS = "service.beta.kubernetes.io/aws-load-balancer-";

    /** No server expects the header that this annotation adds. */
    public static final String PROXY_PROTOCOL = AWS + "proxy-protocol";

    private LoadBalancerRules() {}
}
