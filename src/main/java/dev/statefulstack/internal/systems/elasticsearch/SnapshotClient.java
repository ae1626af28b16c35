package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.model.backup.AzureStore;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.S3Store;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings with which the nodes reach a store. Sources: elastic/docs-content deploy-manage/tools/snapshot-and-restore,
 * s3-repository.md, google-cloud-storage-repository.md and azure-repository.md.
 */
record SnapshotClient(String name, BackupStore store) {
    private String setting(String key) {
        return store.kind() + ".client." + name + "." + key;
    }

    List<Env> env() {
        List<Env> env = new ArrayList<>(List.of(Env.of(setting("endpoint"), store.endpointUrl())));
        if (store instanceof S3Store s3) {
            env.add(Env.of(setting("region"), s3.region()));
            env.add(Env.of(
                    setting("path_style_access"), Boolean.toString(s3.options().endpoint() != null)));
        }
        return env;
    }

    Map<String, Env.SecretKey> secureSettings() {
        Map<String, Env.SecretKey> secrets = new TreeMap<>();
        store.keys().forEach(key -> secrets.put(setting(nameOf(key)), store.inSecret(key)));
        return secrets;
    }

    private static String nameOf(BackupStore.Key key) {
        return switch (key) {
            case ACCESS_KEY -> "access_key";
            case SECRET_KEY -> "secret_key";
            case SERVICE_ACCOUNT_KEY -> "credentials_file";
            case ACCOUNT_KEY -> "key";
            case SAS_TOKEN -> "sas_token";
        };
    }

    /** Returns the settings that are no secret, but that Elasticsearch reads only from its keystore. */
    Map<String, String> plainSecureSettings() {
        return store instanceof AzureStore azure
                ? Collections.singletonMap(setting("account"), azure.account())
                : Collections.emptyMap();
    }

    boolean usesAwsRole() {
        return store instanceof S3Store && !store.hasKeys();
    }

    boolean usesAzureIdentity() {
        return store instanceof AzureStore && !store.hasKeys();
    }
}
