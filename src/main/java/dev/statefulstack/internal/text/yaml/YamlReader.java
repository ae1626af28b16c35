package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Parses YAML and JSON as kubectl and Helm do: documents are split at lines that begin with {@code ---}, types follow
 * YAML 1.1 with Go's numbers, and the last duplicate key wins. Every node gets its position.
 *
 * <p>Invalid input throws nothing: it is returned as {@link YamlProblem}s, together with the documents that could be
 * parsed. Time and memory are bounded for any input.
 */
public final class YamlReader {
    private static final String SEPARATOR = "---";

    private static final String FIX =
            "fix this line or an earlier one: close each quote and bracket, use spaces instead of tabs and non-breaking spaces,"
                    + " and quote a string with special characters";

    /** The end of a SnakeYAML message that quotes the input, which may be part of a password. Names of tokens stay. */
    private static final Pattern QUOTE =
            Pattern.compile("(?s)(?:, but found(?! '<[a-z ]+>')|(?<=escape character|character found|tag handle) ).*");

    /** The opening delimiters of Helm and Jinja templates. */
    private static final Pattern TEMPLATE = Pattern.compile("\\{[{%]");

    private final String file;
    private final String text;
    private final Limits limits = new Limits();
    private final List<YamlDocument> documents = new ArrayList<>();
    private final List<YamlProblem> problems = new ArrayList<>();

    /** Manifests repeat nearly all their keys and values. Sharing them halves the memory, and keeps lookups in the CPU cache. */
    private final Map<String, String> strings;

    private int chunks;

    private boolean template;

    private YamlReader(String file, String text, Map<String, String> strings) {
        this.strings = strings;
        this.file = file;
        // kubectl appends a missing final line break, which changes a block scalar at the end of the file.
        this.text = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    }

    /**
     * Reads a file's bytes, which have to be UTF-8, or UTF-16 with a byte order mark.
     *
     * @param file its name, for positions
     */
    public static ParsedFile read(String file, byte[] bytes) {
        return read(file, bytes, new HashMap<>());
    }

    /** Reads files in parallel, and returns them in the same order. Their trees share equal strings. */
    public static List<ParsedFile> read(List<Source> files) {
        Map<String, String> strings = new ConcurrentHashMap<>();
        return (files.size() > 1 ? files.parallelStream() : files.stream())
                .map(file -> read(file.name(), file.bytes(), strings))
                .toList();
    }

    private static ParsedFile read(String file, byte[] bytes, Map<String, String> strings) {
        if (bytes.length > Limits.BYTES) {
            return tooLarge(file);
        }
        try {
            return new YamlReader(file, SourceText.decode(bytes), strings).read();
        } catch (IOException e) {
            String text = SourceText.lenient(bytes);
            return new ParsedFile(
                    List.of(),
                    List.of(new YamlProblem(
                            YamlProblem.Kind.ENCODING,
                            new Chunk(file, text, 1).positionOf(Math.max(0, text.indexOf('\uFFFD'))),
                            "the file is not UTF-8 text",
                            "save it as UTF-8")));
        }
    }

    /**
     * Parses a string.
     *
     * @param file where it comes from, for positions
     */
    public static ParsedFile read(String file, String text) {
        return text.length() > Limits.BYTES ? tooLarge(file) : new YamlReader(file, text, new HashMap<>()).read();
    }

    /** The maximum file size, so that callers need not read more. */
    public static int maxBytes() {
        return Limits.BYTES;
    }

    private static ParsedFile tooLarge(String file) {
        return new ParsedFile(
                List.of(),
                List.of(new YamlProblem(
                        YamlProblem.Kind.LIMIT,
                        new Position(file, 1, 1),
                        "the file is larger than the limit of " + (Limits.BYTES >> 20) + " MiB",
                        "split it; to export a cluster, get one namespace at a time")));
    }

