package dev.statefulstack.internal.text.redact;

import dev.statefulstack.internal.text.redact.SecretNames.Level;
import dev.statefulstack.internal.text.values.TextScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Finds secrets in text of unknown format: configuration files, commands, connection strings, logs, YAML and Java source.
 * It makes one pass, and uses no regular expression.
 */
final class TextScanner {
    private static final TextScan<List<Span>> SPANS = new TextScan<>((_, text) -> find(text));

    /** How far behind a program's name its flags are expected. */
    private static final int COMMAND_LENGTH = 400;

    /** Directives whose arguments are secret anywhere in a line. */
    private static final List<String> DIRECTIVES = List.of(
            "requirepass", "masterauth", "primaryauth", "auth-pass", "sentinel-pass", "add_user", "change_password");

    private final String text;
    private final Syntax syntax;
    private final List<Span> found = new ArrayList<>();

    /** The short flag that gives the last program its password, and where that program's name ends. */
    private String passwordFlag = "";

    private int program;

    /** The secret name of a pair of {@code name} and {@code value} whose value has not come yet. */
    private String pendingName = "";

    /** The last {@code value} key, in case its {@code name} follows. */
    private int lastValue = -1;

    /** The end of the last line that was tested for ACL rules, and the result. */
    private int testedLine = -1;

    private boolean isAclLine;
    private boolean isJaas;

    private TextScanner(String text) {
        this.text = text;
        syntax = new Syntax(text);
    }

    /** In no particular order; they may overlap. */
    static List<Span> scan(String text) {
        return new ArrayList<>(SPANS.of("", text));
    }

    private static List<Span> find(String text) {
        TextScanner scanner = new TextScanner(text);
        int at = 0;
        while (at < text.length()) {
            at = Math.max(at + 1, scanner.next(at));
        }
        scanner.found.addAll(SecretManifests.scan(text));
        return scanner.found;
    }

    /** Like all methods below, returns where to continue. */
    private int next(int at) {
        if (syntax.isName(at)) {
            int end = syntax.nameEnd(at);
            return Math.max(end, word(at, end));
        }
        return switch (text.charAt(at)) {
            case '\\' -> syntax.isAny(at + 1, "nrt") ? at + 2 : at;
            case '>', '<', '#' -> aclRule(at);
            case '@' -> dataSource(at);
            default -> at;
        };
    }

    private int word(int start, int end) {
        String word = text.substring(start, end);
        if (text.startsWith("://", end)) {
            return url(word, end + "://".length());
        }
        if (word.endsWith("-----BEGIN")) {
            return privateKey(end);
        }
        Level level = isJaas && word.startsWith("user_") ? Level.CERTAIN : SecretNames.of(word);
        if (level != Level.PUBLIC || DIRECTIVES.contains(word)) {
            return named(start, end, word, level == Level.CERTAIN);
        }
        if (word.startsWith("-")) {
            return shortFlag(word, start, end);
        }
        isJaas |= word.endsWith("LoginModule");
        if (word.equals("value")
                || (word.startsWith("val") && word.length() < "valueFrom".length() && !pendingName.isEmpty())) {
            return value(start, end);
        }
        switch (word) {
            case "name" -> name(start, end);
            case "Bearer" -> {
                return syntax.at(end) == ' ' ? argument(end + 1, "a bearer token", false) : end;
            }
            case "IDENTIFIED" -> {
                return text.startsWith(" BY ", end) ? argument(end + " BY ".length(), "IDENTIFIED BY", true) : end;
            }
            case "redis-cli", "valkey-cli" -> program("-a", end);
            case "mysql",
                    "mysqladmin",
                    "mysqldump",
                    "mariadb",
                    "mongo",
                    "mongosh",
                    "cqlsh",
                    "rabbitmqadmin",
                    "sshpass" -> program("-p", end);
            case "nodetool" -> program("-pw", end);
            default -> {}
        }
        return end;
    }

    // ---- names and their values

