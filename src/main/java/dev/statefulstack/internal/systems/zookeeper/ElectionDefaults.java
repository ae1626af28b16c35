package dev.statefulstack.internal.systems.zookeeper;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The settings that keep the pause after a leader's stop short. Source: apache/zookeeper zookeeperAdmin.md. */
public final class ElectionDefaults {
    /**
     * With the default of 30 s, followers look for a restarted leader at its former address. The property for failed lookups would have
     * no effect, because {@code java.security} sets that time.
     */
    private static final List<String> DNS_CACHE = List.of("sun.net.inetaddr.ttl=1");

    /** A server that joins an election late waits until the others repeat their votes. By default, they back off to 60 s. */
    private static final List<String> VOTES = List.of("zookeeper.fastleader.maxNotificationInterval=1000");

    /**
     * A follower reads its whole current log file before it votes, and by default that file grows to gigabytes. A limit below twice the
     * preallocation can start a new file for each write, so the two belong together. Both are in KiB.
     */
    private static final List<String> LOG_FILES =
            List.of("zookeeper.txnLogSizeLimitInKb=32768", "zookeeper.preAllocSize=16384");

    /**
     * Without a leader, all clients reconnect again and again. Their TLS handshakes would take the CPU that the new leader needs for its
     * snapshot. It affects only the TLS port, which the probes do not use.
     */
    private static final List<String> HANDSHAKES =
            List.of("zookeeper.netty.server.earlyDropSecureConnectionHandshakes=true");

    /** Without this setting, a follower tries to reach an absent leader for the whole {@code initLimit}. */
    static final String CONNECT_LIMIT = "connectToLearnerMasterLimit";

    /**
     * The failed probes, 10 s apart, that make a server unready. All servers fail them during an election, and Kubernetes 1.37 replaces
     * all unready old pods at once. So they outlast {@code initLimit}.
     */
    public static final int READINESS_FAILURES = 9;

    private ElectionDefaults() {}

    /**
     * Returns the timeouts, in ticks of 2 s. A new leader writes a snapshot while its followers wait for {@code initLimit}. The image's
     * 10 s make a full ensemble vote again and again, and its {@code syncLimit} of 4 s drops a server that only pauses.
     */
    static Map<String, String> limits() {
        Map<String, String> limits = new LinkedHashMap<>();
        limits.put("initLimit", "30");
        limits.put("syncLimit", "5");
        return limits;
    }

    /** Returns the JVM flags of each group of which the user sets no property. */
    static List<String> flags(Predicate<String> isSetByUser) {
        return Stream.of(DNS_CACHE, VOTES, LOG_FILES, HANDSHAKES)
                .filter(group ->
                        group.stream().noneMatch(each -> isSetByUser.test(each.substring(0, each.indexOf('=')))))
                .flatMap(List::stream)
                .map(property -> "-D" + property)
                .toList();
    }
}
