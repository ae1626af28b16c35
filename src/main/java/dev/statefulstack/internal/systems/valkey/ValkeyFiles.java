package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.MembersFile;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The scripts and configuration files. Above two servers, none of them depends on the number of servers. */
public final class ValkeyFiles {
    public enum Role {
        SERVER,
        SENTINEL
    }

    /** The number of Sentinels. sentinel.sh sets their quorum. */
    public static final int SENTINELS = 3;

    /** The port of the bootstrap gate, on which an empty server answers its peers. */
    public static final int GATE_PORT = 24680;

    /** The CA certificate in the TLS directory. */
    public static final String CA_FILE = "/ca.crt";

    /** The script that passes the users to the server. */
    static final String USERS = "users.sh";

    /** The script that makes Redis and older versions of Valkey serve a renewed certificate. */
    static final String RELOAD = "reload.sh";

    /** The script that tells a hung server from one that is only busy or full. */
    public static final String RESPONDS = "responds.sh";

    /** The seconds between two checks of a secure stack for a renewed certificate. */
    static final int RELOAD_SECONDS = 15;

    /** The directory of the scripts and the configuration. */
    final String folder;

    /** The prefix of the image's binaries: {@code valkey} or {@code redis}. */
    public final String program;

    /** See {@link ValkeyDurability}. */
    public final boolean isDurable;

    private final String system;
    private final Settings settings;
    private final ValkeySecurityMode mode;
    private final boolean hasDisk;

    /** Source: release notes of Valkey 9.1.0. */
    private final boolean readsNewCertificates;

    private final boolean hasPrimaryCommands;

    /** @param system what the stack's objects are named after */
    public ValkeyFiles(String system, Settings settings) {
        this.system = system;
        this.folder = "/etc/" + system + "/";
        this.settings = settings;
        this.mode = ValkeySecurityMode.of(settings.security());
        this.hasDisk = settings.options().find(ValkeyOptions.WITHOUT_DISK) == null;
        this.isDurable = ValkeyDurability.isDurable(settings.options());
        ImageReference image = settings.imageReference();
        this.program = image != null && image.lastSegment().equals("redis") ? "redis" : "valkey";
        Version version = image == null ? null : image.version();
        this.readsNewCertificates =
                program.equals("valkey") && version != null && version.isAtLeast(Version.of(9, 1, 0));
        this.hasPrimaryCommands = program.equals("valkey") && version != null && version.isAtLeast(Version.of(8, 0, 0));
    }

    /** The directory of the certificate. */
    static String tls(String system) {
        return "/etc/" + system + "/tls";
    }

    /** Returns whether a container has a stack's file of this name. */
    public static boolean isMounted(MapNode container, String file) {
        return Nodes.contains(container, "/etc/valkey/" + file) || Nodes.contains(container, "/etc/redis/" + file);
    }

    public String tls() {
        return tls(system);
    }

    /** Where proxies and exporters find the CA certificate. */
    public String clientsCa() {
        return (mode.hasMonitoringUser() ? SecurePaths.CA : tls()) + CA_FILE;
    }

    /** The path of a file of the stack. */
    public String path(String file) {
        return folder + file;
    }

    /** The path of the configuration file. */
    public String settingsFile() {
        return path(system + ".conf");
    }

    private String host(String set, int ordinal) {
        Dns dns = settings.dns();
        return dns.member(set + "-" + ordinal, Identity.headless(set));
    }

    /** The CLI's options, with a leading space. */
    public String cliOptions() {
        return mode.hasTls() ? " --tls --cacert " + tls() + CA_FILE : "";
    }

    public String library() {
        StringBuilder sentinels = new StringBuilder(host(settings.name() + "-sentinel", 0));
        for (int i = 1; i < SENTINELS; i++) {
            sentinels.append(' ').append(host(settings.name() + "-sentinel", i));
        }
        return Template.load("valkey/lib.sh")
                .fill(
                        "program",
                        program,
                        "tls",
                        cliOptions(),
                        "sentinels",
                        sentinels.toString(),
                        "members",
                        MembersFile.FILE,
                        "gate-port",
                        Integer.toString(GATE_PORT),
                        "name",
                        settings.name());
    }

    public String start() {
        return Template.load("valkey/start.sh")
                .fill(
                        "folder",
                        folder,
                        "system",
                        system,
                        "program",
                        program,
                        "users",
                        users(),
                        "only-joins",
                        BackupPaths.ONLY_JOINS,
                        "all-empty",
                        BootstrapGate.ALL_EMPTY);
    }

    /** The line of a here-document that has the directives of users.sh. */
    private String users() {
        return ValkeyUsers.exist(settings.security()) ? "$ACL_USERS\n" : "";
    }

    public ValkeyUsers users(Role role) {
        return role == Role.SERVER
                ? ValkeyUsers.ofServers(settings.security())
                : ValkeyUsers.ofSentinels(settings.security(), hasPrimaryCommands);
    }