    private int named(int start, int end, String name, boolean isCertain) {
        int after = end + syntax.quote(end);
        boolean isQuoted = after > end;
        int next = syntax.skipBlanks(after);
        char separator = syntax.at(next);
        if (separator == '=') {
            return syntax.at(next + 1) == '=' ? end : assigned(start, end, next, name, isCertain);
        }
        if (separator == ':') {
            // Not host:port, psql's PASSWORD :'variable', or the kubelet's 'volume "db-password" : secret "db" not
            // found'.
            boolean isKey = next == after
                    ? isQuoted || syntax.isSpace(next + 1) || (start > 0 && syntax.indentOf(start) >= 0)
                    : isQuoted ? syntax.quote(syntax.skipBlanks(next + 1)) > 0 : syntax.isSpace(next + 1);
            return isKey ? assigned(start, end, next, name, isCertain) : end;
        }
        if (name.startsWith("-")) {
            return flagValue(after, name, isCertain);
        }
        if (separator == '>' && syntax.at(start - 1) == '<') {
            int value = syntax.skip(next + 1, " \t\r\n");
            return add(value, syntax.until(value, "<"), name, isCertain);
        }
        if (isQuoted || (separator == ',' && syntax.isAny(start - 1, "{\""))) {
            // A Java call or an Erlang tuple, but not a JSON value before the next key.
            int value = syntax.skip(next, ", \t\r\n<");
            boolean isValue =
                    syntax.quote(value) > 0 && (separator == ',' || next > after) && syntax.afterKey(value) < 0;
            return isValue ? argument(value, name, isCertain && !isQuoted) : end;
        }
        if (next == end || syntax.isBreak(next)) {
            return end;
        }
        boolean isDirective = DIRECTIVES.contains(name);
        if (syntax.quote(next) > 0 && (isCertain || isDirective)) {
            return argument(next, name, true);
        }
        boolean isOneWord = syntax.isBreak(syntax.skipBlanks(syntax.until(next, " \t")));
        if (isDirective || (isCertain && isOneWord && syntax.indentOf(start) >= 0)) {
            int lineEnd = syntax.lineEnd(next);
            return add(next, lineEnd, name, isOneWord || (name.equals("auth-pass") && endsWithLiteral(next, lineEnd)));
        }
        return end;
    }

    /** Sentinel's password follows the name of the primary. */
    private boolean endsWithLiteral(int start, int end) {
        int last = Math.min(end, text.length());
        String words = text.substring(Math.min(start, last), last).strip();
        return SecretNames.isLiteral(words.substring(words.lastIndexOf(' ') + 1));
    }

    /** The value behind {@code =} or {@code :}. */
    private int assigned(int start, int end, int separator, String name, boolean isCertain) {
        boolean isYaml = syntax.at(separator) == ':';
        int value = syntax.skipBlanks(separator + (text.startsWith("=> ", separator) ? 2 : 1));
        int indent = syntax.indentOf(start);
        if (!isYaml && separator == end && value > separator + 1 && indent < 0) {
            // An empty assignment before the next word of a command.
            return end;
        }
        if (syntax.quote(end) > 0 && syntax.isBreak(value) && !isNested(value)) {
            // kubectl folds the JSON of an annotation anywhere.
            value = syntax.skip(value, " \t\r\n");
        }
        if (syntax.quote(value) > 0) {
            boolean isClosed = !syntax.isBreak(syntax.closingQuote(value));
            return isClosed || indent < 0
                    ? argument(value, name, isCertain)
                    : add(value + 1, syntax.blockEnd(value, indent), name, isCertain);
        }
        if (isYaml && isNested(value) && !SecretNames.isCollection(name)) {
            pendingName = name;
            return value;
        }
        if (syntax.quote(start - 1) == 1 && syntax.quote(end) == 0) {
            return add(value, Math.max(value, syntax.closingQuote(start - 1)), name, isCertain);
        }
        if (indent >= 0) {
            boolean continues = isYaml || syntax.at(syntax.lineEnd(value) - 1) == '\\';
            // A flag in a script is followed by others.
            boolean isInCommand = name.startsWith("-") && syntax.at(syntax.lineEnd(value) - 1) == '\\';
            int last = isInCommand
                    ? syntax.wordEnd(value)
                    : continues ? syntax.blockEnd(value, indent) : syntax.lineEnd(value);
            boolean isBlock =
                    isYaml && syntax.isAny(value, "|>") && syntax.isBreak(syntax.skip(value + 1, "+-0123456789 "));
            return add(isBlock ? syntax.lineEnd(value) : value, last, name, isCertain && !isNested(value));
        }
        if (syntax.at(value) == '[' || (syntax.at(value) == '{' && syntax.at(value + 1) != '{')) {
            return add(value + 1, syntax.until(value, "]}"), name, isCertain);
        }
        boolean isInFlow =
                isYaml && (syntax.quote(end) > 0 || syntax.isAny(start - 1, "{,") || syntax.isAny(start - 2, "{,"));
        if (isInFlow && syntax.at(value) != '$') {
            return add(value, syntax.until(value, ",}]"), name, isCertain);
        }
        if (text.startsWith("Bearer ", value) || text.startsWith("Basic ", value)) {
            value = syntax.until(value, " ") + 1;
        }
        // In the middle of a line, a colon may be that of a sentence.
        return add(value, syntax.wordEnd(value), name, isCertain && !isYaml);
    }

