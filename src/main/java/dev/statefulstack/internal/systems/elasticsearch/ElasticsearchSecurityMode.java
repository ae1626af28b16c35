package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.model.Security;
import java.util.List;

/**
 * What Elasticsearch's ports accept in each state of {@code secure}. TLS and authentication are on for both ports, or off for both.
 *
 * @param transportTrust the directories whose CAs the transport port trusts; empty if security is off
 * @param transportCertificate the directory of the certificate that a node presents to other nodes
 * @param managesUsers whether the stack generates the password of {@code elastic}, and gives the exporter a read-only user
 */
public record ElasticsearchSecurityMode(
        List<String> transportTrust, String transportCertificate, boolean managesUsers) {
    private static final String HTTP = ElasticsearchDistribution.CERTIFICATES;
    private static final String MEMBERS = ElasticsearchDistribution.MEMBERS_CERTIFICATES;

    private static final ElasticsearchSecurityMode OFF =
            new ElasticsearchSecurityMode(List.of(), "", /* managesUsers= */ false);
    private static final ElasticsearchSecurityMode SECURE =
            new ElasticsearchSecurityMode(List.of(MEMBERS), MEMBERS, /* managesUsers= */ true);

    public static ElasticsearchSecurityMode of(Security security) {
        if (security.givenTls() == null) {
            // A port cannot accept both TLS and plaintext, so everything changes in one step.
            return switch (security.state()) {
                case NONE, PREPARE -> OFF;
                case SWITCH, SECURE -> SECURE;
            };
        }
        return switch (security.state()) {
            case NONE -> new ElasticsearchSecurityMode(List.of(HTTP), HTTP, /* managesUsers= */ false);
            case PREPARE -> new ElasticsearchSecurityMode(List.of(HTTP, MEMBERS), HTTP, /* managesUsers= */ true);
            case SWITCH -> new ElasticsearchSecurityMode(List.of(HTTP, MEMBERS), MEMBERS, /* managesUsers= */ true);
            case SECURE -> SECURE;
        };
    }

    /** Returns whether both ports have TLS, and clients must authenticate. */
    public boolean isEnabled() {
        return !transportTrust.isEmpty();
    }

    public boolean hasMembersCertificate() {
        return transportTrust.contains(MEMBERS);
    }
}
