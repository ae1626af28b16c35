package dev.statefulstack.internal.systems.postgresql.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.checks.OpenShift;
import dev.statefulstack.internal.manifest.ApiAccess;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.ServerConfiguration;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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

    private static final Rule ORDERED = Rule.warning(
            "patroni-ordered-start",
            "after all pods have stopped, a first pod that cannot become the primary is never ready, so the former primary is"
                    + " never created",
            "zalando/postgres-operator issue 1978");

    private static final Rule TOKEN = Rule.warning(
            "patroni-token-missing",
            "Patroni keeps its leader lock in the Kubernetes API, and does not start without access to it",
            "patroni/patroni patroni/dcs/kubernetes.py");

    private static final Rule ROLE = Rule.info(
            "patroni-role-missing",
            "Patroni keeps its leader lock in the Kubernetes API, so without permissions no member becomes the primary",
            "patroni/patroni patroni/dcs/kubernetes.py");

    private static final Rule RESTRICTED = Rule.warning(
            "patroni-endpoints-restricted",
            "OpenShift rejects a pod's address in Endpoints without that permission, so no member becomes the primary",
            "timescale/helm-charts issue 91");

    private static final Rule FAILSAFE = Rule.info(
            "patroni-failsafe-off",
            "while the Kubernetes API or etcd is unavailable, the primary demotes itself, and the database is read-only",
            "Patroni documentation: DCS failsafe mode; tested");

    private static final Rule SLOTS = Rule.info(
            "patroni-slot-wal-unbounded",
            "the replication slot of a stuck standby retains WAL until the primary's volume is full",
            "PostgreSQL documentation: max_slot_wal_keep_size");

    private static final Rule PASSWORD = Rule.warning(
            "spilo-default-password",
            "the image then uses a password that is in its documentation",
            "zalando/spilo ENVIRONMENT.rst");

    /** The path {@code /} is an alias of {@code /primary}. */
    private static final Pattern ONLY_PRIMARY =
            Pattern.compile("^/$|(^|:8008)/(primary|leader|master|read-write)\\b(?!.*\\|\\|)");

    /** These fail on a standby that cannot start or catch up without a primary. */
    private static final Pattern NEEDS_PRIMARY = Pattern.compile("/(readiness|health|read-only)\\b");

    @Override
    public void check(Inventory all) {
        List<Server> servers = Server.in(all.documents(), Patroni::runsIn);
        if (servers.isEmpty()) {
            return;
        }
        ApiAccess access = new ApiAccess(all.documents());
        boolean isOnOpenShift = OpenShift.isTarget(all);
        for (Server server : servers) {
            int grace = server.podInteger(30, "terminationGracePeriodSeconds");
            // A general rule reports a grace period of 0.
            if (grace > 0 && grace < 30) {
                server.reportSet(
                        GRACE,
                        "spec.template.spec.terminationGracePeriodSeconds",
                        "Patroni has only " + grace + " s to stop the server and release the leader lock",
                        "set terminationGracePeriodSeconds: 120");
            }
            if (server.replicas() > 1 && ProbeAdvice.matches(server, ProbeAdvice.READINESS, ONLY_PRIMARY)) {
                server.report(
                        READINESS,
                        ProbeAdvice.READINESS,
                        "the probe succeeds only on the primary",
                        "probe /readiness, and make the Service select Patroni's label for the primary");
            }
            if (server.replicas() > 1
                    && !server.set().isParallel()
                    && ProbeAdvice.matches(server, ProbeAdvice.READINESS, NEEDS_PRIMARY)) {
                server.reportSet(
                        ORDERED,
                        "spec.podManagementPolicy",
                        "pods start one at a time, and a standby may not be ready without a primary",
                        ProbeAdvice.START_IN_PARALLEL);
            }
            ServerConfiguration configuration = new ServerConfiguration(server.set(), all);
            if (configuration.mentions("patroni_kubernetes_", "dcs_enable_kubernetes_api", "scope_label")
                    && !configuration.mentions("etcd_host", "etcd3_host")) {
                kubernetes(server, access, isOnOpenShift, all);
            }
            if (isSpilo(server)) {
                passwords(server, configuration);
            }
            settings(server, configuration);
            data(server);
        }
    }

    private static void kubernetes(Server server, ApiAccess access, boolean isOnOpenShift, Inventory all) {
        if (access.lacksToken(server.set())) {
            server.reportSet(
                    TOKEN,
                    "spec.template.spec.automountServiceAccountToken",
                    "the pods get no ServiceAccount token",
                    "set automountServiceAccountToken: true");
        }
        if (access.lacksRole(server.set())) {
            server.reportSet(
                    ROLE,
                    "spec.template.spec.serviceAccountName",
                    "these manifests grant no Role to the ServiceAccount " + ApiAccess.accountName(server.set()),
                    "bind it to a Role that can get, list, watch and patch pods, and also create ConfigMaps or Endpoints");
        }
        boolean isSpilo = isSpilo(server);
        String variable = isSpilo ? "KUBERNETES_USE_CONFIGMAPS" : "PATRONI_KUBERNETES_USE_ENDPOINTS";
        boolean usesEndpoints = isSpilo
                ? server.env(variable).isEmpty() && !server.mayBeSetElsewhere(variable)
                : server.env(variable).matches("(?i)true|on|yes|1");
        if (!usesEndpoints) {
            return;
        }
        String name = server.env(isSpilo ? "SCOPE" : Patroni.SCOPE) + "-config";
        if (Names.isLabel(name)
                && all.service(server.set().namespace(), name) == null
                && !access.mayCreate("services")) {
            server.reportEnv(
                    SERVICE,
                    variable,
                    "there is no Service '" + name + "', and no Role allows Patroni to create it",
                    "add it, with clusterIP: None and without a selector");
        }
        if (isOnOpenShift && !access.mayCreate("endpoints/restricted")) {
            server.reportEnv(
                    RESTRICTED,
                    variable,
                    "Patroni keeps its leader lock in Endpoints, and no Role allows creating endpoints/restricted",
                    "allow the verb create on the resource endpoints/restricted");
        }
    }

    /** Only where the manifests show Patroni's configuration: a custom image may have its own. */
    private static void settings(Server server, ServerConfiguration configuration) {
        if (server.replicas() < 2 || !(isSpilo(server) || configuration.mentions("loop_wait", "bootstrap:"))) {
            return;
        }
        if (configuration.lacks("failsafe_mode")) {
            server.report(
                    FAILSAFE,
                    "env",
                    "the manifests do not set failsafe_mode",
                    "set failsafe_mode: true in bootstrap.dcs, and with patronictl edit-config in a running cluster");
        }
        if (configuration.lacks("max_slot_wal_keep_size", "use_slots: false")) {
            server.report(
                    SLOTS,
                    "env",
                    "the manifests do not set max_slot_wal_keep_size",
                    "set it to about a quarter of the volume; it needs PostgreSQL 13 or later");
        }
    }

    private static void passwords(Server server, ServerConfiguration configuration) {
        for (String variable : List.of("PGPASSWORD_SUPERUSER", "PGPASSWORD_STANDBY")) {
            if (configuration.lacks(variable.toLowerCase(Locale.ROOT), "authentication:")) {
                server.reportEnv(PASSWORD, variable, variable + " is not set", "set it from a Secret");
            }
        }
    }

    private static boolean isSpilo(Server server) {
        ImageReference image = Workload.image(server.container());
        return image != null && image.lastSegment().matches(Patroni.SPILO);
    }

    /** The innermost mount counts, and a volumeClaimTemplate overrides a volume of the same name. */
    private static void data(Server server) {
        String configured = server.env("PATRONI_POSTGRESQL_DATA_DIR");
        String directory = configured.isEmpty() ? server.env("PGDATA") : configured;
        if (directory.isEmpty() && isSpilo(server)) {
            directory = server.env("PGROOT");
        }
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
