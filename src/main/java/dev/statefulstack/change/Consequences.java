package dev.statefulstack.change;

import dev.statefulstack.internal.analysis.report.SummaryItem;
import dev.statefulstack.internal.analysis.report.SummaryItem.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Marks the items that follow from another one. A stack derives many fields from one option, and they would hide it. Manifests do not
 * record which, so each cause names what it usually brings along. Any other item stays visible, and so does every grant.
 */
final class Consequences {
    private static final String WIRING =
            "^(container \\S+ )?(mount|volume|command|args|lifecycle|port|\\w+Probe)|^file |^the script";
    private static final String TLS =
            "tls|ssl|cert|keystore|truststore|verification|providers|encryption|https|listener|protocol|" + WIRING;

    /** Alerts have the members and the limits in their expressions, which no option sets. */
    private static final String ALERTS = "^alerts\\.expr |";

    /** What a pod may do is always shown. */
    private static final Pattern PRIVILEGE =
            Pattern.compile("securityContext|host(Path|Network|PID|IPC)|[sS]erviceAccount");

    private static final Pattern AMOUNT = Pattern.compile("(?i)(\\d+(?:\\.\\d+)?)([kmgt]?)");

    /** Computed settings are rounded, and leave a fixed reserve. */
    private static final double TOLERANCE = 1.3;

    private static final int MOST_OWN_SETTINGS = 10;

    private Consequences() {}

    /** Returns the items in their order, with the derived ones marked. */
    static List<SummaryItem> marked(List<SummaryItem> all, StackVersion old, StackVersion now) {
        List<SummaryItem> items = new ArrayList<>(new LinkedHashSet<>(all));
        items.sort(Comparator.comparing(SummaryItem::kind));
        for (SummaryItem cause : List.copyOf(items)) {
            if (cause.kind().compareTo(Kind.DECLARATION) <= 0) {
                items.removeIf(item -> repeats(item, cause));
                if (now.isGenerated()) {
                    Predicate<SummaryItem> usual =
                            following(cause, now.content()).and(Consequences::mayFollow);
                    Predicate<SummaryItem> follows = cause.subject().equals("security")
                            ? item -> followsSecurity(item, old.content(), now.content(), usual)
                            : usual;
                    items.replaceAll(item -> item.derivedIf(!item.equals(cause) && follows.test(item)));
                }
            }
        }
        Predicate<SummaryItem> isMinor = item -> item.kind() == Kind.HELPER
                || (item.kind() == Kind.PROGRAM && now.isBuiltIn() && (item.before() == null || item.after() == null));
        if (items.stream().anyMatch(item -> !item.isDerived() && !isMinor.test(item))) {
            items.replaceAll(item -> item.derivedIf(isMinor.test(item)));
        }
        return items;
    }

    /** A system names the settings of {@code secure} itself, because a word such as "ssl" or "user" is also in the user's. */
    private static boolean followsSecurity(
            SummaryItem item, StackContent old, StackContent now, Predicate<SummaryItem> usual) {
        if (!now.namesSecuritySettings() || (item.kind() != Kind.SETTING && item.kind() != Kind.ACCESS)) {
            return usual.test(item);
        }
        // A sidecar can have the server's variables, and others for its client.
        String setting = item.subject().replaceFirst("^container \\S+ ", "");
        String before = old.withoutSecurity(setting, item.before());
        return before == null
                ? !setting.equals(item.subject()) && usual.test(item)
                : before.equals(now.withoutSecurity(setting, item.after()));
    }

    /** By the subject of a cause, what to find in the subject, values or place of its consequences. */
    private static String brought(String cause) {
        return switch (cause) {
            case "members" -> ALERTS + "-headless|^file (hosts|\\S+\\.sh) |stopped-replicas|^suspend|cluster_size";
            case "security" -> "sasl|auth|passw|secur|user|login|jaas|port|admin|monitoring|closesAll|" + TLS;
            case "TLS" -> TLS;
            case "backups" -> "backup|restore|archive|recovery|snapshot|s3|keystore|^file |^the script";
            case "restore from a backup" -> "backup|restore|recovery|snapshot|s3|keystore|^file |^the script";
            case "monitoring" -> "metrics|exporter|monitor|prometheus|jmx|dashboard|tls-probe|^file ";
            case "external address" -> "external|listener|dnsNames|Route ";
            default -> "";
        };
    }

