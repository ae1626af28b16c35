package dev.statefulstack.internal.lint.settings;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a server supports, with their {@link SettingTypes types} and versions. For each server,
 * {@code src/main/texts/settings} has a list that is generated from its jars, and a list of additions. In a name, {@code *}
 * matches one user-defined segment, and a trailing dot makes the name a prefix.
 */
public final class ServerSettings {
    /**
     * A setting of the list.
     *
     * @param first the index of the first listed version that has it
     * @param last the index of the last one
     * @param instead the name that the server reads; null where it is this one
     */
    private record Known(
            String name,
            int first,
            int last,
            boolean secret,
            @Nullable String instead) {
        boolean isIn(int from, int to) {
            return first <= to && last >= from;
        }
    }

    /** No typed value is as long, and a regular expression may need much stack for a longer one. */
    private static final int LONGEST_VALUE = 1000;

    private final String system;
    private final SettingTypes types;
    private final Severity unknown;
    private final List<Version> versions = new ArrayList<>();
    private final Map<String, Known> named = new LinkedHashMap<>();

    /** Those with a star or a dot at the end. */
    private final List<Known> patterns = new ArrayList<>();

    /**
     * Reads lists.
     *
     * @param system such as {@code Kafka}
     * @param unknown the severity of a setting that the server does not support
     * @param lists file names; the first file has the versions, and later files override earlier ones
     */
    public ServerSettings(String system, Severity unknown, String... lists) {
        this.system = system;
        this.unknown = unknown;
        for (String list : lists) {
            read(Texts.of("settings/" + list + ".txt"));
        }
        types = new SettingTypes(lists[0], versions);
    }

    private void read(String list) {
        StringTokenizer lines = new StringTokenizer(list, "\n");
        while (lines.hasMoreTokens()) {
            StringTokenizer words = new StringTokenizer(lines.nextToken(), " ");
            String name = words.nextToken();
            if (name.equals("versions")) {
                while (words.hasMoreTokens()) {
                    versions.add(version(words.nextToken()));
                }
            } else if (!name.equals("#")) {
                add(name, words);
            }
        }
    }

    private void add(String name, StringTokenizer words) {
        int first = 0;
        int last = versions.size() - 1;
        boolean secret = false;
        String instead = null;
        while (words.hasMoreTokens()) {
            switch (words.nextToken()) {
                case "since" -> first = place(words.nextToken());
                case "until" -> last = place(words.nextToken());
                case "secret" -> secret = true;
                default -> instead = words.nextToken();
            }
        }
        Known known = new Known(name, first, last, secret, instead);
        if (name.endsWith(".") || name.indexOf('*') >= 0) {
            patterns.add(known);
        } else {
            named.put(name, known);
        }
    }

    /** Returns the index of a version. It compares strings, because the first call of a record's equals takes 10 ms. */
    private int place(String version) {
        int place = 0;
        while (!versions.get(place).text().equals(version)) {
            place++;
        }
        return place;
    }

    private static Version version(String text) {
        Version version = Version.parse(text);
        if (version == null) {
            throw new IllegalArgumentException(text);
        }
        return version;
    }

    /**
     * Checks for a plaintext secret. Returns null if the setting is not secret, or its value is a reference.
     *
     * @param written what the user typed for the key
     * @param value null if it comes from a Secret or ConfigMap
     * @param instead the fix, which reads it from a Secret
     */
    public @Nullable Violation secret(String key, String written, @Nullable String value, String instead) {
        Known known = value == null || isReference(value) ? null : find(key);
        return known == null || !known.secret()
                ? null
                // A server that starts with an unknown setting also starts with a secret as text.
                : new Violation(SettingRules.SECRET.as(unknown), "the value of " + written + " is a secret", instead);
    }

    /** Whether Kubernetes or the server substitutes the value: {@code $(NAME)}, <code>${file:...}</code>. */
    private static boolean isReference(String value) {
        return value.isBlank() || value.contains("$(") || value.contains("${");
    }

    /**
     * Checks the name of a setting. Returns null if the server supports it, or if the server is older than the lists.
     *
     * @param written what the user typed, which may be the name of a variable
     * @param version of the server; null where it is not known
     */
    public @Nullable Violation remark(String key, String written, @Nullable Version version) {
        return remark("setting", key, written, version);
    }

    /** Like {@link #remark(String, String, Version)}, for a list entry of another kind, such as a plugin. */
    public @Nullable Violation remark(String kind, String key, String written, @Nullable Version version) {
        if (version != null && version.major() < versions.getFirst().major()) {
            return null;
        }
        Known known = find(key);
        if (known != null && known.instead() == null) {
            return version == null ? null : otherVersion(known, kind + " " + written, version);
        }
        String what = system + " has no " + kind + " " + written;
        String meant = known == null ? nearest(key, version) : known.instead();
        if (meant == null || meant.isEmpty()) {
            return new Violation(SettingRules.UNKNOWN, what, "check the name, unless it belongs to a plugin");
        }
        // A newer server's own new settings may look like misspelt ones.
        boolean isNewer = version != null && version.isBeyond(versions.getLast());
        Rule rule = SettingRules.MISSPELT.as(isNewer ? Severity.WARNING : unknown);
        return new Violation(rule, what, "").meaning(meant);
    }

