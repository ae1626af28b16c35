package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.backup.BackupStore;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the backups of one stack are.
 *
 * @param url the bucket and the stack's path: {@code s3://backups/shop/db}
 * @param hasKeys false for workload identity
 */
public record BackupLocation(String url, String endpoint, boolean hasKeys) {
    private static final Pattern ORIGIN = Pattern.compile("[A-Za-z]+://[^/]*");

    public static BackupLocation of(BackupStore store, String namespace, String stack) {
        return new BackupLocation(store.url(namespace, stack), store.endpointUrl(), store.hasKeys());
    }

    /** Returns the place without the means of access: {@code s3://backups/shop/db at https://s3.example.com}. */
    public String place() {
        return url.startsWith(endpoint + "/") ? url : url + " at " + normalized(endpoint);
    }

    /** Returns one spelling for equivalent URLs. Source: RFC 3986, sections 6.2.2 and 6.2.3. */
    private static String normalized(String endpoint) {
        Matcher origin = ORIGIN.matcher(endpoint);
        if (!origin.lookingAt()) {
            return endpoint;
        }
        return origin.group().toLowerCase(Locale.ROOT).replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2")
                + endpoint.substring(origin.end()).replaceFirst("/+$", "");
    }
}
