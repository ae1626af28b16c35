package dev.statefulstack.internal.model.backup;

import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.SecretKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A place in a bucket, and the credentials for it. Each kind is one class, and one script in {@code templates/backup}. */
public sealed interface BackupStore extends SecretKeys permits S3Store, GcsStore, AzureStore {
    String PASSPHRASE = "passphrase";

    /** Matches the part of a store's URL before the bucket. */
    Pattern ROOT = Pattern.compile("^(https://[^/]+/|\\w+://)");

    /** The keys that a store may need in its Secret, besides the passphrase. */
    enum Key {
        ACCESS_KEY("access-key-id", "key_file", "the access key ID of the backup store"),
        SECRET_KEY("secret-access-key", "secret_key_file", "the secret access key of the backup store"),
        SERVICE_ACCOUNT_KEY(
                "service-account-key", "key_file", "the JSON key file of the backup store's Google service account"),
        ACCOUNT_KEY("account-key", "key_file", "an access key of the backup store's Azure storage account"),
        SAS_TOKEN("sas-token", "key_file", "the SAS token of the backup store");

        public final String inSecret;

        /** Has the path of its file in the store's script. */
        public final String variable;

        public final String holds;

        Key(String inSecret, String variable, String holds) {
            this.inSecret = inSecret;
            this.variable = variable;
            this.holds = holds;
        }
    }

    /** A wrong or doubtful option. It quotes no URL, because users put keys into them. */
    record Remark(boolean isError, String what, String fix) {}

    StoreOptions options();

    BackupStore with(StoreOptions other);

    /** Returns the name of its script, which is also the type of repository in pgBackRest and Elasticsearch. */
    String kind();

    /** Returns the method of {@link Backup} that creates it. */
    String factory();

    /** Returns the part of the URL before the bucket. */
    String root();

    String endpointUrl();

    /** Returns the keys that the pods authenticate with; empty for workload identity. */
    List<Key> keys();

    /** Returns the variables that only its script reads. */
    default Map<String, String> variables() {
        return Collections.emptyMap();
    }

    /** Returns the labels that the pods need to use it. */
    default Map<String, String> podLabels() {
        return Collections.emptyMap();
    }

    /** Validates the options. After an error, only {@link #secretKeys} is certain to work. */
    List<Remark> check();

    /** Whether it is one of the three clouds, which encrypt every object. Another store may, and cannot be asked here. */
    default boolean isKnownToEncrypt() {
        return Stream.of(StoreRemarks.AMAZON, StoreRemarks.GOOGLE, StoreRemarks.AZURE)
                .anyMatch(endpointUrl()::matches);
    }

    default boolean hasKeys() {
        return options().login() != StoreOptions.Login.WORKLOAD_IDENTITY;
    }

    default String bucket() {
        return bucketAndPrefix().split("/", -1)[0];
    }

    /** Returns the stack's path in the bucket, without a slash at either end. */
    default String path(String namespace, String name) {
        String prefix = bucketAndPrefix().substring(bucket().length());
        return (prefix + (prefix.endsWith("/") ? "" : "/") + namespace + "/" + name).substring(1);
    }

    private String bucketAndPrefix() {
        return ROOT.matcher(options().url()).replaceFirst("");
    }

    /** Returns the URL of a stack's backups. */
    default String url(String namespace, String name) {
        return root() + bucket() + "/" + path(namespace, name);
    }

    default Env.SecretKey passphrase() {
        return new Env.SecretKey(
                options().secret(),
                PASSPHRASE,
                "the passphrase that encrypts the backups; keep a copy outside the cluster");
    }

    default Env.SecretKey inSecret(Key key) {
        return new Env.SecretKey(options().secret(), key.inSecret, key.holds);
    }

    @Override
    default List<Env.SecretKey> secretKeys() {
        List<Env.SecretKey> all = new ArrayList<>(List.of(passphrase()));
        keys().forEach(key -> all.add(inSecret(key)));
        Env.SecretKey ca = options().ca();
        if (ca != null) {
            all.add(ca);
        }
        return all;
    }
}