    /**
     * Checks the type of a value. Returns null if a server of this version may accept it, or if the type is unknown. The
     * severity is error only for a listed version.
     *
     * @param written what the user typed for the key
     * @param value as the server's parser gets it
     */
    public @Nullable Violation value(String key, String written, String value, @Nullable Version version) {
        List<ValueType> possible = typesOf(key, version);
        if (possible.isEmpty() || value.length() > LONGEST_VALUE || value.contains("$") || value.contains("{{")) {
            return null;
        }
        boolean isCovered =
                version != null && version.isAtLeast(versions.getFirst()) && !version.isBeyond(versions.getLast());
        for (ValueType type : possible) {
            if (isCovered ? type.accepts(value) : type.mayAccept(value)) {
                return null;
            }
        }
        ValueType type = possible.getLast();
        String respelled = type.respell(key, value);
        boolean isListed = isCovered && version != null && atMost(version) == atLeast(version);
        return new Violation(
                SettingRules.INVALID.as(isListed ? Severity.ERROR : Severity.WARNING),
                written + " takes " + type.describe(value) + ", not '" + value + "'",
                "write " + (respelled.isEmpty() ? type.describe(value) : "\"" + respelled + "\""));
    }

    /** Whether the setting is known to take exactly one value. */
    public boolean takesOneValue(String key, @Nullable Version version) {
        List<ValueType> possible = typesOf(key, version);
        return !possible.isEmpty() && possible.stream().noneMatch(ValueType::isList);
    }

    /** Returns the types in the adjacent listed versions, or in all versions if the version is unknown. */
    private List<ValueType> typesOf(String key, @Nullable Version version) {
        Known known = find(key);
        int from = version == null ? 0 : atMost(version);
        int to = version == null ? versions.size() - 1 : atLeast(version);
        return known == null || !known.isIn(from, to) ? List.of() : types.of(known.name(), from, to);
    }

    private @Nullable Violation otherVersion(Known known, String subject, Version version) {
        int from = atMost(version);
        int to = atLeast(version);
        if (known.isIn(from, to)) {
            return null;
        }
        boolean isGone = known.last() < from;
        return new Violation(
                SettingRules.OTHER_VERSION.as(unknown),
                system + " " + version + " has no " + subject + ": it exists "
                        + (isGone ? "until " + versions.get(known.last()) : "since " + versions.get(known.first())),
                isGone ? "remove it" : "remove it, or use a newer image");
    }

    /** Returns the index of the newest listed version that is not newer, or 0 if all are newer. */
    private int atMost(Version version) {
        int place = 0;
        while (place + 1 < versions.size() && version.isAtLeast(versions.get(place + 1))) {
            place++;
        }
        return place;
    }

    /**
     * Returns the index of the oldest listed version that is not older, or the last index if all are older. A setting may
     * have been added or removed between two listed versions.
     */
    private int atLeast(Version version) {
        int place = atMost(version);
        Version listed = versions.get(place);
        boolean isListed = version.major() == listed.major() && version.minor() == listed.minor();
        return isListed || !version.isAtLeast(listed) || place + 1 == versions.size() ? place : place + 1;
    }

    private @Nullable Known find(String key) {
        Known known = named.get(key);
        if (known != null) {
            return known;
        }
        for (Known pattern : patterns) {
            String name = pattern.name();
            if (name.endsWith(".")
                    ? key.startsWith(name) && key.length() > name.length()
                    : fill(name, key).equals(key)) {
                return pattern;
            }
        }
        return null;
    }

    /** Replaces the pattern's star with the corresponding segment of the key. */
    private static String fill(String pattern, String key) {
        int star = pattern.indexOf('*');
        int start = 0;
        for (int i = 0; i < star; i++) {
            if (pattern.charAt(i) == '.') {
                start = key.indexOf('.', start) + 1;
                if (start == 0) {
                    return pattern;
                }
            }
        }
        int end = key.indexOf('.', start);
        return pattern.substring(0, star)
                + key.substring(start, end < 0 ? key.length() : end)
                + pattern.substring(star + 1);
    }

    private String nearest(String key, @Nullable Version version) {
        int from = version == null ? 0 : atMost(version);
        int to = version == null ? versions.size() - 1 : atLeast(version);
        List<String> names = new ArrayList<>();
        for (Known known : named.values()) {
            if (known.instead() == null && known.isIn(from, to)) {
                names.add(known.name());
            }
        }
        for (Known pattern : patterns) {
            if (!pattern.name().endsWith(".")) {
                names.add(fill(pattern.name(), key));
            }
        }
        return Nearest.to(key, names);
    }
}
