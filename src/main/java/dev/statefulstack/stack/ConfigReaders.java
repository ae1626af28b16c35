package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds other stacks and custom objects that reference a stack's ConfigMap by its base name. The stack writes a copy under that name, so
 * that their references stay valid.
 */
final class ConfigReaders {
    private static final Rule RENAMED = Rule.warning(
            "config-map-named-by-content",
            "no manifest defines a ConfigMap with this name, so the pods fail to start, or read an outdated one",
            "statefulstack");

    /** The referenced ConfigMaps, by the namespace and name of the stack that would own them. */
    private final Map<String, Set<String>> read = new HashMap<>();

    private ConfigReaders() {}

    /** The same stacks, with a copy of each ConfigMap that another of them reads with {@code envFromConfigMap}. */
    static List<AnyStack> withCopies(Collection<? extends AnyStack> stacks, List<CustomObject> objects) {
        ConfigReaders readers = new ConfigReaders();
        for (AnyStack stack : stacks) {
            if (stack instanceof StackBase<?> ours) {
                for (Env env : ours.options().values(CommonOptions.ENV)) {
                    if (env.source() instanceof Env.ConfigKey key
                            && !owner(key.configMap()).equals(stack.name())) {
                        readers.add(stack.namespace(), key.configMap());
                    }
                }
            }
        }
        for (CustomObject object : objects) {
            if (object.root() != null) {
                readers.add(object.root());
            }
        }
        List<AnyStack> all = new ArrayList<>(stacks.size());
        for (AnyStack stack : stacks) {
            all.add(stack instanceof StackBase<?> ours && !readers.read.isEmpty() ? readers.withCopies(ours) : stack);
        }
        return all;
    }

    /** Generated ConfigMaps are named {@code <stack>-<purpose>}. */
    private static String owner(String configMap) {
        return configMap.substring(0, Math.max(0, configMap.lastIndexOf('-')));
    }

    private void add(String namespace, String configMap) {
        read.computeIfAbsent(namespace + "/" + owner(configMap), key -> new TreeSet<>())
                .add(configMap);
    }

    /** An object without a namespace gets that of the stacks. */
    private void add(MapNode object) {
        add(Nodes.text(object, "metadata", "namespace"), "", object);
    }

    /** Roles and custom resources reference ConfigMaps in arbitrary fields, so any field named after ConfigMaps counts. */
    private void add(String namespace, String field, Node node) {
        if (node instanceof MapNode map) {
            boolean isReference =
                    isAboutConfigMap(field) || Nodes.text(map, "kind").equals("ConfigMap");
            for (MapNode.Entry entry : map.entries()) {
                String key = entry.key().text();
                add(namespace, isReference && key.equals("name") ? "configMap" : key, entry.value());
            }
        } else if (node instanceof ListNode list) {
            for (Node item : list.items()) {
                add(namespace, field, item);
            }
        } else if (node instanceof ScalarNode scalar && (isAboutConfigMap(field) || field.equals("resourceNames"))) {
            add(namespace, scalar.text());
        }
    }

    private static boolean isAboutConfigMap(String field) {
        return field.toLowerCase(Locale.ROOT).contains("configmap");
    }

    private AnyStack withCopies(StackBase<?> stack) {
        Options shared = Options.shared();
        for (String namespace : List.of(stack.namespace(), "")) {
            for (String name : read.getOrDefault(namespace + "/" + stack.name(), Collections.emptySet())) {
                shared = shared.add(CommonOptions.READ_BY_OTHERS, name, shared.creationSite(), name);
            }
        }
        return shared.isEmpty() ? stack : stack.within(shared);
    }

    /** Reports references that were not visible at generation time: those from edits, and from stacks that were emitted separately. */
    static List<Finding> check(Collection<List<Links>> environments) {
        List<Finding> findings = new ArrayList<>();
        for (List<Links> stacks : environments) {
            Map<String, Links> owners = new HashMap<>();
            for (Links stack : stacks) {
                for (String name : stack.renamedConfigMaps()) {
                    owners.put(stack.stack().namespace() + "/" + name, stack);
                }
            }
            for (Links stack : stacks) {
                for (String name : stack.foreignConfigMaps()) {
                    Links owner = owners.get(stack.stack().namespace() + "/" + name);
                    if (owner != null && !stack.allows(RENAMED)) {
                        findings.add(stack.finding(
                                RENAMED,
                                "its pods read the ConfigMap " + name
                                        + ", whose name now ends in a hash of its content",
                                "call .keepConfigMap(\"" + name + "\") on "
                                        + owner.stack().name()));
                    }
                }
            }
        }
        return findings;
    }
}
