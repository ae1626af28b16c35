package dev.statefulstack.internal.model.backup;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A bucket in Amazon S3, or in a store with its API. */
public record S3Store(StoreOptions options) implements BackupStore {
    public static final String ROOT_URL = "s3://";

    private static final String BUCKET = "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]";
    private static final String AMAZON_REGION = "[a-z]{2,4}(-[a-z]+){1,2}-[0-9]{1,2}";

    /** A bucket may be named like a domain, so only the usual names of stores count. */
    private static final String STORE_HOST =
            "(s3|minio)\\..+\\..+|.+\\.(amazonaws\\.com|googleapis\\.com|svc|svc\\.cluster\\.local)";

    @Override
    public S3Store with(StoreOptions other) {
        return new S3Store(other);
    }

    @Override
    public String kind() {
        return "s3";
    }

    @Override
    public String factory() {
        return "Backup.toS3";
    }

    @Override
    public String root() {
        return ROOT_URL;
    }

    public String region() {
        return Objects.requireNonNullElse(options.region(), "us-east-1");
    }

    @Override
    public String endpointUrl() {
        return options.endpointOr(
                "https://s3." + region() + ".amazonaws.com" + (region().startsWith("cn-") ? ".cn" : ""));
    }

    @Override
    public List<Key> keys() {
        return hasKeys() ? List.of(Key.ACCESS_KEY, Key.SECRET_KEY) : List.of();
    }

    @Override
    public Map<String, String> variables() {
        Map<String, String> variables = new TreeMap<>();
        variables.put("region", region());
        variables.put("uri_style", options.endpoint() == null && !bucket().contains(".") ? "host" : "path");
        return variables;
    }

    @Override
    public List<Remark> check() {
        StoreRemarks remarks = new StoreRemarks(this);
        String endpoint = options.endpoint();
        if (options.url().matches("s3://[\\w.-]+(/.*)?") && !bucket().matches(BUCKET)) {
            remarks.error(
                    "the bucket in the URL does not have a valid name",
                    "use 3 to 63 lower-case letters, digits, dots and dashes, with a letter or digit at both ends");
        } else if (!options.url().matches(ROOT_URL + BUCKET + StoreRemarks.PREFIX)) {
            remarks.wrongUrl(
                    "s3://bucket/prefix",
                    "write it like \"s3://company-backups/eu1\", " + StoreRemarks.PREFIX_RULE
                            + ". The host goes into .endpoint(url)");
        } else if (isHost(bucket(), endpoint)) {
            remarks.warning(
                    "the bucket in the URL looks like the store's host",
                    "write the URL as s3://bucket/prefix, and pass the host to .endpoint(url)");
        }
        if (endpoint != null) {
            remarks.checkEndpoint(endpoint, "https://s3.example.com:9000");
            checkCloud(remarks);
        }
        if (!region().matches("[A-Za-z0-9_-]{1,64}")) {
            remarks.error("'" + region() + "' is not a region", "write it like .region(\"eu-central-1\")");
        } else if (endpoint == null && !region().matches(AMAZON_REGION)) {
            remarks.warning(
                    "'" + region() + "' does not look like an AWS region, but becomes a part of Amazon S3's host name",
                    "write it like .region(\"eu-central-1\"), or call .endpoint(url) for another store");
        }
        remarks.checkNoSasToken();
        return remarks.all();
    }

    /** Warns of another cloud that an S3 client cannot use with these options. */
    private void checkCloud(StoreRemarks remarks) {
        if (endpointUrl().matches(StoreRemarks.AZURE)) {
            remarks.warning("Azure Blob Storage has no S3 API", "call " + AzureStore.EXAMPLE);
        } else if (endpointUrl().matches(StoreRemarks.GOOGLE) && !hasKeys()) {
            remarks.warning(
                    ".workloadIdentity() of Backup.toS3 uses an AWS role, which Google Cloud Storage does not accept",
                    "call " + GcsStore.EXAMPLE + ".workloadIdentity()");
        }
    }

    private static boolean isHost(String bucket, @Nullable String endpoint) {
        return bucket.matches(STORE_HOST)
                || (endpoint != null
                        && bucket.contains(".")
                        && bucket.equals(endpoint.replaceAll("^https?://|[:/].*", "")));
    }
}
