package dev.statefulstack.internal.generate.options;

import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.redact.Span;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.OwnedTopic;
import dev.statefulstack.stack.AnyStack;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes a call as one line of a {@link CallRecord}, like Java source and without secret values. */
public final class CallText {
    /** A longer string is replaced by its digest. */
    private static final int LONGEST = 500;

    /** Flux, Kustomize and the Argo CD Vault Plugin would put values after the first two, which can be secret. The others end a line. */
    private static final String ESCAPED = "$<\u2028\u2029\uFEFF";

    /** An argument that is already written. */
    public record Source(String text) {}

    private CallText() {}

    /** Returns {@code method("a", 1)}, for arguments that name things or are the words of a command. */
    public static String of(String method, @Nullable Object... arguments) {
        return text(method, Arrays.asList(arguments), false);
    }

    /** Writes a call whose last two arguments can be a setting's name and value. The name tells whether the value is secret. */
    public static String ofSetting(String method, @Nullable Object... arguments) {
        return text(method, Arrays.asList(arguments), true);
    }

    /**
     * Writes a call whose argument is a chain of calls. Each link has a line, so that their order does not matter, and a change is short:
     * {@code backup(Backup.toS3("s3://a", "keys"))} and {@code backup(...keep(7))}.
     */
    public static List<String> ofChain(String method, String factory, List<String> links) {
        List<String> lines = new ArrayList<>(List.of(method + "(" + factory + ")"));
        for (String link : links) {
            lines.add(method + "(..." + link + ")");
        }
        return lines;
    }

    /** Sorts lines alphabetically, but the links of a chain after its factory. */
    public static int compare(String one, String other) {
        int order = one.replace("(...", "(~").compareTo(other.replace("(...", "(~"));
        return order == 0 ? one.compareTo(other) : order;
    }

    /** Returns an argument that stands for a file. Its format is unknown, and so is what is secret in it. */
    public static Object content(String text) {
        return new Source(CallRecord.digestOf(text));
    }

    private static String text(String method, List<@Nullable Object> arguments, boolean endsWithSetting) {
        List<String> words = new ArrayList<>();
        for (Object argument : arguments) {
            words.add(argument instanceof String word ? word : argument instanceof Env.Text value ? value.text() : "");
        }
        List<List<Span>> secrets = Redactor.secrets(words);
        StringJoiner text = new StringJoiner(", ", method + "(", ")");
        for (int i = 0; i < words.size(); i++) {
            Object argument = arguments.get(i);
            if (argument instanceof String || argument instanceof Env.Text) {
                List<Span> spans = new ArrayList<>(secrets.get(i));
                if (endsWithSetting && i > 0 && i == words.size() - 1) {
                    spans.addAll(Redactor.secrets(words.get(i - 1), words.get(i)));
                }
                text.add(literal(words.get(i), spans));
            } else {
                text.add(source(argument));
            }
        }
        return text.toString();
    }

    private static String literal(String text, List<Span> secrets) {
        String shown = Redactor.masked(text, secrets);
        return !shown.equals(Redactor.MASK) && (text.length() > LONGEST || text.contains("\n"))
                ? CallRecord.digestOf(text)
                : '"' + escaped(shown.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    private static String source(@Nullable Object argument) {
        return switch (argument) {
            case Source source -> source.text();
            case OwnedTopic topic -> {
                StringBuilder chain =
                        new StringBuilder(of("Grant.ownTopic", topic.name(), OptionValues.partitions(topic)));
                if (OptionValues.factor(topic) != null) {
                    chain.append(of(".replicationFactor", OptionValues.factor(topic)));
                }
                OptionValues.config(topic).forEach((key, value) -> chain.append(ofSetting(".config", key, value)));
                yield chain.toString();
            }
            case Grant grant -> {
                String method = "Grant." + OptionValues.kind(grant).method;
                yield grant.toString().endsWith("()") ? of(method) : of(method, OptionValues.argument(grant));
            }
            case Enum<?> constant -> constant.getDeclaringClass().getSimpleName() + "." + constant.name();
            case Class<?> type -> type.getSimpleName() + ".class";
            case Consumer<?> _ -> CallRecord.FUNCTION;
            case AnyStack stack -> escaped(stack.namespace() + "/" + stack.name());
            case Env.SecretKey key -> of("new Env.SecretKey", key.secret(), key.key());
            case Env.ConfigKey key -> of("new Env.ConfigKey", key.configMap(), key.key(), key.optional());
            case Integer number -> number.toString();
            case null, default -> escaped(Redactor.text(String.valueOf(argument)));
        };
    }

    private static String escaped(String text) {
        StringBuilder line = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) || ESCAPED.indexOf(c) >= 0) {
                line.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                line.append(c);
            }
        }
        return line.toString();
    }
}
