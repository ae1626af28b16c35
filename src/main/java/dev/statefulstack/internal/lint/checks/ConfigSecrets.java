package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.manifest.Comments;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.redact.Span;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks for plaintext passwords, tokens and private keys in ConfigMaps. */
final class ConfigSecrets implements ManifestCheck {
    private static final Rule IN_ACL = SettingRules.SECRET.as(Severity.WARNING);

    private static final Rule AS_TEXT = IN_ACL.fixInJava(
            "keep it in a Secret: use the stack's option for this credential, or .envFromSecret(name, secret, key)"
                    + " if the server can read it from a variable");

    private static final List<String> CODE = List.of(".sh", ".bash", ".py", ".js", ".lua", ".rb", ".groovy", ".go");

    /** A name for the program or its start script to replace: {@code {DB_PASSWORD}}, {@code __DB_PASSWORD__}. Or a price. */
    private static final Pattern NO_SECRET =
            Pattern.compile("\\d+\\.\\d+|[\"']?(\\{|<|%|@|__)+[A-Z][A-Z0-9_]*(}|>|%|@|__)+[\"']?");

    private static final Pattern TAG = Pattern.compile("![A-Za-z][\\w.-]*[ \\t]+[^\\s#]");
    private static final Pattern MESSAGES = Pattern.compile("(?i).*messages([_-].+)?\\.properties");
    private static final Pattern LOCALIZED = Pattern.compile(".+_[a-z]{2}(_[A-Z]{2})?\\.properties");
    private static final Pattern LABEL = Pattern.compile("[\\p{L}\\p{M}]+[.:?!]?");

    @Override
    public List<Rule> rules() {
        return List.of(AS_TEXT);
    }

    @Override
    public void check(Inventory all) {
        for (Document document : all.documents()) {
            // A stack that knows its server's secret settings has reported them at the user's call.
            if (document.kind().equals("ConfigMap")
                    && document.root().get("data") instanceof MapNode data
                    && (!document.isGenerated() || !document.isReportedByStack(AS_TEXT))) {
                for (MapNode.Entry entry : data.entries()) {
                    if (entry.value() instanceof ScalarNode value && !document.isFixedText(value.text())) {
                        String key = entry.key().text();
                        check(document, key, value, Redactor.secrets(key, value.text()));
                    }
                }
            }
        }
    }

    private static void check(Document document, String key, ScalarNode value, List<Span> secrets) {
        Set<String> reported = new HashSet<>();
        String active = secrets.isEmpty() ? "" : Comments.blanked(key, value.text());
        for (Span secret : secrets) {
            // Comments have examples. A value that is a secret as a whole has no comments.
            boolean isComment = !secret.name().equals(key)
                    && active.substring(secret.start(), secret.end()).isBlank();
            if (secret.isCertain()
                    && !isComment
                    && !isTagged(key, value.text(), secret)
                    && !isMessage(key, value.text(), secret)
                    && !isExpression(key, value.text(), secret)
                    && reported.add(secret.name())) {
                boolean isAcl = secret.name().equals(Span.ACL_RULE);
                String fix = isAcl
                        ? "write #HASH instead of >PASSWORD, with the SHA-256 hash of a long random password"
                        : "move it into a Secret, and pass it to the container as a variable or a mounted file";
                document.report(
                        isAcl ? IN_ACL : AS_TEXT,
                        value,
                        secret.start(),
                        "data " + key,
                        SettingRules.secretAsText(secret),
                        fix);
            }
        }
    }

    /** A custom YAML tag makes the value a reference: {@code !secret name}, {@code !env NAME}. */
    private static boolean isTagged(String key, String text, Span secret) {
        return !key.endsWith(".properties")
                && text.startsWith("!", secret.start())
                && text.substring(0, secret.start()).stripTrailing().endsWith(":")
                && TAG.matcher(text).region(secret.start(), text.length()).lookingAt();
    }

    /** A message bundle has the labels and sentences of a login page. */
    private static boolean isMessage(String key, String text, Span secret) {
        String value = text.substring(secret.start(), secret.end()).strip();
        boolean isSentence = value.contains(" ");
        return MESSAGES.matcher(key).matches()
                ? isSentence || LABEL.matcher(value).matches()
                : isSentence && LOCALIZED.matcher(key).matches();
    }

    /** In a script, what is assigned without quotes is usually computed. */
    private static boolean isExpression(String key, String text, Span secret) {
        String value = text.substring(secret.start(), secret.end());
        int lineBreak =
                Math.max(text.lastIndexOf('\n', secret.start() - 1), text.lastIndexOf('\r', secret.start() - 1));
        String line = text.substring(lineBreak + 1, secret.end());
        if (NO_SECRET.matcher(value).matches() || line.stripLeading().startsWith("# ")) {
            return true;
        }
        boolean isCode = text.startsWith("#!");
        for (String extension : CODE) {
            isCode |= key.endsWith(extension);
        }
        if (!isCode || secret.start() == 0) {
            return false;
        }
        char before = text.charAt(secret.start() - 1);
        boolean isShell =
                key.endsWith("sh") || text.lines().findFirst().orElse("").endsWith("sh");
        return before == ' '
                // The script's own function, not a command of a server.
                || text.contains(secret.name() + "()")
                || (before == '=' && !isShell)
                || value.contains("$")
                || value.contains("(")
                || value.contains("{");
    }
}
