package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;

/** Reports a stack's {@code storageClass} that no volume gets. */
public final class StorageClassValidator extends ChecksBase {
    public StorageClassValidator(Settings settings, Report report) {
        super(settings, report);
    }

    /**
     * Reports a storage class that no PVC gets.
     *
     * @param resources the stack's objects, before edits
     */
    public void run(List<HasMetadata> resources) {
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
