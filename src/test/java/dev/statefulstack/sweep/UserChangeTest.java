package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.ServerBase;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a login's rotation stops, and what it leaves. {@code RotationsOfUsersNodesTest} has each system's permissions. */
class UserChangeTest {
    private static final String SECRET = "etcd-login-orders";
    private static final ServerBase<?> ETCD =
            StatefulStack.etcd("etcd").namespace("shop").secure().login("orders");
    private static final Snapshot MANIFESTS = Snapshot.ofText("shop.yaml", ETCD.yaml());
    private static final Procedure CHECK = new Procedure("", "", (cluster, user, out) -> {
        new Rotate(MANIFESTS, Procedure.SYSTEMS, SECRET).checkUserChange(cluster, Procedure.YES, out);
        return true;
    });

    private final SimulatedCluster cluster = rotation().start();

    private static Procedure rotation(String... risks) {
        return Procedure.rotate("", ETCD.yaml(), MANIFESTS, SECRET, risks);
    }

    private String run(Procedure procedure, Kube kube, boolean succeeds) {
        Procedure.Outcome outcome = procedure.run(kube, cluster);
        assertThat(outcome.isSuccess()).as(outcome.output()).isEqualTo(succeeds);
        return outcome.output();
    }

    private Kube withOldUser(Kube.Result answer) {
        return (timeout, input, arguments) -> String.join(" ", arguments).contains("user get orders ")
                ? answer
                : cluster.run(timeout, input, arguments);
    }

    private String user() {
        String encoded = Store.text(cluster.store.objects.get("secret/" + SECRET), "/data/username");
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    @Test
    void aFurtherRoleStopsTheSwitchUntilTheNewUserHasIt() {
        Kube kube = withOldUser(SimulatedCluster.ok("{\"header\":{},\"roles\":[\"a b\",\"statefulstack:orders\"]}"));
        String fix = "fix: statefulstack shell etcd -n shop -- etcdctl user grant-role -- orders.2 'a b'";
        assertThat(run(CHECK, kube, true)).contains("ready for step 1");

        assertThat(run(rotation(), kube, false))
                .contains("stopped before step 2", fix)
                .doesNotContain("statefulstack:orders");
        assertThat(run(rotation(), kube, false)).contains(fix);
        assertThat(run(CHECK, kube, false)).contains(fix);
        assertThat(user()).isEqualTo("orders");

        run(Procedure.apply("", "", ETCD.login("orders", Grant.read("other")).yaml()), cluster, true);
        assertThat(run(CHECK, cluster, true)).contains("ready for step 2");
        run(rotation(), cluster, true);
        assertThat(user()).isEqualTo("orders.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"header\":{}", "{\"header\":{},\"roles\":[\"a", "Error: permission denied"})
    void anUnreadableUserStopsTheSwitch(String answer) {
        Kube kube =
                withOldUser(answer.startsWith("Error") ? SimulatedCluster.error(answer) : SimulatedCluster.ok(answer));

        assertThat(run(rotation("username-not-read"), kube, false))
                .contains("cannot be read", "--accept-risk permissions-lost");
        assertThat(user()).isEqualTo("orders");

        run(rotation("permissions-lost"), kube, true);
        assertThat(user()).isEqualTo("orders.2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment | true  | containers: [{name: app, PASSWORD}]
            CronJob    | true  | containers: [{name: app, PASSWORD}]
            Deployment | true  | initContainers: [{name: app, PASSWORD}], containers: [{name: main, ALL}]
            Deployment | true  | containers: [{name: app, volumeMounts: [{name: v, mountPath: /p, subPath: password}]}], VOLUME
            Deployment | false | containers: [{name: app, volumeMounts: [{name: v, mountPath: /p}]}], VOLUME
            Deployment | false | containers: [{name: app, PASSWORD, ALL}]
            """)
    void aContainerThatReadsOnlyThePasswordStopsItBeforeAnyChange(String kind, boolean stops, String pod) {
        String template = "template: {metadata: {labels: {app: chart}}, spec: {"
                + pod.replace(
                                "PASSWORD",
                                "env: [{name: P, valueFrom: {secretKeyRef: {name: " + SECRET + ", key: password}}}]")
                        .replace("ALL", "envFrom: [{secretRef: {name: " + SECRET + "}}]")
                        .replace("VOLUME", "volumes: [{name: v, secret: {secretName: " + SECRET + "}}]")
                + "}}";
        String rest = kind.equals("CronJob")
                ? "apiVersion: batch/v1, spec: {jobTemplate: {spec: {" + template + "}}}"
                : "apiVersion: apps/v1, spec: {replicas: 1, selector: {matchLabels: {app: chart}}, " + template + "}";
        Store.parse("{kind: " + kind + ", metadata: {name: chart, namespace: shop}, " + rest + "}")
                .forEach(cluster.store::create);
        String before = cluster.store.objects.get("secret/" + SECRET).toString();

        String output = run(rotation("permissions-lost"), cluster, !stops);

        if (stops) {
            assertThat(output)
                    .contains("nothing was changed", "app of " + kind + " shop/chart reads only the password");
            assertThat(cluster.store.objects.get("secret/" + SECRET)).hasToString(before);
            run(rotation("username-not-read"), cluster, true);
        }
        assertThat(user()).isEqualTo("orders.2");
    }
}
