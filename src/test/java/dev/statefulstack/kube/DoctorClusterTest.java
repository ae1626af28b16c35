package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.custom.CustomStack;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Breaks small stacks on purpose in a real control plane, and {@code doctor} has to name the cause. */
class DoctorClusterTest {
    private static final String DOCTOR = "statefulstack doctor ";

    private static final Pattern NEXT = Pattern.compile("(?m)^  next:  (.*)$");

    private final ControlPlane cluster = ControlPlane.get();

    private static CustomStack stack(String namespace) {
        return StatefulStack.of("db")
                .namespace(namespace)
                .image("example.com/db:1")
                .port("db", 5000)
                .storage("1Gi")
                .data("/data")
                .replicas(2);
    }

    /** Its pods run and are never ready, so that their status can be written here. */
    private static CustomStack held(CustomStack stack) {
        return stack.edit(
                StatefulSet.class,
                "db",
                set -> set.getSpec()
                        .getTemplate()
                        .getMetadata()
                        .setAnnotations(Map.of("statefulstack.dev/ready-after", "never")));
    }

    private void apply(CustomStack stack) {
        assertThat(cluster.apply(stack.yaml()).exitCode()).isZero();
    }

    private void start(CustomStack stack, String namespace) {
        cluster.run("kubectl create namespace " + namespace).success();
        apply(stack);
    }

    private String kubectl(String namespace, String command) {
        return cluster.run("kubectl -n " + namespace + " " + command).success();
    }

    /** Controllers take a moment. */
    private String await(String namespace, Consumer<String> expected) {
        return Await.success("what the doctor says", Await.LONG, () -> {
            ControlPlane.Result result = cluster.run(DOCTOR + "-n " + namespace);
            assertThat(result.err()).isEmpty();
            expected.accept(result.out());
            assertThat(result.exitCode()).isEqualTo(result.out().contains("cause:") ? 1 : 0);
            return result.out();
        });
    }

    private String awaitCause(String namespace, String cause) {
        return await(namespace, said -> assertThat(said).contains("  cause: " + cause));
    }

    private void awaitHealth(String namespace) {
        await(
                namespace,
                said -> assertThat(said)
                        .startsWith("StatefulSet " + namespace + "/db: 2 of 2 pods are ready\nnot ")
                        .endsWith("add --ask-servers\n"));
    }

    /** Does what the doctor says. */
    private void follow(String said) {
        Matcher next = NEXT.matcher(said);
        assertThat(next.find()).isTrue();
        cluster.run(next.group(1)).success();
    }

    @Test
    void theGoverningServiceIsWrong() {
        String namespace = "doctor-names";
        CustomStack stack = stack(namespace);
        start(stack, namespace);
        awaitHealth(namespace);

        kubectl(namespace, "patch service db-headless -p '{\"spec\":{\"selector\":{\"app\":\"other\"}}}'");
        awaitCause(namespace, "the Service db-headless selects {");
        kubectl(namespace, "delete service db-headless");
        awaitCause(namespace, "the Service db-headless does not exist");
        kubectl(namespace, "create service clusterip db-headless --tcp=5000");
        awaitCause(namespace, "the Service db-headless is not headless: it has the cluster IP 10.");

        kubectl(
                "kube-system",
                "run coredns --image=x --labels=k8s-app=kube-dns --annotations=statefulstack.dev/ready-after=never");
        awaitCause(namespace, "no cluster DNS pod is ready: pod coredns: it is running but not ready");
        kubectl("kube-system", "delete pod coredns");
    }

    @Test
    void budgetsAndClaimsAreBesides() {
        String namespace = "doctor-later";
        CustomStack stack = stack(namespace);
        start(stack, namespace);
        awaitHealth(namespace);
        kubectl(namespace, "patch pdb db --type=merge -p '{\"spec\":{\"maxUnavailable\":0}}'");
        awaitCause(namespace, "the PodDisruptionBudget db blocks evictions, although all pods are ready");

        kubectl(namespace, "delete statefulset db --cascade=orphan");
        apply(stack.storage("2Gi"));
        follow(awaitCause(
                namespace, "pods db-0, db-1: its PVC data requests 1Gi, but the volumeClaimTemplate requests 2Gi"));
        follow(awaitCause(namespace, "pod db-1: its PVC data requests 1Gi, but the volumeClaimTemplate requests 2Gi"));
        awaitHealth(namespace);
    }

    @Test
    void aClaimHasNoVolumeAndAQuotaForbidsPods() {
        String namespace = "doctor-missing";
        start(stack(namespace).storage("1Gi", "none"), namespace);
        String said = awaitCause(namespace, "pods db-0, db-1: its PVC data is not bound: storageclass");
        assertThat(said).contains("\"none\" not found", "clients of the Service db cannot connect");
        assertThat(kubectl(namespace, "get pods -o jsonpath='{.items[*].status.phase}'"))
                .isEqualTo("Pending Pending");

        kubectl(namespace, "delete statefulset db");
        kubectl(namespace, "delete pvc --all");
        kubectl(namespace, "create quota small --hard=pods=1");
        Await.success("the quota holds", Await.LONG, () -> {
            assertThat(kubectl(namespace, "get quota small -o jsonpath='{.status.hard.pods}'"))
                    .isEqualTo("1");
            return "";
        });
        apply(stack(namespace));
        said = awaitCause(namespace, "1 of 2 pods is missing: Create Pod db-1 in StatefulSet db failed");
        assertThat(said).contains("exceeded quota: small");
    }

