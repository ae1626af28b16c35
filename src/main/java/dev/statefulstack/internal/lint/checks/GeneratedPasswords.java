package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.PasswordGenerators;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.manifest.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Passwords of StatefulSets that the External Secrets Operator would generate a second time. */
final class GeneratedPasswords implements ManifestCheck {
    private static final Rule REGENERATED = Rule.warning(
            "secret-password-regenerated",
            "a refresh, or recreating the ExternalSecret, replaces the password, while the server keeps the old one",
            "external-secrets/external-secrets docs/api/externalsecret.md");

    @Override
    public List<Rule> rules() {
        return List.of(REGENERATED);
    }

    @Override
    public void check(Inventory all) {
        List<Document> mutable = all.customResources().stream()
                .filter(document -> PasswordGenerators.generates(document) && !PasswordGenerators.isImmutable(document))
                .toList();
        Map<String, Workload> readers = new HashMap<>();
        for (Workload set : mutable.isEmpty() ? List.<Workload>of() : all.sets()) {
            for (String secret : set.secrets()) {
                readers.putIfAbsent(set.namespace() + "/" + secret, set);
            }
        }
        for (Document document : mutable) {
            Workload reader = readers.get(document.namespace() + "/" + Secrets.providedBy(document));
            if (reader != null) {
                document.report(
                        REGENERATED,
                        "spec.target",
                        "it generates a password of the StatefulSet " + reader.name() + ", and can overwrite it",
                        "set spec.refreshPolicy: CreatedOnce, and immutable: true and creationPolicy: Orphan in spec.target");
            }
        }
    }
}
