package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.Credential.Read;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;

/** The passwords and certificates of Patroni's members. In a stack, {@code member.py} watches their files. */
final class PatroniCredentials {
    private static final String PASSWORD = Patroni.FOLDER + PostgreSqlConfig.PASSWORD;
    private static final String SUPERUSER = PASSWORD + 0;
    private static final String REPLICATION = PASSWORD + 1;
    private static final String SET_BY_PRIMARY = "the primary sets it without a restart";

    /** {@code member.py} looks every two seconds, and Patroni reloads in its next cycle of five. */
    private static final int RELOAD_SECONDS = 15;

    private PatroniCredentials() {}

    static List<Credential> of(MapNode container) {
        List<String> owners = new ArrayList<>();
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath");
            if (path.startsWith(PASSWORD) && !path.equals(SUPERUSER) && !path.equals(REPLICATION)) {
                owners.add(path);
            }
        }
        return List.of(
                Credential.of("superuser password", Read.RELOAD)
                        .files(SUPERUSER)
                        .how(SET_BY_PRIMARY)
                        .reloadedWithin(RELOAD_SECONDS)
                        .generated(Format.PASSWORD)
                        .ofClients(),
                // If the reference changes, a restarted standby cannot stream: the primary still has the old password.
                Credential.of("replication password", Read.RELOAD)
                        .files(REPLICATION)
                        .how(SET_BY_PRIMARY)
                        .reloadedWithin(RELOAD_SECONDS)
                        .generated(Format.PASSWORD)
                        .shared(),
                Credential.of("password of a database owner", Read.RELOAD)
                        .files(owners)
                        .how(SET_BY_PRIMARY)
                        .reloadedWithin(RELOAD_SECONDS)
                        .generated(Format.PASSWORD)
                        .ofClients(),
                Credential.of("password of the pooler", Read.JOB)
                        .files(Pooler.PASSWORD)
                        .generated(Format.PASSWORD),
                Credential.of("certificate", Read.RELOAD)
                        .files(PostgreSqlConfig.TLS_FOLDER + "/tls.crt", PostgreSqlConfig.TLS_FOLDER + "/tls.key")
                        .generated(Format.CERTIFICATE)
                        .how("servers reload it without a restart")
                        .reloadedWithin(RELOAD_SECONDS),
                // Without member.py, Patroni creates these roles only at bootstrap.
                Credential.of("password of a Patroni role", Read.STORED_IN_SERVER)
                        .variables("PATRONI_(SUPERUSER|REPLICATION|REWIND)_PASSWORD")
                        .how("set it on the primary first, with \\password and the name of the role in psql"));
    }
}
