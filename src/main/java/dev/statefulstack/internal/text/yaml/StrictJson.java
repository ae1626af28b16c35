package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Validates strict JSON with Jackson. YAML also allows trailing commas, comments and unquoted strings, but kubectl up
 * to version 1.32 reads a file that begins with a brace as JSON only, to its end (apimachinery 0.32
 * pkg/util/yaml/decoder.go, YAMLOrJSONDecoder).
 */
public final class StrictJson {
    /** @param at the index of the first wrong character */
    record Fault(int at, String what, String fix) {}

    /**
     * The result of validating one JSON object.
     *
     * @param problem the first fault with its line and column; empty if there is none
     * @param fix for that fault
     * @param keys of all objects before the fault
     */
    public record Scan(String problem, String fix, List<String> keys) {}

    private static final String FIX =
            "write strict JSON, with double quotes around keys and strings, and without comments or trailing commas";

    /** The parts of Jackson's messages that name its options or repeat the position, and a token, which may be a secret. */
    private static final Pattern OMITTED = Pattern.compile(
            " \\(code [^)]*\\)|(?<=Unrecognized token) '[^']*'|(?:: enable `| require enabling| \\(not recognized| \\(start marker| \\(for ).*");

    private StrictJson() {}

    /** Whether kubectl treats the text as JSON. A template may also begin with a brace. */
    static boolean isJsonToKubectl(String text) {
        int start = 0;
        while (start < text.length() && Character.isWhitespace(text.charAt(start))) {
            start++;
        }
        return text.startsWith("{", start) && !text.startsWith("{{", start) && !text.startsWith("{%", start);
    }

    /** The first error in a stream of documents; null if there is none. */
    static @Nullable Fault in(String text) {
        return firstFault(text, null);
    }

    /** Checks a text that begins with a brace, and must be exactly one object. */
    public static Scan scan(String text) {
        List<String> keys = new ArrayList<>();
        Fault fault = firstFault(text, keys);
        if (fault == null) {
            return new Scan("", "", keys);
        }
        Position where = new Chunk("", text, 1).positionOf(fault.at());
        return new Scan("line " + where.line() + ", column " + where.column() + ": " + fault.what(), fault.fix(), keys);
    }

    /** @param keys collects the keys of a single document; null for a file, which can be large and have several documents */
    private static @Nullable Fault firstFault(String text, @Nullable List<String> keys) {
        // Without a table of names, whose collisions Jackson would reject.
        JsonParser parser = JsonFactory.builder()
                .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                .build()
                .createParser(ObjectReadContext.empty(), text.toCharArray());
        try (parser) {
            for (boolean isFirst = true; parser.nextToken() != null; isFirst = false) {
                int start = (int) parser.currentTokenLocation().getCharOffset();
                if (keys != null && !isFirst) {
                    return new Fault(start, "there is more after the end of the object", "remove it");
                }
                if (!parser.isExpectedStartObjectToken()) {
                    return new Fault(start, "a file that begins with { may have only objects", "remove this value");
                }
                while (!parser.streamReadContext().inRoot()) {
                    if (parser.nextToken() == JsonToken.PROPERTY_NAME && keys != null) {
                        keys.add(parser.currentName());
                    }
                }
            }
            return null;
        } catch (StreamConstraintsException e) {
            int at = Math.clamp(parser.currentTokenLocation().getCharOffset(), 0, text.length());
            return new Fault(at, "the JSON is nested too deeply, or has an overlong key or number", "simplify it");
        } catch (StreamReadException e) {
            String what = OMITTED.matcher(e.getOriginalMessage()).replaceAll("");
            int at = Math.clamp(e.getLocation().getCharOffset(), 0, text.length());
            return new Fault(at, Character.toLowerCase(what.charAt(0)) + what.substring(1), FIX);
        }
    }
}
