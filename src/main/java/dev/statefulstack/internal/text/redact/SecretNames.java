package dev.statefulstack.internal.text.redact;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Classifies the names of variables, settings, keys and flags by their words. */
final class SecretNames {
    enum Level {
        PUBLIC,
        /** Left out of output. */
        POSSIBLE,
        /** Also causes a warning. */
        CERTAIN
    }

    /** Also at the end of a longer word, as in {@code PGPASSWORD}. */
    private static final List<String> PASSWORDS = List.of(
            "password",
            "passwords",
            "passwd",
            "passphrase",
            "pwd",
            "requirepass",
            "masterauth",
            "primaryauth",
            "pgpass");

    private static final List<String> TOKENS =
            List.of("secret", "token", "apikey", "accesskey", "secretkey", "privatekey", "masterkey");

    /** These have other meanings too, except at the end of a name. */
    private static final Set<String> LAST = set("pass pw cookie credential credentials creds auth authorization salt"
            + " secrets tokens keys userlist storepass keypass rootpw bindpw sshpass dbpass dockerconfigjson webhook");

    /** After a secret word: the value points at the secret, or describes it. */
    private static final Set<String> ABOUT = set("file files filename path dir directory folder location name names ref"
            + " refs id arn url uri endpoint host port service server namespace class provider store source from env"
            + " command enabled enable disabled required length size min max count ms seconds time timeout ttl interval"
            + " lifetime expiry expiration validity age algorithm iterations encryption hashing type mode method format"
            + " policy range ranges keyspace warnings validator version header audience issuer prefix template volume"
            + " mount user username replication cache rotation");

    /** After a secret word, they change nothing. */
    private static final Set<String> NEUTRAL =
            set("value b64 base64 hex hash txt old new current previous plain string data pem");

    /** Before {@code key}: a key of a map, a record or a Secret. */
    private static final Set<String> NOT_CRYPTOGRAPHIC =
            set("topology label annotation tag public pub partition routing"
                    + " sort primary foreign cache row hash map index group shard message record scopes default password"
                    + " username user token cookie name config lock leader max");

    /** Before {@code key} or {@code secret}: no doubt remains. */
    private static final Set<String> CRYPTOGRAPHIC =
            set("api secret private master encryption signing client jwt shared session");

    /** Before {@code secret}: the name of a Kubernetes Secret. */
    private static final Set<String> OBJECTS = set("existing pull tls cert certificate ca password credentials");

    private static final Set<String> SWITCHES = set("true false yes no on off null ~ none required requested"
            + " optional enabled disabled trust md5 scram-sha-256 ... ***");

    /** etcd derives its cluster ID from this token, which grants no access. */
    private static final List<String> CLUSTER_TOKEN = List.of("initial", "cluster", "token");

    /** The clients of schema registries take {@code user:password}. */
    private static final List<String> USER_INFO = List.of("auth", "user", "info");

    /** A marker for {@code sed} or for the reader. {@code CHANGEME} is none, because it often stays the password. */
    private static final String MARKER = "(?i)(insert|replace|your)[_-][a-z_-]+|([a-z_-]+[_-])?placeholder";

    /** Where a proxy passes requests on to. Without a dot in the host, it could be a password with a colon. */
    private static final String ADDRESS =
            "(localhost|[a-z0-9-]+\\.[a-z0-9.-]+|\\[[0-9a-f:]+]):\\d{1,5};?|unix:/[\\w./-]+;?";

    private SecretNames() {}

    private static Set<String> set(String words) {
        return new HashSet<>(Arrays.asList(words.split(" ")));
    }

    static Level of(String name) {
        if (!mayMatch(name)) {
            return Level.PUBLIC;
        }
        List<String> words = words(name);
        while (words.size() > 1 && NEUTRAL.contains(words.getLast())) {
            words.removeLast();
        }
        if (words.isEmpty() || words.contains("checksum") || words.contains("allow")) {
            return Level.PUBLIC;
        }
        int last = words.size() - 1;
        if (last >= 2 && words.subList(last - 2, last + 1).equals(CLUSTER_TOKEN)) {
            return Level.POSSIBLE;
        }
        if (last >= 2 && words.subList(last - 2, last + 1).equals(USER_INFO)) {
            return Level.POSSIBLE;
        }
        for (int i = last; i >= 0; i--) {
            String word = words.get(i);
            if (ABOUT.contains(word)) {
                // Vault's AppRole has a secret ID.
                return word.equals("id")
                                && i == last
                                && i > 0
                                && words.get(i - 1).equals("secret")
                        ? Level.POSSIBLE
                        : Level.PUBLIC;
            }
            Level level = of(word, i == 0 ? "" : words.get(i - 1), i == last);
            if (level != Level.PUBLIC || (i == last && word.equals("key"))) {
                return i == last ? level : Level.POSSIBLE;
            }
        }
        return Level.PUBLIC;
    }

