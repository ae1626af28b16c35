package dev.statefulstack.internal.model.backup;

import dev.statefulstack.internal.model.Certificate;
import java.util.List;
import java.util.Set;

/**
 * What a system requires of its certificates. The shared code derives the Secrets' descriptions and cert-manager's objects from it.
 *
 * @param names the subject alternative names of the certificate that clients see
 * @param needs its other requirements
 * @param hasMembersCertificate whether the members of a secure stack mount {@code Security.membersFiles}
 */
public record Encryption(List<String> names, Set<Certificate.Need> needs, boolean hasMembersCertificate) {
    public Encryption {
        names = List.copyOf(names);
    }
}
