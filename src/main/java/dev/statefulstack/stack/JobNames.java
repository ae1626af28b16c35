package dev.statefulstack.stack;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Pruning;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.resources.ModelWalker;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.yaml.ChecksumText;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Gives Jobs and CronJobs their final names. Edits refer to them by the name without a checksum.
 *
 * <p>A Job must rerun after a change, so its name ends in a checksum of its template and files. A CronJob gets a checksum only if its name
 * would be too long, so that a stack stays valid when a new version adds an object to it.
 */
final class JobNames {
    private JobNames() {}

    /** The object as a tree, with its final name and those of its ConfigMaps. */
    static MapNode complete(MapNode walked, HasMetadata resource, StackModel model, ContentNames configMaps) {
        MapNode root = configMaps.follow(walked);
        String name = Nodes.text(root, "metadata", "name");
        String complete = name;
        if (resource instanceof Job
                && Nodes.find(root, "spec", "template") instanceof MapNode template
                && isTask(name, model)) {
            String files = model.labels().podAnnotations().getOrDefault(Labels.CONFIG_CHECKSUM, "");
            complete = name(name, Names.LABEL, files, ChecksumText.of(template));
            Map<String, String> annotations = new LinkedHashMap<>(Nodes.strings(root, "metadata", "annotations"));
            annotations.putAll(Pruning.ofJob(annotations));
            resource.getMetadata().setAnnotations(annotations);
        } else if (resource instanceof CronJob && isTask(name, model)) {
            complete = ofCronJob(name);
        }
        if (complete.equals(name)) {
            return root;
        }
        resource.getMetadata().setName(complete);
        return configMaps.follow(ModelWalker.walk(resource));
    }

    static String ofCronJob(String name) {
        return name.length() > Names.CRON_JOB ? name(name, Names.CRON_JOB, name, "") : name;
    }

    private static boolean isTask(String name, StackModel model) {
        return model.parts().tasks().stream()
                .anyMatch(task -> name.equals(Task.name(model.labels().stack(), task.purpose())));
    }

    /** Truncates the name to fit, and appends the checksum of the key and the text. */
    private static String name(String name, int most, String key, String text) {
        String checksum = new ConfigData(name, Collections.singletonMap(key, text)).checksum();
        return name.substring(0, Math.min(name.length(), most - Task.CHECKSUM)) + "-"
                + checksum.substring(0, Task.CHECKSUM - 1);
    }
}
