package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.values.Names;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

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
            found = newestCertificate(kube, stack, login);
        }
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
                    new Forwarding.SecretValue("keystore", document.name(), Certificate.COMBINED_PEM),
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

    /** Returns where the stack's Jobs get the administrator's password; empty if it has no such Job. */
    static List<Forwarding.SecretValue> adminOfJobs(Kube kube, LiveStack stack) {
        return Workload.in(kube.get(stack.namespace(), "cronjobs,jobs", "--selector=" + Labels.MANAGED_BY)).stream()
                .filter(job -> job.document().stack().equals(stack.name()))
                .flatMap(job -> Nodes.maps(job.mainContainer(), "volumeMounts").stream()
                        .filter(mount -> Nodes.text(mount, "mountPath").equals(SecurePaths.ADMIN_PASSWORD))
                        .map(mount -> Nodes.named(job.volumes(), Nodes.text(mount, "name"))))
                .flatMap(volume -> Nodes.maps(volume, "secret", "items").stream()
                        .map(item -> new Forwarding.SecretValue(
                                "password", Nodes.text(volume, "secret", "secretName"), Nodes.text(item, "key"))))
                .limit(1)
                .toList();
    }

    /** Each generation of a {@code certificateLogin} has a Secret of its own. */
    private static List<Document> newestCertificate(Kube kube, LiveStack stack, String login) {
        String prefix = Security.certificateSecret(stack.name(), login + ".");
        return suffixes(kube, stack, prefix)
                .filter(generation -> Names.isDecimal(generation, 9))
                .max(Comparator.comparingInt(Integer::parseInt))
                .map(generation -> kube.get(stack.namespace(), "secret/" + prefix + generation))
                .orElse(List.of());
    }

    private static String choices(Kube kube, LiveStack stack) {
        StringJoiner logins = new StringJoiner(", ", "name one of ", "; or ").setEmptyValue("");
        suffixes(kube, stack, Security.loginSecret(stack.name(), "")).forEach(logins::add);
        return logins.toString();
    }

    /** Returns what follows the prefix in the names of Secrets; nothing if they cannot be listed. */
    private static Stream<String> suffixes(Kube kube, LiveStack stack, String prefix) {
        String start = "secret/" + prefix;
        Read secrets = kube.readAs("name", stack.namespace(), "secrets");
        return (secrets.isFound() ? secrets.text() : "")
                .lines()
                .filter(name -> name.startsWith(start))
                .map(name -> name.substring(start.length()));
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
