package dev.statefulstack.internal.model.backup;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/** A container in Azure Blob Storage. restic can only use a host of the form {@code ACCOUNT.blob.SUFFIX}. */
public record AzureStore(StoreOptions options) implements BackupStore {
    private static final String EXAMPLE_URL = "\"https://companybackups.blob.core.windows.net/backups/eu1\"";
    static final String EXAMPLE = "Backup.toAzure(" + EXAMPLE_URL + ", secret)";

    private static final String HOST = "https://[a-z0-9]{3,24}\\.blob\\.[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?/";
    private static final String CONTAINER = "(?![^/]*--)[a-z0-9][a-z0-9-]{1,61}[a-z0-9]";

    @Override
    public AzureStore with(StoreOptions other) {
        return new AzureStore(other);
    }

    @Override
    public String kind() {
        return "azure";
    }

    @Override
    public String factory() {
        return "Backup.toAzure";
    }

    @Override
    public String root() {
        return endpointUrl() + "/";
    }

    @Override
    public String endpointUrl() {
        return options.url().replaceFirst("(?s)^(https://[^/]*).*", "$1");
    }

    public String account() {
        return endpointUrl().replaceAll("^https://|\\..*", "");
    }

    @Override
    public List<Key> keys() {
        return switch (options.login()) {
            case KEYS -> List.of(Key.ACCOUNT_KEY);
            case SAS_TOKEN -> List.of(Key.SAS_TOKEN);
            case WORKLOAD_IDENTITY -> List.of();
        };
    }

    @Override
    public Map<String, String> variables() {
        return Collections.singletonMap("key_type", options.login() == StoreOptions.Login.SAS_TOKEN ? "sas" : "shared");
    }

    /** AKS gives a token only to pods with this label. */
    @Override
    public Map<String, String> podLabels() {
        return hasKeys() ? Collections.emptyMap() : Collections.singletonMap("azure.workload.identity/use", "true");
    }

    @Override
    public List<Remark> check() {
        StoreRemarks remarks = new StoreRemarks(this);
        if (options.url().contains("?")) {
            remarks.error(
                    "the URL has a query, such as a SAS token",
                    "end the URL before the question mark, put the token into the Secret as sas-token, and call .sasToken()");
        } else if (!options.url().matches(HOST + CONTAINER + StoreRemarks.PREFIX)) {
            remarks.wrongUrl(
                    "https://account.blob.core.windows.net/container/prefix",
                    "write it like " + EXAMPLE_URL + ", with the account and the container in lower case, and "
                            + StoreRemarks.PREFIX_RULE);
        } else {
            remarks.checkPort(endpointUrl());
        }
        if (options.endpoint() != null) {
            remarks.error("Backup.toAzure takes no endpoint", "remove .endpoint(...): the host is a part of the URL");
        }
        remarks.checkNoRegion();
        return remarks.all();
    }
}
