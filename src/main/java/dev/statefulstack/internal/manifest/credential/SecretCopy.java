package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.values.ShellWords;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Secret with some keys of one in another environment. The annotation {@link Labels#SECRET_COPIES} of its readers lists them, as words
 * of the form {@code name=environment:namespace/original}.
 *
 * @param namespace that of the original
 */
public record SecretCopy(String name, String environment, String namespace, String original) {
    private static final Pattern WORD = Pattern.compile("([^= ]+)=([^: ]+):([^/ ]+)/([^ ]+)");

    /** Returns the value of the annotation. */
    public static String text(List<SecretCopy> copies) {
        return String.join(
                " ",
                copies.stream()
                        .map(each -> each.name + "=" + each.environment + ":" + each.namespace + "/" + each.original)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Returns null unless the object's annotation lists this Secret. */
    static @Nullable SecretCopy in(Document reader, String secret) {
        Matcher word = WORD.matcher(Nodes.text(reader.root(), "metadata", "annotations", Labels.SECRET_COPIES));
        while (word.find()) {
            if (word.group(1).equals(secret)) {
                return new SecretCopy(secret, word.group(2), word.group(3), word.group(4));
            }
        }
        return null;
    }

    /** Describes where its values come from. */
    public String source() {
        return "the same as in the Secret " + namespace + "/" + original + " of the environment " + environment;
    }

    /**
     * Returns the command that copies only these keys. No value reaches a file or a command line, and a server-side apply does not repeat
     * the values in an annotation.
     *
     * @param from the kubectl context of the original; empty if it is unknown
     * @param to the same for the copy
     */
    public String command(Collection<String> keys, String from, String to, String targetNamespace) {
        StringJoiner data = new StringJoiner(",");
        keys.forEach(key -> data.add("\"" + key + "\":\"{{index .data \"" + key + "\"}}\""));
        String template = "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"" + name
                + "\"},\"data\":{" + data + "}}";
        return kubectl(from, "<context of " + environment + ">", namespace) + " get secret " + original
                + " -o go-template=" + ShellWords.quote(template) + " | "
                + kubectl(to, "<context of this environment>", targetNamespace) + " apply --server-side -f -";
    }

    private static String kubectl(String context, String placeholder, String namespace) {
        return "kubectl --context " + (context.isEmpty() ? placeholder : ShellWords.quoteIfNeeded(context)) + " -n "
                + namespace;
    }
}
