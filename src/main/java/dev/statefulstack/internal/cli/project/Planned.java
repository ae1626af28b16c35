package dev.statefulstack.internal.cli.project;

import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.stack.StackGroup;
import org.jspecify.annotations.Nullable;

/**
 * A stack of a project.
 *
 * <p>A script's manifests are built at the time of {@code emit}, because its variables can change afterwards.
 *
 * @param line where it was emitted or provided
 * @param source the class or script that defines it, with the same name on every machine
 * @param builtManifests its manifests, if they are already built
 */
record Planned(
        AnyStack stack,
        String line,
        String source,
        @Nullable Manifests builtManifests) {
    static Planned of(StackGroup.Member member, String source) {
        return new Planned(member.stack(), member.line(), source, member.manifests());
    }

    /** Adds it to stacks that are checked together. */
    void addTo(StackGroup group) {
        if (builtManifests == null) {
            group.add(stack, line);
        } else {
            group.add(new StackGroup.Member(stack, builtManifests, line));
        }
    }
}