    private ParsedFile result() {
        // A conflict causes any kind of problem, also that of a template, which plan would skip.
        int conflict = problems.stream().allMatch(YamlProblem::isRead) ? -1 : ConflictMarkers.firstIn(text);
        if (conflict >= 0) {
            problems.clear();
            problems.add(new YamlProblem(
                    YamlProblem.Kind.SYNTAX,
                    new Chunk(file, text, 1).positionOf(conflict),
                    ConflictMarkers.PROBLEM,
                    !text.contains(SplitFiles.HEADING)
                            ? "resolve the merge conflict"
                            : "resolve the conflicts in the sources, run generate, and git add the files"));
        }
        // The parser's messages quote what it stopped at, which may be a password without quotes.
        Redactor redactor = Redactor.ofText(text);
        problems.replaceAll(problem -> new YamlProblem(
                problem.kind(), problem.position(), redactor.message(problem.what()), redactor.message(problem.fix())));
        return new ParsedFile(documents, problems);
    }

    private ParsedFile read() {
        int start = text.startsWith("\uFEFF") ? 1 : 0;
        int hidden = text.indexOf("\r" + SEPARATOR);
        if (hidden >= 0) {
            add(new YamlProblem(
                    YamlProblem.Kind.SEPARATOR,
                    new Chunk(file, text, 1).positionOf(hidden + 1),
                    "the line before --- ends with a lone carriage return, so the next document is not read",
                    "save the file with Unix line endings (LF)"));
        }
        int line = 1;
        int chunkLine = 1;
        boolean more = true;
        for (int at = start; more && at < text.length(); line++) {
            int feed = text.indexOf('\n', at);
            int end = feed < 0 ? text.length() : feed;
            int next = feed < 0 ? text.length() : feed + 1;
            if (text.startsWith(SEPARATOR, at)) {
                more = chunks(text.substring(start, at), chunkLine);
                separator(text.substring(at + SEPARATOR.length(), end), line);
                start = next;
                chunkLine = line + 1;
            }
            at = next;
        }
        if (more) {
            chunks(text.substring(start), chunkLine);
        }
        return result();
    }

    private void separator(String rest, int line) {
        String content = rest.strip();
        if (!content.isEmpty() && !content.startsWith("#") && !content.startsWith("{{")) {
            add(new YamlProblem(
                    YamlProblem.Kind.SEPARATOR,
                    new Position(file, line, SEPARATOR.length() + 1),
                    "'" + abbreviated(Redactor.text(content)) + "' follows --- on the same line",
                    "move it to the next line"));
        }
    }

    private static String abbreviated(String text) {
        return text.length() <= 40 ? text : text.substring(0, 40) + "...";
    }

    /** Parses the text between two separators; returns false if the rest of the file must be skipped. */
    private boolean chunks(String content, int line) {
        Chunk chunk = new Chunk(file, content, line);
        if (line > 1 || !StrictJson.isJsonToKubectl(text)) {
            return chunk(chunk);
        }
        int known = problems.size();
        for (Chunk document : chunk.documents()) {
            if (!chunk(document)) {
                return false;
            }
        }
        strictJson(chunk, known);
        return true;
    }

    /**
     * Reports why the start of a file is not valid JSON. If it is not valid YAML either, that replaces the YAML error.
     *
     * @param known the number of problems before it was read
     */
    private void strictJson(Chunk chunk, int known) {
        StrictJson.Fault fault = template ? null : StrictJson.in(chunk.text());
        if (fault == null && chunk.text().length() < text.length()) {
            fault = new StrictJson.Fault(
                    chunk.text().length(), "--- follows JSON", "put each document in a separate file");
        }
        if (fault != null) {
            boolean isRefused = problems.subList(known, problems.size()).removeIf(problem -> !problem.isRead());
            add(new YamlProblem(
                    isRefused ? YamlProblem.Kind.SYNTAX : YamlProblem.Kind.LOOSE_JSON,
                    chunk.positionOf(fault.at()),
                    fault.what(),
                    fault.fix()));
        }
    }

