package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.AzureStore;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.GcsStore;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Backs up Elasticsearch with {@code templates/elasticsearch/backup.sh}. The nodes reach the store themselves, with a {@link SnapshotClient}. */
public final class ElasticsearchBackup {
    private static final String TRUST_STORE = ElasticsearchDistribution.CONFIG + "/backup-cacerts";

    /** The hidden index into which the restore test restores. It holds nothing that could be lost. */
    public static final String SCRATCH_INDEX = "statefulstack-restore-test";

    /** A node may read only below its configuration directory, where AKS does not mount the token. */
    private static final Storage.Files AZURE_TOKEN = new Storage.Files(
            "azure-token",
            ElasticsearchDistribution.CONFIG + "/azure/tokens",
            Storage.Files.Source.TOKEN,
            "api://AzureADTokenExchange",
            "azure-identity-token");

    /** Source: elastic/elasticsearch pull request 111344. */
    private static final Version AZURE_IDENTITY = Version.of(8, 16, 0);

    private final List<SnapshotClient> clients = new ArrayList<>();

    ElasticsearchBackup(Settings settings) {
        BackupSettings backup = settings.backup();
        RestoreSettings restore = settings.restore();
        if (restore != null) {
            clients.add(new SnapshotClient("statefulstack_source", restore.store()));
        }
        if (backup != null) {
            clients.add(new SnapshotClient("statefulstack_store", backup.store()));
        }
    }

    public static @Nullable BackupGap gap(Settings settings, BackupStore store) {
        Version version = settings.imageVersion();
        if (store instanceof AzureStore && !store.hasKeys() && version != null && !version.isAtLeast(AZURE_IDENTITY)) {
            return new BackupGap(
                    true,
                    "Elasticsearch " + version + " cannot use workload identity on Azure",
                    "upgrade to 8.16 or later, or call .sasToken() on this stack's store instead");
        }
        // Source: GoogleCloudStorageService.java in Elasticsearch's module repository-gcs.
        return store instanceof GcsStore && store.options().ca() != null
                ? new BackupGap(
                        true,
                        "Elasticsearch's client for Google Cloud Storage trusts only the CAs of Google's library",
                        "remove .ca(...) from this stack's store")
                : null;
    }

    public static BackupMethod method(Settings settings, StackModel model) {
        Security security = settings.security();
        boolean hasTls = ElasticsearchSecurityMode.of(security).isEnabled();
        String script = Template.load("elasticsearch/backup.sh")
                .fill(
                        "password",
                        SecurePaths.ADMIN_PASSWORD,
                        "tls",
                        hasTls ? " --cacert " + SecurePaths.CA + "/ca.crt" : "",
                        "volume",
                        ElasticsearchDistribution.DATA,
                        "port",
                        Integer.toString(ElasticsearchModeler.TRANSPORT_PORT),
                        "has-data",
                        ElasticsearchModeler.HAS_DATA,
                        "scratch",
                        SCRATCH_INDEX,
                        "url",
                        ElasticsearchModeler.url(settings));
        List<Storage.Files> files =
                hasTls ? List.of(security.caFiles(), Security.adminPasswordFile(security.adminPassword())) : List.of();
        AdminClient client = BackupMethod.clientOf(
                model.groups().getFirst(),
                List.of(),
                new Storage(List.of(), List.of(), files),
                List.of(ElasticsearchModeler.http(settings)));
        return new BackupMethod(
                "elasticsearch",
                client,
                Collections.singletonMap(BackupMethod.SCRIPT, script),
                model.groups(),
                null,
                null,
                EnumSet.of(BackupMethod.Need.RESTORE_JOB, BackupMethod.Need.SAMPLE));
    }

    List<Env> env() {
        List<Env> env = new ArrayList<>();
        clients.forEach(client -> env.addAll(client.env()));
        if (usesAzureIdentity()) {
            env.add(Env.of("AZURE_FEDERATED_TOKEN_FILE", AZURE_TOKEN.mountPath() + "/" + AZURE_TOKEN.key()));
        }
        return env;
    }

    Map<String, Env.SecretKey> secureSettings() {
        Map<String, Env.SecretKey> secrets = new TreeMap<>();
        clients.forEach(client -> secrets.putAll(client.secureSettings()));
        return secrets;
    }

    Map<String, String> plainSecureSettings() {
        Map<String, String> values = new TreeMap<>();
        clients.forEach(client -> values.putAll(client.plainSecureSettings()));
        return values;
    }

    List<Storage.Files> files() {
        List<Storage.Files> files = cas();
        if (usesAzureIdentity()) {
            files.add(AZURE_TOKEN);
        }
        return files;
    }

    private boolean usesAzureIdentity() {
        return clients.stream().anyMatch(SnapshotClient::usesAzureIdentity);
    }

    private List<Storage.Files> cas() {
        List<Storage.Files> files = new ArrayList<>();
        for (SnapshotClient client : clients) {
            Env.SecretKey ca = client.store().options().ca();
            String volume = client.name().replace('_', '-') + "-ca";
            if (ca != null) {
                files.add(new Storage.Files(
                        volume, "/etc/" + volume, Storage.Files.Source.SECRET, ca.secret(), ca.key()));
            }
        }
        return files;
    }

    /** Empty, or begins with a space. */
    String jvmOptions() {
        return cas().isEmpty() ? "" : " -Djavax.net.ssl.trustStore=" + TRUST_STORE;
    }

    Lifecycle addTo(Lifecycle lifecycle) {
        if (cas().isEmpty() && clients.stream().noneMatch(SnapshotClient::usesAwsRole)) {
            return lifecycle;
        }
        String script = Template.load("elasticsearch/s3-client.sh")
                .fill(
                        "config",
                        ElasticsearchDistribution.CONFIG,
                        "jdk",
                        ElasticsearchDistribution.JDK,
                        "trust-store",
                        TRUST_STORE);
        List<String> command = new ArrayList<>(List.of("bash", "-ec", script, "s3-client"));
        cas().forEach(ca -> command.add(ca.mountPath()));
        return lifecycle.withInitContainer(new Container.OneShotCommand("s3-client", null, command));
    }
}