    /** Whether a map, or a list of maps, begins here or in the next line. Their own keys say what is secret. */
    private boolean isNested(int value) {
        if (!syntax.isBreak(value) && !syntax.isAny(value, "{[")) {
            return false;
        }
        int first = syntax.skip(value, " \t\r\n-[{");
        return !text.startsWith("{{", value) && (syntax.isAny(first, "}]#") || syntax.afterKey(first) >= 0);
    }

    /** The {@code name} of an environment variable, an HTTP header or an XML property. */
    private void name(int start, int end) {
        int from = syntax.skip(end, "\\\"' \t");
        if (!syntax.isAny(from, ":=>") || syntax.at(start - 1) == '/') {
            return;
        }
        from = syntax.skip(from + 1, "\\\"' \t");
        String name = text.substring(from, syntax.nameEnd(from));
        pendingName = SecretNames.of(name) == Level.PUBLIC ? "" : name;
        if (!pendingName.isEmpty() && lastValue >= 0 && isSameItem(lastValue, start)) {
            value(lastValue, lastValue + "value".length());
        }
        lastValue = -1;
    }

    private boolean isSameItem(int from, int to) {
        int before = to - 1;
        while (before > from && syntax.isAny(before, " \t\r\n\\\"'")) {
            before--;
        }
        return !syntax.isAny(before, "{<") && !(syntax.at(before) == '-' && syntax.isSpace(before - 1));
    }

    private int value(int start, int end) {
        int separator = syntax.skipBlanks(end + syntax.quote(end));
        if (!syntax.isAny(separator, ":=>")) {
            return end;
        }
        String name = pendingName;
        pendingName = "";
        if (name.isEmpty()) {
            lastValue = start;
            return end;
        }
        boolean isCertain = SecretNames.of(name) == Level.CERTAIN;
        return syntax.at(separator) == '>'
                ? add(separator + 1, syntax.until(separator, "<"), name, isCertain)
                : assigned(start, end, separator, name, isCertain);
    }

    // ---- commands

    private void program(String flag, int end) {
        passwordFlag = flag;
        program = end;
    }

    private int shortFlag(String flag, int start, int end) {
        if (!passwordFlag.isEmpty() && flag.startsWith(passwordFlag) && start - program < COMMAND_LENGTH) {
            // MySQL's clients take it without a space.
            return flag.equals(passwordFlag) && (syntax.isSpace(end) || syntax.isAny(end, ",") || isListed(start, end))
                    ? flagValue(end + syntax.quote(end), flag, false)
                    : argument(start + passwordFlag.length(), passwordFlag, false);
        }
        if (flag.equals("-setcookie")) {
            return flagValue(end + syntax.quote(end), flag, true);
        }
        if (flag.equals("-u") || flag.equals("--user")) {
            // user:password, unless it is uid:gid.
            int user = syntax.skip(end, "=, \t\r\n\0\"'-");
            int colon = syntax.nameEnd(user);
            if (colon > user
                    && syntax.at(colon) == ':'
                    && !Character.isDigit(syntax.at(user))
                    && !syntax.isAny(colon + 1, "/ ")) {
                return add(colon + 1, syntax.wordEnd(colon + 1), flag, false);
            }
        }
        return end;
    }

    private boolean isListed(int start, int end) {
        return syntax.quote(end) > 0 && syntax.quote(start - 1) > 0;
    }

    /** The argument after a flag: in a command line, or in a list of YAML, JSON or Java. */
    private int flagValue(int from, String flag, boolean isCertain) {
        if (text.startsWith(").arg(", from)) {
            return argument(from + ").arg(".length(), flag, isCertain);
        }
        int value = syntax.skip(from, ", \t\r\n\0");
        if (syntax.at(value) == '\\' && syntax.isBreak(value + 1)) {
            value = syntax.skip(value + 1, " \t\r\n");
        }
        boolean isItem = syntax.at(value) == '-' && syntax.at(value + 1) == ' ';
        value = isItem ? syntax.skipBlanks(value + 1) : value;
        if (value == from
                || text.startsWith("--", value + syntax.quote(value))
                || syntax.isAny(value, "]|)")
                || syntax.afterKey(value) >= 0) {
            return from;
        }
        if (syntax.at(value - 1) == Syntax.NEXT_ARGUMENT) {
            int next = text.indexOf(Syntax.NEXT_ARGUMENT, value);
            return add(value, next < 0 ? text.length() : next, flag, isCertain);
        }
        if (syntax.quote(value) == 0 && (isItem || syntax.at(from) == ',')) {
            return add(value, syntax.until(value, isItem ? "" : ",]"), flag, isCertain);
        }
        return argument(value, flag, isCertain);
    }

    /** A string in quotes, or a word. */
    private int argument(int start, String name, boolean isCertain) {
        if (text.startsWith("\"\"\"", start)) {
            int end = text.indexOf("\"\"\"", start + 3);
            return add(start + 3, end < 0 ? text.length() : end, name, isCertain);
        }
        int quote = syntax.quote(start);
        return add(start + quote, quote > 0 ? syntax.closingQuote(start) : syntax.wordEnd(start), name, isCertain);
    }

