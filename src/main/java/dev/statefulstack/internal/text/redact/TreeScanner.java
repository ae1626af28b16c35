package dev.statefulstack.internal.text.redact;

import dev.statefulstack.internal.text.redact.SecretNames.Level;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the secret scalars of manifests, and the secret parts of their other scalars. */
final class TreeScanner {
    /** Their values name things, and reports print them anyway. */
    private static final List<String> IDENTIFIERS =
            List.of("name", "namespace", "kind", "image", "serviceName", "secretName");

    /** Their keys are chosen freely, and their values name things. */
    private static final List<String> LABELS = List.of("labels", "matchLabels", "nodeSelector", "selector");

    /** A call, an index, or a format of printf. */
    private static final Pattern CODE = Pattern.compile("^[A-Za-z_.]++[(\\[]|%[sd]\\b");

    private static final Pattern SCRIPT_KEY = Pattern.compile("command|args|.*\\.(sh|py|java)");

    private static final int SHORTEST_GENERATED = 7;

    final IdentityHashMap<ScalarNode, List<Span>> spans = new IdentityHashMap<>();
    final Map<Position, ScalarNode> byPosition = new HashMap<>();
    final KnownValues known = new KnownValues();

    /** Manifests repeat most of their strings, so each is scanned once. */
    private final Map<String, List<Span>> byText = new HashMap<>();

    private boolean isGenerated;
    private String lastKey = "";

    void scan(Node node) {
        switch (node) {
            case MapNode map -> map(map);
            case ListNode list -> list(list);
            case ScalarNode scalar -> add(scalar, byText.computeIfAbsent(scalar.text(), TextScanner::scan));
        }
    }

    private void map(MapNode map) {
        // A reference to a Secret has its kind too, beside a name.
        boolean isSecret = text(map.get("kind")).equalsIgnoreCase("Secret") && map.get("name") == null;
        if (map.get("apiVersion") != null && map.get("metadata") instanceof MapNode metadata) {
            isGenerated = (metadata.get("labels") instanceof MapNode labels
                            && text(labels.get("app.kubernetes.io/managed-by")).equals("statefulstack"))
                    || (metadata.get("annotations") instanceof MapNode annotations
                            && annotations.get("statefulstack.dev/description") != null);
            // This is etcd's cluster token, and a common name for a context or an Argo CD application.
            known.addIdentifier(text(metadata.get("namespace")) + "-" + text(metadata.get("name")));
        }
        for (MapNode.Entry entry : map.entries()) {
            String key = entry.key().text();
            Node value = entry.value();
            if (key.equals("statefulstack.dev/calls")) {
                // It is written without secrets, and the text around its masks would be taken for one.
                continue;
            }
            lastKey = key;
            known.addIdentifier(key);
            if (isSecret && !SecretManifests.PUBLIC_FIELDS.contains(key)) {
                data(value, key, key.equals("data"));
            } else if (key.equals("secretKeys") && map.get("allowRepeat") != null) {
                // A Password generator of the External Secrets Operator: these are the names of keys.
                scan(value);
            } else if (key.equals("binaryData")) {
                data(value, key, false);
            } else if (value instanceof ScalarNode scalar && IDENTIFIERS.contains(key)) {
                scan(scalar);
                // Not NAME=VALUE in place of the name of a variable.
                known.addIdentifier(spans.containsKey(scalar) ? "" : scalar.text());
            } else if (value instanceof MapNode labels && LABELS.contains(key)) {
                labels.entries().forEach(label -> known.addIdentifier(text(label.value())));
                scan(labels);
            } else if (key.equals("value")
                    || (value instanceof ScalarNode && key.regionMatches(true, 0, "val", 0, 3))) {
                // Also a misspelt key, or valueFrom with the value itself.
                String name = text(map.get("name")) + text(map.get("key"));
                named(SecretNames.of(key) == Level.PUBLIC ? name : key, value, true);
            } else {
                named(key, value, false);
            }
        }
    }

    private static String text(@Nullable Node node) {
        return node instanceof ScalarNode scalar ? scalar.text() : "";
    }

