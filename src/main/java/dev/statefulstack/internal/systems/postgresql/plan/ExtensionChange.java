package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.postgresql.Extension;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlLogins;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports the extensions that a stack no longer declares, or that a new image may break. */
final class ExtensionChange {
    private static final Rule STAYS = Rule.info(
            "postgres-extension-stays", "dropping an extension would drop the columns that use it", "statefulstack");
    private static final Rule UNLOADED = Rule.warning(
            "postgres-extension-unloaded",
            "statements that use the extension fail without its library",
            "statefulstack");

    private static final Rule LIBRARIES = Rule.info(
            "postgres-libraries-checked",
            "each version of TimescaleDB has its own library, and a database cannot be used with an image that lacks it",
            "statefulstack");

    private ExtensionChange() {}

    /** Adds the check of another image with the same major version. */
    static void checkImage(StatefulSetPair set, Server old, Server now, Versions versions, Verdicts verdicts) {
        if (!old.text("image").equals(now.text("image"))
                && set.before().replicas() > 0
                && set.before().serverVolumes().size() == 1
                && preloaded(Patroni.file(set.before(), versions.before())).contains("timescaledb")) {
            verdicts.add(
                    Effect.IN_PLACE,
                    LIBRARIES,
                    set.pair().spot("spec", "template"),
                    "the new image must have the installed version of TimescaleDB",
                    Fix.steps()
                            .first(
                                    "check-libraries",
                                    "Check that the new image has the libraries that "
                                            + set.after().document().stackId() + " uses.",
                                    List.of(new UpgradeJobs(old, now).libraryCheck())));
        }
    }

    private static List<String> preloaded(@Nullable MapNode file) {
        return Extension.librariesIn(Nodes.text(file, "patroni", "postgresql", "parameters", Extension.PRELOAD));
    }

    static void check(StatefulSetPair set, Versions versions, Verdicts verdicts) {
        Documents after = versions.after();
        MapNode file = Patroni.file(set.after(), after);
        if (file == null) {
            return;
        }
        List<String> loaded = preloaded(file);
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
