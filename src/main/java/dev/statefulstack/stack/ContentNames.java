package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Programs;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Pruning;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.resources.ConfigReferences;
import dev.statefulstack.internal.model.resources.ResourceFactory;
import dev.statefulstack.internal.text.tree.MapNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Names ConfigMaps by their content, after edits. Each revision of a pod template then has its own files: when an update is
 * stuck, an old pod that restarts does not read the new ones. Old pods still need the previous ConfigMap, so all are exempt
 * from pruning.
 */
final class ContentNames {
    private static final Rule UNKNOWN =
            Rule.warning("keep-config-map-matches-nothing", "the call has no effect", "statefulstack");

    /** By base name. */
    private final Map<String, String> names = new TreeMap<>();

    private final StackModel model;
    private final Edits edits;

    /**
     * Renames the ConfigMaps among the edited resources, adds the copies that others read, and separates the {@link Programs}.
     *
     * @param hasPrograms false where all files are the user's
     */
    ContentNames(
            Settings settings,
            StackModel model,
            List<HasMetadata> resources,
            Edits edits,
            FluxSubstitution flux,
            boolean hasPrograms,
            Report report) {
        this.model = model;
        this.edits = edits;
        for (ConfigData config : model.parts().configMaps()) {
            // Skip a ConfigMap that an edit renamed: the user controls its name.
            int index = indexOf(config.name(), resources);
            if (index < 0) {
                continue;
            }
            ConfigMap map = (ConfigMap) resources.get(index);
            if ((!config.changesInPlace() || isOfBackups(config)) && isKept(config.name(), settings.options())) {
                resources.add(index, edits.replay(ResourceFactory.configMap(model, config)));
            }
            Programs programs = new Programs(config, map);
            if (hasPrograms && programs.areMixed()) {
                if (programs.otherFiles().anyMatch(text -> text.contains("${") || text.contains("$$"))) {
                    // Such data has always been protected, together with the programs beside it.
                    flux.protect(map);
                }
                rename(config, map, programs, programs.moveOut(resources));
                continue;
            }
            if (hasPrograms) {
                programs.labelIfAlone();
            }
            if (!config.changesInPlace()) {
                rename(map, checksum(rollingPart(config, map)));
            }
        }
        for (Setting<String> kept : settings.options().given(CommonOptions.KEEP_CONFIG_MAP)) {
            if (!names.containsKey(kept.get())) {
                report.add(settings.finding(
                        UNKNOWN,
                        kept,
                        "this stack has no ConfigMap '" + kept.get() + "' with a content hash in its name",
                        names.isEmpty() ? "remove the call" : "use one of " + String.join(", ", names.keySet())));
            }
        }
    }

    private void rename(ConfigData config, ConfigMap data, Programs programs, ConfigMap moved) {
        if (!config.changesInPlace()) {
            ConfigMap rolling = rollingPart(config, data);
            programs.removeFrom(rolling);
            rename(data, checksum(rolling));
            rename(moved, programs.checksum());
        } else if (isOfBackups(config)) {
            // It changes in place, so its hash is constant. Running pods mount it by this name.
            rename(data, checksum(new ConfigMap()));
        }
    }

    private static boolean isOfBackups(ConfigData config) {
        return config.data().containsKey(BackupPaths.SETTINGS);
    }

    /** Returns the edited ConfigMap without the content that changes in place. */
    private ConfigMap rollingPart(ConfigData config, ConfigMap edited) {
        return config.rolling().equals(config.data())
                ? edited
                : edits.replay(ResourceFactory.configMap(
                        model, new ConfigData(config.name(), config.rolling(), config.labels())));
    }

    private static int indexOf(String name, List<HasMetadata> resources) {
        for (int i = 0; i < resources.size(); i++) {
            if (resources.get(i) instanceof ConfigMap map
                    && map.getMetadata() != null
                    && name.equals(map.getMetadata().getName())) {
                return i;
            }
        }
        return -1;
    }

    private static boolean isKept(String name, Options options) {
        return options.values(CommonOptions.KEEP_CONFIG_MAP).contains(name)
                || options.values(CommonOptions.READ_BY_OTHERS).contains(name);
    }

    private static String checksum(ConfigMap map) {
        Map<String, String> content = new TreeMap<>();
        add("", map.getData(), content);
        // No key of a ConfigMap has a slash.
        add("binaryData/", map.getBinaryData(), content);
        if (Boolean.TRUE.equals(map.getImmutable())) {
            content.put("/immutable", "");
        }
        return new ConfigData("", content).checksum();
    }

    private static void add(String prefix, @Nullable Map<String, String> data, Map<String, String> content) {
        if (data != null) {
            for (Map.Entry<String, String> entry : data.entrySet()) {
                content.put(prefix + entry.getKey(), String.valueOf(entry.getValue()));
            }
        }
    }

    private void rename(ConfigMap map, String checksum) {
        ObjectMeta metadata = map.getMetadata();
        String baseName = metadata.getName();
        Map<String, String> annotations = new LinkedHashMap<>();
        if (metadata.getAnnotations() != null) {
            annotations.putAll(metadata.getAnnotations());
        }
        annotations.putAll(Pruning.exemption(annotations));
        annotations.put(Labels.BASE_NAME, baseName);
        metadata.setAnnotations(annotations);
        metadata.setName(ConfigNames.withHash(baseName, checksum));
        names.put(baseName, metadata.getName());
    }

    /** The tree with the final names in its references. The model is not changed: edits may share its parts between stacks. */
    MapNode follow(MapNode root) {
        return names.isEmpty() || Workload.templateOf(root) == null ? root : (MapNode) ConfigNames.renamed(root, names);
    }

    /** Renames the references in the model objects, for {@code resources()}. */
    void follow(List<HasMetadata> resources) {
        ConfigReferences.rename(resources, name -> names.getOrDefault(ConfigNames.withoutHash(name), name));
    }
}
