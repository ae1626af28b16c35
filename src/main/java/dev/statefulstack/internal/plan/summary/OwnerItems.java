package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.plan.DataOwners;
import dev.statefulstack.internal.plan.DataOwners.DataOwner;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.report.ShortList;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the owners whose data a server's new grants reach. It reads the {@linkplain CallRecord records of calls}. */
final class OwnerItems {
    private static final Pattern GRANT = Pattern.compile(", Grant\\.(\\w+)\\((.*)\\)\\)$");
    private static final Pattern USES = Pattern.compile("\\.uses\\(([^,)]+)[,)].*");

    private final List<Pair> pairs;

    /** @param pairs the objects of all stacks */
    OwnerItems(List<Pair> pairs) {
        this.pairs = pairs;
    }

    /** @param id the stack's namespace and name */
    List<SummaryItem> of(String id, StackVersion old, StackVersion now) {
        CallRecord before = old.calls();
        CallRecord after = now.calls();
        SystemComparison system = now.system();
        if (before == null
                || after == null
                || system == null
                || before.calls("login").equals(after.calls("login"))) {
            return List.of();
        }
        // Both versions need the same source, or the grants that only one has would read as new.
        boolean areListed =
                before.calls("login").areListed() && after.calls("login").areListed();
        SortedMap<String, List<Grant>> former = areListed ? listed(before) : ofApplications(id, Pair::before);
        SortedMap<String, List<Grant>> logins = areListed ? listed(after) : ofApplications(id, Pair::after);
        List<String> calls = after.methods().values().stream()
                .flatMap(method -> method.lines().stream())
                .toList();
        DataOwners owners = new DataOwners(id.substring(id.indexOf('/') + 1), logins, calls);
        List<SummaryItem> items = new ArrayList<>();
        logins.forEach((login, grants) -> grants.stream()
                .filter(grant -> !former.getOrDefault(login, List.of()).contains(grant))
                .forEach(grant -> addItem(login, grant, system.owners(grant, owners), owners, items)));
        return List.copyOf(items);
    }

    private static void addItem(
            String login, Grant grant, @Nullable Stream<DataOwner> found, DataOwners all, List<SummaryItem> items) {
        List<String> others = (found == null ? all.loginsNamed(name -> true) : found)
                .filter(owner -> !owner.equals(DataOwner.login(login)))
                .map(DataOwner::toString)
                .distinct()
                .sorted()
                .toList();
        if (others.isEmpty()) {
            return;
        }
        String subject = (OptionValues.kind(grant) == GrantKind.PERMISSION ? "a permission" : grant) + " of " + login;
        String text = found == null
                ? subject + " may reach data of any login"
                : subject + " reaches data of " + ShortList.of(others);
        SummaryItem item =
                new SummaryItem(Kind.OWNER, subject, null, found == null ? "" : String.join(", ", others), text, false);
        if (!items.contains(item)) {
            items.add(item);
        }
    }

    private static SortedMap<String, List<Grant>> listed(CallRecord server) {
        SortedMap<String, List<Grant>> logins = new TreeMap<>();
        for (String method : List.of("login", "certificateLogin")) {
            for (String call : server.calls(method).lines()) {
                DataOwners.strings(call).stream().findFirst().ifPresent(login -> add(logins, login, call));
            }
        }
        return logins;
    }

    /** The record of a server with hundreds of logins only counts them, but each application has its own. */
    private SortedMap<String, List<Grant>> ofApplications(String server, Function<Pair, @Nullable Document> version) {
        SortedMap<String, List<Grant>> logins = new TreeMap<>();
        for (Document document :
                pairs.stream().map(version).filter(Objects::nonNull).toList()) {
            CallRecord record = document.isGenerated() ? CallRecord.parse(CallRecord.textIn(document)) : null;
            if (record == null) {
                continue;
            }
            String login = record.calls("login").lines().stream()
                    .flatMap(call -> DataOwners.strings(call).stream())
                    .findFirst()
                    .orElse(document.stack());
            for (String call : record.calls("uses").lines()) {
                Matcher use = USES.matcher(call);
                if (use.matches()
                        && (server.equals(use.group(1)) || server.equals(document.namespace() + "/" + use.group(1)))) {
                    add(logins, login, call);
                }
            }
        }
        return logins;
    }

    /** A grant of a later version is skipped. */
    private static void add(SortedMap<String, List<Grant>> logins, String login, String call) {
        List<Grant> grants = logins.computeIfAbsent(login, first -> new ArrayList<>());
        Matcher grant = GRANT.matcher(call);
        if (grant.find()) {
            String argument =
                    DataOwners.strings(grant.group(2)).stream().findFirst().orElse("");
            Stream.of(GrantKind.values())
                    .filter(kind -> kind.method.equals(grant.group(1)))
                    .map(kind -> OptionValues.grant(kind, argument))
                    .filter(each -> !grants.contains(each))
                    .forEach(grants::add);
        }
    }
}
