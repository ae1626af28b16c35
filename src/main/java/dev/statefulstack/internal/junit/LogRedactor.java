package dev.statefulstack.internal.junit;

import dev.statefulstack.internal.compose.project.ComposeProject;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.redact.Span;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Removes from a container's log the values of the project's Secrets, those in its manifests, and what looks like a secret. */
final class LogRedactor {
    /** Shorter lines of a value, such as a brace, occur in logs by chance. */
    private static final int SHORTEST_LINE = 4;

    private final Set<String> values = new TreeSet<>();
    private final List<Document> manifests;

    LogRedactor(ComposeProject project, List<Document> manifests) {
        this.manifests = manifests;
        project.secrets()
                .values()
                .forEach(keys -> keys.forEach((key, bytes) -> {
                    // A login's name is in the manifests, and most errors make no sense without it.
                    if (!key.equals("username")) {
                        add(new String(bytes, StandardCharsets.UTF_8).strip());
                    }
                }));
    }

    private void add(String value) {
        if (!value.isEmpty()) {
            values.add(value);
        }
        value.lines()
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST_LINE)
                .forEach(values::add);
    }

    String redact(String log) {
        List<Span> found = new ArrayList<>();
        for (String value : values) {
            for (int at = log.indexOf(value); at >= 0; at = log.indexOf(value, at + 1)) {
                found.add(new Span(at, at + value.length(), "", true));
            }
        }
        return Printable.text(Redactor.text(Document.redactor(manifests).message(Redactor.masked(log, found))));
    }
}