    @Test
    void containersDoNotRun() {
        String namespace = "doctor-containers";
        start(held(stack(namespace)), namespace);
        awaitCause(namespace, "pods db-0, db-1: it is running but not ready");
        status(namespace, "db-1", "\"waiting\":{\"reason\":\"ImagePullBackOff\",\"message\":\"no such image\"}");
        String said = awaitCause(namespace, "pod db-1: the container db cannot start: ImagePullBackOff: no such image");
        assertThat(said).contains("likely consequences:\n  - pod db-0: it is running but not ready");
        status(namespace, "db-1", "\"waiting\":{\"reason\":\"CrashLoopBackOff\"}");
        awaitCause(namespace, "pod db-1: the container db keeps exiting: Error, exit code 1, 3 restarts");
    }

    private void status(String namespace, String pod, String state) {
        kubectl(
                namespace,
                "patch pod " + pod + " --subresource=status --type=merge -p '{\"status\":{\"containerStatuses\":[{"
                        + "\"name\":\"db\",\"image\":\"x\",\"imageID\":\"\",\"ready\":false,\"restartCount\":3,\"state\":{"
                        + state + "},\"lastState\":{\"terminated\":{\"reason\":\"Error\",\"exitCode\":1}}}]}}'");
    }

    /** A broken template, and then a mended one that Kubernetes does not use by itself. */
    @Test
    void aRolloutStandsStill() {
        String namespace = "doctor-rollout";
        CustomStack stack = stack(namespace)
                .edit(StatefulSet.class, "db", set -> set.getSpec().setPodManagementPolicy("OrderedReady"));
        start(stack, namespace);
        awaitHealth(namespace);
        apply(held(stack));
        String said = awaitCause(namespace, "pod db-1: it is running but not ready");
        assertThat(said).contains("- the rolling update is waiting: 1 of 2 pods runs an old revision");
        apply(stack.env("TZ", "UTC"));
        follow(awaitCause(namespace, "pod db-1: it runs an old revision, and is updated only after it becomes ready"));
        awaitHealth(namespace);
    }

    @Test
    void itSaysWhatItMayNotSee() {
        String namespace = "doctor-viewer";
        start(stack(namespace), namespace);
        awaitHealth(namespace);
        String asViewer =
                "sed 's/token: admin/token: viewer/' \"$KUBECONFIG\" > target/cluster/viewer; KUBECONFIG=target/cluster/viewer ";
        ControlPlane.Result nothing = cluster.run(asViewer + DOCTOR + "-n " + namespace);
        assertThat(nothing.exitCode()).isEqualTo(2);
        assertThat(nothing.err()).contains("User \"viewer\" cannot list resource \"statefulsets\"");

        kubectl(
                namespace,
                "create role viewer --verb=list --resource=pods,services,persistentvolumeclaims,statefulsets.apps"
                        + ",poddisruptionbudgets.policy");
        kubectl(namespace, "create rolebinding viewer --role=viewer --user=viewer");
        ControlPlane.Result some = cluster.run(asViewer + DOCTOR + "-n " + namespace);
        assertThat(some.out())
                .startsWith("StatefulSet doctor-viewer/db: 2 of 2 pods are ready\n")
                .contains("not seen: ", "User \"viewer\" cannot list resource \"events\"")
                .contains("cannot list resource \"endpointslices\"");
        assertThat(some.exitCode()).isZero();
    }

    @Test
    void theCommandsOfThePageWork(@TempDir Path folder) throws Exception {
        String namespace = "doctor-page";
        start(stack(namespace), namespace);
        awaitHealth(namespace);
        Matcher blocks = Pattern.compile("(?s)<!-- run by DoctorClusterTest -->\n```sh\n(.*?)```")
                .matcher(Files.readString(Path.of("src/doc/recover/troubleshooting.md")));
        StringBuilder commands = new StringBuilder("cd " + folder + "\n");
        while (blocks.find()) {
            commands.append(blocks.group(1).replace("production", namespace));
        }
        assertThat(cluster.run(commands.toString()).success().lines())
                .filteredOn(line -> line.equals("StatefulSet doctor-page/db: 2 of 2 pods are ready"))
                .hasSize(2);
    }

    @Test
    void aNamespaceWithoutSetsIsNotWell() {
        ControlPlane.Result result = cluster.run(DOCTOR + "-n doctor-nowhere");
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err())
                .isEqualTo(
                        "doctor: there is no StatefulSet in the namespace doctor-nowhere; select another namespace with -n\n");
    }
}
