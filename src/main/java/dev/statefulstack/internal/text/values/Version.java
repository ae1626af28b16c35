package dev.statefulstack.internal.text.values;

import org.jspecify.annotations.Nullable;

/**
 * A version number of a system.
 *
 * @param patch 0 where the text has none
 * @param text the original spelling, without any suffix after a dash
 */
public record Version(int major, int minor, int patch, String text) {
    public static Version of(int major, int minor, int patch) {
        return new Version(major, minor, patch, major + "." + minor + "." + patch);
    }

    /** Parses {@code 4.4.0} or {@code 4.4}, with an optional suffix after a dash. Returns null for any other format. */
    public static @Nullable Version parse(String text) {
        int dash = text.indexOf('-');
        String number = dash < 0 ? text : text.substring(0, dash);
        String[] parts = number.split("\\.", -1);
        if (parts.length != 2 && parts.length != 3) {
            return null;
        }
        for (String part : parts) {
            if (!Names.isDecimal(part, 3)) {
                return null;
            }
        }
        int patch = parts.length == 2 ? 0 : Integer.parseInt(parts[2]);
        return new Version(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), patch, number);
    }

    public boolean isAtLeast(Version other) {
        if (major != other.major) {
            return major > other.major;
        }
        return minor != other.minor ? minor > other.minor : patch >= other.patch;
    }

    /** Returns whether the minor version is later than that of {@code tested}. */
    public boolean isBeyond(Version tested) {
        return major > tested.major || (major == tested.major && minor > tested.minor);
    }

    /** Returns whether the text has three parts, unlike PostgreSQL's {@code 18.7} or the floating tag {@code 8.2}. */
    public boolean hasPatch() {
        return text.indexOf('.') != text.lastIndexOf('.');
    }

    /** Returns whether another version is in the series of this release: only the last part of this text may differ. */
    public boolean sharesSeriesWith(Version other) {
        return major == other.major && (!hasPatch() || minor == other.minor);
    }

    @Override
    public String toString() {
        return text;
    }
}
