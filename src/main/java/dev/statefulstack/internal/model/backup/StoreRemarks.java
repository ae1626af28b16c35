package dev.statefulstack.internal.model.backup;

import java.util.ArrayList;
import java.util.List;

/** Collects the remarks about one store, and has the checks that stores share. Values reach scripts, URLs and JSON, so each has a narrow grammar. */
final class StoreRemarks {
    static final String PREFIX = "(/[A-Za-z0-9_][A-Za-z0-9._-]*+){0,32}/?";
    static final String PREFIX_RULE = "with letters, digits, dots, dashes and underscores in the prefix";

    /** Not every host of amazonaws.com: a load balancer in front of another store has such a name too. */
    static final String AMAZON =
            "(?i)https://(?![^/]*\\.elb\\.)([^/]*\\.)?s3([.-][^/]*)?\\.amazonaws\\.com(\\.cn)?\\.?([:/].*)?";

    /** All spellings of each cloud's URLs that other tools accept. */
    static final String GOOGLE = "(?i)gc?s://.*|https?://[^/]*\\.googleapis\\.com\\.?([:/].*)?";

    static final String AZURE = "(?i)(az|azure|azblob|abfss?|wasbs?):.*|https?://[^/]*\\.(blob|dfs)\\."
            + "(core\\.(windows\\.net|usgovcloudapi\\.net|chinacloudapi\\.cn)|storage\\.azure\\.net)\\.?([:/].*)?";

    private static final String ENDPOINT = "https?://[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]{1,5})?/?";

    private final BackupStore store;
    private final List<BackupStore.Remark> remarks = new ArrayList<>();

    StoreRemarks(BackupStore store) {
        this.store = store;
    }

    List<BackupStore.Remark> all() {
        return List.copyOf(remarks);
    }

    void error(String what, String fix) {
        remarks.add(new BackupStore.Remark(true, what, fix));
    }

    void warning(String what, String fix) {
        remarks.add(new BackupStore.Remark(false, what, fix));
    }

    /** Reports a URL that the store does not accept, which may be that of another cloud. */
    void wrongUrl(String form, String fix) {
        String url = store.options().url();
        if (url.matches(AZURE) && !(store instanceof AzureStore)) {
            error("the URL is one of Azure Blob Storage", "call " + AzureStore.EXAMPLE);
        } else if (url.matches(GOOGLE) && !(store instanceof GcsStore)) {
            error("the URL is one of Google Cloud Storage", "call " + GcsStore.EXAMPLE);
        } else if (url.startsWith("s3://") && !(store instanceof S3Store)) {
            error("the URL is one of S3", "call Backup.toS3(url, secret)");
        } else {
            error("the URL is not " + form, fix);
        }
    }

    void checkEndpoint(String endpoint, String example) {
        String call = ".endpoint(\"" + example + "\")";
        if (endpoint.matches("https?://\\[.*")) {
            error(
                    "an IPv6 address is not supported as the endpoint",
                    "use a host name that resolves to it, like " + call);
        } else if (!endpoint.matches(ENDPOINT)) {
            error("the endpoint is not https://host:port", "write it like " + call + ", without a path or keys");
        } else {
            checkPort(endpoint);
        }
    }

    void checkPort(String endpoint) {
        if (endpoint.matches(".*:[0-9]+/?")) {
            int port = Integer.parseInt(endpoint.replaceAll(".*:|/", ""));
            if (port < 1 || port > 65535) {
                error("the endpoint has the port " + port, "use a port from 1 to 65535");
            }
        }
    }

    void checkNoRegion() {
        if (store.options().region() != null) {
            error(store.factory() + " takes no region", "remove .region(...): the store knows where its data is");
        }
    }

    void checkNoSasToken() {
        if (store.options().login() == StoreOptions.Login.SAS_TOKEN) {
            error("only Azure has SAS tokens", "remove .sasToken()");
        }
    }
}
