package dev.statefulstack.internal.model.backup;

import dev.statefulstack.plan.Env;
import org.jspecify.annotations.Nullable;

/**
 * What the user has said about a {@link BackupStore}. It is not validated yet.
 *
 * @param endpoint null for the cloud's own
 * @param region null unless it is set
 * @param ca null for the public CAs
 */
public record StoreOptions(
        String url,
        String secret,
        @Nullable String endpoint,
        @Nullable String region,
        Env.@Nullable SecretKey ca,
        Login login) {
    /** How the pods authenticate. */
    public enum Login {
        KEYS,
        SAS_TOKEN,
        WORKLOAD_IDENTITY
    }

    public static StoreOptions of(String url, String secret) {
        return new StoreOptions(url, secret, null, null, null, Login.KEYS);
    }

    public StoreOptions withEndpoint(String other) {
        return new StoreOptions(url, secret, other, region, ca, login);
    }

    public StoreOptions withRegion(String other) {
        return new StoreOptions(url, secret, endpoint, other, ca, login);
    }

    public StoreOptions withCa(Env.SecretKey other) {
        return new StoreOptions(url, secret, endpoint, region, other, login);
    }

    public StoreOptions withLogin(Login other) {
        return new StoreOptions(url, secret, endpoint, region, ca, other);
    }

    String endpointOr(String otherwise) {
        return endpoint == null ? otherwise : endpoint.replaceFirst("/$", "");
    }
}
