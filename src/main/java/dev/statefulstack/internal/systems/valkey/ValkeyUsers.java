package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage.Files;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ACL users of the servers or of the Sentinels. Neither replicates users, so each pod builds them from the Secrets when it starts.
 *
 * @param logins the name of each login on a line
 * @param rules a line for each user: the directory of its Secret, then its ACL rules
 * @param mounts these Secrets
 */
public record ValkeyUsers(String logins, String rules, List<Files> mounts) {
    /** Functions and the script cache belong to all users. KEYS shows no more than SCAN. */
    public static final String OF_LOGIN =
            "+@all -@admin -@dangerous +info +role +keys -function -script +script|load +script|exists";

    /** These ignore a user's patterns, and show the names of all keys or channels. Tracking does so in its broadcasting mode. */
    public static final List<String> LISTING =
            List.of("keys", "scan", "randomkey", "pubsub|channels", "pubsub|shardchannels", "client|tracking");

    public static final String WITHOUT_LISTING = "-" + String.join(" -", LISTING);
    public static final String WITH_LISTING = "+" + String.join(" +", LISTING);

    /** Follows the categories of a selector. The harmless commands among these have no key, so the login's other rules allow them. */
    static final String OF_SELECTOR = "-@admin -@dangerous -function -script " + WITHOUT_LISTING;

    /** What drivers need to find the primary and to follow a failover. A server does not start with an unknown command here. */
    static final String OF_DISCOVERY = "allchannels +@connection -@dangerous +info +role"
            + " +subscribe +unsubscribe +psubscribe +punsubscribe +sentinel|get-master-addr-by-name"
            + " +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels";

    /** Source: valkey-io/valkey 8.0 src/commands. */
    private static final String OF_DISCOVERY_BY_PRIMARY =
            " +sentinel|get-primary-addr-by-name +sentinel|primary +sentinel|primaries";

    /** Not CONFIG GET, which returns the administrator's password, nor SLOWLOG GET, which returns data. */
    private static final String OF_MONITORING =
            "resetchannels +ping +info +client|setname +slowlog|len +latency|latest +latency|histogram";

    /** A secure stack mounts the administrator's Secret here, for the second password of a rotation. */
    static final String ADMIN_FOLDER = SecurePaths.ROOT + "admin";

    /** Returns the file with that password, which exists only during a rotation. */
    static String sparePassword(Security security) {
        return ADMIN_FOLDER + "/" + SecurePaths.SPARE + security.adminPassword().key();
    }

    private static List<Files> mounts(Security security) {
        List<Files> mounts = new ArrayList<>(security.loginFiles());
        if (ValkeySecurityMode.of(security).rotatesLive()) {
            mounts.add(new Files(
                    "admin",
                    ADMIN_FOLDER,
                    Files.Source.SECRET,
                    security.adminPassword().secret()));
        }
        return mounts;
    }

    /** Returns whether there are users besides {@code default}. */
    public static boolean exist(Security security) {
        return ValkeySecurityMode.of(security).hasMonitoringUser()
                || !security.logins().isEmpty();
    }

    /** Returns the prefix of a login's keys and channels. No name contains a colon, so no prefix begins with another. */
    public static String prefix(String login) {
        return login + ":";
    }

    /** A secure stack always has the user of the exporters and proxies, so that adding these restarts no server. */
    static ValkeyUsers ofServers(Security security) {
        StringBuilder rules = new StringBuilder();
        List<Files> mounts = mounts(security);
        for (Login login : security.logins()) {
            rules.append(line(login, access(login, security.logins().size() > 1)));
        }
        if (ValkeySecurityMode.of(security).hasMonitoringUser()) {
            rules.append(SecurePaths.MONITORING + " " + OF_MONITORING + "\n");
            mounts.add(security.monitoringFiles());
        }
        return new ValkeyUsers(names(security), rules.toString(), mounts);
    }

