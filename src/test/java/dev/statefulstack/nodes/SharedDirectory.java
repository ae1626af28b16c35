package dev.statefulstack.nodes;

import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;

/** Replaces Elasticsearch's S3 repository by one of the type {@code fs}, on a volume that outlasts the namespace. */
public final class SharedDirectory {
    private static final String REPOSITORY = """
            repository() { printf '{"type":"fs","settings":{"location":"/snapshots/%s","readonly":%s}}' "$history" "$2"; }
            """;

    private final Scenario scenario;

    SharedDirectory(Scenario scenario) {
        this.scenario = scenario;
        scenario.type("mkdir -p -m 777 snapshots");
    }

    void start(ElasticsearchStack stack) {
        start(mountedIn(stack).yaml());
    }

    /** The Secrets come first, because a PVC that exists may have data that depends on them. */
    void start(String yaml) {
        scenario.type("statefulstack secrets --create " + scenario.file("manifests.yaml", yaml));
        claim();
        scenario.start(yaml);
    }

    void claim() {
        scenario.type("""
                kubectl delete pv snapshots --ignore-not-found
                kubectl apply -f - <<END
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: snapshots}
                spec: {accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, hostPath: {path: "$PWD/snapshots"}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: snapshots, namespace: production}
                spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}, storageClassName: "", volumeName: snapshots}
                END
                """);
    }

    public static ElasticsearchStack mountedIn(ElasticsearchStack stack) {
        return (LastRelease.isLoaded() ? stack : stack.allow("backup-not-encrypted", "it is a test"))
                .edit(
                        ConfigMap.class,
                        stack.name() + "-backup",
                        scripts -> scripts.getData().merge("system.sh", REPOSITORY, String::concat))
                .edit(
                        StatefulSet.class,
                        stack.name(),
                        set -> replaceClient(set.getSpec().getTemplate().getSpec()));
    }

    private static void replaceClient(PodSpec pod) {
        pod.getInitContainers()
                .removeIf(init -> List.of("make-keystore", "s3-client").contains(init.getName()));
        pod.getVolumes().removeIf(volume -> volume.getName().equals("secrets"));
        pod.getVolumes()
                .add(new VolumeBuilder()
                        .withName("snapshots")
                        .withNewPersistentVolumeClaim("snapshots", null)
                        .build());
        Container server = pod.getContainers().getFirst();
        server.getVolumeMounts()
                .add(new VolumeMountBuilder()
                        .withName("snapshots")
                        .withMountPath("/snapshots")
                        .build());
        server.getEnv().removeIf(variable -> variable.getName().startsWith("s3."));
        server.getEnv().add(new EnvVar("path.repo", "/snapshots", null));
        for (EnvVar variable : server.getEnv()) {
            if (variable.getName().equals("ES_JAVA_OPTS")) {
                variable.setValue(variable.getValue().replaceFirst(" -Djavax.net.ssl.trustStore=\\S+", ""));
            }
        }
    }

    /** Changes bytes in the files of all shards. */
    void damage() {
        scenario.type(
                "find snapshots -name '__*' -exec sh -c 'printf damaged | dd of=\"$0\" bs=1 seek=100 conv=notrunc status=none' {} ';'");
    }
}
