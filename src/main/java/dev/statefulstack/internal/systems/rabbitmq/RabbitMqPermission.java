package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.model.PermissionBase;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The regular expressions of a permission on one virtual host, and user tags, as {@code key=value} with the HTTP API's keys. */
public final class RabbitMqPermission extends PermissionBase {
    static final List<String> OPERATIONS = List.of("configure", "write", "read");

    private static final List<String> TAGS =
            List.of("management", "policymaker", "monitoring", "administrator", "impersonator");

    private final Map<String, String> values = new TreeMap<>();

    public RabbitMqPermission(String text) {
        super(
                "write a virtual host with regular expressions for configure, write or read, as in"
                        + " \"vhost=orders configure=^events$\", or \"tags=management\". Write a space in an expression as \\s");
        for (String word : words(text)) {
            String[] pair = word.replaceFirst("^(\\w+=)(['\"])(.*)\\2$", "$1$3").split("=", 2);
            if (pair.length < 2
                    || pair[1].isEmpty()
                    || !(OPERATIONS.contains(pair[0]) || pair[0].matches("vhost|tags"))) {
                refuse("'" + word + "' is no value for vhost, configure, write, read or tags");
            } else if (values.put(pair[0], pair[1]) != null) {
                refuse("it sets " + pair[0] + " twice");
            }
        }
        if (values.containsKey("vhost") != OPERATIONS.stream().anyMatch(values::containsKey)) {
            refuse("it needs both a virtual host and an expression");
        }
        checkIsOne(virtualHost());
        OPERATIONS.forEach(operation -> checkIsOne(values.getOrDefault(operation, "")));
        OPERATIONS.forEach(this::checkExpression);
        for (String tag : tags()) {
            if (!TAGS.contains(tag)) {
                refuse("the tag '" + tag + "' is none of " + String.join(", ", TAGS));
            } else if (tag.equals("administrator")) {
                escalates("the tag administrator");
            }
        }
    }

    /** Returns the virtual host; empty if it sets only tags. */
    String virtualHost() {
        return values.getOrDefault("vhost", "");
    }

    /** Returns what to append to the login's other expression for this operation; empty for nothing. */
    String alternative(String operation) {
        return values.containsKey(operation) ? "|(?:" + values.get(operation) + ")" : "";
    }

    List<String> tags() {
        String tags = values.get("tags");
        return tags == null ? List.of() : List.of(tags.split(",", -1));
    }

    /** Compiles it alone too, so that it cannot close its group. Java's syntax is close to RabbitMQ's PCRE. */
    private void checkExpression(String operation) {
        try {
            Stream.of(values.getOrDefault(operation, ""), alternative(operation))
                    .forEach(Pattern::compile);
        } catch (PatternSyntaxException e) {
            refuse("the regular expression for " + operation + " is invalid: " + e.getDescription());
        }
    }

    @Override
    public String listFix() {
        return "separate the parts with spaces alone, and alternatives with |, as in \"vhost=a read=b|c\". Each virtual host needs its own permission";
    }
}
