package dev.statefulstack.valkey;
import java.util.List;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.internal.model.stack.Identity;
import dev.statefulstack.internal.model.stack.Dns;

/** The options of a Valkey or Redis stack. */
final class ValkeyOptions {
    static final Option<Boolean> WITHOUT_DISK = Option.of("withoutDisk");
    static final Option<String> PROXY = Option.of("proxy");
    static final Option<String> METRICS = Option.of("metrics");
    static final Option<KeyValue> CONFIG = Option.of("config", Option.Order.MATTERS);

    /** The built-in user that has all permissions. */
    static final String ADMINISTRATOR = "default";

    /** Directives that may appear several times. */
    static final String REPEATED = "rename-command|loadmodule|client-output-buffer-limit|user";

    private ValkeyOptions() {}


    /** Includes Sentinels and proxies even if there are none, so that the certificate stays valid when they are added. */
    static List<String> certificateNames(String name, Dns dns) {
        String sentinel = name + "-sentinel";
        List<String> headless = List.of(Identity.headless(name), Identity.headless(sentinel));
        List<String> names = dns.certificateNames(headless, name, sentinel, name + "-proxy");
        // Scripts connect to the server in their own pod.
        names.addAll(List.of("localhost", "127.0.0.1"));
        return names;
    }
}
