package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.stored.BaselineLine;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.tree.Position;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Short digests of the values that findings point at. They let a baseline tell a known mistake from a new one at the same
 * place, whatever the message says.
 */
public final class ValueKeys {
    /** Enough to notice an edit, and too few to confirm a guessed value. */
    private final Set<Position> wanted = new HashSet<>();

    private final Map<Position, String> values = new HashMap<>();

    private final Redactor redactor;

    public ValueKeys(List<Finding> findings, List<Document> documents, Redactor redactor) {
        this.redactor = redactor;
        Set<String> files = new HashSet<>();
        for (Finding finding : findings) {
            wanted.add(finding.position());
            files.add(finding.position().file());
        }
        for (Document document : documents) {
            if (files.contains(document.root().position().file())) {
                for (ScalarNode scalar : document.root().scalars()) {
                    if (wanted.contains(scalar.position()) && scalar.text().indexOf('\n') < 0) {
                        values.put(scalar.position(), scalar.text());
                    }
                }
            }
        }
    }

    /** Returns the key, or an empty string for a secret, a map, a list or a script, whose edits say little about the finding. */
    String of(Finding finding) {
        String value = values.get(finding.position());
        boolean isSecret = SettingRules.hidesValue(finding.rule()) || redactor.hasSecretAt(finding.position());
        return value == null || isSecret
                ? ""
                : HexFormat.of().formatHex(Sha256.of(value), 0, BaselineLine.KEY_DIGITS / 2);
    }
}
