package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Port;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;

/** Backs up etcd with {@code templates/etcd/backup.sh}. */
public final class EtcdBackup {
    private EtcdBackup() {}

    /**
     * Returns how etcd's snapshots are taken and restored.
     *
     * @param quota in bytes; the database can exceed it a little before etcd rejects writes
     */
    public static BackupMethod method(Settings settings, Group members, long quota) {
        Security security = settings.security();
        EtcdSecurityMode mode = EtcdSecurityMode.of(security);
        boolean hasTls = mode.hasClientTls();
        String script = Template.load("etcd/backup.sh")
                .fill(
                        "scheme",
                        mode.preferredScheme(),
                        "peer-scheme",
                        mode.activePeerPort().scheme,
                        "peer-port",
                        Integer.toString(Port.withRole(members.ports(), Port.Role.PEER)
                                .getFirst()
                                .number()));
        AdminClient client = BackupMethod.clientOf(
                members,
                hasTls ? EtcdSecurity.etcdctlVariables(security, SecurePaths.CA + "/ca.crt") : List.of(),
                new Storage(List.of(), List.of(), hasTls ? List.of(security.caFiles()) : List.of()),
                Port.tcpClientPorts(members.ports()));
        return new BackupMethod(
                "etcd",
                client,
                Collections.singletonMap(BackupMethod.SCRIPT, script),
                List.of(members),
                null,
                (quota >> 20) + 256 + "Mi",
                EnumSet.of(
                        BackupMethod.Need.RESTORE_BEFORE_START,
                        BackupMethod.Need.RESTORE_JOB,
                        BackupMethod.Need.TEST_SERVER,
                        BackupMethod.Need.TEST_VOLUME));
    }
}
