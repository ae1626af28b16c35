package dev.statefulstack.internal.cli.script;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names in a script, outside its comments and strings. They are needed before the compiler starts.
 *
 * @param declared its top-level classes, records, enums and interfaces
 */
record ScriptNames(Set<String> used, Set<String> declared, List<Import> imports) {
    /** Comments, text blocks, strings and characters. The loops are possessive, so long strings need no stack. */
    private static final Pattern NO_CODE = Pattern.compile(
            "//[^\\n]*+|/\\*.*?\\*/|\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)++'",
            Pattern.DOTALL);

    private static final Pattern TOKEN = Pattern.compile("\\.class\\b|\\p{javaJavaIdentifierPart}++|\\S");
    private static final List<String> DECLARING = List.of("class", "record", "enum", "interface");

    static ScriptNames in(String script) {
        String code = NO_CODE.matcher(script).replaceAll(" ");
        Set<String> used = new TreeSet<>();
        Set<String> declared = new TreeSet<>();
        int depth = 0;
        String previous = "";
        Matcher tokens = TOKEN.matcher(code);
        while (tokens.find()) {
            String token = tokens.group();
            depth += token.equals("{") ? 1 : token.equals("}") ? -1 : 0;
            if (Character.isJavaIdentifierStart(token.charAt(0))) {
                used.add(token);
                if (depth == 0 && DECLARING.contains(previous)) {
                    declared.add(token);
                }
            }
            previous = token;
        }
        return new ScriptNames(used, declared, Import.in(code));
    }
}
