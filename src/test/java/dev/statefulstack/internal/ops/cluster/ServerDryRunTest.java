package dev.statefulstack.internal.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which rejections of the dry run count. {@code NamespaceAdminClusterTest} gets them from a real API server. */
class ServerDryRunTest {
    private static final String ROLE =
            "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader, namespace: shop}}";
    private static final String BINDING =
            "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: db, namespace: shop}, roleRef: {kind: Role, name: reader}}";
    private static final String NO_ROLE = "rolebindings.rbac.authorization.k8s.io \"db\" not found";
    private static final String QUOTA =
            "{apiVersion: v1, kind: ResourceQuota, metadata: {name: team, namespace: shop}, spec: {hard: {pods: '9'}}}";
    private static final String POD = "{apiVersion: v1, kind: Pod, metadata: {name: db, namespace: shop}}";
    private static final String EXCEEDED = "pods \"db\" is forbidden: exceeded quota: team, requested: pods=1";

    private static Collection<String> errors(String prerequisite, String object, String error, String live) {
        Kube kube = (timeout, input, arguments) ->
                arguments.contains("get") ? new Kube.Result(0, live, "") : new Kube.Result(1, "", error);
        return new Cluster(kube, Timer.SYSTEM, "", new PrintStream(OutputStream.nullOutputStream()))
                .dryRun(
                        Snapshot.ofText("m.yaml", "---\n" + object + "\n---\n" + prerequisite),
                        document -> document.name().equals("db"))
                .values();
    }

    @Test
    void onlyTheBindingsOwnRoleExcusesIt() {
        assertThat(errors(ROLE, BINDING, NO_ROLE, "")).isEmpty();
        assertThat(errors(ROLE.replace("reader", "writer"), BINDING, NO_ROLE, ""))
                .containsExactly(NO_ROLE);
        assertThat(errors(ROLE.replace("shop", "other"), BINDING, NO_ROLE, "")).containsExactly(NO_ROLE);
        assertThat(errors(ROLE, BINDING, "subjects[0].kind: Unsupported value", ""))
                .hasSize(1);
    }

    @Test
    void onlyAChangedQuotaExcusesAnObject() {
        assertThat(errors(QUOTA, POD, EXCEEDED, QUOTA.replace("9", "1"))).isEmpty();
        assertThat(errors(QUOTA, POD, EXCEEDED, QUOTA)).containsExactly(EXCEEDED);
    }

    @Test
    void aWebhookMayMissAnyKind() {
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: keys, namespace: shop}}";
        assertThat(errors(secret, POD, "denied the request: secrets \"keys\" not found", ""))
                .isEmpty();
        assertThat(errors(secret, POD, "denied the request: configmaps \"keys\" not found", ""))
                .hasSize(1);
    }

    @Test
    void prerequisitesAreAppliedFirst() {
        List<Document> all = Snapshot.ofText("m.yaml", String.join("\n---\n", "", POD, BINDING, ROLE, QUOTA))
                .documents();
        assertThat(Prerequisites.first(all))
                .extracting(Document::kind)
                .containsExactly("ResourceQuota", "Role", "Pod", "RoleBinding");
    }
}
