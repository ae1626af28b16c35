package dev.statefulstack.internal.systems.valkey;

import static dev.statefulstack.internal.generate.ConfigContract.Capacity.MEMORY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;
import static dev.statefulstack.internal.generate.ConfigContract.above;
import static dev.statefulstack.internal.generate.ConfigContract.otherThan;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;

/** What a Valkey or Redis stack needs from the values of {@code config}. */
public final class ValkeyContract {
    private ValkeyContract() {}

    public static ConfigContract of(Settings settings, ValkeyFiles files) {
        ConfigContract contract = new ConfigContract("[kmg]");
        contract.breaks("daemonize", "yes", "the container exits when the server detaches");
        contract.impairs(
                "user",
                startingWith(ValkeyOptions.ADMINISTRATOR),
                "it replaces the password and the permissions with which probes, replicas and Sentinels connect");
        contract.impairs(
                "logfile",
                otherThan("|/dev/std(out|err)"),
                "doctor reads the container's log, and nothing rotates a file");
        contract.impairs(
                "min-(replicas|slaves)-to-write",
                above(settings.replicas() - 1L),
                "the stack has fewer replicas, so the primary rejects all writes");
        boolean hasTls = ValkeySecurityMode.of(settings.security()).hasTls();
        if (hasTls) {
            contract.breaks("tls-auth-clients", "yes", "the probes have no client certificate");
        }
        if (settings.replicas() > 1) {
            contract.breaks(
                    "tls-replication",
                    hasTls ? "no" : "yes",
                    "the replicas would not use the protocol of the primary's port");
            failover(contract, settings, files);
        }
        commands(contract, settings, files);
        if (files.isDurable) {
            String unsynced = "a power loss can lose acknowledged writes, although the stack has no .mayLoseWrites()";
            contract.impairs("appendfsync", "everysec|no", unsynced);
            contract.impairs("no-appendfsync-on-rewrite", "yes", unsynced);
        }

        contract.limits(MEMORY, 50, "the backlog leaves little memory for data", Size.inBytes("repl-backlog-size"));
        if (settings.options().find(ValkeyOptions.WITHOUT_DISK) == null) {
            contract.impairs(
                    "auto-aof-rewrite-percentage",
                    "0",
                    "nothing else rewrites the append-only file, so it fills the volume");
            contract.limits(
                    VOLUME,
                    50,
                    "a rewrite needs room for the old and the new files",
                    Size.inBytes("maxmemory|auto-aof-rewrite-min-size"));
        }
        contract.impairs(ValkeySizing.MAXMEMORY, "0", "a full server is OOM-killed instead of rejecting writes");
        return contract;
    }

    private static void failover(ConfigContract contract, Settings settings, ValkeyFiles files) {
        contract.impairs("(replica|slave)-priority", "0", "Sentinel promotes no replica, so there is no failover");
        contract.impairs("replica-announced", "no", "a stopping primary finds no replica to hand over to");
        contract.impairs(
                "slave-announce-port",
                otherThan("0|6379"),
                "Sentinel cannot reach the replicas, so there is no failover");
        contract.impairs(
                "(master|primary)user",
                otherThan("|default"),
                "the replicas have only the password of the user default");
        contract.impairs(
                "min-(replicas|slaves)-to-write",
                above(settings.replicas() - 2L),
                "writes stop whenever one server restarts");
        String looksEmpty = "the start script does not find these files, and treats the volume as empty";
        contract.impairs("append(dir|file)name", "\\..*", looksEmpty);
        if ("no"
                .equalsIgnoreCase(
                        settings.options().sorted(ValkeyOptions.CONFIG).get("appendonly"))) {
            contract.impairs("dbfilename", otherThan("[^.].*\\.rdb"), looksEmpty);
        }
        if (files.requiresReplica() && settings.options().find(ValkeyOptions.PROXY) != null) {
            contract.breaks(
                    "min-(replicas|slaves)-(to-write|max-lag)",
                    "0",
                    "the proxy finds the primary by its replicas in sync, which the server then does not report");
        }
    }

    private static void commands(ConfigContract contract, Settings settings, ValkeyFiles files) {
        String rename = "rename-command";
        contract.breaks(
                rename,
                startingWith(settings.replicas() == 1 ? "auth|ping" : "auth|info"),
                "the probes send this command");
        contract.impairs(
                rename, startingWith("info"), "the health checks of apply, status and doctor send this command");
        if (settings.replicas() > 1) {
            contract.impairs(rename, startingWith("ping|psync|replconf|select"), "replication uses this command");
            contract.impairs(
                    rename,
                    startingWith("config|client|multi|exec|slaveof|replicaof|publish|subscribe"),
                    "failover depends on this command, which Sentinel or the stack's scripts send");
        }
        if (settings.options().find(ValkeyOptions.WITHOUT_DISK) == null) {
            contract.impairs(
                    rename,
                    startingWith("select|multi|exec"),
                    "the server needs this command to load its append-only file");
            contract.impairs(
                    rename,
                    startingWith("bgrewriteaof"),
                    "this command repairs the append-only file after a full volume");
            if (settings.backup() != null) {
                contract.impairs(rename, startingWith("sync|replconf"), "backups send this command");
            }
        }
        if (files.reloadsByScript()) {
            contract.impairs(rename, startingWith("config"), "this command loads a renewed certificate");
        }
    }

    /** Matches a directive by its first argument. */
    private static String startingWith(String words) {
        return "[\"']?(" + words + ")[\"']?(\\s.*)?";
    }
}
