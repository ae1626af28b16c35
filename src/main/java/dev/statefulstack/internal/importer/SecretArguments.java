package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.redact.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Keeps plaintext secrets in manifests out of the script: the stack reads them from a Secret instead. */
final class SecretArguments {
    private final String secret;
    private final Calls calls;
    private final Set<String> keys = new HashSet<>();

    /** The last argument of the container's command: after {@code --password}, the next one is secret. */
    private String previous = "";

    SecretArguments(String stack, Calls calls) {
        this.secret = stack + "-imported";
        this.calls = calls;
    }

    void add(String method, Object... arguments) {
        if (arguments.length >= 2
                && arguments[0] instanceof String name
                && arguments[1] instanceof String value
                && List.of("env", "file", "config", "annotation", "podAnnotation")
                        .contains(method)) {
            List<Span> secrets = Redactor.secrets(name.substring(name.lastIndexOf('/') + 1), value);
            if (!Redactor.text(name).equals(name)) {
                calls.note(Redactor.text(name) + ", whose name contains a secret value");
            } else if (secrets.isEmpty()) {
                calls.addAsIs(method, arguments);
            } else {
                named(method, name, value, secrets);
            }
        } else {
            words(method, arguments);
        }
    }

    private void named(String method, String name, String value, List<Span> secrets) {
        boolean isWhole = Redactor.masked(value, secrets).equals(Redactor.MASK);
        if (method.equals("env") && isWhole) {
            calls.addAsIs("envFromSecret", name, secret, key(name, "the value of " + name));
        } else if (method.equals("env")) {
            calls.addAsIs(method, name, withVariables(value, secrets, name + "_SECRET", name));
        } else if (method.equals("file")) {
            calls.addAsIs(
                    "secretFile", name, secret, key(name.substring(name.lastIndexOf('/') + 1), "the file " + name));
        } else {
            calls.note(name + ", whose value contains a plaintext secret: read it from a Secret");
        }
    }

    private void words(String method, Object[] arguments) {
        // Kubernetes expands variables only in these.
        boolean isCommand = method.equals("command") || method.equals("arg");
        List<String> words = new ArrayList<>(List.of(isCommand ? previous : ""));
        for (Object argument : arguments) {
            words.add(argument instanceof String text ? text : "");
        }
        previous = isCommand ? words.getLast() : previous;
        List<List<Span>> secrets = Redactor.secrets(words);
        Object[] shown = arguments.clone();
        for (int i = 0; i < shown.length; i++) {
            List<Span> own = secrets.get(i + 1);
            if (shown[i] instanceof String text && !own.isEmpty()) {
                shown[i] = isCommand
                        ? withVariables(text, own, "ARGUMENT_SECRET", "the command")
                        : masked(method, text, own);
            } else if (shown[i] instanceof Calls.Code code && !code.text().startsWith("Env.")) {
                shown[i] = new Calls.Code(masked(method, code.text(), Redactor.secrets("", code.text())));
            }
        }
        calls.addAsIs(method, shown);
    }

    private String masked(String method, String text, List<Span> secrets) {
        if (!secrets.isEmpty()) {
            calls.note("the secret in ." + method + "(...), masked as " + Redactor.MASK
                    + ": read it from an environment variable set by .envFromSecret(name, secret, key)");
        }
        return Redactor.masked(text, secrets);
    }

    private String withVariables(String text, List<Span> secrets, String variable, String place) {
        return Redactor.replaced(text, secrets, span -> {
            String key = key(variable.toUpperCase(Locale.ROOT), "the secret of " + span.name() + " in " + place);
            calls.addAsIs("envFromSecret", key, secret, key);
            return "$(" + key + ")";
        });
    }

    /** Adds a key to the Secret, with a note on what to store in it. */
    private String key(String name, String content) {
        String legal = name.replaceAll("[^\\w.-]", "_");
        String key = legal;
        for (int number = 2; !keys.add(key); number++) {
            key = legal + "_" + number;
        }
        calls.note(content + ", which is plaintext in the manifests: store it in the key " + key + " of the Secret "
                + secret);
        return key;
    }
}
