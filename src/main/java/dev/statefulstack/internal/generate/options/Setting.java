package dev.statefulstack.internal.generate.options;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.redact.Span;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One value of an option, with the arguments and the source location of the call that set it.
 *
 * @param <T> type of the value
 */
public final class Setting<T> {
    /** Findings truncate an argument after this many characters. */
    private static final int LONGEST = 100;

    private final Option<T> option;
    private final @Nullable T value;
    private final List<@Nullable Object> arguments;
    private final CallSite origin;
    private final boolean explicit;
    private final boolean shared;

    /** @param explicit false for a default */
    public Setting(
            Option<T> option, @Nullable T value, List<@Nullable Object> arguments, CallSite origin, boolean explicit) {
        this(option, value, arguments, origin, explicit, false);
    }

    private Setting(
            Option<T> option,
            @Nullable T value,
            List<@Nullable Object> arguments,
            CallSite origin,
            boolean explicit,
            boolean shared) {
        this.option = option;
        this.value = value;
        this.arguments = arguments;
        this.origin = origin;
        this.explicit = explicit;
        this.shared = shared;
    }

    /** Returns a copy that is marked as an environment's setting. */
    Setting<T> ofEnvironment() {
        return new Setting<>(option, value, arguments, origin, explicit, true);
    }

    /** Returns a copy that masks this argument in findings. */
    public Setting<T> hiding(String argument) {
        List<@Nullable Object> shown = new ArrayList<>(arguments);
        shown.replaceAll(each -> argument.equals(each) ? Redactor.MASK : each);
        return new Setting<>(option, value, shown, origin, explicit, shared);
    }

    /** Returns whether the setting comes from the environment. */
    public boolean isShared() {
        return shared;
    }

    /** Returns the option or alias that was called. */
    public Option<T> option() {
        return option;
    }

    /** Returns whether the call was that of this option or alias. */
    public boolean isCallOf(Option<T> alias) {
        return option == alias;
    }

    /** Returns the option that the setting is stored under. */
    public Option<T> key() {
        return option.key();
    }

    /** Returns the name of the method that the user called. */
    public String methodName() {
        return option.method();
    }

    /** Returns whether the call is a system's {@code config(key, value)}. */
    public boolean isConfig() {
        return option.method().equals("config");
    }

    /** Returns whether the user set it; false for a default. */
    public boolean isExplicit() {
        return explicit;
    }

    /** Returns null if an argument was null, which a finding reports. */
    public @Nullable T value() {
        return value;
    }

    /** Returns the value of a setting from {@link Options#given}, which is never null. */
    public T get() {
        return Objects.requireNonNull(value);
    }

    public @Nullable Object argument(int index) {
        return arguments.get(index);
    }

    /** Returns the call's arguments as strings, starting at this index. */
    public List<String> texts(int from) {
        List<String> texts = new ArrayList<>();
        for (Object argument : arguments.subList(from, arguments.size())) {
            texts.add(String.valueOf(argument));
        }
        return texts;
    }

    public List<@Nullable Object> arguments() {
        return arguments;
    }

    public CallSite origin() {
        return origin;
    }

    /** A finding about this value, at the user's line. */
    public Finding finding(Rule rule, String stack, String what, String fix) {
        return new Finding(
                rule,
                stack + ": " + text(SettingRules.hidesValue(rule)),
                redacted(what),
                redacted(fix),
                origin.toString());
    }

    /** Removes the secrets in this call's arguments from a message, which may quote them in any form. */
    private String redacted(String message) {
        List<Node> words = new ArrayList<>();
        for (Object argument : arguments) {
            words.add(ScalarNode.string(argument instanceof String text ? text : ""));
        }
        Node call = isNamed()
                ? new MapNode(List.of(new MapNode.Entry((ScalarNode) words.get(0), words.get(1))))
                : new ListNode(words);
        return Redactor.of(List.of(call)).message(message);
    }

    /** The secret parts of each argument. */
    public List<List<Span>> secrets() {
        List<String> words = new ArrayList<>();
        for (Object argument : arguments) {
            words.add(argument instanceof String text ? text : "");
        }
        return isNamed()
                ? List.of(Redactor.secrets("", words.get(0)), Redactor.secrets(words.get(0), words.get(1)))
                : Redactor.secrets(words);
    }

    /** Returns the call with passwords masked: {@code .env("LOG_LEVEL", "debug")}. */
    @Override
    public String toString() {
        return text(false);
    }

    /** @param secret whether to mask the last argument regardless of its name */
    private String text(boolean secret) {
        List<List<Span>> secrets = secrets();
        if (option == CommonOptions.NAME) {
            // The name is an argument of the factory method, whose name is unknown here.
            Object name = arguments.getFirst();
            return name == null ? "the name null" : "the name \"" + name + '"';
        }
        StringBuilder text = new StringBuilder(".").append(option.method()).append('(');
        String separator = "";
        for (int i = 0; i < arguments.size(); i++) {
            Object argument = arguments.get(i);
            text.append(separator);
            if (secret && i == arguments.size() - 1) {
                text.append("...");
            } else if (argument instanceof String string) {
                String shown = Redactor.masked(string, secrets.get(i));
                text.append(shown.equals(Redactor.MASK) ? "..." : '"' + firstLine(shown) + '"');
            } else if (argument instanceof Env.Self self) {
                text.append("Env.Self.").append(self);
            } else if (argument instanceof Class<?> type) {
                text.append(type.getSimpleName()).append(".class");
            } else if (argument instanceof Runnable
                    || (argument != null && argument.getClass().isHidden())) {
                text.append("...");
            } else {
                text.append(Redactor.text(String.valueOf(argument)));
            }
            separator = ", ";
        }
        return text.append(')').toString();
    }

    /** Returns whether the arguments are a name and a literal value, rather than a Secret name and a key. */
    private boolean isNamed() {
        return (option == CommonOptions.ENV || value instanceof KeyValue || isConfig())
                && arguments.size() == 2
                && arguments.get(0) instanceof String
                && arguments.get(1) instanceof String;
    }

    /** Truncates an argument, which can be a whole file. */
    private static String firstLine(String text) {
        int line = text.indexOf('\n');
        int end = Math.min(line < 0 ? text.length() : line, LONGEST);
        return end == text.length() ? text : text.substring(0, end) + "...";
    }
}
