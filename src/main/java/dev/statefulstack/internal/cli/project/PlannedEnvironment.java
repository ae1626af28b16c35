package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.generate.DeclaredEnvironment;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.StackGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** The stacks of one environment, before their manifests are built. */
final class PlannedEnvironment {
    private final List<Planned> stacks = new ArrayList<>();
    private final List<Finding> errors = new ArrayList<>();

    private final List<DeclaredEnvironment> declarations = new ArrayList<>();

    /** The first script that emits each named environment. */
    private final Map<String, String> scriptsByName = new LinkedHashMap<>();

    void add(Planned stack) {
        stacks.add(stack);
    }

    void addDeclaration(DeclaredEnvironment declared) {
        declarations.add(declared);
    }

    /** Returns its stacks before any settings are applied. */
    DeclaredEnvironment declared(String name) {
        return DeclaredEnvironment.sideBySide(name, declarations);
    }

    /** Adds the stacks that a script emitted, which are already checked. */
    void addAll(StackGroup emitted, String source) {
        for (StackGroup.Member member : emitted.members()) {
            stacks.add(Planned.of(member, source));
        }
        errors.addAll(emitted.ownErrors());
    }

    /** Notes the name that a script gave its environment, before its directory's name replaced it. */
    void addName(String name, String script) {
        if (!name.isEmpty()) {
            scriptsByName.putIfAbsent(name, script);
        }
    }

    List<Planned> stacks() {
        return stacks;
    }

    /**
     * Returns the kubectl context that it names. Every command that writes its directory, or reads its cluster, asks for this.
     *
     * @throws UserError if its providers or scripts name different contexts or environments
     */
    NamedContext context() throws UserError {
        if (scriptsByName.size() > 1) {
            throw UserError.wrong("several environments would share one directory: " + list(scriptsByName)
                    + "\n  why: the scripts of one directory are applied together, to one cluster"
                    + "\n  fix: emit each environment from a script in its own subdirectory, such as production/shop.jsh,"
                    + " and pass --scripts DIRECTORY");
        }
        Map<String, String> sources = new LinkedHashMap<>();
        stacks.forEach(stack -> sources.putIfAbsent(Environments.context(stack.stack()), stack.source()));
        sources.remove("");
        if (sources.size() > 1) {
            throw UserError.wrong("one environment names several kubectl contexts: " + list(sources)
                    + "\n  why: an environment is applied to one cluster"
                    + "\n  fix: use one context, or put the stacks in separate environments. A script is one"
                    + " environment: pass --scripts DIRECTORY, with a subdirectory for each");
        }
        return sources.isEmpty()
                ? NamedContext.NONE
                : new NamedContext(
                        sources.keySet().iterator().next(),
                        Environments.withoutContext(
                                stacks.stream().map(Planned::stack).toList()));
    }

    private static String list(Map<String, String> sources) {
        StringJoiner all = new StringJoiner(", ");
        sources.forEach((name, source) -> all.add("'" + name + "' in " + source));
        return all.toString();
    }

    /** The classes and scripts that define the stacks. */
    Set<String> sources() {
        Set<String> sources = new LinkedHashSet<>();
        for (Planned stack : stacks) {
            sources.add(stack.source());
        }
        return sources;
    }

    /** The errors of the stacks that are already checked. */
    List<Finding> errors() {
        return errors;
    }

    /** Returns the stacks of each namespace together, in order of first use. Kustomizations list their files so. */
    List<Planned> byNamespace() {
        Map<String, List<Planned>> parts = new LinkedHashMap<>();
        for (Planned stack : stacks) {
            parts.computeIfAbsent(stack.stack().namespace(), namespace -> new ArrayList<>())
                    .add(stack);
        }
        return parts.values().stream().flatMap(List::stream).toList();
    }
}
