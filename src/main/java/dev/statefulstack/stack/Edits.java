package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.resources.Images;
import dev.statefulstack.internal.model.resources.ModelWalker;
import dev.statefulstack.internal.model.resources.ResourceFactory;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the user's changes to generated objects. */
final class Edits {
    private static final Rule MATCHES_NOTHING =
            Rule.fatal("edit-matches-nothing", "the edit has no effect", "statefulstack");
    private static final Rule FAILED =
            Rule.fatal("edit-failed", "the object may be only partly changed", "statefulstack");
    static final Rule CHANGES_NOTHING = Rule.warning(
            "edit-changes-nothing",
            "an edit must modify the object that it receives; a new object from a builder is ignored",
            "statefulstack");
    private static final Rule CHANGES_NAMES = Rule.warning(
            "edit-changes-names",
            "names, peer lists, dns() and clientView() are computed from the options, and do not reflect edits",
            "statefulstack");
    private static final Rule UNWRITABLE =
            Rule.fatal("object-not-writable", "the value's type cannot be serialized correctly", "statefulstack");

    static final String USE_POD_SETTERS = "use setters, such as pod.getSpec().setRuntimeClassName(\"gvisor\")";

    /** The fields that determine the names and addresses of an object and its pods. */
    private static final String[][] IDENTITY = {
        {"metadata", "name"},
        {"metadata", "namespace"},
        {"spec", "replicas"},
        {"spec", "ordinals"},
        {"spec", "serviceName"},
        {"spec", "ports"}
    };

    private final Settings settings;
    private final Report report;
    private final IdentityHashMap<HasMetadata, CallSite> lines = new IdentityHashMap<>();

    Edits(Settings settings, Report report) {
        this.settings = settings;
        this.report = report;
    }

    void apply(List<HasMetadata> resources) {
        for (Setting<Consumer<? super PodTemplateSpec>> setting :
                settings.options().given(CommonOptions.EDIT_PODS)) {
            // An environment's edit may be meant for the pods of other stacks, so UnusedEdits judges it.
            if (!editPods(setting, resources) && !setting.isShared() && !changesPodsAtFullSize(settings, setting)) {
                report.add(settings.finding(
                        CHANGES_NOTHING, setting, "the edit did not change any pod template", USE_POD_SETTERS));
            }
        }
        for (Setting<CommonOptions.Edit<?>> setting : settings.options().given(CommonOptions.EDIT)) {
            CommonOptions.Edit<?> edit = setting.get();
            if (!apply(edit, setting, resources) && !isRemovedForDevelopment(edit)) {
                report.add(settings.finding(
                        MATCHES_NOTHING,
                        setting,
                        "there is no " + edit.type().getSimpleName() + " '" + edit.name() + "'; the stack has "
                                + list(resources),
                        "edit one of these objects"));
            }
        }
    }

    /** Returns whether one of the stack's {@code editPods} calls changes a pod. It generates the stack again. */
    static boolean changesPods(StackBase<?> stack, Setting<?> call) {
        Settings settings = new Settings(stack.options());
        return changesAny(unedited(stack), settings, call) || changesPodsAtFullSize(settings, call);
    }

    /** Returns whether the call changes a pod that the stack had before its development environment shrank it. */
    private static boolean changesPodsAtFullSize(Settings settings, Setting<?> call) {
        return changesAny(unedited(settings.options().find(CommonOptions.FULL_SIZE)), settings, call);
    }

    /** Runs the pod edits up to this call, which may depend on the earlier ones, and returns whether it changed a pod. */
    private static boolean changesAny(List<HasMetadata> resources, Settings settings, Setting<?> call) {
        Edits silent = new Edits(settings, new Report());
        for (Setting<Consumer<? super PodTemplateSpec>> setting :
                settings.options().given(CommonOptions.EDIT_PODS)) {
            boolean hasEffect = silent.editPods(setting, resources);
            if (setting.equals(call)) {
                return hasEffect;
            }
        }
        return false;
    }

    /** Returns a stack's objects before all edits; none if there is no stack, or it cannot be generated. */
    private static List<HasMetadata> unedited(@Nullable StackBase<?> stack) {
        StackModel model = stack == null
                ? null
                : Pipeline.untilModel(stack.unset(CommonOptions.EDIT).unset(CommonOptions.EDIT_PODS))
                        .computedModel();
        return model == null ? List.of() : ResourceFactory.build(model);
    }

    /** Edits every pod template, and returns false if all are as before. An edit that fails counts as a change. */
    private boolean editPods(Setting<Consumer<? super PodTemplateSpec>> setting, List<HasMetadata> resources) {
        boolean hasEffect = false;
        for (HasMetadata resource : resources) {
            PodTemplateSpec template = Images.template(resource);
            if (template == null) {
                continue;
            }
            MapNode before = walk(resource);
            Map<String, String> computed = computedAnnotations(template);
            if (!run(template, setting.get(), setting)) {
                return true;
            }
            keep(computed, template.getMetadata());
            MapNode after = walk(resource);
            if (after == null) {
                hasEffect = true;
            } else if (!after.equals(before)) {
                hasEffect = true;
                lines.put(resource, setting.origin());
                checkWritable(resource, after);
            }
        }
        return hasEffect;
    }

    private static Map<String, String> computedAnnotations(PodTemplateSpec template) {
        Map<String, String> computed = annotationsOf(template.getMetadata());
        computed.keySet().removeIf(key -> key == null || !key.startsWith(Labels.PREFIX));
        return computed;
    }

    /** Puts annotations back that {@code setAnnotations} has dropped. Without its checksum, a changed file might restart no pod. */
    private static void keep(Map<String, String> computed, @Nullable ObjectMeta metadata) {
        if (metadata != null) {
            Map<String, String> all = annotationsOf(metadata);
            if (!all.keySet().containsAll(computed.keySet())) {
                computed.forEach(all::putIfAbsent);
                metadata.setAnnotations(all);
            }
        }
    }