    /** Sets the pod's command, behind the scripts that its users and its certificate need. */
    public CustomStack withCommand(CustomStack pod, Role role, String... command) {
        List<String> words = new ArrayList<>();
        CustomStack complete = pod;
        if (ValkeyUsers.exist(settings.security())) {
            ValkeyUsers users = users(role);
            complete = complete.file(path("logins"), users.logins())
                    .file(
                            path("check-logins.sh"),
                            Template.load("security/check-logins.sh")
                                    .fill("secrets", SecurePaths.LOGINS, "logins", path("logins")))
                    .file(path("users"), users.rules())
                    .file(
                            path(USERS),
                            Template.load("valkey/" + USERS)
                                    .fill(
                                            "logins",
                                            SecurePaths.LOGINS,
                                            "users",
                                            path("users"),
                                            "spare",
                                            ValkeyUsers.sparePassword(settings.security())));
            words.addAll(List.of("sh", path("check-logins.sh"), "sh", path(USERS)));
        }
        if (reloadsByScript()) {
            complete = complete.file(
                    path(RELOAD),
                    Template.load("valkey/" + RELOAD)
                            .fill("program", program, "tls", tls(), "seconds", Integer.toString(RELOAD_SECONDS)));
            words.addAll(List.of("sh", path(RELOAD), role == Role.SERVER ? "server" : "sentinel"));
        }
        words.addAll(List.of(command));
        return complete.command(words.toArray(String[]::new));
    }

    /** Returns whether {@link #RELOAD} runs. */
    public boolean reloadsByScript() {
        return mode.rotatesLive() && !readsNewCertificates;
    }

    /** Returns what the scripts need from the stack's options. */
    public String variables(Role role) {
        ValkeySizing sizing = new ValkeySizing(settings);
        String durability = BackupMethod.setting("is_durable", isDurable);
        if (role != Role.SERVER) {
            return durability + BackupMethod.setting("maxclients", sizing.sentinelClients());
        }
        String priority = "100";
        for (KeyValue line : settings.options().values(ValkeyOptions.CONFIG)) {
            priority = line.key().matches("(?i)(replica|slave)-priority") ? line.value() : priority;
        }
        return durability
                + BackupMethod.setting("has_disk", hasDisk)
                + BackupMethod.setting("replica_priority", priority.replaceAll("[\"'\\s]", ""));
    }

    public String gate() {
        return Template.load("valkey/gate.sh")
                .fill(
                        "folder",
                        folder,
                        "program",
                        program,
                        "listening",
                        mode.hasTls() ? listening(GATE_PORT) : "port " + GATE_PORT);
    }

    /** Self-contained, because a single server uses it too. */
    public String aof() {
        return Template.load("valkey/aof.sh").fill("program", program, "tls", cliOptions());
    }

    public String responds() {
        return Template.load("valkey/" + RESPONDS).fill("cli", program + "-cli" + cliOptions());
    }

    /** A script whose only parameter is the directory of the other scripts. */
    public String script(String name) {
        return Template.load("valkey/" + name).fill("folder", folder);
    }

    /** A server also serves in a later resync, and at maxclients: Sentinels and proxies route the clients, not readiness. */
    public CatchUp catchUp() {
        return new CatchUp("sh " + path(RESPONDS) + " 6379", "sh " + path("ready.sh"));
    }

    /** A script that also needs the name under which the Sentinels know the primary. */
    public String failoverScript(String name) {
        return Template.load("valkey/" + name).fill("folder", folder, "name", settings.name());
    }

    public String sentinel() {
        return Template.load("valkey/sentinel.sh")
                .fill(
                        "folder",
                        folder,
                        "program",
                        program,
                        "name",
                        settings.name(),
                        "users",
                        users(),
                        "first",
                        host(settings.name(), 0),
                        "tls",
                        mode.hasTls() ? listening(26379) + "\n" : "port 26379\n");
    }

    private String listening(int port) {
        return String.join(
                "\n",
                "port 0",
                "tls-port " + port,
                "tls-cert-file " + tls() + "/tls.crt",
                "tls-key-file " + tls() + "/tls.key",
                "tls-ca-cert-file " + tls() + CA_FILE,
                "tls-auth-clients no",
                "tls-replication yes"
                        + (readsNewCertificates
                                ? "\ntls-auto-reload-interval " + (mode.rotatesLive() ? RELOAD_SECONDS : 3600)
                                : ""));
    }

    /** Whether the primary rejects writes without a replica in sync. */
    public boolean requiresReplica() {
        return hasDisk && settings.replicas() > 2;
    }

    public String configuration() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("dir", "/data");
        lines.put("protected-mode", "no");
        // RDB snapshots would only duplicate the AOF. Each write is in the AOF before it is acknowledged.
        lines.put("save", "\"\"");
        lines.put("appendonly", hasDisk ? "yes" : "no");
        if (isDurable) {
            // Upstream's default syncs a second later.
            lines.put("appendfsync", "always");
        }
        lines.putAll(new ValkeySizing(settings).directives());
        if (!hasDisk) {
            lines.put("maxmemory-policy", "allkeys-lru");
        }
        // Without it, a server that is writing its initial AOF ignores SIGTERM.
        lines.put("shutdown-on-sigterm", "force");
        if (settings.replicas() > 1) {
            lines.put("repl-diskless-sync-delay", "0");
        }
        if (requiresReplica()) {
            // A primary that is partitioned from all replicas rejects writes after five seconds, because a failover
            // would lose them.
            lines.put("min-replicas-to-write", "1");
            lines.put("min-replicas-max-lag", "5");
        }
        for (KeyValue line : settings.options().values(ValkeyOptions.CONFIG)) {
            // Repeatable directives are told apart by their values.
            String key = line.key().matches(ValkeyOptions.REPEATED) ? line.key() + " " + line.value() : line.key();
            lines.put(key, key.equals(line.key()) ? line.value() : "");
        }
        StringBuilder text = new StringBuilder(mode.hasTls() ? listening(6379) : "port 6379").append('\n');
        lines.forEach((key, value) -> text.append(key)
                .append(value.isEmpty() ? "" : " ")
                .append(value)
                .append('\n'));
        return text.toString();
    }
}
