package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;

/** Checks the servers of known systems for the pod settings that protect every stack. Other workloads may not need them. */
final class ServerPods implements ManifestCheck {
    private static final String PROBES = "Kubernetes documentation: configure liveness, readiness and startup probes";

    private static final Rule STARTUP = Rule.info(
            "startup-probe-missing",
            "a server that takes longer to load or recover its data is killed, and starts over each time",
            PROBES);

    private static final Rule STARTUP_SHORT = Rule.info("startup-probe-short", STARTUP.why(), PROBES);

    private static final Rule TIMEOUT = Rule.info(
            "liveness-timeout-short",
            "a command can take longer than that on a busy server, so the kubelet restarts it under load",
            PROBES);

    private static final Rule MEMORY = Rule.info(
            "memory-request-missing",
            "the scheduler reserves no memory for the server, and the kubelet evicts such pods first",
            "Kubernetes documentation: node-pressure eviction");

    private static final Rule OWNER = Rule.info(
            "fsgroup-missing",
            "with most storage drivers a new volume belongs to root, so the server cannot write to it",
            "Kubernetes documentation: configure a security context for a pod");

    private static final int SECONDS_TO_RECOVER = 300;
    private static final long LOADS_QUICKLY = 1L << 30;

    @Override
    public void check(Inventory all) {
        for (Server server : Server.inFiles(all.documents(), container -> isKnown(container, all.facts()))) {
            if (mountsClaim(server)) {
                startup(server);
                liveness(server);
                memory(server);
                owner(server);
            }
        }
    }

    static boolean isKnown(MapNode container, List<ServerFacts> systems) {
        for (ServerFacts system : systems) {
            if (system.recognizes(container)) {
                return true;
            }
        }
        return false;
    }

    private static boolean mountsClaim(Server server) {
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            if (server.set().hasClaimTemplate(Nodes.text(mount, "name"))) {
                return true;
            }
        }
        return false;
    }

    private static void startup(Server server) {
        if (server.container().get("startupProbe") instanceof MapNode probe && isTooShort(probe, server)) {
            server.report(
                    STARTUP_SHORT,
                    "startupProbe",
                    "the server has about " + seconds(probe) + " s to start",
                    "set periodSeconds: 10 and failureThreshold: 90");
        }
    }

    private static boolean isTooShort(MapNode probe, Server server) {
        return seconds(probe) < SECONDS_TO_RECOVER && mayHaveMuchData(server);
    }

    private static long seconds(MapNode probe) {
        return Nodes.integer(probe, 0, "initialDelaySeconds")
                + (long) Nodes.integer(probe, 3, "failureThreshold") * Nodes.integer(probe, 10, "periodSeconds");
    }

    private static void liveness(Server server) {
        if (!(server.container().get("livenessProbe") instanceof MapNode probe)) {
            return;
        }
        if (server.container().get("startupProbe") == null && isTooShort(probe, server)) {
            server.report(
                    STARTUP,
                    "livenessProbe",
                    "the server has about " + seconds(probe) + " s to start",
                    "add a startupProbe with the same check, periodSeconds: 10 and failureThreshold: 90");
        }
        if (probe.get("exec") != null && Nodes.integer(probe, 1, "timeoutSeconds") <= 1) {
            server.report(TIMEOUT, "livenessProbe", "the probe's command has 1 s", "set timeoutSeconds to 5 or more");
        }
    }

    private static boolean mayHaveMuchData(Server server) {
        for (MapNode claim : server.set().claimTemplates()) {
            Long bytes = Quantities.parseBytes(Claims.size(claim));
            if (bytes == null || bytes > LOADS_QUICKLY) {
                return true;
            }
        }
        return false;
    }

    /** A limit without a request is also the request. */
    private static void memory(Server server) {
        if (server.text("resources", "requests", "memory").isEmpty()
                && server.text("resources", "limits", "memory").isEmpty()
                && server.set().pod("resources") == null) {
            server.report(MEMORY, "resources", "the server requests no memory", "set resources.requests.memory");
        }
    }

    /** Without runAsUser, most images start as root and change the owner themselves. */
    private static void owner(Server server) {
        String user = server.text("securityContext", "runAsUser") + server.podText("securityContext", "runAsUser");
        if (!user.isEmpty() && server.lacksFsGroup()) {
            server.reportSet(
                    OWNER,
                    "spec.template.spec.securityContext",
                    "the server runs as a user other than root, and the pod has no fsGroup",
                    "set fsGroup to the server's group, and fsGroupChangePolicy: OnRootMismatch");
        }
    }
}
