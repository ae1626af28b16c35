package dev.statefulstack.internal.systems.connect.ops;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.systems.connect.ConnectModeler;
import dev.statefulstack.internal.systems.connect.ConnectSecurityMode;
import dev.statefulstack.internal.systems.spec.StackSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer Kafka Connect.
 *
 * <p>The client is the function {@code connect-api}, which calls the REST API as a worker.
 */
public record ConnectOps(StackSpec spec) implements StackOps {
    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return isMember(set) ? List.of(ConnectHealth.WORKER, ConnectHealth.CONNECTORS) : List.of();
    }

    @Override
    public List<String> clientServices(Workload set, String group) {
        return List.of();
    }

    @Override
    public boolean storesData() {
        return false;
    }

    @Override
    public Leader leader() {
        return Leader.NONE;
    }

    @Override
    public RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        return RoleCheck.ofMember(ConnectHealth.CONNECTORS, answer -> ConnectHealth.role(answer, pod));
    }

    @Override
    public HealthCheck failedWork() {
        return ConnectHealth.DECLARED;
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        return ClientShell.bash(
                "connect-api() { bash " + ConnectModeler.API + " \"$@\"; }; export -f connect-api",
                "connect-api",
                "GET",
                "/connectors");
    }

    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        throw new UnusableInputException("Kafka Connect has no logins\n  fix: run the command without one");
    }

    @Override
    public List<Document> local(List<Document> stack, LocalHost host) {
        return LocalCaptures.in(stack);
    }

    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        return Nodes.contains(set.mainContainer(), SecurePaths.MEMBERS)
                ? Forwarding.refused("the REST API accepts only the workers' certificate")
                : Forwarding.of(
                        "",
                        List.of(),
                        new Forwarding.Endpoint(
                                ConnectSecurityMode.HTTP,
                                "http://" + Forwarding.LOOPBACK + ":" + Forwarding.PORT + "/connectors",
                                List.of("curl", Forwarding.Endpoint.URL),
                                ""));
    }
}
