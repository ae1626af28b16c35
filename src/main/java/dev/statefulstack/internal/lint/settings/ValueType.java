package dev.statefulstack.internal.lint.settings;

import dev.statefulstack.internal.findings.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The values that a setting accepts, as the files in {@code src/main/texts/settings/types} define them: alternatives with
 * {@code |} between them. {@code =word} is a word, {@code ~word} a word in any case, {@code string} any single value, and
 * everything else a {@link NumberType}. After the prefix {@code list:}, several values may follow each other.
 */
final class ValueType {
    private static final String LIST = "list:";
    private static final List<String> TRUE = List.of("true", "yes", "on", "1", "enabled", "enable", "y", "t");
    private static final List<String> FALSE = List.of("false", "no", "off", "0", "disabled", "disable", "n", "f");

    private final boolean isList;
    private final boolean isString;
    private final List<String> words = new ArrayList<>();
    private final List<String> wordsInAnyCase = new ArrayList<>();
    private final List<NumberType> numbers = new ArrayList<>();

    ValueType(String definition) {
        isList = definition.startsWith(LIST);
        isString = definition.equals("string");
        for (String alternative :
                definition.substring(isList ? LIST.length() : 0).split("\\|", -1)) {
            if (alternative.startsWith("=") || alternative.startsWith("~")) {
                words.add(alternative.substring(1));
                if (alternative.startsWith("~")) {
                    wordsInAnyCase.add(alternative.substring(1).toLowerCase(Locale.ROOT));
                }
            } else if (!isString) {
                numbers.add(new NumberType(alternative));
            }
        }
    }

    boolean isList() {
        return isList;
    }

    boolean accepts(String value) {
        for (String item : isList ? value.split("[,\\s]+", -1) : new String[] {value}) {
            if (!isString && !isWord(item) && !isNumber(item, true) && !(isList && item.isEmpty())) {
                return false;
            }
        }
        return true;
    }

    /** Whether a version that is not listed may accept the value: enumerations and ranges change, notations hardly do. */
    boolean mayAccept(String value) {
        boolean isEnumeration =
                numbers.isEmpty() && !words.stream().allMatch(word -> TRUE.contains(word) || FALSE.contains(word));
        return isEnumeration || accepts(value) || isNumber(value, false);
    }

    private boolean isWord(String value) {
        return words.contains(value) || wordsInAnyCase.contains(value.toLowerCase(Locale.ROOT));
    }

    private boolean isNumber(String value, boolean inRange) {
        return numbers.stream().anyMatch(number -> number.isWellFormed(value) && (!inRange || number.isInRange(value)));
    }

    /** Describes the accepted values, as far as relevant to this one: {@code true or false}, {@code 1 to 100}. */
    String describe(String value) {
        List<String> all = new ArrayList<>();
        numbers.forEach(number -> all.add(number.describe(number.isWellFormed(value))));
        words.forEach(word -> all.add(word.isEmpty() ? "an empty value" : word));
        String last = all.removeLast();
        return (isList ? "a list of " : "") + (all.isEmpty() ? last : String.join(", ", all) + " or " + last);
    }

    /** The accepted spelling of what the value probably means; empty where there is none. */
    String respell(String key, String value) {
        String bare = value.replaceAll("^[\"']|[\"';,]$", "").strip();
        List<String> candidates = new ArrayList<>(List.of(bare, bare.replaceFirst("^([+-]?\\d+)\\.0+$", "$1")));
        if (bare.matches("\\d{1,3}([,_ ]\\d{3}){1,6}")) {
            candidates.add(bare.replaceAll("\\D", ""));
        }
        numbers.forEach(number -> candidates.add(number.respell(key, bare)));
        for (List<String> synonyms : List.of(TRUE, FALSE)) {
            if (numbers.isEmpty() && synonyms.contains(bare.toLowerCase(Locale.ROOT))) {
                candidates.addAll(synonyms);
            }
        }
        if (!isList && bare.matches("\\p{L}.*")) {
            candidates.add(Nearest.to(bare, words));
        }
        for (String candidate : candidates) {
            if (!candidate.isEmpty() && accepts(candidate)) {
                return candidate;
            }
        }
        return "";
    }
}
