package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Argo CD or Flux delivers a scenario's manifests from a Git server, with the Application or Kustomization of {@code examples/shop}. */
final class GitOpsRun implements AutoCloseable {
    /** Applies the working tree. */
    static final String APPLY =
            NamespaceAdmin.MAIN + "apply --yes --prune --delete-data --end-rollback clone/manifests/production";

    private static final String URL = "http://127.0.0.1:8418/platform.git";
    private static final String COMMIT =
            "git -c user.name=test -c user.email=test@example.com commit --quiet --allow-empty -m change";

    private final Scenario scenario;
    private final Controller controller;
    private final boolean isFlux;
    private final String kubectl;
    private String object;
    private String commit = "";

    /** @param tool argocd or flux */
    GitOpsRun(String tool, Scenario scenario) throws IOException {
        this.scenario = scenario;
        isFlux = tool.equals("flux");
        kubectl = "kubectl -n " + (isFlux ? "flux-system " : "argocd ");
        object = isFlux ? "kustomization/shop" : "application/shop";
        controller = new Controller(tool);
        scenario.type(NamespaceAdmin.allowSuspending(isFlux));
        scenario.type("""
                git init --quiet --bare --initial-branch=main '%1$s/platform.git'
                git clone --quiet '%1$s/platform.git' clone
                git clone --quiet '%1$s/platform.git' merging
                mkdir -p clone/manifests/production
                """.formatted(controller.folder));
    }

    /** Changes the working tree. */
    void write(String yaml) {
        scenario.type("cp " + scenario.file("manifests.yaml", yaml) + " clone/manifests/production/shop.yaml");
    }

    /** Merges the working tree as a Git host does, in a commit that the clone lacks. Then it does what the host's webhook would. */
    void merge() {
        commit = scenario.type("cd merging; cp -r ../clone/manifests .; git add .; " + COMMIT
                        + "; git push --quiet origin HEAD:main; git rev-parse HEAD")
                .strip();
        scenario.type(kubectl + "annotate --overwrite --all "
                + (isFlux
                        ? "gitrepositories reconcile.fluxcd.io/requestedAt=" + commit
                        : "applications argocd.argoproj.io/refresh=normal"));
    }

    /** Creates the new Secrets, and merges the manifests. */
    void deliver(String yaml) {
        scenario.createSecrets(yaml);
        write(yaml);
        merge();
    }

    private String example() throws IOException {
        return Files.readString(
                        Path.of("examples/shop", isFlux ? "flux-kustomization.yaml" : "argocd-application.yaml"))
                .replace("namespace: shop", "namespace: production")
                .replace("https://git.example.com/platform.git", URL);
    }

    private String selfHealing(String example) {
        return example.replace("automated: {}", "automated: {prune: true, selfHeal: true}")
                .replace("prune: false", "prune: true")
                .replace("interval: 10m", "interval: 30s");
    }

    private void create(String yaml) {
        if (isFlux) {
            scenario.type(kubectl
                    + "apply -f - <<<'{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: flux-system},"
                    + " spec: {interval: 1m, ref: {branch: main}, url: \"" + URL + "\"}}'");
        }
        scenario.type("kubectl apply -f " + scenario.file("tool.yaml", yaml));
    }

    /** @param prunesAndHeals Flux always reverts drift, but then often enough to meet each procedure */
    void install(boolean prunesAndHeals) throws IOException {
        create(prunesAndHeals ? selfHealing(example()) : example());
    }

    /** Creates an Application that prunes and heals, with the name, the directory and the namespace of an environment. */
    void installFor(String environment) throws IOException {
        create(selfHealing(example())
                .replace("name: shop", "name: " + environment)
                .replace("production", environment));
    }

    /** From now on, waits for the Application of this environment. */
    void select(String environment) {
        object = "application/" + environment;
    }

    /** Like {@link #install} with both, but another one manages it in turn, as an app of apps or {@code flux bootstrap} does. */
    void installBelowParent() throws IOException {
        scenario.type("mkdir clone/manifests/parent");
        // Argo CD would retry a rejected sync for five minutes.
        scenario.file(
                "clone/manifests/parent/shop.yaml",
                selfHealing(example()).replace("syncPolicy:", "syncPolicy:\n    retry: {limit: 1}"));
        merge();
        create(selfHealing(example())
                .replace("name: shop", "name: parent")
                .replace("manifests/production", "manifests/parent")
                .replace("wait: true", "wait: false"));
    }

    /** Types the command of the page. */
    void requestSync() {
        scenario.type(Pages.block("gitops", isFlux ? "requestedAt" : "patch application"));
    }

    private String get(String template) {
        return scenario.type(kubectl + "get " + object + " -o 'jsonpath=" + template + "'");
    }

    String spec() {
        return get("{.spec}");
    }

    /** Waits until the tool has looked at the cluster again, and reports Synced and Healthy, or Ready. */
    void awaitSynced() {
        String now = Long.toString(System.nanoTime());
        scenario.eventually(
                "the tool is asked",
                () -> scenario.type(kubectl + "annotate --overwrite " + Actions.FLUX_KEEPS + " " + object
                        + (isFlux ? " reconcile.fluxcd.io/requestedAt=" + now : " argocd.argoproj.io/refresh=normal")));
        String template = isFlux
                ? "{.status.lastHandledReconcileAt} {.status.conditions[?(@.type==\"Ready\")].status} {.status.lastAppliedRevision}"
                : "{.metadata.annotations.argocd\\.argoproj\\.io/refresh}{.operation}{.status.sync.status} {.status.health.status} {.status.sync.revision}";
        Await.success(
                "it is in sync",
                RealNodes.LONG,
                Scenario.PAUSE,
                () -> assertThat(get(template))
                        .as(() -> get("{.status.conditions} {.status.operationState.message}"))
                        .isEqualTo((isFlux ? now + " True main@sha1:" : "Synced Healthy ") + commit));
    }

    /** Waits until the API server has rejected what the tool applies. */
    void awaitRejected() {
        scenario.eventually(
                "the sync is rejected",
                () -> assertThat(get("{.status.conditions} {.status.operationState.message}"))
                        .contains("is invalid"));
    }

    void awaitFailed() {
        scenario.eventually(
                "the tool reports the failure",
                () -> assertThat(get(isFlux ? "{.status.conditions[*].reason}" : "{.status.health.status}"))
                        .contains(isFlux ? "HealthCheckFailed" : "Degraded"));
    }

    @Override
    public void close() {
        try (controller) {
            scenario.type(kubectl + "delete --all --timeout=5m "
                    + (isFlux ? "kustomizations,gitrepositories" : "applications"));
        }
    }
}
