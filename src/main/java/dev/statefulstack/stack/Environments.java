package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.generate.DeclaredEnvironment;
import dev.statefulstack.internal.generate.RemoteServer;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs the checks that need all stacks of an environment, or all environments of a project. */
@Internal
public final class Environments {
    private Environments() {}

    /** Returns the stacks of one environment with what each needs from the others: copies of ConfigMaps, logins and connections. */
    public static List<AnyStack> resolve(Collection<? extends AnyStack> stacks) {
        return Wiring.resolve(ConfigReaders.withCopies(stacks, List.of()));
    }

    /** Returns the options that an environment of this name starts with. */
    static Options named(String name) {
        Options none = Options.shared();
        return name.isEmpty() ? none : none.set(CommonOptions.ENVIRONMENT, name, none.creationSite(), name);
    }

    /** Returns the stack as part of the environment of this name, whichever it was in; unchanged for an empty name. */
    public static AnyStack in(String name, AnyStack stack) {
        return !name.isEmpty() && stack instanceof StackBase<?> ours ? ours.inEnvironment(name) : stack;
    }

    /** Returns what the environment declares. */
    public static DeclaredEnvironment declared(Environment environment) {
        return environment.declared();
    }

    /** Returns the environment that declares this. */
    public static Environment of(DeclaredEnvironment declared) {
        return Environment.from(declared);
    }

    /** Returns the stack with an environment's options. */
    public static AnyStack within(AnyStack stack, Options shared) {
        return stack instanceof StackBase<?> ours ? ours.within(shared) : stack;
    }

    /** Returns the objects of an environment whose stacks are wired, with those of {@link Environment#externalSecrets()}. */
    public static List<CustomObject> withGeneratedSecrets(DeclaredEnvironment wired) {
        return of(wired).withGeneratedSecrets(wired.stacks());
    }

    /** Gives the stacks' namespace, if they share one, to the objects that lack one. */
    public static List<CustomObject> inDefaultNamespace(List<CustomObject> objects, List<AnyStack> stacks) {
        Set<String> namespaces = stacks.stream().map(AnyStack::namespace).collect(Collectors.toSet());
        List<CustomObject> placed = new ArrayList<>();
        for (CustomObject object : objects) {
            MapNode root = object.root();
            placed.add(
                    root == null
                            ? object
                            : new CustomObject(
                                    CustomObjects.withDefaultNamespace(root, namespaces),
                                    object.findings(),
                                    object.line()));
        }
        return placed;
    }

    /** Returns the name of the stack's environment; empty for none. */
    public static String nameOf(AnyStack stack) {
        return stack instanceof StackBase<?> ours
                ? Objects.requireNonNullElse(ours.options().find(CommonOptions.ENVIRONMENT), "")
                : "";
    }

    /** Returns the kubectl context that the stack's environment names; empty for none. */
    public static String context(AnyStack stack) {
        if (stack instanceof StackBase<?> ours) {
            return Objects.requireNonNullElse(ours.options().find(CommonOptions.CONTEXT), "");
        }
        return stack instanceof CustomObjects objects ? objects.context() : "";
    }

    /** Returns the names of these stacks' environments in which no stack has a kubectl context. */
    public static Set<String> withoutContext(List<AnyStack> stacks) {
        Map<String, Boolean> hasContext = new HashMap<>();
        for (AnyStack stack : stacks) {
            if (stack instanceof StackBase<?>) {
                hasContext.merge(nameOf(stack), !context(stack).isEmpty(), Boolean::logicalOr);
            }
        }
        if (hasContext.size() == 1) {
            return Collections.emptySet();
        }
        hasContext.values().removeIf(has -> has);
        return hasContext.keySet();
    }

    /** Returns the findings of one environment. A stack with errors has no manifests, so it takes no part in the checks between stacks. */
    static List<Finding> findings(List<AnyStack> stacks) {
        Set<Finding> all = new LinkedHashSet<>();
        StackGroup group = new StackGroup();
        for (AnyStack stack : resolve(stacks)) {
            all.addAll(stack.findings());
            group.add(stack, "");
        }
        try {
            all.addAll(group.manifests().findings());
        } catch (InvalidStackException e) {
            all.addAll(e.findings());
            all.addAll(group.references());
        }
        return List.copyOf(all);
    }

    /** Returns the display name of an environment. */
    public static String title(String name) {
        return name.isEmpty() ? "the unnamed environment" : name;
    }

    /**
     * Finds conflicts between stacks that are valid individually. These findings can
     * {@linkplain dev.statefulstack.internal.findings.Rule#replaced replace} less specific findings about the same mistake.
     *
     * @param stacks the stacks of each complete environment, by environment name (empty if unnamed)
     * @param areAll whether these are all environments of the project; otherwise a reference may point to a Service in another one
     */
    public static List<Finding> check(Map<String, List<Links>> stacks, boolean areAll) {
        List<EnvironmentServices> environments = new ArrayList<>(stacks.size());
        for (Map.Entry<String, List<Links>> environment : stacks.entrySet()) {
            environments.add(new EnvironmentServices(environment.getKey(), environment.getValue(), stacks.size() == 1));
        }
        List<Finding> found = new ArrayList<>(References.check(environments, areAll));
        found.addAll(SharedObjects.check(environments));
        found.addAll(SecretCollisions.check(environments));
        found.addAll(MissingNamespaces.check(environments));
        found.addAll(BackupCoverage.check(stacks));
        found.addAll(ConfigReaders.check(stacks.values()));
        Map<String, List<AnyStack>> project = new LinkedHashMap<>();
        stacks.forEach((name, links) ->
                project.put(name, links.stream().map(Links::stack).toList()));
        found.addAll(RemoteServer.check(project));
        if (areAll) {
            List<UnmatchedNames.Subject> all = new ArrayList<>();
            stacks.values().forEach(environment -> environment.forEach(links -> all.add(links.subject())));
            found.addAll(UnmatchedNames.check(all));
        }
        return found;
    }
}
