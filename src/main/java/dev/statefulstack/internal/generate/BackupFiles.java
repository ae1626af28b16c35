package dev.statefulstack.internal.generate;

import static dev.statefulstack.internal.model.backup.BackupMethod.setting;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.backup.AzureStore;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The scripts, tools and Secrets that the pods of a stack need for its backups and its restore.
 *
 * @param option the method that restores this system
 */
public record BackupFiles(BackupMethod method, Settings settings, String option) {
    /** Its program is linked statically, so it runs in any image. Source: restic/restic helpers/build-release-binaries/main.go. */
    private static final String RESTIC = "restic/restic:0.18.1";

    private static final String PUBLIC_CAS = BackupPaths.TOOLS + "cas";
    private static final String BUNDLE = "ca-certificates.crt";
    private static final String DUMP = BackupPaths.TOOLS + "dump";

    /** Hashed into the name of the backups' history. Every namespace has this ConfigMap. */
    public static final Env KUBERNETES_CA =
            new Env("KUBERNETES_CA", new Env.ConfigKey("kube-root-ca.crt", "ca.crt", true));

    /** Only its UID is read, which continues a history. The API server accepts no token for this audience. */
    public static final Storage.Files ACCOUNT = new Storage.Files(
            "account",
            SecurePaths.ROOT + "account",
            Storage.Files.Source.TOKEN,
            "statefulstack-backup-history",
            "token");

    /** In place, so that another schedule or another number of members restarts no pod. */
    public ConfigData scripts() {
        Map<String, String> files = new TreeMap<>(method.files());
        files.put(
                "backup.sh",
                Template.load("backup/backup.sh")
                        .fill(
                                "busybox",
                                BackupPaths.BUSYBOX,
                                "tmp",
                                BackupPaths.TMP,
                                "only-joins",
                                BackupPaths.ONLY_JOINS,
                                "gate-port",
                                Integer.toString(BootstrapGate.PORT.number()),
                                "restic",
                                BackupPaths.TOOLS + "restic",
                                "token",
                                ACCOUNT.mountPath() + "/" + ACCOUNT.key(),
                                "would-start-empty",
                                BackupPaths.WOULD_START_EMPTY,
                                "misconfigured",
                                BackupPaths.MISCONFIGURED));
        List<String> fixed = new ArrayList<>(List.of("catalog", "expiry", "progress"));
        stores().forEach(store -> fixed.add(store.kind()));
        if (method.needs().contains(BackupMethod.Need.SAMPLE)) {
            fixed.add("sample");
        }
        fixed.forEach(name ->
                files.put(name + ".sh", Template.load("backup/" + name + ".sh").fill()));
        files.put(
                "agent.sh",
                Template.load("backup/agent.sh").fill("port", Integer.toString(BackupPaths.AGENT_PORT.number())));
        files.merge(BackupPaths.SETTINGS, variables(), String::concat);
        return new ConfigData(configMap(), files).inPlace();
    }

    /** Returns the stack's own store and that of its source, as far as it has them. */
    public List<BackupStore> stores() {
        List<BackupStore> stores = new ArrayList<>();
        BackupSettings backup = settings.backup();
        RestoreSettings restore = settings.restore();
        if (backup != null) {
            stores.add(backup.store());
        }
        if (restore != null) {
            stores.add(restore.store());
        }
        return stores;
    }

    private String configMap() {
        return Task.name(settings.name(), BackupPaths.BACKUP);
    }

    private String variables() {
        BackupSettings backup = settings.backup();
        RestoreSettings restore = settings.restore();
        StringJoiner hosts = new StringJoiner(" ");
        for (Group group : method.members()) {
            group.identity().members(settings.dns()).forEach(member -> hosts.add(member.host()));
        }
        StringBuilder text = new StringBuilder()
                .append(setting("system", method.format()))
                .append(setting("restore_option", option))
                .append(setting("members", hosts.toString()))
                .append(setting("dump", method.dumpSize() == null ? "" : DUMP))
                .append(setting("has_source", restore == null ? "" : "yes"))
                .append(setting(
                        "agent_key_file",
                        BackupPaths.passphraseIn(backup == null ? BackupPaths.SOURCE : BackupPaths.STORE) + "/"
                                + BackupStore.PASSPHRASE));
        if (backup != null) {
            text.append(setting("keep", Integer.toString(backup.retention().count())))
                    .append(setting(
                            "keep_days", Integer.toString(backup.retention().days())))
                    .append(setting("is_differential", backup.isDifferential() ? "yes" : ""))
                    .append(setting(
                            "test_seconds", Integer.toString(backup.schedule().sampleSeconds())))
                    .append(setting("version", series()))
                    .append(setting("starts_empty", settings.startsEmpty() ? "yes" : ""))
                    .append(setting("store_digest", storeDigest(backup)))
                    .append(storeFunction(backup));
        }
        if (restore != null) {
            text.append(setting("wanted_time", Objects.requireNonNullElse(restore.time(), "")))
                    .append(setting("wanted_history", Objects.requireNonNullElse(restore.history(), "")))
                    .append(restore.ignoresChecksums() ? setting("ignores_checksums", "yes") : "")
                    .append(function(
                            "source", restore.store(), BackupPaths.SOURCE, restore.namespace(), restore.name()));
        }
        return text.toString();
    }

