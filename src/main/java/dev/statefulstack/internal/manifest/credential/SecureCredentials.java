package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.Credential.Read;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The credentials that stacks of all systems mount at the {@link SecurePaths}. */
final class SecureCredentials {
    private SecureCredentials() {}

    /** @param read when the container reads its files */
    static List<Credential> in(MapNode container, Read read) {
        List<Credential> all = new ArrayList<>();
        List<MapNode> mounts = Nodes.maps(container, "volumeMounts");
        boolean usersHaveCertificates =
                mounts.stream().anyMatch(mount -> Nodes.text(mount, "mountPath").equals(SecurePaths.ADMIN_CERTIFICATE));
        List<String> taken =
                List.of(Nodes.text(Nodes.named(Nodes.maps(container, "env"), SecurePaths.TAKEN_USERS), "value")
                        .split(" ", -1));
        for (MapNode mount : mounts) {
            String path = Nodes.text(mount, "mountPath");
            if (path.equals(SecurePaths.MEMBERS)) {
                all.add(Credential.of("members' certificate", read)
                        .files(path + "/" + SecretNeed.CERTIFICATE, path + "/" + SecretNeed.PRIVATE_KEY)
                        .signedByMembersCa());
                all.add(Credential.of("members' CA", read)
                        .files(path + "/" + SecretNeed.CA)
                        .membersCa());
            } else if (path.equals(SecurePaths.ADMIN_PASSWORD) && read == Read.JOB) {
                all.add(password("administrator's password", path, read));
            } else if (path.equals(SecurePaths.MONITORING)) {
                Credential exporter = password("password of the exporter", path + "/" + SecurePaths.PASSWORD, read);
                // A Job sets one password. A server that mounts the Secret reads both.
                all.add(read == Read.JOB ? exporter : exporter.acceptingSpare());
            } else if (path.equals(SecurePaths.LOGINS_TRUST)) {
                all.add(certificate(SecurePaths.NOBODY, path, read));
            } else if (path.startsWith(SecurePaths.LOGIN_CERTIFICATES + "/")) {
                all.add(certificate(path.substring(SecurePaths.LOGIN_CERTIFICATES.length() + 1), path, read)
                        .ofClients());
            } else if (path.equals(SecurePaths.ADMIN_CERTIFICATE)) {
                all.add(certificate("admin", path, read));
            } else if (path.startsWith(SecurePaths.LOGINS + "/") && usersHaveCertificates) {
                all.add(certificate(path.substring(SecurePaths.LOGINS.length() + 1), path, read)
                        .ofClients());
            } else if (path.startsWith(SecurePaths.LOGINS + "/")) {
                String login = path.substring(SecurePaths.LOGINS.length() + 1);
                all.add(Credential.of("user name of " + login, read)
                        .files(path + "/" + SecurePaths.USERNAME)
                        .initially(taken.contains(login) ? login + ".2" : login));
                all.add(password("password of " + login, path + "/" + SecurePaths.PASSWORD, read)
                        .ofClients()
                        .acceptingSpare());
            }
        }
        return all;
    }

    private static Credential certificate(String user, String directory, Read read) {
        return Credential.of("certificate of " + user, read)
                .files(Stream.of(SecretNeed.CERTIFICATE, SecretNeed.PRIVATE_KEY, SecretNeed.CA, SecretNeed.COMBINED)
                        .map(key -> directory + "/" + key)
                        .toList())
                .authenticating(user);
    }

    private static Credential password(String name, String file, Read read) {
        return Credential.of(name, read).files(file).generated(Format.PASSWORD);
    }
}
