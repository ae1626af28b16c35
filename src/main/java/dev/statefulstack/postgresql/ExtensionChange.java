package dev.statefulstack.postgresql;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.manifest.Documents;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.tree.MapNode;
import java.util.List;

/** Reports the extensions that a stack no longer declares. */
final class ExtensionChange {
    private static final Rule STAYS = Rule.info(
            "postgres-extension-stays", "dropping an extension would drop the columns that use it", "statefulstack");
    private static final Rule UNLOADED = Rule.warning(
            "postgres-extension-unloaded",
            "statements that use the extension fail without its library",
            "statefulstack");

    private ExtensionChange() {}

    static void check(StatefulSetPair set, Versions versions, Verdicts verdicts) {
        Documents after = versions.after();
        MapNode file = Patroni.file(set.after(), after);
        if (file == null) {
            return;
        }
        List<String> loaded =
                Extension.librariesIn(Nodes.text(file, "patroni", "postgresql", "parameters", Extension.PRELOAD));
        List<Extension> kept = declared(set.after(), after);
        for (Extension extension : declared(set.before(), versions.before())) {
            String stays = "the extension " + extension.name() + " stays in the database " + extension.database();
            if (!loaded.containsAll(extension.libraries())) {
                verdicts.add(
                        Effect.AT_RISK,
                        UNLOADED,
                        set.pair().spot(),
                        stays + ", but its library is no longer loaded",
                        "add " + String.join(",", extension.libraries()) + " to .config(\"" + Extension.PRELOAD
                                + "\", ...), and keep it there until you have run DROP EXTENSION");
            } else if (!kept.contains(extension)) {
                verdicts.add(Effect.NOTHING, STAYS, set.pair().spot(), stays);
            }
        }
    }

    private static List<Extension> declared(Workload set, Documents manifests) {
        return Nodes.maps(PostgreSqlLogins.stateIn(set, manifests), "extensions").stream()
                .map(extension -> new Extension(Nodes.text(extension, "in"), Nodes.text(extension, "name")))
                .toList();
    }
}
