package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.stack.Links;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.stack.StackGroup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Builds each stack of an environment once, in parallel, and checks the stacks together. Several threads can use one builder.
 *
 * <p>Thousands of manifests fit in memory, because each keeps only what differs from a similar stack.
 */
final class EnvironmentBuilder {
    /**
     * The result for one environment.
     *
     * @param group its members are in the order of the stacks; one with errors is missing
     * @param errors of the single stacks, and between them
     * @param links of the members, for the checks that need all environments
     */
    record Built(StackGroup group, List<Finding> errors, List<Links> links) {}

    private final Progress progress;
    private final Map<List<Object>, Manifests> firstOfName = new ConcurrentHashMap<>();
    private final Map<Class<?>, Manifests> firstOfClass = new ConcurrentHashMap<>();

    EnvironmentBuilder(Progress progress) {
        this.progress = progress;
    }

    Built build(List<Planned> stacks) {
        StackGroup group = new StackGroup();
        stacks.parallelStream().map(this::build).toList().forEach(group::addAll);
        List<Links> links =
                group.members().parallelStream().map(StackGroup.Member::links).toList();
        return new Built(group, group.errors(), links);
    }

    private StackGroup build(Planned stack) {
        StackGroup alone = new StackGroup();
        stack.addTo(alone);
        progress.add(1);
        if (alone.members().isEmpty()) {
            return alone;
        }
        StackGroup.Member member = alone.members().getFirst();
        StackGroup shared = new StackGroup();
        shared.add(new StackGroup.Member(member.stack(), shared(member), member.line()));
        return shared;
    }

    /** The most similar stack has the same name, in another environment or namespace. */
    private Manifests shared(StackGroup.Member member) {
        Class<?> type = member.stack().getClass();
        List<Object> name = List.of(type, member.stack().name());
        Manifests similar = firstOfName.get(name);
        if (similar == null) {
            similar = firstOfClass.putIfAbsent(type, member.manifests());
        }
        Manifests shared =
                similar == null ? member.manifests() : member.manifests().sharing(similar);
        firstOfName.putIfAbsent(name, shared);
        return shared;
    }
}