    /** Parses one document; returns false if the rest of the file must be skipped. */
    private boolean chunk(Chunk chunk) {
        if (chunk.isEmpty()) {
            return true;
        }
        if (++chunks > Limits.DOCUMENTS) {
            add(new YamlProblem(
                    YamlProblem.Kind.LIMIT,
                    chunk.position(0, 0),
                    "the file has more than " + Limits.DOCUMENTS + " documents",
                    "split it; to export a cluster, get one namespace at a time"));
            return false;
        }
        List<YamlProblem> found = new ArrayList<>();
        YamlProblem fatal = compose(chunk, found);
        for (YamlProblem problem : found) {
            add(problem);
        }
        if (fatal != null) {
            Matcher braces = TEMPLATE.matcher(chunk.text());
            if (fatal.kind() == YamlProblem.Kind.SYNTAX && braces.find()) {
                template(chunk.positionOf(braces.start()));
            } else {
                add(fatal);
            }
            return fatal.kind() != YamlProblem.Kind.LIMIT;
        }
        return problems.size() <= Limits.PROBLEMS;
    }

    /** Reports a template once per file, because all its documents would fail for the same reason. */
    private void template(Position position) {
        if (!template) {
            template = true;
            add(new YamlProblem(
                    YamlProblem.Kind.TEMPLATE,
                    position,
                    "this is a template, not YAML",
                    "render it first: helm template <chart> | ... lint -"));
        }
    }

    private void add(YamlProblem problem) {
        if (problems.size() < Limits.PROBLEMS) {
            problems.add(problem);
        } else if (problems.size() == Limits.PROBLEMS) {
            problems.add(new YamlProblem(
                    YamlProblem.Kind.LIMIT,
                    problem.position(),
                    "there are more than " + Limits.PROBLEMS + " problems; the rest are omitted",
                    "fix these first"));
        }
    }

    /** Adds the document, or returns why it cannot be parsed. */
    private @Nullable YamlProblem compose(Chunk chunk, List<YamlProblem> found) {
        if (chunk.isDirective()) {
            return new YamlProblem(
                    YamlProblem.Kind.SYNTAX,
                    chunk.contentPosition(),
                    "kubectl treats everything before --- as a separate document, and this is only a directive",
                    "remove the line");
        }
        try {
            Node root = new Composer(chunk, limits, found, strings).compose();
            if (root instanceof MapNode map) {
                documents.add(new YamlDocument(map, chunk.template()));
            } else if (root != null && !root.isNull()) {
                return new YamlProblem(
                        YamlProblem.Kind.NO_MAP,
                        root.position(),
                        root instanceof ScalarNode ? "the document is a single value" : "the document is a list",
                        "write one manifest in each document, with --- between them; 'kind: List' holds several");
            }
            return null;
        } catch (Composer.ParseFailure e) {
            return e.problem();
        } catch (MarkedYAMLException e) {
            return syntaxError(chunk, e);
        } catch (ReaderException e) {
            return new YamlProblem(
                    YamlProblem.Kind.SYNTAX,
                    chunk.positionOf(e.getPosition()),
                    String.format(Locale.ROOT, "there is a control character, U+%04X", e.getCodePoint()),
                    "save the file as UTF-8, and remove the character or escape it in double quotes");
        } catch (NumberFormatException e) {
            // SnakeYAML parses the digits of an escape without validating them: "\x".
            return new YamlProblem(
                    YamlProblem.Kind.SYNTAX,
                    chunk.position(0, 0),
                    "an escape in double quotes lacks its digits",
                    "write \\xNN, \\uNNNN or \\UNNNNNNNN, or double the backslash");
        } catch (YAMLException e) {
            return new YamlProblem(YamlProblem.Kind.SYNTAX, chunk.position(0, 0), String.valueOf(e.getMessage()), FIX);
        }
    }

    /** Returns the parser's error at its position, with the line where the broken construct begins. */
    private static YamlProblem syntaxError(Chunk chunk, MarkedYAMLException e) {
        String what = QUOTE.matcher(String.valueOf(e.getProblem()).strip()).replaceFirst("");
        Mark start = e.getContextMark();
        if (start != null && e.getContext() != null) {
            what = e.getContext().strip() + " in line " + (chunk.line() + start.getLine()) + ": " + what;
        }
        Mark at = e.getProblemMark();
        return new YamlProblem(
                YamlProblem.Kind.SYNTAX,
                at == null ? chunk.position(0, 0) : chunk.position(at.getLine(), at.getColumn()),
                what,
                FIX);
    }
}