    /** Returns the variable that lets one Job create the catalog. It names the store, so a move gets a new Job. */
    public Env catalogCreator(BackupSettings backup) {
        return Env.of("CREATES_CATALOG", storeDigest(backup));
    }

    private String storeDigest(BackupSettings backup) {
        return Sha256.hex(storeFunction(backup), 6);
    }

    private String storeFunction(BackupSettings backup) {
        return function(
                "store", backup.store(), BackupPaths.STORE, settings.target().namespace(), settings.name());
    }

    /** A patch release keeps the format of the data. */
    private String series() {
        Version version = settings.imageVersion();
        return version == null ? "unknown" : version.major() + "." + version.minor();
    }

    private static String function(String name, BackupStore store, String directory, String namespace, String stack) {
        Env.SecretKey ca = store.options().ca();
        StringBuilder body = new StringBuilder(setting("kind", store.kind())
                + setting("endpoint", store.endpointUrl())
                + setting("root", store.root())
                + setting("bucket", store.bucket())
                + setting("path", store.path(namespace, stack))
                + setting("secret", store.options().secret())
                + setting("passphrase_file", file(store, store.passphrase(), directory))
                + setting("ca_file", ca == null ? PUBLIC_CAS + "/" + BUNDLE : file(store, ca, directory))
                + (store.hasKeys() ? "" : setting("key_file", ""))
                + (requestsAzureToken(store) ? setting("public_cas", PUBLIC_CAS + "/" + BUNDLE) : ""));
        store.keys().forEach(key -> body.append(setting(key.variable, file(store, store.inSecret(key), directory))));
        store.variables().forEach((variable, value) -> body.append(setting(variable, value)));
        return name + "_settings() {\n" + body.toString().indent(2) + "}\n";
    }

    private static boolean needsPublicCas(BackupStore store) {
        return store.options().ca() == null || requestsAzureToken(store);
    }

    /** Microsoft Entra ID has a public certificate, whichever CA the store has. */
    private static boolean requestsAzureToken(BackupStore store) {
        return store instanceof AzureStore && !store.hasKeys();
    }

    private static String nameOf(BackupStore store, Env.SecretKey key) {
        return key.equals(store.options().ca()) ? "ca" : key.key();
    }

    private static String file(BackupStore store, Env.SecretKey key, String directory) {
        return directory + "/" + nameOf(store, key) + "/" + key.key();
    }

    /** Returns the volumes of a pod that uses the stack's own store, its source, or both. */
    public Storage volumes(@Nullable BackupSettings backup, @Nullable RestoreSettings restore) {
        return volumes(backup, restore, Storage.Files.Source.WATCHED_SECRET);
    }

    /** Returns the volumes of a member whose server does not use the store, and so must not have its keys. */
    public Storage volumesOfCheck(BackupSettings backup) {
        return volumes(backup, null, Storage.Files.Source.INIT_SECRET);
    }

    private Storage volumes(
            @Nullable BackupSettings backup, @Nullable RestoreSettings restore, Storage.Files.Source keys) {
        List<Storage.Files> files = new ArrayList<>();
        files.add(new Storage.Files(
                BackupPaths.SCRIPTS_VOLUME, BackupPaths.SCRIPTS, Storage.Files.Source.CONFIG_MAP, configMap()));
        boolean usesPublicCas = false;
        if (backup != null) {
            files.addAll(secrets(backup.store(), BackupPaths.VOLUME, BackupPaths.STORE, keys));
            usesPublicCas = needsPublicCas(backup.store());
        }
        if (restore != null) {
            files.addAll(secrets(restore.store(), BackupPaths.RESTORE + "-", BackupPaths.SOURCE, keys));
            usesPublicCas |= needsPublicCas(restore.store());
        }
        List<Storage.Copy> copies = new ArrayList<>();
        copies.add(Storage.Copy.ofShell(BackupPaths.VOLUME + "shell", BackupPaths.TOOLS + "shell"));
        copies.add(new Storage.Copy(
                BackupPaths.VOLUME + "restic", BackupPaths.TOOLS + "restic", "64Mi", RESTIC, "/usr/bin/restic"));
        if (usesPublicCas) {
            copies.add(new Storage.Copy(
                    BackupPaths.VOLUME + "cas", PUBLIC_CAS, "1Mi", RESTIC, "/etc/ssl/certs/" + BUNDLE));
        }
        return new Storage(
                List.of(),
                List.of(new Storage.Scratch(BackupPaths.VOLUME + "tmp", BackupPaths.TMP, "256Mi", false)),
                files,
                copies);
    }

    /** The volume in which the backup Job keeps a dump until it is uploaded. */
    public Storage dump() {
        String size = method.dumpSize();
        return new Storage(
                List.of(), size == null ? List.of() : List.of(new Storage.Scratch("dump", DUMP, size, false)));
    }

    /** The kubelet updates these mounts, so new keys need no restart. */
    private static List<Storage.Files> secrets(
            BackupStore store, String prefix, String directory, Storage.Files.Source source) {
        List<Storage.Files> files = new ArrayList<>();
        for (Env.SecretKey key : store.secretKeys()) {
            String name = nameOf(store, key);
            files.add(new Storage.Files(prefix + name, directory + "/" + name, source, key.secret(), key.key()));
        }
        return files;
    }
}
