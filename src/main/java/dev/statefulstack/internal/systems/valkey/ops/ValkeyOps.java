package dev.statefulstack.internal.systems.valkey.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.Handover;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Promotion;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.plan.ValkeyCapacities;
import dev.statefulstack.internal.systems.valkey.plan.ValkeyInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer Valkey and Redis.
 *
 * <p>The servers report their roles, and the CLI reads the administrator's password from REDISCLI_AUTH.
 */
public record ValkeyOps(StackSpec spec) implements StackOps {
    private static final int PORT = 6379;

    @Override
    public HealthCheck health(Server server) {
        return ValkeyHealth.question(server);
    }

    // The line has no errno: each attempt fills the space that the previous one released.
    @Override
    public List<LogMessage> logMessages() {
        return List.of(
                LogMessage.volumeFull("Short write while writing to the AOF file")
                        .until("AOF write error looks solved"),
                ValkeyPromotion.WAITING);
    }

    /** A stack's server becomes ready only as the primary, or as a fully synced replica. */
    @Override
    public boolean isReplicated(Workload set) {
        return set.containers().stream()
                .anyMatch(container -> Nodes.contains(container, "/etc/valkey/ready.sh")
                        || Nodes.contains(container, "/etc/redis/ready.sh"));
    }

    // Clients of replicated servers ask the Sentinels.
    @Override
    public List<String> clientServices(Workload set, String group) {
        return isReplicated(set) ? List.of() : List.of(group);
    }

    // Sentinel promotes the survivor.
    @Override
    public Recovery recovery() {
        return loss -> List.of();
    }

    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // redis/redis and valkey-io/valkey src/rdb.c, src/rdb.h.
                new FatalMessage(
                        "Can't handle RDB format version",
                        "a newer server wrote the data, or Redis 7.4 or later did and this is Valkey 8. Roll back to"
                                + " the old image: this one cannot read the files"),
                // Tried with Redis 8.0.
                new FatalMessage(
                        "The RDB file contains (AUX )?module data I can't load",
                        "the data needs a module that is not loaded. Add a loadmodule line for it, with"
                                + " .config(\"loadmodule\", path) in a stack. The image of Redis 8 has its modules in "
                                + Valkey.MODULES),
                // redis/redis and valkey-io/valkey src/aof.c loadSingleAppendOnlyFile.
                new FatalMessage(
                                "Bad file format reading the append only file|Unexpected end of file reading the append only file",
                                "the append-only file (AOF) is corrupt. Copy /data to a safe place, start the pod with the command"
                                        + " sleep infinity, and run redis-check-aof --fix: it discards everything after the damage",
                                "redis-cli",
                                "role")
                        .destructive(
                                "Or, as {copy} has the data: delete {pod} and its PVC, and it does a full resync"));
    }

    @Override
    public boolean servesClients(Workload set) {
        return Valkey.servesClients(set);
    }

    @Override
    public ReplacementSteps replacementSteps() {
        return new ValkeyReplacementSteps();
    }

    @Override
    public UserComparison users() {
        return new ValkeyUserComparison();
    }

    @Override
    public Leader leader() {
        return Leader.PRIMARY;
    }

    @Override
    public RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        return RoleCheck.ofMember(
                ValkeyHealth.question(Server.of(set)),
                servesClients(set) ? ValkeyHealth::roles : answer -> List.of(Role.other("sentinel")));
    }

    @Override
    public List<UsageCheck> usage(Workload set) {
        return servesClients(set)
                ? List.of(ValkeyCapacities.connections(set, ValkeyInfo.MORE_CLIENTS), ValkeyCapacities.usage(set))
                : List.of(ValkeyCapacities.connections(set, ".helperResources(\"sentinel\", cpu, memory)"));
    }

    @Override
    public String lagUnit() {
        return "bytes";
    }

    /** SENTINEL FAILOVER alone can lose writes. before-stop.sh pauses them first, and relies on the server to stop. */
    @Override
    public Handover handover() {
        return Handover.ON_STOP;
    }

    @Override
    public @Nullable Promotion promotion(Workload set, String pod) {
        return ValkeyPromotion.in(set, pod);
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        return client(set, List.of());
    }

    /** Without -e, the CLI exits with 0 after an error reply. */
    private static ClientShell client(Workload set, List<String> user) {
        List<String> cli = Valkey.cli(Server.of(set));
        List<String> options = new ArrayList<>(cli.subList(1, cli.size()));
        options.addAll(user);
        ClientShell prompt = ClientShell.withOptions(cli.getFirst(), options);
        options.add("-e");
        ClientShell once = ClientShell.withOptions(cli.getFirst(), options, "info", "keyspace");
        return new ClientShell(prompt.interactive(), once.command(), once.example());
    }

    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        return LoginShell.inPod(client(set, List.of("--user", account.user()))).with("REDISCLI_AUTH", account.proof());
    }

    /** The CLI verifies the CA, but no host name. Libraries verify both. */
    @Override
    public String frameworkVariables() {
        return "(SPRING|QUARKUS).*_REDIS_.*";
    }

    /** A Sentinel would answer with an address inside the Kubernetes cluster. */
    @Override
    public Map<String, String> withoutDiscovery(Map<String, String> variables) {
        Map<String, String> direct = new LinkedHashMap<>(variables);
        String sentinels = direct.get("SPRING_DATA_REDIS_SENTINEL_NODES");
        if (sentinels != null) {
            direct.put("SPRING_DATA_REDIS_HOST", sentinels.replaceFirst(":.*", ""));
            direct.put("SPRING_DATA_REDIS_PORT", sentinels.replaceFirst(".*:", ""));
        }
        direct.keySet()
                .removeIf(
                        name -> name.matches(
                                ".*_SENTINEL_MASTER|SPRING_DATA_REDIS_SENTINEL_.*|QUARKUS_REDIS_(CLIENT_TYPE|MASTER_NAME|AUTO_FAILOVER)"));
        return direct;
    }

    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        Server server = Server.of(set);
        String ca = Valkey.tls(server).isEmpty() ? "" : BackupJobs.secretAt(set, Valkey.tls(server));
        String host = ca.isEmpty() ? "" : server.host(pod);
        List<Forwarding.SecretValue> password = Forwarding.passwordIn(server, "REDISCLI_AUTH", account);
        List<String> client = new ArrayList<>(List.of(Valkey.cli(server).getFirst(), "-p", Forwarding.PORT));
        client.addAll(ca.isEmpty() ? List.of() : List.of("--tls", "--cacert", Forwarding.CA));
        client.addAll(account == null ? List.of() : List.of("--user", account.user()));
        client.addAll(password.isEmpty() ? List.of() : List.of("--askpass"));
        String user = account == null ? "" : account.user() + "@";
        String url = (ca.isEmpty() ? "redis://" + user + Forwarding.LOOPBACK : "rediss://" + user + host) + ":"
                + Forwarding.PORT;
        return Forwarding.of(ca, password, new Forwarding.Endpoint(PORT, url, client, host));
    }

    @Override
    public @Nullable DenialCheck denials(Workload set) {
        return servesClients(set) ? ValkeyDenials.check(Valkey.cli(Server.of(set))) : null;
    }
}
