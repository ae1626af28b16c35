package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;

/** Reports a stack's {@code storageClass} that no volume gets. */
final class StorageClassValidator extends ChecksBase {
    StorageClassValidator(Settings settings, Report report) {
        super(settings, report);
    }

    /** @param resources the stack's objects, before edits */
    void run(List<HasMetadata> resources) {
        Setting<String> call = settings.options().setting(CommonOptions.STORAGE_CLASS);
        if (call == null || call.isShared()) {
            return;
        }
        List<String> used = new ArrayList<>();
        for (HasMetadata resource : resources) {
            if (resource instanceof StatefulSet set) {
                set.getSpec()
                        .getVolumeClaimTemplates()
                        .forEach(claim -> used.add(claim.getSpec().getStorageClassName()));
            }
        }
        if (used.isEmpty()) {
            reportNoEffect(call, "the stack has no PersistentVolumeClaim", "remove the call");
        } else if (!used.contains(call.get())) {
            reportNoEffect(
                    call, ".storage(size, storageClass) names another StorageClass", "call .storage(size) instead");
        }
    }
}
