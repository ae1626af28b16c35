package dev.statefulstack.postgresql;

import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Inventory;
import dev.statefulstack.manifest.ManifestCheck;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Server;
import dev.statefulstack.plan.Names;
import dev.statefulstack.system.Probes;
import dev.statefulstack.tree.MapNode;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Checks Patroni in any manifests. Most users build their own Patroni image, so the image name is ignored. */
final class PatroniCheck implements ManifestCheck {
    private static final Rule GRACE = Rule.warning(
            "patroni-grace-short",
            "a killed primary holds the leader lock until it expires, and its standbys may miss the last commits",
            "patroni/patroni patroni/ha.py shutdown");

    private static final Rule READINESS = Rule.warning(
            "patroni-readiness-primary",
            "standbys are never ready, so a rolling update stops at the first standby",
            "patroni/patroni patroni/api.py do_GET");

    private static final Rule SERVICE = Rule.warning(
            "patroni-config-service-missing",
            "Kubernetes deletes Endpoints that have no Service, and Patroni stores the cluster's state in them",
            "patroni/patroni patroni/dcs/kubernetes.py _create_config_service");

    private static final Rule DATA = Rule.warning(
            "patroni-data-not-kept",
            "the database is lost if all pods are deleted at once, and Patroni then waits for a leader forever",
            "patroni/patroni patroni/ha.py bootstrap");

    /** The path {@code /} is an alias of {@code /primary}. */
    private static final Pattern ONLY_PRIMARY =
            Pattern.compile("^/$|(^|:8008)/(primary|leader|master|read-write)\\b(?!.*\\|\\|)");

    @Override
    public void check(Inventory all) {
        for (Server server : Server.in(all.documents(), Patroni::runsIn)) {
            int grace = server.podInteger(30, "terminationGracePeriodSeconds");
            // A general rule reports a grace period of 0.
            if (grace > 0 && grace < 30) {
                server.reportSet(
                        GRACE,
                        "spec.template.spec.terminationGracePeriodSeconds",
                        "Patroni has only " + grace + " s to stop the server and release the leader lock",
                        "set terminationGracePeriodSeconds: 120");
            }
            if (server.replicas() > 1 && Probes.matches(server, Probes.READINESS, ONLY_PRIMARY)) {
                server.report(
                        READINESS,
                        Probes.READINESS,
                        "the probe succeeds only on the primary",
                        "probe /readiness, and make the Service select Patroni's label for the primary");
            }
            service(server, all);
            data(server);
        }
    }

    private static void service(Server server, Inventory all) {
        String variable = "PATRONI_KUBERNETES_USE_ENDPOINTS";
        String name = server.env(Patroni.SCOPE) + "-config";
        if (server.env(variable).matches("(?i)true|on|yes|1")
                && Names.isLabel(name)
                && all.service(server.set().namespace(), name) == null
                && all.documents().stream().noneMatch(PatroniCheck::allowsCreatingServices)) {
            server.reportEnv(
                    SERVICE,
                    variable,
                    "there is no Service '" + name + "', and no Role allows Patroni to create it",
                    "add it, with clusterIP: None and without a selector");
        }
    }

    private static boolean allowsCreatingServices(Document role) {
        return role.kind().endsWith("Role")
                && Nodes.maps(role.root(), "rules").stream()
                        .anyMatch(rule -> has(rule, "resources", "services") && has(rule, "verbs", "create"));
    }

    private static boolean has(MapNode rule, String list, String word) {
        return Nodes.items(rule, list).stream()
                .anyMatch(item -> List.of(word, "*").contains(Nodes.text(item)));
    }

    /** The innermost mount counts, and a volumeClaimTemplate overrides a volume of the same name. */
    private static void data(Server server) {
        String configured = server.env("PATRONI_POSTGRESQL_DATA_DIR");
        String directory = configured.isEmpty() ? server.env("PGDATA") : configured;
        String path = directory.isEmpty() ? Patroni.VOLUME : directory;
        String volume = Nodes.maps(server.container(), "volumeMounts").stream()
                .filter(mount ->
                        (path + "/").startsWith(Nodes.text(mount, "mountPath").replaceAll("/$", "") + "/"))
                .max(Comparator.comparingInt(
                        mount -> Nodes.text(mount, "mountPath").length()))
                .map(mount -> Nodes.text(mount, "name"))
                .orElse("");
        boolean mayBeKept =
                directory.isEmpty() ? !server.set().claimTemplates().isEmpty() : server.isOnPersistentVolume(path);
        if (!mayBeKept && Nodes.find(Nodes.named(server.set().volumes(), volume), "emptyDir") != null) {
            server.report(
                    DATA,
                    "volumeMounts",
                    path + " is in the emptyDir '" + volume + "'",
                    "make it an entry of volumeClaimTemplates");
        }
    }
}