    /** @param hasPrimaryCommands whether Sentinel also has commands that say "primary" instead of "master" */
    static ValkeyUsers ofSentinels(Security security, boolean hasPrimaryCommands) {
        StringBuilder rules = new StringBuilder();
        for (Login login : security.logins()) {
            rules.append(line(login, OF_DISCOVERY + (hasPrimaryCommands ? OF_DISCOVERY_BY_PRIMARY : "")));
        }
        return new ValkeyUsers(names(security), rules.toString(), mounts(security));
    }

    private static String names(Security security) {
        StringBuilder names = new StringBuilder();
        security.logins().forEach(login -> names.append(login.name()).append('\n'));
        return names.toString();
    }

    private static String line(Login login, String rules) {
        return SecurePaths.LOGINS + "/" + login.name() + " " + rules + "\n";
    }

    /** A later rule overrides an earlier one, so the exclusions come after a permission's categories, and before its commands. */
    private static String access(Login login, boolean hasNeighbours) {
        String own = prefix(login.name()) + "*";
        List<String> rules = new ArrayList<>(List.of("~" + own, "&" + own));
        List<String> subscribed = new ArrayList<>(List.of("&" + own));
        for (Grant grant : login.namedGrants()) {
            String pattern = prefix(grant.name()) + "*";
            rules.addAll(grant.writes() ? List.of("~" + pattern, "&" + pattern) : List.of("%R~" + pattern));
            subscribed.add("&" + pattern);
        }
        List<ValkeyPermission> permissions =
                login.permissions().stream().map(ValkeyPermission::new).toList();
        List<String> exclusions = new ArrayList<>(List.of(OF_LOGIN));
        if (hasNeighbours) {
            exclusions.add(WITHOUT_LISTING);
            if (login.grants().contains(Grant.listKeys()) || login.grants().contains(Grant.allKeys())) {
                exclusions.add(WITH_LISTING);
            }
        }
        rules.addAll(around(
                exclusions,
                permissions.stream().flatMap(each -> each.rules().stream()).toList()));
        List<List<String>> selectors = new ArrayList<>();
        for (ValkeyPermission permission : permissions) {
            for (List<String> selector : permission.selectors()) {
                boolean hasGroup = selector.stream().anyMatch(ValkeyPermission::isGroup);
                selectors.add(hasGroup ? around(List.of(OF_SELECTOR), selector) : selector);
            }
        }
        if (login.grants().contains(Grant.allKeys())) {
            rules.addAll(List.of(ValkeyPermission.ALL_KEYS, ValkeyPermission.ALL_CHANNELS));
        }
        boolean hasAllChannels = rules.removeIf(ValkeyPermission.ALL_CHANNELS::equals);
        if (hasAllChannels) {
            rules.addAll(channelsOfClients());
            subscribed.add(ValkeyPermission.ALL_CHANNELS);
        }
        // A channel pattern also allows publishing, unless it is in a selector without that command.
        if (hasAllChannels || !login.namedGrants().stream().allMatch(Grant::writes)) {
            subscribed.add("+subscribe +psubscribe +ssubscribe");
            selectors.add(subscribed);
        }
        return joined(rules)
                + selectors.stream().map(each -> " (" + joined(each) + ")").collect(Collectors.joining());
    }

    private static List<String> around(List<String> exclusions, List<String> rules) {
        return Stream.of(
                        rules.stream().filter(ValkeyPermission::isGroup),
                        exclusions.stream(),
                        rules.stream().filter(rule -> !ValkeyPermission.isGroup(rule)))
                .flatMap(part -> part)
                .toList();
    }

    /** Returns patterns for the channels that do not begin like the Sentinels'. ACLs cannot exclude a channel. */
    static List<String> channelsOfClients() {
        String reserved = ValkeyPermission.SENTINEL_CHANNEL;
        return IntStream.range(0, reserved.indexOf(':'))
                .mapToObj(at -> "&" + reserved.substring(0, at) + "[^" + reserved.charAt(at) + "]*")
                .toList();
    }

    /** Puts allkeys and allchannels last, because a server rejects a pattern after them. */
    private static String joined(List<String> rules) {
        return rules.stream()
                .sorted(Comparator.comparing(rule -> rule.startsWith("all")))
                .collect(Collectors.joining(" ", "resetchannels ", ""));
    }
}
