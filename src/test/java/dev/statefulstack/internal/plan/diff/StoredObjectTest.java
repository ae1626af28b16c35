package dev.statefulstack.internal.plan.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.AppliedManifest;
import org.junit.jupiter.api.Test;

class StoredObjectTest {
    @Test
    void whatFluxHasAppliedKeepsItsIdentityAndLosesItsMarks() {
        Document live = Snapshot.ofText("kubectl", """
                apiVersion: batch/v1
                kind: Job
                metadata:
                  name: logins
                  namespace: shop
                  uid: a
                  labels: {team: data, kustomize.toolkit.fluxcd.io/name: shop}
                  managedFields:
                  - {manager: kustomize-controller, operation: Apply, fieldsV1: {"f:metadata": {"f:labels": {}}}}
                """).documents().getFirst();

        Document removed = StoredObject.of(live).over(null);

        assertThat(removed.key()).isEqualTo(live.key());
        assertThat(Nodes.strings(removed.root(), "metadata", "labels")).containsOnlyKeys("team");
        assertThat(AppliedManifest.isServerSide(live)).isTrue();
    }
}
