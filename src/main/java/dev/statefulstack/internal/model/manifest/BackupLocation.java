package dev.statefulstack.internal.model.manifest;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.stack.BackupStore;

/**
 * Where the backups of one stack are.
 *
 * @param url the bucket and the stack's path: {@code s3://backups/shop/db}
 * @param hasKeys false for workload identity
 */
@Internal
public record BackupLocation(String url, String endpoint, boolean hasKeys) {
    public static BackupLocation of(BackupStore store, String namespace, String stack) {
        return new BackupLocation(store.url(namespace, stack), store.endpointUrl(), store.hasKeys());
    }

    /** Returns the place without the means of access: {@code s3://backups/shop/db at https://s3.example.com}. */
    public String place() {
        return url.startsWith(endpoint + "/") ? url : url + " at " + endpoint;
    }
}
