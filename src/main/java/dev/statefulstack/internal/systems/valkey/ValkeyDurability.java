package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.text.values.ShellWords;
import java.util.Locale;
import java.util.Map;

/**
 * Whether a stack keeps acknowledged writes. Upstream has no synchronous replication, so only the primary's files have them all. A
 * durable stack therefore syncs each write, and waits for its primary instead of promoting a replica.
 */
public final class ValkeyDurability {
    /** Only the pods of a durable stack have it. */
    public static final String SCRIPT = "promote.sh";

    private ValkeyDurability() {}

    /** Returns false for a cache, and for a server whose files are only snapshots: waiting for those would save no write. */
    public static boolean isDurable(Options options) {
        Map<String, String> config = options.sorted(ValkeyOptions.CONFIG);
        return !WriteLoss.isAccepted(options)
                && options.find(ValkeyOptions.WITHOUT_DISK) == null
                && !evicts(config.getOrDefault("maxmemory-policy", ""))
                && !is("no", config.getOrDefault("appendonly", ""));
    }

    /** The server ignores the case and the quotes of a value. */
    public static boolean is(String word, String value) {
        return value.replaceAll("[\"'\\s]", "").toLowerCase(Locale.ROOT).equals(word);
    }

    /** The policies {@code volatile-*} evict only keys with an expiry, which may be too few. */
    public static boolean evicts(String policy) {
        return policy.toLowerCase(Locale.ROOT).contains("allkeys-");
    }

    /** Returns the sentence for an unavailable primary, in alerts and in {@code status}. */
    public static String advice(String stack, String namespace) {
        return "To promote a replica, and lose the writes that it lacks: statefulstack switchover "
                + ShellWords.quoteIfNeeded(stack)
                + (namespace.isEmpty() ? "" : " -n " + ShellWords.quoteIfNeeded(namespace))
                + " --accept-risk writes-lost";
    }
}