    /** The fields that {@link ShapeItems} has named already. */
    private static String repeated(String cause) {
        return switch (cause) {
            case "members" -> "replicas";
            case "memory" -> "resources\\.\\w+\\.memory";
            case "CPU" -> "resources\\.requests\\.cpu";
            case "storage" -> "volumeClaimTemplates.*\\.storage";
            case "StorageClass" -> "volumeClaimTemplates.*\\.storageClassName";
            default -> "";
        };
    }

    private static boolean mayFollow(SummaryItem item) {
        return switch (item.kind()) {
            case SETTING, OBJECT, PROGRAM -> true;
            case FIELD ->
                !PRIVILEGE.matcher(item.subject() + " " + item.after()).find();
            case FEATURE -> item.subject().matches("Deployment .*|StatefulSet .*-metrics");
            default -> false;
        };
    }

    private static boolean repeats(SummaryItem item, SummaryItem cause) {
        String after = Objects.toString(item.after(), "none");
        if (cause.kind() == Kind.VERSION) {
            // Another registry or repository is news.
            return item.kind() == Kind.FIELD
                    && item.subject().matches("(container \\S+ )?image")
                    && after.contains(String.valueOf(cause.after()))
                    && directory(after).equals(directory(String.valueOf(item.before())));
        }
        String field = repeated(cause.subject());
        return item.kind() == Kind.FIELD
                && item.subject().matches(field)
                && (cause.kind() == Kind.STACK
                        || cause.text().contains("autoscaled")
                        || after.equals(cause.after())
                        || field.startsWith("volume"));
    }

    private static String directory(String image) {
        return image.substring(0, image.lastIndexOf('/') + 1);
    }

    private static Predicate<SummaryItem> following(SummaryItem cause, StackContent content) {
        String subject = cause.subject();
        String name = subject.substring(subject.indexOf(' ') + 1);
        if (subject.equals("takeover")) {
            return item -> true;
        }
        if (cause.kind() == Kind.LIBRARY) {
            return mentions(WIRING + "|^container |^backup \\S+ null |^restore \\S+ null "
                    + "|^alerts\\.|^activeDeadline|annotation (argocd|kustomize|statefulstack)");
        }
        if (!brought(subject).isEmpty()) {
            return mentions(brought(subject));
        }
        if (cause.kind() == Kind.SIZE) {
            return mentions(ALERTS + "^backup test_seconds|ephemeral")
                    .or(item -> (content.isSized(item.subject())
                                    || item.subject().matches("-Xm[xsn]|.*emptyDir\\.sizeLimit"))
                            && isProportional(item, cause));
        }
        if (subject.startsWith("login ")) {
            return mentions("^(container \\S+ )?(mount|volume).*login|^(ExternalSecret|Password) \\S*-login-");
        }
        if (subject.startsWith("connection ")) {
            return mentions(
                    "^env (" + Pattern.quote(name) + "|SPRING|QUARKUS)_|^(mount|volume) .*" + name.replace('_', '.'));
        }
        if (subject.matches("(Deployment|StatefulSet) .*")) {
            String role = name.substring(name.lastIndexOf('-') + 1);
            return mentions(ALERTS + "^file \\S+\\.sh |^(Service|PodDisruptionBudget|NetworkPolicy) "
                    + Pattern.quote(name) + "|^" + Pattern.quote(role) + "\\b");
        }
        // A new topic's settings are the user's. A connector has dozens that are not.
        boolean isWhole = cause.after() == null
                || (cause.before() == null
                        && content.entries().keySet().stream()
                                        .filter(entry -> entry.owner().equals(subject))
                                        .count()
                                > MOST_OWN_SETTINGS);
        return item -> isWhole && item.subject().startsWith(subject + " ");
    }

    private static Predicate<SummaryItem> mentions(String regex) {
        Pattern pattern = Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
        return item -> pattern.matcher(item.subject() + " " + item.before() + " " + item.after() + " " + item.text())
                .find();
    }

    /** A computed setting that does not keep step with the size may have been set by the user. */
    private static boolean isProportional(SummaryItem setting, SummaryItem size) {
        double ratio =
                amount(setting.after()) / amount(setting.before()) / (amount(size.after()) / amount(size.before()));
        return ratio < TOLERANCE && ratio > 1 / TOLERANCE;
    }

    private static double amount(@Nullable String value) {
        Matcher amount = AMOUNT.matcher(String.valueOf(value));
        return amount.find()
                ? Double.parseDouble(amount.group(1))
                        * Math.pow(1024, " kmgt".indexOf(amount.group(2).toLowerCase(Locale.ROOT)))
                : Double.NaN;
    }
}
