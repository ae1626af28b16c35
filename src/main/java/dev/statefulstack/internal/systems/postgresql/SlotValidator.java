package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates {@code failoverSlots}, and the captures that enable it. */
public final class SlotValidator extends ChecksBase {
    private static final Rule UNFIT = Rule.fatal(
            "postgres-failover-slots-unfit",
            "a logical slot would not follow the primary, so its consumer would fail or miss changes",
            "PostgreSQL documentation: logical replication failover");
    private static final Rule DATABASE = Rule.warning(
            "postgres-capture-database-unknown",
            "the capture waits until somebody creates the database",
            "statefulstack");
    private static final Rule WIDENED = Rule.warning(
            "postgres-capture-widens-login",
            "a capture's login gets REPLICATION and BYPASSRLS, so it reads all databases, ignores row security, and cannot use the pooler",
            "statefulstack");

    private static final Rule NOT_COPIED = Rule.error(
            "postgres-logical-slots-not-copied",
            "every failover and rolling update loses the logical slots, so their consumers fail or miss changes",
            "PostgreSQL documentation: logical replication failover");

    /** Patroni's default for max_replication_slots and max_wal_senders. */
    private static final String LIMIT = "10";

    public SlotValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        Options options = settings.options();
        Setting<?> call = FailoverSlots.call(settings);
        int major = FailoverSlots.major(settings);
        boolean isTooOld = major > 0 && major < FailoverSlots.SINCE;
        String tooOld = "PostgreSQL " + major + " cannot copy slots to its standbys";
        if (call == null) {
            Setting<?> logical = FailoverSlots.implyingCall(options);
            if (logical != null && isTooOld && settings.replicas() > 1) {
                add(
                        NOT_COPIED,
                        logical,
                        tooOld,
                        "accept that with .withoutFailoverSlots(), and remove that call after an upgrade to "
                                + FailoverSlots.SINCE + " or later");
            }
            return;
        }
        if (isTooOld) {
            add(UNFIT, call, tooOld, "upgrade to " + FailoverSlots.SINCE + " or later first");
        }
        if (settings.replicas() > 1 && PostgreSqlReplication.of(options) == PostgreSqlReplication.ASYNCHRONOUS) {
            add(
                    UNFIT,
                    call,
                    "with .mayLoseWrites(), a consumer can be ahead of the next primary",
                    "call .withoutMayLoseWrites() on " + settings.name());
        }
        options.given(PostgreSqlOptions.CONFIG).forEach(this::checkParameter);
        Set<List<String>> checked = new HashSet<>();
        options.given(Publication.OPTION).stream()
                .filter(each ->
                        checked.add(List.of(each.get().login(), each.get().database())))
                .forEach(this::checkCapture);
        int needed = settings.replicas() + Publication.in(options).size();
        for (String key : List.of("max_replication_slots", "max_wal_senders")) {
            String limit = PostgreSqlConfig.custom(options).getOrDefault(key, LIMIT);
            if (Names.isDecimal(limit, 9) && Integer.parseInt(limit) < needed) {
                add(
                        UNFIT,
                        call,
                        key + " is " + limit + ", and the members and captures need " + needed,
                        "call .config(\"" + key + "\", \"" + 2 * needed + "\") on " + settings.name());
            }
        }
    }

    private void checkParameter(Setting<KeyValue> line) {
        String key = line.get().key();
        String needed = key.equals("allow_alter_system")
                ? "on"
                : FailoverSlots.parameters().get(key);
        if (key.equals("synchronized_standby_slots")
                || (needed != null && !needed.equals(line.get().value()))) {
            add(
                    UNFIT,
                    line,
                    needed == null ? "the members maintain this parameter" : "failover slots need the value " + needed,
                    FailoverSlots.explicitCall(settings.options()) == null
                            ? "remove the call, or add .withoutFailoverSlots(): wal_level=logical implies failover slots"
                            : "remove the call");
        }
    }

    private void checkCapture(Setting<Publication> call) {
        if (settings.options().find(PostgreSqlOptions.ETCD) != null) {
            add(
                    UNFIT,
                    call,
                    "Debezium needs the primary's Service, and with etcd there is none",
                    "remove .leaderIn(...) from " + settings.name());
        }
        if (settings.hasOtherUser(call.get().login())) {
            add(
                    WIDENED,
                    call,
                    "the capture shares the login " + call.get().login() + " with a declared login or an application",
                    "give the Connect stack another name. If only the workers use the login, remove its declaration");
        }
        Set<String> known = PostgreSqlLogins.declaredDatabases(settings);
        String database = call.get().database();
        if (!known.contains(database)) {
            String meant = Nearest.to(database, known);
            add(
                    DATABASE,
                    call,
                    "the stack declares no database '" + database + "'",
                    meant.isEmpty()
                            ? "name the database of a login, or of .database(...)"
                            : "did you mean \"" + meant + "\"?");
        }
    }
}
