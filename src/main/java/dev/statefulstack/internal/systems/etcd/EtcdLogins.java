package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The Job that enables etcd's authentication and maintains the logins. */
public final class EtcdLogins {
    /** etcd's image has no shell. */
    private static final Storage.Copy SHELL = Storage.Copy.ofShell("shell", "/opt/statefulstack/shell");

    private static final String BUSYBOX = SHELL.mountPath() + "/busybox";
    private static final String PROGRAM = "reconcile.sh";

    private EtcdLogins() {}

    /** Returns the prefix of the keys that a login owns. The final slash keeps {@code orders} and {@code orders-api} apart. */
    public static String keyPrefix(String login) {
        return "/" + login + "/";
    }

    public static DesiredState desiredState(Settings settings, StackModel model) {
        StringBuilder permissions = new StringBuilder();
        for (Login login : settings.security().logins()) {
            permissions.append(line(login)).append('\n');
        }
        Map<String, String> files = new TreeMap<>();
        files.put("permissions", permissions.toString());
        EtcdSecurityMode mode = EtcdSecurityMode.of(settings.security());
        if (mode.hasBothPeerPorts()) {
            EtcdSecurityMode.PeerPort peer = mode.activePeerPort();
            files.put("phase", peer.scheme + " " + peer.number + "\n");
        }
        files.put(
                PROGRAM,
                Template.load("etcd/" + PROGRAM)
                        .fill("busybox", BUSYBOX, "state", SecurePaths.DESIRED_STATE, "secrets", SecurePaths.LOGINS));
        return new DesiredState(client(settings, model), files, List.of(BUSYBOX, "sh", DesiredState.path(PROGRAM)));
    }

    /** A role has one permission for each prefix: {@code mailer readwrite:/mailer/ read:/orders/}. */
    private static String line(Login login) {
        Map<String, Boolean> writes = new TreeMap<>();
        writes.put(login.name(), true);
        for (Grant grant : login.grants()) {
            writes.merge(grant.name(), grant.writes(), Boolean::logicalOr);
        }
        StringBuilder line = new StringBuilder(login.name());
        writes.forEach((name, isWrite) ->
                line.append(isWrite ? " readwrite:" : " read:").append(keyPrefix(name)));
        return line.toString();
    }

    /** The first member answers before the client Service has endpoints, and the Service while that member is down. */
    private static AdminClient client(Settings settings, StackModel model) {
        Group members = model.groups().getFirst();
        Port port = Port.tcpClientPorts(members.ports()).getFirst();
        String first = members.identity().members(settings.dns()).getFirst().host();
        String service = settings.dns().service(settings.name());
        List<Env> env = new ArrayList<>(EtcdSecurity.etcdctlVariables(settings.security(), SecurePaths.CA + "/ca.crt"));
        env.add(Env.of(
                "ETCDCTL_ENDPOINTS",
                "https://" + first + ":" + port.number() + ",https://" + service + ":" + port.number()));
        Container container = new Container(
                DesiredState.JOB,
                settings.image(),
                Container.Command.OF_IMAGE,
                env,
                new Resources("50m", null, "128Mi"),
                members.container().security());
        Storage storage =
                new Storage(List.of(), List.of(), List.of(settings.security().caFiles()), List.of(SHELL));
        return new AdminClient(container, storage, List.of(port), List.of(BUSYBOX, "sh"));
    }
}
