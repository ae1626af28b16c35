package dev.statefulstack.internal.model.backup;

import java.util.List;

/** A bucket in Google Cloud Storage. */
public record GcsStore(StoreOptions options) implements BackupStore {
    public static final String ROOT_URL = "gs://";

    static final String EXAMPLE = "Backup.toGcs(\"gs://company-backups/eu1\", secret)";

    /** Only a name with dots may be longer than 63 characters. */
    private static final String BUCKET = "[a-z0-9]([a-z0-9_-]{1,61}|(?=[^/]*\\.)[a-z0-9._-]{1,220})[a-z0-9]";

    @Override
    public GcsStore with(StoreOptions other) {
        return new GcsStore(other);
    }

    @Override
    public String kind() {
        return "gcs";
    }

    @Override
    public String factory() {
        return "Backup.toGcs";
    }

    @Override
    public String root() {
        return ROOT_URL;
    }

    @Override
    public String endpointUrl() {
        return options.endpointOr("https://storage.googleapis.com");
    }

    @Override
    public List<Key> keys() {
        return hasKeys() ? List.of(Key.SERVICE_ACCOUNT_KEY) : List.of();
    }

    @Override
    public List<Remark> check() {
        StoreRemarks remarks = new StoreRemarks(this);
        if (!options.url().matches(ROOT_URL + BUCKET + StoreRemarks.PREFIX)) {
            remarks.wrongUrl(
                    "gs://bucket/prefix",
                    "write it like \"gs://company-backups/eu1\", with the bucket's name in lower case, and "
                            + StoreRemarks.PREFIX_RULE);
        }
        String endpoint = options.endpoint();
        if (endpoint != null) {
            remarks.checkEndpoint(endpoint, "https://storage-private.p.googleapis.com");
        }
        remarks.checkNoRegion();
        remarks.checkNoSasToken();
        return remarks.all();
    }
}
