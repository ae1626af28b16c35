package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.PodConfiguration;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;
import java.util.regex.Pattern;

/** Vault and its fork OpenBao. There is no default data directory: the configuration always names it. */
public final class Vault extends OtherServerBase {
    public Vault() {
        super("vault", "vault", "openbao");
    }

    // The API, and cluster traffic.
    @Override
    public List<Integer> ports() {
        return List.of(8200, 8201);
    }

    // hashicorp/vault issues 8162 and 8489; openbao/openbao issue 2275.
    @Override
    public List<String> identities() {
        return List.of("VAULT_CLUSTER_ADDR", "BAO_CLUSTER_ADDR", "VAULT_RAFT_NODE_ID", "BAO_RAFT_NODE_ID");
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new SealedLivenessProbe());
    }

    /** Needs all manifests to read the configuration: with auto-unseal, a restart does no harm. */
    private final class SealedLivenessProbe implements ManifestCheck {
        private static final Pattern OWN_SEAL = Pattern.compile("(?i)\\bseal\\b|seal_type");

        /** Source: Vault documentation: HTTP API, sys/health. */
        private static final Pattern OPEN = Pattern.compile("^/v1/sys/health(?!.*sealedcode=2)|\\b(vault|bao) status");

        private static final Rule RULE = Rule.warning(
                "vault-sealed-to-live",
                "after a restart the server is sealed, and Kubernetes restarts it again before an operator can unseal it",
                "helm/charts pull request 12043; hashicorp/vault-helm issue 180");

        @Override
        public List<Rule> rules() {
            return List.of(RULE);
        }

        @Override
        public void check(Inventory all) {
            for (Server server : Server.in(all.documents(), Vault.this::runs)) {
                if (ProbeAdvice.matches(server, ProbeAdvice.LIVENESS, OPEN)
                        && !PodConfiguration.mayContain(OWN_SEAL, server.set(), all.documents())) {
                    server.report(
                            RULE,
                            ProbeAdvice.LIVENESS,
                            "the probe fails while the server is sealed",
                            "probe /v1/sys/health?standbyok=true&sealedcode=204&uninitcode=204 instead");
                }
            }
        }
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            return manualSteps(set, "", "Unseal %s.");
        }

        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return withoutVolumes(set, "Run vault operator raft remove-peer %s.");
        }

        // Vault documentation: upgrading Vault; OpenBao documentation: upgrading an HA installation.
        @Override
        public Fix upgrade(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "Take a snapshot: vault operator raft snapshot save. A rollback needs it.",
                    "Unseal each pod after its restart, unless auto-unseal is configured.");
        }

        @Override
        public Fix downgrade(StatefulSetPair set) {
            return Fix.of("keep the version: an older one may be unable to read the newer data. To roll back,"
                    + " restore a snapshot from before the upgrade into a new cluster");
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(
                    // hashicorp/vault vault/core.go ErrMlockFailedTemplate.
                    new FatalMessage(
                            "the mlock syscall is not available",
                            "the server is not permitted to lock its memory, which would keep secrets out of swap."
                                    + " Set disable_mlock = true in its configuration if the nodes have no"
                                    + " swap, as is usual with Kubernetes; otherwise add the capability"
                                    + " IPC_LOCK"));
        }

        @Override
        public HealthCheck health(Server server) {
            ImageReference image = Workload.image(server.container());
            return new HealthCheck(
                            server.text("name"),
                            List.of(image != null && image.lastSegment().equals("openbao") ? "bao" : "vault", "status"),
                            "Sealed\\s+(true|false)",
                            answer -> answer.matches("(?s).*Initialized\\s+false.*")
                                    ? "it is not initialized: run operator init once, in one pod"
                                    : answer.matches("(?s).*Sealed\\s+true.*")
                                            ? "it is sealed: run operator unseal"
                                            : "")
                    .unlessToolFails();
        }
    }
}