    // ---- secrets without a name

    private int url(String scheme, int authority) {
        int at = -1;
        int colon = -1;
        int slash = -1;
        boolean isInQuery = false;
        for (int i = authority; !syntax.isSpace(i) && syntax.at(i) != '"' && !text.startsWith("://", i); i++) {
            char c = text.charAt(i);
            // Passwords have unescaped slashes and at signs, so the last at sign before a query's values counts.
            isInQuery |= at >= 0 && c == '?';
            if (isInQuery && c == '=') {
                break;
            }
            at = c == '@' && (at < 0 || text.charAt(i - 1) != '/') ? i : at;
            colon = c == ':' && colon < 0 && at < 0 ? i : colon;
            slash = (c == '/' || c == '?') && slash < 0 ? i : slash;
        }
        boolean isInPath = slash >= 0
                && slash < at
                && (colon < 0 || slash < colon || syntax.skip(colon + 1, "0123456789") == slash);
        if (at < 0 || isInPath) {
            return authority;
        }
        if (colon >= 0) {
            add(colon + 1, at, "a URL", true);
        } else if (takesToken(scheme.toLowerCase(Locale.ROOT))) {
            add(authority, at, "a URL", false);
        }
        return at + 1;
    }

    /** Whether userinfo without a colon may be a token or a password instead of a user's name. */
    private static boolean takesToken(String scheme) {
        return scheme.startsWith("http")
                || scheme.startsWith("redis")
                || scheme.startsWith("valkey")
                || scheme.equals("nats");
    }

    /** Credentials before a host without a scheme: Go's {@code user:password@tcp(host)}, Oracle's {@code user/password@host}. */
    private int dataSource(int at) {
        int start = at;
        while (!syntax.isSpace(start - 1) && !syntax.isAny(start - 1, "\"'=,@")) {
            start--;
        }
        int host = syntax.nameEnd(at + 1);
        boolean isOracle = text.startsWith("jdbc:oracle:", start);
        int separator = isOracle ? syntax.until(start, "/@") : syntax.nameEnd(start);
        boolean hasHost = host > at + 1 && syntax.isAny(host, "(:/") && !text.startsWith("sha", at + 1);
        if (separator > start
                && separator < at
                && (isOracle || (hasHost && syntax.at(separator) == ':' && !text.startsWith("://", separator)))) {
            add(separator + 1, at, "a connection string", false);
        }
        return at;
    }

    private int privateKey(int from) {
        int label = syntax.until(from, "-");
        if (!text.substring(from, label).contains("PRIVATE KEY")) {
            return from;
        }
        int start = syntax.skip(label, "-");
        int end = text.indexOf("-----END", start);
        return add(start, end < 0 ? text.length() : end, "a private key", end >= 0 && end - start > 40);
    }

    /** Redis and Valkey: {@code >password} and {@code <password}, and {@code #hash}. */
    private int aclRule(int at) {
        if (!(syntax.isSpace(at - 1) || syntax.quote(at - 1) > 0) || syntax.isSpace(at + 1) || !isAcl(at)) {
            return at;
        }
        int end = syntax.wordEnd(at + 1);
        return text.charAt(at) == '#' && end - at <= 64 ? at : add(at + 1, end, Span.ACL_RULE, text.charAt(at) == '>');
    }

    private boolean isAcl(int at) {
        if (at > testedLine) {
            int start = at;
            while (!syntax.isAny(start - 1, "\r\n")) {
                start--;
            }
            testedLine = at;
            while (!syntax.isAny(testedLine, "\r\n")) {
                testedLine++;
            }
            String line = text.substring(start, testedLine)
                    .replace(Syntax.NEXT_ARGUMENT, ' ')
                    .strip();
            isAclLine = line.contains("+@")
                    || line.contains(" ~*")
                    || line.contains(" on >")
                    || line.startsWith("user ")
                    || line.toLowerCase(Locale.ROOT).contains("setuser ");
        }
        // Not a redirection of a shell.
        return isAclLine && !text.startsWith("/dev/", at + 1) && !text.startsWith("&2", at + 1);
    }

    private int add(int start, int end, String name, boolean isCertain) {
        int first = syntax.skip(start, " \t\r\n");
        int last = Math.min(end, text.length());
        while (last > first && syntax.isSpace(last - 1)) {
            last--;
        }
        if (first < last && !SecretNames.isHarmless(text.substring(first, last))) {
            found.add(new Span(first, last, name, isCertain && SecretNames.isLiteral(text.substring(first, last))));
        }
        return end;
    }
}
