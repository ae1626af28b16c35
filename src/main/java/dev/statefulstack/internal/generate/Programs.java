package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.resources.ConfigReferences;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the library's programs out of a ConfigMap with the user's data, so that a reviewer can skip them. A projected volume joins both
 * again. It runs after the edits, which find all files in one ConfigMap. A program that an edit has changed stays with the user's data.
 */
public final class Programs {
    private final ConfigData generated;
    private final ConfigMap edited;
    private final Map<String, String> files = new TreeMap<>();

    public Programs(ConfigData generated, ConfigMap edited) {
        this.generated = generated;
        this.edited = edited;
        generated.data().forEach((key, text) -> {
            if (ConfigNames.isProgram(key)
                    && edited.getData() != null
                    && text.equals(edited.getData().get(key))) {
                files.put(key, text);
            }
        });
    }

    /** Returns whether the generator has put programs beside other files. */
    public boolean areMixed() {
        return !files.isEmpty() && !generated.data().keySet().stream().allMatch(ConfigNames::isProgram);
    }

    /** Returns the texts of the files that stay. */
    public Stream<String> otherFiles() {
        return copy(edited.getData()).entrySet().stream()
                .filter(file -> !files.containsKey(String.valueOf(file.getKey())))
                .map(file -> String.valueOf(file.getValue()));
    }

    /** Labels a ConfigMap that has nothing but programs. */
    public void labelIfAlone() {
        if (!files.isEmpty()
                && files.equals(edited.getData())
                && copy(edited.getBinaryData()).isEmpty()) {
            edited.getMetadata().setLabels(labels());
        }
    }

    /** Adds the programs' ConfigMap to the resources and their volumes, and returns it. */
    public ConfigMap moveOut(List<HasMetadata> resources) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setName(generated.name() + "-" + Labels.PROGRAMS);
        metadata.setNamespace(edited.getMetadata().getNamespace());
        metadata.setLabels(labels());
        metadata.setAnnotations(copy(edited.getMetadata().getAnnotations()));
        ConfigMap programs = new ConfigMap();
        programs.setMetadata(metadata);
        programs.setData(copy(files));
        // First, so that an old program never gets new declarations.
        resources.add(resources.indexOf(edited), programs);
        removeFrom(edited);
        ConfigReferences.project(
                resources,
                name -> ConfigNames.withoutHash(name).equals(generated.name()),
                metadata.getName(),
                files.keySet());
        return programs;
    }

    public void removeFrom(ConfigMap map) {
        Map<String, String> data = copy(map.getData());
        data.keySet().removeAll(files.keySet());
        map.setData(data);
    }

    /** Returns the checksum of those parts of the programs whose change restarts pods. */
    public String checksum() {
        Map<String, String> rolling = new TreeMap<>(generated.rolling());
        rolling.keySet().retainAll(files.keySet());
        return new ConfigData("", rolling).checksum();
    }

    private Map<String, String> labels() {
        Map<String, String> labels = copy(edited.getMetadata().getLabels());
        labels.put(Labels.CONTENT, Labels.PROGRAMS);
        return labels;
    }

    /** An edit may have left a null, or an immutable map. */
    private static Map<String, String> copy(@Nullable Map<String, String> map) {
        return map == null ? new LinkedHashMap<>() : new LinkedHashMap<>(map);
    }
}
