package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.values.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The calls that define a stack, which the summary of {@code plan} compares. It is the annotation {@link Labels#CALLS} of one object.
 *
 * <p>The first line is the format, and each other line is a call without secret values. Where the calls of a method do not fit, one line
 * has their number and digest. Another spelling of a call reads as a change by the user, so it needs a new format.
 *
 * @param methods the calls by their method's name
 */
public record CallRecord(SortedMap<String, Calls> methods) {
    public static final CallRecord EMPTY = new CallRecord(Collections.emptySortedMap());

    /** Stands for a function as the last argument. */
    public static final String FUNCTION = "...";

    /** All annotations of an object may have 256 KiB, and kubectl's last applied configuration repeats this one with JSON's escapes. */
    static final int MOST_BYTES = 32 * 1024;

    private static final String FORMAT = "format=1";
    private static final Pattern CALL = Pattern.compile("\\.(\\w+)(?:\\(.*\\)|: (\\d{1,9}) calls? (#\\w+))");

    /**
     * The calls of one method.
     *
     * @param lines empty if they do not fit into the record
     */
    public record Calls(List<String> lines, int count, String digest) {
        public static final Calls NONE = new Calls(List.of(), 0, "");

        static Calls of(List<String> lines) {
            return new Calls(List.copyOf(lines), lines.size(), digestOf(String.join("\n", lines)));
        }

        public boolean areListed() {
            return lines.size() == count;
        }

        private String text(String method) {
            return areListed()
                    ? String.join("\n", lines) + "\n"
                    : "." + method + ": " + count + (count == 1 ? " call " : " calls ") + digest + "\n";
        }
    }

    /** Returns the record of these calls. The methods with the longest lists give way until it fits. */
    public static CallRecord of(List<String> calls) {
        SortedMap<String, Calls> methods = byMethod(calls);
        Map<String, Integer> sizes = new TreeMap<>();
        int total = FORMAT.length() + 1;
        for (Map.Entry<String, Calls> method : methods.entrySet()) {
            int size = method.getValue().text(method.getKey()).getBytes(StandardCharsets.UTF_8).length;
            sizes.put(method.getKey(), size);
            total += size;
        }
        while (total > MOST_BYTES) {
            Map.Entry<String, Integer> longest =
                    Collections.max(sizes.entrySet(), Comparator.comparing(Map.Entry::getValue));
            String method = longest.getKey();
            Calls listed = methods.getOrDefault(method, Calls.NONE);
            Calls counted = new Calls(List.of(), listed.count(), listed.digest());
            total += counted.text(method).length() - longest.getValue();
            methods.put(method, counted);
            sizes.remove(method);
        }
        return new CallRecord(methods);
    }

    private static SortedMap<String, Calls> byMethod(List<String> calls) {
        Map<String, List<String>> lines = new TreeMap<>();
        for (String call : calls) {
            Groups.add(lines, call.substring(1, call.indexOf('(')), call);
        }
        SortedMap<String, Calls> methods = new TreeMap<>();
        for (Map.Entry<String, List<String>> method : lines.entrySet()) {
            methods.put(method.getKey(), Calls.of(method.getValue()));
        }
        return methods;
    }

    /** Returns what stands for a string that is too long for a line. */
    public static String digestOf(String text) {
        return "#" + Sha256.hex(text, 4);
    }

    /** Returns the annotation of an object; empty if it has none. */
    public static String textIn(Document object) {
        return Nodes.text(object.root(), "metadata", "annotations", Labels.CALLS);
    }

    /** Returns null for an empty string, another format, or a damaged record. */
    public static @Nullable CallRecord parse(String text) {
        List<String> lines = text.lines().toList();
        if (lines.isEmpty() || !lines.getFirst().equals(FORMAT)) {
            return null;
        }
        List<String> listed = new ArrayList<>();
        SortedMap<String, Calls> methods = new TreeMap<>();
        for (String line : lines.subList(1, lines.size())) {
            Matcher call = CALL.matcher(line);
            if (!call.matches()) {
                return null;
            } else if (call.group(2) == null) {
                listed.add(line);
            } else {
                methods.put(call.group(1), new Calls(List.of(), Integer.parseInt(call.group(2)), call.group(3)));
            }
        }
        methods.putAll(byMethod(listed));
        return new CallRecord(methods);
    }

    public Calls calls(String method) {
        return methods.getOrDefault(method, Calls.NONE);
    }

    /** Returns whether it shows every change of a call. It cannot with a function, a masked value, or calls that are only counted. */
    public boolean isComplete() {
        return methods.values().stream()
                .allMatch(calls -> calls.areListed()
                        && calls.lines().stream()
                                .noneMatch(line -> line.endsWith(FUNCTION + ")") || line.contains(Redactor.MASK)));
    }

    /** Returns the value of the annotation. */
    public String text() {
        StringBuilder text = new StringBuilder(FORMAT).append('\n');
        for (Map.Entry<String, Calls> method : methods.entrySet()) {
            text.append(method.getValue().text(method.getKey()));
        }
        return text.toString();
    }
}
