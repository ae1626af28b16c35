package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.StackBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The content of an environment, before its settings are applied and its stacks are wired. */
public record DeclaredEnvironment(String name, List<AnyStack> stacks, Options shared, List<CustomObject> objects) {
    /** The only option of a part. */
    public static final Option<Boolean> PART = Option.of("partOf");

    /** Keeps the options of joined environments from being empty, so that each stack gets the shape that its own settings ask for. */
    private static final Option<Boolean> JOINED = Option.of("join");

    public boolean isPart() {
        return shared.setting(PART) != null;
    }

    /** Returns the call that made this part. */
    CallSite partLine() {
        return Objects.requireNonNull(shared.setting(PART)).origin();
    }

    /** Returns the objects in the namespace of these stacks, which other teams' namespaces would make ambiguous. */
    List<CustomObject> placedObjects() {
        return Environments.inDefaultNamespace(objects, stacks);
    }

    /** Returns this environment with the stacks and objects of its parts. */
    DeclaredEnvironment withParts(List<DeclaredEnvironment> parts) {
        if (parts.isEmpty()) {
            return this;
        }
        List<AnyStack> allStacks = new ArrayList<>(stacks);
        List<CustomObject> allObjects = new ArrayList<>(placedObjects());
        for (DeclaredEnvironment part : parts) {
            allStacks.addAll(part.stacks);
            allObjects.addAll(part.placedObjects());
        }
        return new DeclaredEnvironment(name, allStacks, shared, allObjects);
    }

    /** Returns the calls of {@code Environment.require}. */
    List<Setting<?>> rules() {
        return List.copyOf(shared.all(CommonOptions.REQUIRE));
    }

    DeclaredEnvironment withRules(List<Setting<?>> rules) {
        Options all = shared;
        for (Setting<?> rule : rules) {
            all = with(all, rule);
        }
        return new DeclaredEnvironment(name, stacks, all, objects);
    }

    private static <T> Options with(Options options, Setting<T> call) {
        return options.addAll(call.option(), List.of(call));
    }

    /** Returns the development environment that Compose runs. Of the custom objects, it keeps the ConfigMaps, which pods may read. */
    public DeclaredEnvironment local() {
        Options local = Options.shared()
                .set(CommonOptions.DEVELOPMENT, true, shared.creationSite())
                .orElse(CommonOptions.LOCAL, true);
        return new DeclaredEnvironment(
                name,
                stacks.stream().map(stack -> Environments.within(stack, shared)).toList(),
                local,
                placedObjects().stream()
                        .filter(object -> Nodes.text(object.root(), "kind").equals("ConfigMap"))
                        .toList());
    }

    /** Returns one environment in which the stacks of each of these keep their own settings. */
    public static DeclaredEnvironment sideBySide(String name, List<DeclaredEnvironment> environments) {
        if (environments.size() == 1) {
            return environments.getFirst();
        }
        List<AnyStack> stacks = new ArrayList<>();
        List<CustomObject> objects = new ArrayList<>();
        Options common = Options.shared().orElse(JOINED, true);
        Options secrets = Options.shared();
        for (DeclaredEnvironment each : environments) {
            each.stacks.forEach(stack -> stacks.add(Environments.within(stack, each.shared)));
            objects.addAll(each.placedObjects());
            common = withFirst(common, each.shared, CommonOptions.CONTEXT);
            secrets = withFirst(secrets, each.shared, CommonOptions.EXTERNAL_SECRETS);
        }
        DeclaredEnvironment joined = new DeclaredEnvironment(name, stacks, common, objects);
        if (secrets.isEmpty()) {
            return joined;
        }
        // The Secrets of a server depend on all its applications, so they follow from the wired stacks.
        List<AnyStack> wired = Environments.of(joined).stacks().stream()
                .filter(StackBase.class::isInstance)
                .toList();
        return new DeclaredEnvironment(
                name,
                stacks,
                common,
                Environments.withGeneratedSecrets(new DeclaredEnvironment(name, wired, secrets, objects)));
    }

    private static <T> Options withFirst(Options into, Options from, Option<T> option) {
        Setting<T> call = from.setting(option);
        return call == null || into.setting(option) != null ? into : with(into, call);
    }
}
