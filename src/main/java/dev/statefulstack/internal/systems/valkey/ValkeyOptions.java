package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Identity;
import java.util.List;

/** The options of a Valkey or Redis stack. */
public final class ValkeyOptions {
    public static final Option<Boolean> WITHOUT_DISK = Option.of("withoutDisk");
    public static final Option<String> PROXY = Option.of("proxy");
    public static final Option<String> METRICS = Option.of("metrics");
    public static final Option<KeyValue> CONFIG = Option.of("config", Option.Order.MATTERS);

    /** The built-in user that has all permissions. */
    public static final String ADMINISTRATOR = "default";

    /** Directives that may appear several times. */
    public static final String REPEATED = "rename-command|loadmodule|client-output-buffer-limit|user";

    private ValkeyOptions() {}

    /** Includes Sentinels and proxies even if there are none, so that the certificate stays valid when they are added. */
    public static List<String> certificateNames(String name, Dns dns) {
        String sentinel = name + "-sentinel";
        List<String> headless = List.of(Identity.headless(name), Identity.headless(sentinel));
        List<String> names = dns.certificateNames(headless, name, sentinel, name + "-proxy");
        // Scripts connect to the server in their own pod.
        names.addAll(List.of("localhost", "127.0.0.1"));
        return names;
    }
}
