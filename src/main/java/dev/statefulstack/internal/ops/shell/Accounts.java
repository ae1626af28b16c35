package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.live.LiveStack;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;

/** Reads the login that {@code --login} names from its Secret. */
public final class Accounts {
    private Accounts() {}

    /** Returns the login's current credentials. It fails if they are absent or unknown, so nothing falls back to the administrator. */
    public static Account read(Kube kube, LiveStack stack, String login) {
        Destination.system(stack);
        String secret = Security.loginSecret(stack.name(), login);
        List<Document> found =
                login.matches("[a-z0-9-]+") ? kube.get(stack.namespace(), "secret/" + secret) : List.of();
        if (found.isEmpty()) {
            throw new UnusableInputException("--login: " + stack + " has no login '" + login
                    + "', because there is no Secret " + secret + "\n  fix: " + choices(kube, stack)
                    + "declare it with .login or .uses, and run statefulstack apply");
        }
        Document document = found.getFirst();
        if (!value(document, Certificate.COMBINED_PEM).isEmpty()) {
            return new Account(
                    login,
                    login,
                    new Forwarding.SecretValue("keystore", secret, Certificate.COMBINED_PEM),
                    value(document, Certificate.COMBINED_PEM));
        }
        String user = firstLine(document, SecurePaths.USERNAME);
        // A client that needs no password could otherwise connect as the administrator.
        if (!user.matches(login + "(\\.\\d{1,3})?")) {
            throw new UnusableInputException("--login: the username in the Secret " + secret
                    + " is not one of the login " + login + "\n  fix: set it to " + login
                    + ", or to the name after the last rotation, such as " + login + ".2");
        }
        return new Account(
                login,
                user,
                new Forwarding.SecretValue("password", secret, SecurePaths.PASSWORD),
                firstLine(document, SecurePaths.PASSWORD));
    }

    private static String choices(Kube kube, LiveStack stack) {
        String prefix = "secret/" + Security.loginSecret(stack.name(), "");
        Read secrets = kube.readAs("name", stack.namespace(), "secrets");
        StringJoiner logins = new StringJoiner(", ", "name one of ", "; or ").setEmptyValue("");
        if (secrets.isFound()) {
            secrets.text()
                    .lines()
                    .filter(name -> name.startsWith(prefix))
                    .forEach(name -> logins.add(name.substring(prefix.length())));
        }
        return logins.toString();
    }

    /** A value that came from a file may end with a line break. */
    private static String firstLine(Document secret, String key) {
        return value(secret, key)
                .lines()
                .findFirst()
                .filter(line -> !line.isEmpty())
                .orElseThrow(() -> new UnusableInputException("--login: the Secret " + secret.name() + " has no " + key
                        + "\n  fix: statefulstack secrets --create adds missing keys"));
    }

    private static String value(Document secret, String key) {
        return new String(
                Base64.getMimeDecoder().decode(Nodes.text(secret.root(), "data", key)), StandardCharsets.UTF_8);
    }
}
