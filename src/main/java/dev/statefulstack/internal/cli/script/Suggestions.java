package dev.statefulstack.internal.cli.script;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.stack.Environment;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Suggests a correction for a call that does not compile. Each result is lines to append to the compiler's message, or empty. */
final class Suggestions {
    private static final Pattern UNKNOWN = Pattern.compile("symbol: +method (\\w+)\\(");
    private static final Pattern WRONG_ARGUMENTS =
            Pattern.compile("(?:no suitable method found for|method) (\\w+)(?:\\(| in )");
    private static final Pattern UNRESOLVED = Pattern.compile("method (\\w+)\\(");

    /** What builders and Helm values put around a term, as in {@code withReplicas} and {@code tlsEnabled}. */
    private static final Pattern AFFIX = Pattern.compile("^(with|set|add|enable|get)(?=[A-Z])|Enabled$");

    private Suggestions() {}

    static String by(String message) {
        if (message.startsWith("no suitable method found for emit(java.lang.String)")) {
            return "\n  fix: remove .yaml(): emit takes the stack itself";
        }
        Matcher unknown = UNKNOWN.matcher(message);
        if (unknown.find()) {
            return forUnknown(unknown.group(1), ApiMethods.namedIn(message, "location: [\\w $]+ "));
        }
        Matcher wrong = WRONG_ARGUMENTS.matcher(message);
        return wrong.lookingAt()
                ? forArguments(
                        wrong.group(1), ApiMethods.namedIn(message, "(?:in class|in interface|in record|method) "))
                : "";
    }

    /** Handles an unknown symbol in a script's own method, for which jshell does not name the receiver. */
    static String forUnresolved(String symbol, String source) {
        Matcher method = UNRESOLVED.matcher(symbol);
        if (!method.lookingAt() || !source.contains("." + method.group(1) + "(")) {
            return "";
        }
        ApiMethods all = ApiMethods.ofAllStacks();
        return all.names().contains(method.group(1)) ? "" : forUnknown(method.group(1), all);
    }

    private static String forUnknown(String name, ApiMethods receiver) {
        String term = AFFIX.matcher(name).replaceAll("");
        String translated = translate(term, name, receiver);
        if (!translated.isEmpty()) {
            return translated;
        }
        if (receiver.areOfStack() && environment().names().contains(name)) {
            return suggest(List.of(name), environment(), " on the Environment");
        }
        String nearest = Nearest.to(term, receiver.names());
        return suggest(List.of(nearest.isEmpty() ? Nearest.to(name, receiver.names()) : nearest), receiver, "");
    }

    private static String forArguments(String name, ApiMethods receiver) {
        List<String> signatures = receiver.signatures(List.of(name));
        return (signatures.isEmpty() ? "" : "\n  usage:" + indented(signatures)) + translate(name, name, receiver);
    }

    /** Suggests the methods for another tool's term, unless the user has called one of them. */
    private static String translate(String term, String called, ApiMethods receiver) {
        for (MethodTerms.Meaning meaning : MethodTerms.of(term)) {
            if (meaning.methods().contains(called) && receiver.names().contains(called)) {
                return "";
            }
            String text = suggest(meaning.methods(), withoutBackupGetter(receiver), "");
            if (text.isEmpty() && receiver.areOfStack()) {
                text = suggest(meaning.methods(), environment(), " on the Environment");
            }
            if (!text.isEmpty()) {
                return meaning.note().isEmpty() ? text : text + "\n  note: " + meaning.note();
            }
        }
        return "";
    }

    /** Every stack has the getter, but only some have the option of that name. */
    private static ApiMethods withoutBackupGetter(ApiMethods receiver) {
        return new ApiMethods(receiver.methods().stream()
                .filter(method -> !method.getName().equals("backup") || method.getParameterCount() > 0)
                .toList());
    }

    private static String suggest(List<String> names, ApiMethods owner, String where) {
        List<String> present = names.stream().filter(owner.names()::contains).toList();
        return present.isEmpty()
                ? ""
                : "\n  did you mean " + String.join(" or ", present) + where + "?"
                        + indented(owner.signatures(present));
    }

    /** Leaves out {@code backup}, which skips the stacks that lack the method themselves. */
    private static ApiMethods environment() {
        return new ApiMethods(ApiMethods.of(Stream.of(Environment.class)).methods().stream()
                .filter(method -> !Modifier.isStatic(method.getModifiers())
                        && !method.getName().equals("backup"))
                .toList());
    }

    private static String indented(List<String> lines) {
        return "\n    " + String.join("\n    ", lines);
    }
}
