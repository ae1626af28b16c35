package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.model.Client;
import dev.statefulstack.internal.model.Clients;
import dev.statefulstack.internal.model.SecureState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Decides from a stack's options which pods its NetworkPolicies admit. */
public final class NetworkAccess {
    private static final Option<Boolean> OPEN_BY_DEFAULT = Option.of("openByDefault");

    private NetworkAccess() {}

    /** For an application, whose callers are ingress controllers and services that no stack declares. */
    public static Options openByDefault(Options options) {
        return options.orElse(OPEN_BY_DEFAULT, true);
    }

    static boolean isOpenByDefault(Options options) {
        return options.find(OPEN_BY_DEFAULT) != null;
    }

    public static Clients of(Options options) {
        Clients.Scope scope = scope(options);
        Set<Client> pods = new LinkedHashSet<>(options.values(CommonOptions.CLIENTS));
        String namespace = options.get(CommonOptions.NAMESPACE);
        if (scope == Clients.Scope.NAMESPACE) {
            pods.add(Client.of(namespace));
        }
        // An application of the same namespace then changes no policy.
        options.values(CommonOptions.CLIENTS_OF_USES).stream()
                .filter(user ->
                        scope != Clients.Scope.NAMESPACE || !user.namespace().equals(namespace))
                .forEach(pods::add);
        return new Clients(scope, List.copyOf(pods), isSecure(options), isOpenByDefault(options));
    }

    private static Clients.Scope scope(Options options) {
        boolean declares = options.setting(CommonOptions.CLIENTS) != null;
        Setting<Boolean> anywhere = options.setting(CommonOptions.CLIENTS_FROM_ANYWHERE);
        if (anywhere != null && anywhere.get()) {
            Setting<SecureState> secure = options.setting(CommonOptions.SECURE);
            boolean stackCloses = declares || (isSecure(options) && secure != null && !secure.isShared());
            if (!anywhere.isShared() || !stackCloses) {
                return Clients.Scope.ANYWHERE;
            }
        }
        if (declares || isSecure(options)) {
            return Clients.Scope.DECLARED;
        }
        return isOpenByDefault(options) ? Clients.Scope.ANYWHERE : Clients.Scope.NAMESPACE;
    }

    private static boolean isSecure(Options options) {
        return options.find(CommonOptions.SECURE) == SecureState.SECURE;
    }
}