    /** @param isWhole whether a map is the value itself, as after a password that begins with a brace */
    private void named(String name, Node value, boolean isWhole) {
        if (SecretNames.of(name) == Level.PUBLIC) {
            scan(value);
        } else if (value instanceof ScalarNode scalar) {
            add(scalar, Redactor.secrets(name, scalar.text()));
        } else if (value instanceof ListNode list) {
            list.items().forEach(item -> named(name, item, isWhole));
        } else {
            MapNode map = (MapNode) value;
            map(map);
            for (MapNode.Entry entry : map.entries()) {
                if (isWhole
                        || SecretNames.isCollection(name)
                        || entry.key().text().equals("value")) {
                    named(name, entry.value(), false);
                }
            }
        }
    }

    /** A list of scalars may be a command, where a flag makes the next argument secret. */
    private void list(ListNode list) {
        List<String> words = new ArrayList<>();
        boolean hasScalars = false;
        for (Node item : list.items()) {
            if (item instanceof ScalarNode scalar) {
                words.add(scalar.text());
                hasScalars = true;
            } else {
                words.add("");
                scan(item);
            }
        }
        if (!hasScalars) {
            return;
        }
        List<List<Span>> secrets = Redactor.secrets(words);
        for (int i = 0; i < words.size(); i++) {
            if (list.items().get(i) instanceof ScalarNode scalar) {
                add(scalar, secrets.get(i));
            }
        }
    }

    private void data(Node node, String key, boolean isBase64) {
        switch (node) {
            case MapNode map -> {
                map.entries().forEach(entry -> {
                    known.addIdentifier(entry.key().text());
                    data(entry.value(), entry.key().text(), isBase64);
                });
            }
            case ListNode list -> list.items().forEach(item -> data(item, key, isBase64));
            case ScalarNode scalar
            when !scalar.text().isEmpty() && !SecretNames.isReference(scalar.text()) -> {
                mark(scalar, List.of(new Span(0, scalar.text().length(), key, true)));
                for (String value : List.of(scalar.text(), scalar.spelling(), isBase64 ? decoded(scalar.text()) : "")) {
                    known.add(value, Redactor.secrets(key, value));
                    if (looksGenerated(value.strip())) {
                        known.addWhole(value.strip());
                    }
                }
            }
            case ScalarNode _ -> {}
        }
    }

    /** Secrets also hold hosts, ports and user names, which other messages and commands need to show. */
    private static boolean looksGenerated(String value) {
        return value.length() >= SHORTEST_GENERATED
                && value.chars().anyMatch(Character::isLetter)
                && value.chars().anyMatch(c -> Character.isDigit(c) || Character.isUpperCase(c))
                && value.chars().noneMatch(c -> c == '.' || c == ':');
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64.strip()), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }

    private void add(ScalarNode scalar, List<Span> secrets) {
        if (!secrets.isEmpty()) {
            mark(scalar, secrets);
            String text = scalar.text();
            known.add(
                    text,
                    isGenerated
                            ? secrets.stream()
                                    .filter(span -> !isOurCode(text, span))
                                    .toList()
                            : secrets);
            if (!scalar.spelling().equals(scalar.text())) {
                known.addWhole(scalar.spelling());
            }
        }
    }

    /**
     * The generated scripts handle passwords, and hold none. Their code, such as a format or a type, must not be masked in the commands
     * of a plan. But a user's script may be among them.
     */
    private boolean isOurCode(String text, Span span) {
        String value = text.substring(span.start(), span.end());
        if (lastKey.endsWith("/last-applied-configuration")) {
            // It repeats the scripts, with JSON's escapes. The object's own fields have the user's values too.
            return !looksGenerated(value) || value.indexOf('\\') >= 0;
        }
        return SCRIPT_KEY.matcher(lastKey).matches() && text.indexOf('\n') >= 0 && !isAssigned(text, span, value);
    }

    private static boolean isAssigned(String script, Span span, String value) {
        boolean isType = script.startsWith(": ", span.start() - 2) && script.contains("\ndef ");
        return !isType
                && SecretNames.isLiteral(value)
                && (span.isCertain() || looksGenerated(value))
                && !CODE.matcher(value).find();
    }

    private void mark(ScalarNode scalar, List<Span> secrets) {
        spans.put(scalar, secrets);
        if (scalar.position().line() > 0) {
            byPosition.put(scalar.position(), scalar);
        }
    }
}
