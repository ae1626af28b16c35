package dev.statefulstack.sweep;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.manifest.TrackingMarks;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** An etcd that Argo CD or Flux has applied, and whose volumes are to grow. No controller runs; the {@link Witness} sees what one would revert. */
final class Reconciled {
    private static final EtcdStack ETCD =
            StatefulStack.etcd("db").namespace("shop").bootstrapped();
    static final String BEFORE = ETCD.storage("10Gi").yaml();
    static final String AFTER = ETCD.storage("20Gi").yaml();

    private static final String FLUX = """
            ---
            apiVersion: kustomize.toolkit.fluxcd.io/v1
            kind: Kustomization
            metadata: {name: shop, namespace: shop}
            spec: {path: ./, sourceRef: {kind: GitRepository, name: platform}}
            status: {inventory: {entries: [{id: shop_db_apps_StatefulSet}, {id: shop_db__Service}, {id: shop_db-headless__Service}]}}
            ---
            apiVersion: source.toolkit.fluxcd.io/v1
            kind: GitRepository
            metadata: {name: platform, namespace: shop}
            status: {artifact: {revision: "main@sha1:%s"}}
            """;

    private static final String ARGO = """
            ---
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata: {name: shop, namespace: shop}
            spec: {source: {path: .}, syncPolicy: {automated: {enabled: true, selfHeal: true}}}
            status: {sync: {revision: "%s"}, resources: [{kind: StatefulSet, namespace: shop, name: db}, {kind: Service, namespace: shop, name: db},
              {kind: Service, namespace: shop, name: db-headless}]}
            """;

    private Reconciled() {}

    /** @param merged the manifests in the tool's commit */
    static Procedure apply(Applier.Tool tool, String merged) {
        return procedure(
                tool,
                BEFORE,
                AFTER,
                merged,
                (before, manifests) -> Procedure.apply("under " + tool, before, manifests));
    }

    /** @param running the manifests of a stack named db, which the tool lists */
    static Procedure procedure(
            Applier.Tool tool,
            String running,
            String local,
            String merged,
            BiFunction<String, Snapshot, Procedure> command) {
        try {
            Path clone = Files.createTempDirectory(Path.of("target"), "reconciled");
            Files.writeString(clone.resolve("shop.yaml"), merged);
            String commit = Processes.run(
                            clone,
                            Map.of(),
                            List.of(
                                    "sh",
                                    "-c",
                                    "git init -q && git add . && git -c user.name=test -c user.email=test@example.com"
                                            + " -c commit.gpgsign=false commit -qm change && git rev-parse HEAD"))
                    .out()
                    .strip();
            List<String> marks = tool == Applier.Tool.FLUX
                    ? List.of(TrackingMarks.FLUX_NAME, TrackingMarks.FLUX_NAMESPACE)
                    : List.of(TrackingMarks.ARGO_LABEL);
            String marked =
                    running.replaceAll("(?m)^  labels:\n", "$0    " + String.join(": shop\n    ", marks) + ": shop\n");
            return command.apply(
                    marked + (tool == Applier.Tool.FLUX ? FLUX : ARGO).formatted(commit),
                    Snapshot.ofFiles(clone.toString(), Map.of("shop.yaml", local))
                            .withWholeStacks());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    static boolean isRunning(Store store) {
        return store.all("kustomization").stream()
                        .anyMatch(each -> !Store.text(each, "/spec/suspend").equals("true"))
                || store.all("application").stream()
                        .anyMatch(each -> !Store.text(each, "/spec/syncPolicy/automated/enabled")
                                .equals("false"));
    }
}
