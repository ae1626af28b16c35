package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.text.values.CronSchedule;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.Base64;

/** String formats that the API server requires in many fields. */
public enum Format {
    PORT_NAME("port-name", "at most 15 lower-case letters, digits and dashes, with at least one letter"),
    LABEL("dns-label", "at most 63 lower-case letters, digits and dashes, with a letter or digit at both ends"),
    SUBDOMAIN("dns-name", "lower-case letters, digits, dashes and dots, with a letter or digit at both ends"),
    LABEL_VALUE("label-value", "at most 63 letters, digits and -_. with a letter or digit at both ends"),
    KEY(
            "key",
            "letters, digits and -_. with a letter or digit at both ends, and an optional domain and slash as prefix"),
    DOMAIN_KEY("domain-key", "a domain, a slash and a name, such as example.com/name"),
    DATA_KEY("data-key", "letters, digits and -_."),
    SEGMENT("path-segment", "a string without / and %"),
    INNER_PATH("path-inside", "a path that does not begin with / and has no .."),
    NO_STEP_BACK("path-without-steps-back", "a path without .."),
    ABSOLUTE_PATH("absolute-path", "a path that begins with /"),
    FILE("file", "a path that does not begin with / or .., and has no .."),
    HOST("host", "a host name, such as example.com or *.example.com"),
    DOMAIN("domain", "a domain, such as example.com"),
    DOMAIN_PATH("domain-path", "a domain, a slash and a name, such as example.com/name"),
    GROUP_VERSION("group-and-version", "a group and a version, such as apps/v1"),
    SCHEDULE("schedule", "five fields, such as 0 3 * * *, or a name such as @daily"),
    SYSCTL("sysctl", "a kernel parameter, such as net.core.somaxconn"),
    RESOURCE("resource", "cpu, memory or ephemeral-storage, or an extended resource, such as example.com/gpu"),
    ISCSI_NAME("iscsi-name", "a name such as iqn.2001-04.com.example:disk1"),
    AMOUNT("amount", "a quantity, such as 500m, 2 or 4Gi"),
    SIGNED_AMOUNT("signed-amount", "a quantity, such as 500m, 2 or 4Gi"),
    INDEXES("indexes", "numbers and ranges, such as 0-2,5"),
    BASE64("base64", "Base64"),
    CLUSTER_ADDRESS("ip-address-or-none", "None or an IP address"),
    HEADER("header", "letters, digits and dashes"),
    ADDRESS("ip-address", "an IP address, such as 10.0.0.1"),
    NETWORK("ip-network", "a CIDR block, such as 10.0.0.0/16"),
    PERCENT("percent", "an integer, or a percentage such as 50%");

    private final String id;
    private final String description;

    Format(String id, String description) {
        this.id = id;
        this.description = description;
    }

    /** The name in {@code fields.txt}. */
    String id() {
        return id;
    }

    /** Describes the format, for messages. */
    String description() {
        return description;
    }

    public boolean accepts(String text) {
        return switch (this) {
            case PORT_NAME -> Names.isPortName(text);
            case LABEL -> Names.isLabel(text);
            case SUBDOMAIN -> Names.isSubdomain(text);
            case LABEL_VALUE -> Names.isLabelValue(text);
            case KEY -> Names.isQualifiedName(text);
            case DOMAIN_KEY -> text.indexOf('/') > 0 && Names.isQualifiedName(text);
            case DATA_KEY -> Names.isDataKey(text);
            case SEGMENT -> !text.equals(".") && !text.equals("..") && text.indexOf('/') < 0 && text.indexOf('%') < 0;
            case INNER_PATH -> !text.startsWith("/") && !stepsBack(text);
            case NO_STEP_BACK -> !stepsBack(text);
            case ABSOLUTE_PATH -> text.startsWith("/");
            case FILE -> !text.startsWith("/") && !text.startsWith("..") && !stepsBack(text);
            case HOST -> Names.isSubdomain(text.startsWith("*.") ? text.substring(2) : text);
            case DOMAIN -> isDomain(text);
            case DOMAIN_PATH -> isDomainPath(text);
            case GROUP_VERSION -> text.equals("v1") || text.matches("[^/]*/[^/]*");
            case SCHEDULE -> CronSchedule.mistakeIn(text) == null;
            case INDEXES -> text.matches("[0-9]+(-[0-9]+)?(,[0-9]+(-[0-9]+)?)*");
            case SYSCTL -> Names.isSubdomain(text.replace('/', '.').replace('_', '-'));
            case RESOURCE -> isStandardResource(text) || text.equals("storage") || DOMAIN_KEY.accepts(text);
            case ISCSI_NAME -> text.matches("(iqn|eui|naa)\\..+");
            case AMOUNT -> isAmount(text);
            case SIGNED_AMOUNT -> Quantities.parse(text) != null;
            case BASE64 -> isBase64(text);
            case CLUSTER_ADDRESS -> text.equalsIgnoreCase("None") || isAddress(text); // Another rule checks the case.
            case HEADER -> isHeader(text);
            case ADDRESS -> isAddress(text);
            case NETWORK -> isNetwork(text);
            case PERCENT -> text.endsWith("%") && Names.isDecimal(text.substring(0, text.length() - 1), 9);
        };
    }

    private static boolean stepsBack(String path) {
        return ("/" + path + "/").contains("/../");
    }

    /** Whether it is a standard container resource. */
    static boolean isStandardResource(String name) {
        return name.equals("cpu")
                || name.equals("memory")
                || name.equals("ephemeral-storage")
                || name.startsWith("hugepages-");
    }

    private static boolean isAmount(String text) {
        BigDecimal amount = Quantities.parse(text);
        return amount != null && amount.signum() >= 0;
    }

    /** DNS search domains and external names may contain underscores, and end with a dot. */
    private static boolean isDomain(String text) {
        String bare = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
        return text.equals(".") || Names.isSubdomain(bare.replace('_', 'x'));
    }

    private static boolean isDomainPath(String text) {
        int slash = text.indexOf('/');
        return slash > 0 && slash + 1 < text.length() && Names.isSubdomain(text.substring(0, slash));
    }

    private static boolean isNetwork(String text) {
        int slash = text.indexOf('/');
        return slash > 0
                && isAddress(text.substring(0, slash))
                && Names.isDecimal(text.substring(slash + 1), 3)
                && Integer.parseInt(text.substring(slash + 1)) <= (text.indexOf(':') < 0 ? 32 : 128);
    }

    private static boolean isHeader(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) != '-' && (text.charAt(i) > 'z' || !Character.isLetterOrDigit(text.charAt(i)))) {
                return false;
            }
        }
        return true;
    }

    /** Go's decoder ignores line breaks. */
    private static boolean isBase64(String text) {
        String bare = text.replace("\n", "").replace("\r", "");
        try {
            return bare.length() % 4 == 0 && Base64.getDecoder().decode(bare) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Validates IPv4 addresses fully, and IPv6 addresses only by their characters. */
    private static boolean isAddress(String text) {
        if (text.indexOf(':') >= 0) {
            for (int i = 0; i < text.length(); i++) {
                if (":.".indexOf(text.charAt(i)) < 0 && Character.digit(text.charAt(i), 16) < 0) {
                    return false;
                }
            }
            return text.indexOf(':') != text.lastIndexOf(':');
        }
        String[] parts = text.split("\\.", -1);
        for (String part : parts) {
            if (!Names.isDecimal(part, 3) || Integer.parseInt(part) > 255) {
                return false;
            }
        }
        return parts.length == 4;
    }
}
