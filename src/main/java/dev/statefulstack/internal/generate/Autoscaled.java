package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;

/** Leaves the size of a stack's Deployment to an autoscaler. */
public final class Autoscaled {
    public static final Option<Boolean> OPTION = Option.of("autoscaled");

    private Autoscaled() {}

    /** Removes the replica count from the objects. The plan keeps it, as the expected size. */
    public static void applyTo(List<HasMetadata> objects, Settings settings) {
        for (HasMetadata object : objects) {
            if (object instanceof Deployment deployment
                    && settings.options().find(OPTION) != null
                    && deployment.getMetadata().getName().equals(settings.name())) {
                deployment.getSpec().setReplicas(null);
            }
        }
    }
}