    private static Level of(String word, String before, boolean isLast) {
        if (endsWithAny(word, PASSWORDS)) {
            // The shell's working directory.
            return word.endsWith("pwd") && before.isEmpty() ? Level.POSSIBLE : Level.CERTAIN;
        }
        if (word.equals("secret")) {
            return OBJECTS.contains(before) ? Level.PUBLIC : certainAfter(before);
        }
        if (endsWithAny(word, TOKENS)) {
            // Cassandra's tokens are positions on its ring.
            return before.equals("initial") ? Level.PUBLIC : before.isEmpty() ? Level.POSSIBLE : Level.CERTAIN;
        }
        if (word.equals("config") && before.equals("jaas")) {
            return Level.POSSIBLE;
        }
        if (!isLast) {
            return Level.PUBLIC;
        }
        return switch (word) {
            case "key", "keys" ->
                before.isEmpty() || NOT_CRYPTOGRAPHIC.contains(before) ? Level.PUBLIC : certainAfter(before);
            case "pass" -> before.endsWith("proxy") || before.endsWith("cgi") ? Level.PUBLIC : certainWith(before);
            case "cookie" -> before.equals("erlang") || before.equals("distributed") ? Level.CERTAIN : Level.POSSIBLE;
            case "tokens" -> before.equals("num") || before.equals("max") ? Level.PUBLIC : Level.POSSIBLE;
            case "secrets" -> before.isEmpty() || OBJECTS.contains(before) ? Level.PUBLIC : Level.POSSIBLE;
            default -> LAST.contains(word) ? Level.POSSIBLE : Level.PUBLIC;
        };
    }

    private static Level certainAfter(String before) {
        return CRYPTOGRAPHIC.contains(before) ? Level.CERTAIN : Level.POSSIBLE;
    }

    private static Level certainWith(String before) {
        return before.isEmpty() || before.equals("grpc") || before.equals("uwsgi") ? Level.POSSIBLE : Level.CERTAIN;
    }

    /** Whether the values of a map with this name are secret, whatever their keys: {@code passwords: {alice: x}}. */
    static boolean isCollection(String name) {
        return name.regionMatches(true, name.length() - "passwords".length(), "passwords", 0, "passwords".length());
    }

    private static boolean endsWithAny(String word, List<String> ends) {
        for (String end : ends) {
            if (word.endsWith(end)) {
                return true;
            }
        }
        return false;
    }

    /** Rules out most names without allocating: each secret word has one of these pairs of letters. */
    private static boolean mayMatch(String name) {
        for (int i = 0; i + 1 < name.length(); i++) {
            int next = name.charAt(i + 1) | ' ';
            boolean matches = switch (name.charAt(i) | ' ') {
                case 's' -> next == 's' || next == 'a';
                case 'p' -> next == 'w';
                case 'k' -> next == 'e' || next == 'i';
                case 'c' -> next == 'r';
                case 'a' -> next == 'u' || next == 'a';
                case 'r' -> next == 'l';
                case 'b' -> next == 'h';
                default -> false;
            };
            if (matches) {
                return true;
            }
        }
        return false;
    }

    /** In lower case, split at punctuation, digits and camel case. */
    private static List<String> words(String name) {
        List<String> words = new ArrayList<>();
        String text =
                name.replace("B64", "").replace("b64", "").replace("BASE64", "").replace("ase64", "");
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            boolean isLetter = i < text.length() && Character.isLetter(text.charAt(i));
            if (!isLetter || (i > start && startsWord(text, i))) {
                if (i > start + 1) {
                    words.add(text.substring(start, i).toLowerCase(Locale.ROOT));
                }
                start = isLetter ? i : i + 1;
            }
        }
        return words;
    }

    private static boolean startsWord(String text, int i) {
        return Character.isUpperCase(text.charAt(i))
                && (Character.isLowerCase(text.charAt(i - 1))
                        || (i + 1 < text.length() && Character.isLowerCase(text.charAt(i + 1))));
    }

    /** Whether a value gives nothing away despite its name: a switch, a path, or a reference. */
    static boolean isHarmless(String value) {
        String text = value.strip();
        return text.isEmpty() || SWITCHES.contains(text.toLowerCase(Locale.ROOT)) || isPath(text) || isReference(text);
    }

    private static boolean isPath(String text) {
        return text.startsWith("/") && text.indexOf('/', 2) > 0 && holdsOnly(text, 0, 'a', 'z', "/._-");
    }

    /** Whether all of it is replaced later: by Kubernetes, a shell, a template or the server. */
    static boolean isReference(String text) {
        if (text.startsWith("$(")) {
            return text.indexOf(')') == text.length() - 1;
        }
        if (text.startsWith("${")) {
            // A default value is a literal.
            boolean hasDefault = (text.contains(":-") || text.contains(":=")) && !text.endsWith(":-}");
            return text.indexOf('}') == text.length() - 1 && !hasDefault;
        }
        return (text.startsWith("{{") && text.endsWith("}}"))
                || (text.length() > 1
                        && text.startsWith("$")
                        && !Character.isDigit(text.charAt(1))
                        && holdsOnly(text, 1, 'A', 'Z', "_"));
    }

    private static boolean holdsOnly(String text, int from, char first, char last, String others) {
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < first || c > last) && (c < '0' || c > '9') && others.indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether a value is written out, and is not computed, a placeholder or an address. */
    static boolean isLiteral(String value) {
        return !isHarmless(value)
                && !value.equals("0")
                && !value.equals("1")
                && "$`%<@".indexOf(value.charAt(0)) < 0
                && !value.startsWith("__")
                && !value.contains("$(")
                && !value.contains("${")
                && !value.contains("{{")
                && !value.matches(MARKER)
                && !value.matches(ADDRESS);
    }
}
