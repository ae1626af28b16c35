package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Nearest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The authentication method of a line of {@code pg_hba.conf} with its options. Options may hold passwords, so no message
 * repeats them. Compared with the view {@code pg_hba_file_rules} of PostgreSQL 15 and 18.
 */
final class HbaMethod {
    private static final List<String> LDAP_SEARCH =
            List.of("ldapbasedn", "ldapbinddn", "ldapbindpasswd", "ldapsearchattribute", "ldapsearchfilter");

    /** Options of all methods, on lines with {@code hostssl}. */
    private static final List<String> OF_TLS = List.of("clientcert", "clientname");

    /** The methods for TCP connections on Linux, with their own options. */
    private static final Map<String, String> METHODS = new LinkedHashMap<>();

    static {
        List.of("scram-sha-256", "reject", "trust", "md5", "password").forEach(method -> METHODS.put(method, ""));
        METHODS.put("gss", "map krb_realm include_realm");
        METHODS.put("ident", "map");
        METHODS.put(
                "ldap",
                "ldapurl ldapserver ldapport ldapscheme ldaptls ldapprefix ldapsuffix "
                        + String.join(" ", LDAP_SEARCH));
        METHODS.put("radius", "radiusservers radiussecrets radiusports radiusidentifiers");
        METHODS.put("cert", "map");
        METHODS.put("pam", "pamservice pam_use_hostname");
        METHODS.put("oauth", "issuer scope validator map delegate_ident_mapping");
    }

    private final String name;
    private final boolean isTls;
    private final List<String> written;
    private final Map<String, String> options = new LinkedHashMap<>();

    /**
     * @param isTls whether the line begins with {@code hostssl}
     * @param written the options, each as {@code name=value}
     */
    HbaMethod(String name, boolean isTls, List<String> written) {
        this.name = name;
        this.isTls = isTls;
        this.written = written;
        for (String option : written) {
            int equals = option.indexOf('=');
            if (equals >= 0) {
                options.put(option.substring(0, equals), option.substring(equals + 1));
            }
        }
    }

    boolean verifiesCertificates() {
        return name.equals("cert") || options.containsKey("clientcert");
    }

    @Nullable
    HbaMistake mistake() {
        String own = METHODS.get(name);
        if (own == null) {
            return new HbaMistake(
                    "'" + name + "' is not an authentication method",
                    "write one of " + String.join(", ", METHODS.keySet()));
        }
        if (written.stream().anyMatch(option -> !option.contains("="))) {
            return new HbaMistake(
                    "an option of " + name + " is not name=value",
                    "put double quotes around a value with commas or spaces, such as ldapbasedn=\"dc=example,dc=com\"");
        }
        List<String> known = new ArrayList<>(own.isEmpty() ? List.of() : List.of(own.split(" ", -1)));
        known.addAll(OF_TLS);
        for (String option : options.keySet()) {
            if (!known.contains(option)) {
                String meant = Nearest.to(option, known);
                return new HbaMistake(
                        "the line has an option that " + name + " does not accept",
                        meant.isEmpty()
                                ? "use only " + String.join(", ", known)
                                        + ", and put double quotes around a value with commas or spaces"
                                : "did you mean " + meant + "?");
            }
        }
        HbaMistake ofTls = tls();
        return ofTls != null
                ? ofTls
                : switch (name) {
                    case "ldap" -> ldap();
                    case "radius" -> radius();
                    case "oauth" -> oauth();
                    default -> null;
                };
    }

    private @Nullable HbaMistake tls() {
        if (!isTls && (name.equals("cert") || OF_TLS.stream().anyMatch(options::containsKey))) {
            return new HbaMistake(
                    "client certificates work only on a line with hostssl", "write hostssl, and call .tls(secret)");
        }
        if (!value("clientcert", "verify-full").matches(name.equals("cert") ? "verify-full" : "verify-(full|ca)")) {
            return new HbaMistake(
                    name + " does not accept this value of clientcert",
                    "write clientcert=verify-full" + (name.equals("cert") ? "" : " or clientcert=verify-ca"));
        }
        return value("clientname", "CN").matches("CN|DN")
                ? null
                : new HbaMistake("clientname is neither CN nor DN", "write clientname=CN or clientname=DN");
    }

    private @Nullable HbaMistake ldap() {
        String url = options.containsKey("ldapurl") ? value("ldapurl", "ldap://host/dc=example") : null;
        if (url != null && !url.matches("(?i)<?(URL:)?ldaps?://.*")) {
            return new HbaMistake("ldapurl is not an LDAP URL", "begin it with ldap:// or ldaps://");
        }
        if (!value("ldapport", "389").matches(" *[+-]?0*[1-9].*")) {
            return new HbaMistake("ldapport is not a port", "write a port, such as ldapport=389");
        }
        boolean binds = options.containsKey("ldapprefix") || options.containsKey("ldapsuffix");
        boolean urlHasBase = url != null && url.matches("[^/]*//[^/]*/.*");
        if (binds && (urlHasBase || LDAP_SEARCH.stream().anyMatch(options::containsKey))) {
            return new HbaMistake(
                    "the line mixes simple bind and search+bind",
                    "use either ldapprefix and ldapsuffix, or ldapbasedn with the options for the search");
        }
        if (!binds && !urlHasBase && !options.containsKey("ldapbasedn")) {
            return new HbaMistake(
                    "ldap needs ldapbasedn, ldapprefix or ldapsuffix",
                    "add options such as ldapserver=ldap.example.com ldapbasedn=\"dc=example,dc=com\"");
        }
        boolean hasAttribute =
                options.containsKey("ldapsearchattribute") || (url != null && url.matches("[^?]*\\?[^?]+.*"));
        boolean hasFilter =
                options.containsKey("ldapsearchfilter") || (url != null && url.matches("([^?]*\\?){3}[^?]+.*"));
        return hasAttribute && hasFilter
                ? new HbaMistake("the line has both a search attribute and a search filter", "remove one of them")
                : null;
    }

    private @Nullable HbaMistake radius() {
        int servers = count("radiusservers");
        if (servers == 0 || count("radiussecrets") == 0) {
            return new HbaMistake("radius needs radiusservers and radiussecrets", "add both options");
        }
        for (String option : List.of("radiussecrets", "radiusports", "radiusidentifiers")) {
            if (count(option) > 1 && count(option) != servers) {
                return new HbaMistake(
                        option + " has " + count(option) + " values, and radiusservers has " + servers,
                        "write one value for all servers, or one for each");
            }
        }
        return value("radiusports", "").matches("(.*,)? *[^\\d\\s,+-].*")
                ? new HbaMistake("radiusports is not a list of ports", "write ports, such as radiusports=1812")
                : null;
    }

    /** @param valid returned if the value is missing, or is a variable that is substituted later */
    private String value(String option, String valid) {
        String value = options.getOrDefault(option, valid);
        return value.contains("${") ? valid : value;
    }

    private int count(String option) {
        String list = options.getOrDefault(option, "");
        return list.isBlank() ? 0 : list.split(",", -1).length;
    }

    private @Nullable HbaMistake oauth() {
        if (!options.containsKey("issuer") || !options.containsKey("scope")) {
            return new HbaMistake(
                    "oauth needs issuer and scope", "add options such as issuer=https://id.example.com scope=openid");
        }
        return options.containsKey("map") && "1".equals(options.get("delegate_ident_mapping"))
                ? new HbaMistake("the line has both map and delegate_ident_mapping", "remove one of them")
                : null;
    }
}
