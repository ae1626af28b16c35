package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.text.values.IpAddresses;
import org.jspecify.annotations.Nullable;

/** The address and the netmask of a line of {@code pg_hba.conf}. */
final class HbaAddress {
    private HbaAddress() {}

    /** Whether it is meant as an IP address, and not as a host name. */
    static boolean looksNumeric(String text) {
        return text.matches("[0-9.]+|[\\p{XDigit}]*:[\\p{XDigit}:.]*(%\\w+)?");
    }

    /** @param mask the field that follows an address without a prefix length, if it is numeric */
    static @Nullable HbaMistake mistake(String address, @Nullable String mask) {
        int slash = address.indexOf('/');
        String host = slash < 0 ? address : address.substring(0, slash);
        int bits = bits(host);
        if (slash < 0 && !looksNumeric(host)) {
            return null;
        }
        if (bits == 0) {
            return new HbaMistake(
                    "'" + host + "' is not an IP address",
                    looksNumeric(host) || host.isEmpty()
                            ? "write a range such as 10.0.0.0/8 or fd00::/8"
                            : "write a host name without a prefix length, or a range such as 10.0.0.0/8");
        }
        if (slash >= 0) {
            String length = address.substring(slash + 1);
            return length.matches("\\+?0*\\d{1,3}") && Integer.parseInt(length) <= bits
                    ? null
                    : new HbaMistake(
                            "'/" + length + "' is not a prefix length",
                            "write /0 to /" + bits + "; /" + bits + " is a single address");
        }
        if (mask == null) {
            return new HbaMistake(
                    "the address has no mask", "add /32 for a single IPv4 address, or /128 for a single IPv6 address");
        }
        return bits(mask) == bits
                ? null
                : new HbaMistake(
                        "'" + mask + "' is not a netmask for " + host,
                        "write a prefix length instead, such as " + host + "/" + (bits == 32 ? 24 : 64));
    }

    /** 32 for IPv4, 128 for IPv6, and 0 for anything else. */
    private static int bits(String host) {
        return isIpv4(host) ? 32 : isIpv6(host.replaceFirst("%\\w+$", "")) ? 128 : 0;
    }

    /** As getaddrinfo reads it: parts may be octal or hexadecimal, and the last one fills the remaining bytes. */
    private static boolean isIpv4(String host) {
        String[] parts = host.split("\\.", -1);
        for (int i = 0; i < parts.length; i++) {
            int bytes = i == parts.length - 1 ? 4 - i : 1;
            if (parts.length > 4
                    || !parts[i].matches("0[0-7]{0,12}|[1-9]\\d{0,10}|0[xX]\\p{XDigit}{1,8}")
                    || Long.decode(parts[i]) >> (8 * bytes) != 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isIpv6(String host) {
        int lastColon = host.lastIndexOf(':');
        String tail = host.substring(lastColon + 1);
        boolean endsWithIpv4 = tail.matches("(\\d+\\.){3}\\d+") && isIpv4(tail);
        return IpAddresses.ipv6(endsWithIpv4 ? host.substring(0, lastColon + 1) + "0:0" : host) != null;
    }
}