    private static Map<String, String> annotationsOf(@Nullable ObjectMeta metadata) {
        return metadata == null || metadata.getAnnotations() == null
                ? new HashMap<>()
                : new HashMap<>(metadata.getAnnotations());
    }

    /** Applies the edits to a second instance of an object, without reporting their findings again. */
    <T extends HasMetadata> T replay(T resource) {
        Edits silent = new Edits(settings, new Report());
        for (Setting<CommonOptions.Edit<?>> setting : settings.options().given(CommonOptions.EDIT)) {
            silent.apply(setting.get(), setting, List.of(resource));
        }
        return resource;
    }

    /** Returns the source location for findings in an object: its last edit, or else the creation of the stack. */
    CallSite lineOf(HasMetadata resource) {
        CallSite line = lines.get(resource);
        return line == null ? settings.options().creationSite() : line;
    }

    /** Returns the object as a tree, or null if it cannot be serialized. */
    @Nullable
    MapNode walk(HasMetadata resource) {
        try {
            return ModelWalker.walk(resource);
        } catch (IllegalArgumentException e) {
            unwritable(resource, e);
            return null;
        }
    }

    private void unwritable(HasMetadata resource, IllegalArgumentException e) {
        report.add(settings.finding(
                        UNWRITABLE, null, String.valueOf(e.getMessage()), "use a fabric8 model type for the field")
                .at(lineOf(resource).toString()));
    }

    /** Returns whether the edit matched an object. */
    private <T extends HasMetadata> boolean apply(
            CommonOptions.Edit<T> edit, Setting<CommonOptions.Edit<?>> setting, List<HasMetadata> resources) {
        boolean found = false;
        for (HasMetadata resource : resources) {
            if (edit.type().isInstance(resource) && isCalled(resource, edit.name())) {
                found = true;
                change(resource, edit.type().cast(resource), edit.change(), setting);
            }
        }
        return found;
    }

    /** Returns whether the stack had the edit's object before its development environment shrank it. */
    private boolean isRemovedForDevelopment(CommonOptions.Edit<?> edit) {
        return unedited(settings.options().find(CommonOptions.FULL_SIZE)).stream()
                .anyMatch(resource -> edit.type().isInstance(resource) && isCalled(resource, edit.name()));
    }

    /** A ConfigMap also matches its hashed name, which a program may have read from {@code resources()}. */
    private static boolean isCalled(HasMetadata resource, String name) {
        return name.equals(nameOf(resource))
                || (resource instanceof ConfigMap
                        && ConfigNames.withoutHash(name).equals(nameOf(resource)));
    }

    private <T> void change(
            HasMetadata resource, T typed, Consumer<? super T> change, Setting<CommonOptions.Edit<?>> setting) {
        MapNode before = walk(resource);
        if (!run(typed, change, setting)) {
            return;
        }
        lines.put(resource, setting.origin());
        MapNode after = walk(resource);
        if (nameOf(resource).isEmpty()) {
            report.add(settings.finding(FAILED, setting, "the edit removed the object's name", "keep metadata.name"));
        } else if (before != null && after != null) {
            compare(resource, before, after, setting);
        }
    }

    /** Runs the user's code, and returns whether it succeeded. */
    private <T> boolean run(T target, Consumer<? super T> change, Setting<?> setting) {
        try {
            change.accept(target);
            return true;
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            report.add(settings.finding(
                    FAILED,
                    setting,
                    "the edit threw " + e,
                    "fix the lambda at that line; fields that the stack does not use are null or empty"));
            return false;
        }
    }

    private void checkWritable(HasMetadata resource, MapNode tree) {
        try {
            YamlWriter.write(List.of(tree));
        } catch (IllegalArgumentException e) {
            unwritable(resource, e);
        }
    }

    /** Whether the field is a size that {@code replicas} cannot set: that of a pooler, proxy or exporter, or none for an autoscaler. */
    private boolean isSizeWithoutOption(HasMetadata resource, MapNode edited, String[] path) {
        return resource instanceof Deployment
                && (!nameOf(resource).equals(settings.name()) || Nodes.find(edited, path) == null)
                && path[1].equals("replicas");
    }

    private void compare(HasMetadata resource, MapNode before, MapNode after, Setting<CommonOptions.Edit<?>> setting) {
        checkWritable(resource, after);
        for (String[] path : IDENTITY) {
            if (!Objects.equals(Nodes.find(before, path), Nodes.find(after, path))
                    && !isSizeWithoutOption(resource, after, path)) {
                report.add(settings.finding(
                        CHANGES_NAMES,
                        setting,
                        String.join(".", path) + " of " + resource.getKind() + " '" + setting.argument(1)
                                + "' differs from the computed value",
                        "change it with the stack's options: its name, .namespace(name), .replicas(n),"
                                + " .firstOrdinal(n) or ports"));
            }
        }
        if (before.equals(after)) {
            report.add(settings.finding(
                    CHANGES_NOTHING,
                    setting,
                    "the edit did not change the object",
                    "use setters, such as set.getSpec().setMinReadySeconds(60)"));
        }
    }

    private static String list(List<HasMetadata> resources) {
        StringJoiner list = new StringJoiner(", ");
        for (HasMetadata resource : resources) {
            list.add(resource.getKind() + " '" + nameOf(resource) + "'");
        }
        return list.toString();
    }

    /** Returns an empty string if an edit removed the name. */
    private static String nameOf(HasMetadata resource) {
        ObjectMeta metadata = resource.getMetadata();
        return metadata == null || metadata.getName() == null ? "" : metadata.getName();
    }
}
