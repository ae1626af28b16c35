package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.lint.checks.DuplicateObjects;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ExternalPods;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects stacks with their source locations, and validates them together. */
@Internal
public final class StackGroup {
    /**
     * A stack without errors.
     *
     * @param line the source location that added the stack, for findings that have no location
     */
    public record Member(AnyStack stack, Manifests manifests, String line) {
        Finding locate(Finding finding) {
            return StackGroup.locate(finding, line);
        }

        /** Returns the stack's warnings and infos, each with a source location. */
        public List<Finding> remarks() {
            return manifests.findings().stream().map(this::locate).toList();
        }

        /** Returns the ConfigMap of an external application; empty for any other stack. */
        public Optional<Document> externalSettings() {
            return manifests.documents().stream().filter(ExternalPods::areIn).findFirst();
        }

        /** Returns the stack's references to other stacks. */
        public Links links() {
            return new Links(stack, manifests.documents(), line);
        }

        /** Returns the source location that created or added the stack. It is an object, because a {@link Document} formats it lazily. */
        public Object origin() {
            return stack instanceof StackBase<?> ours
                            && ours.options().creationSite().isInJavaFile()
                    ? ours.options().creationSite()
                    : line;
        }

        /** {@code KafkaStack (PlatformStacks.java:42)}. */
        @Override
        public String toString() {
            String origin = origin().toString();
            return stack.getClass().getSimpleName() + (origin.isEmpty() ? "" : " (" + origin + ")");
        }
    }

    private final List<Member> members = new ArrayList<>();
    private final List<Finding> errors = new ArrayList<>();

    /** The manifests of the first {@link #joinedCount} members, which have no conflicts. */
    private @Nullable Manifests joined;

    private int joinedCount;

    /** Validates a stack individually, and adds it or its errors. */
    public synchronized void add(AnyStack stack, String line) {
        try {
            members.add(new Member(stack, stack.manifests(), line));
        } catch (InvalidStackException e) {
            for (Finding error : e.findings()) {
                Finding located = locate(error, line);
                if (!errors.contains(located)) {
                    errors.add(located);
                }
            }
        }
    }

    /** Adds a stack that is already validated. */
    public synchronized void add(Member member) {
        members.add(member);
    }

    /** Adds the stacks and errors of another group. */
    public synchronized void addAll(StackGroup other) {
        members.addAll(other.members());
        for (Finding error : other.ownErrors()) {
            if (!errors.contains(error)) {
                errors.add(error);
            }
        }
    }

    /** Whether nothing was added. */
    public synchronized boolean isEmpty() {
        return members.isEmpty() && errors.isEmpty();
    }

    /** Returns the stacks without errors, in insertion order. */
    public synchronized List<Member> members() {
        return List.copyOf(members);
    }

    /** Returns the warnings and infos of the individual stacks. */
    public synchronized List<Finding> remarks() {
        List<Finding> remarks = new ArrayList<>();
        members.forEach(member -> remarks.addAll(member.remarks()));
        return remarks;
    }

    /** Returns the errors of all stacks and the conflicts between them, each with a source location. */
    public synchronized List<Finding> errors() {
        List<Finding> all = new ArrayList<>(errors);
        all.addAll(together());
        return all;
    }

    /**
     * Treats the stacks as a complete environment, and validates its options and the references between the stacks. The references of a
     * single stack cannot be validated.
     */
    public synchronized List<Finding> references() {
        if (members.isEmpty() || !errors.isEmpty()) {
            return List.of();
        }
        if (members.size() == 1) {
            Member only = members.getFirst();
            List<Finding> found = new ArrayList<>(
                    UnmatchedNames.check(List.of(new UnmatchedNames.Subject(only.stack(), only.line()))));
            found.addAll(BackupCoverage.check(Collections.singletonMap("", List.of(only.links()))));
            return List.copyOf(found);
        }
        List<Links> links = new ArrayList<>(members.size());
        for (Member member : members) {
            links.add(member.links());
        }
        return Environments.check(Collections.singletonMap("", links), true);
    }

    /**
     * Treats the stacks as a complete environment, and returns their combined manifests.
     *
     * @throws InvalidStackException with {@link #errors()} and those of {@link #references()}
     */
    public synchronized Manifests manifests() {
        Manifests all = null;
        if (errors.isEmpty()) {
            try {
                all = joined();
            } catch (InvalidStackException e) {
                // Reported below, with source locations.
            }
        }
        List<Finding> found = new ArrayList<>(all == null ? errors() : List.of());
        for (Finding finding : references()) {
            found.removeIf(known -> finding.rule().replaced().contains(known.id()));
            found.add(finding);
        }
        if (all == null || !InvalidStackException.errors(found).isEmpty()) {
            throw new InvalidStackException(found);
        }
        return all.with(found);
    }

    /** Returns the combined manifests, for callers that have already handled {@link #errors()} and validated the references. */
    public synchronized Manifests joined() {
        if (joined == null || joinedCount != members.size()) {
            joined = join(members);
            joinedCount = members.size();
        }
        return joined;
    }

    /** Returns the errors of the individual stacks. */
    public synchronized List<Finding> ownErrors() {
        return List.copyOf(errors);
    }

    /** Adds the source location to a finding that has none. */
    static Finding locate(Finding finding, String line) {
        return finding.origin().isEmpty() ? finding.at(line) : finding;
    }

    /** Finds conflicts between the stacks. */
    private List<Finding> together() {
        try {
            joined();
            return List.of();
        } catch (InvalidStackException e) {
            return locatedConflicts();
        }
    }

    /** A duplicate stack name is one error, not one per object. */
    private List<Finding> locatedConflicts() {
        List<Finding> found = new ArrayList<>();
        List<Member> others = new ArrayList<>();
        Map<List<String>, Member> names = new HashMap<>();
        for (Member member : members) {
            AnyStack stack = member.stack();
            Member first = names.putIfAbsent(List.of(stack.namespace(), stack.name()), member);
            if (first == null || conflicts(List.of(first, member)).isEmpty()) {
                others.add(member);
            } else {
                found.add(sameName(first, member));
            }
        }
        // Attribute each conflict to the stack whose addition caused it.
        locate(conflicts(others), others, 0, others.size(), found);
        return found;
    }

    private static Finding sameName(Member first, Member second) {
        return new Finding(
                DuplicateObjects.DUPLICATE,
                second.stack().name(),
                first + " and " + second + " are both named " + second.stack().name() + " in the namespace "
                        + second.stack().namespace(),
                "rename one of them, or move it to another namespace",
                second.origin().toString());
    }

    /** Bisects to attribute conflicts that exist among the first {@code with} stacks, but not among the first {@code without}. */
    private static void locate(
            List<Finding> conflicts, List<Member> members, int without, int with, List<Finding> located) {
        if (conflicts.isEmpty()) {
            return;
        }
        if (with - without <= 1) {
            for (Finding conflict : conflicts) {
                located.add(members.get(with - 1).locate(conflict));
            }
            return;
        }
        int half = (without + with) / 2;
        List<Finding> early = new ArrayList<>(conflicts(members.subList(0, half)));
        early.retainAll(conflicts);
        List<Finding> late = new ArrayList<>(conflicts);
        late.removeAll(early);
        locate(early, members, without, half, located);
        locate(late, members, half, with, located);
    }

    private static List<Finding> conflicts(List<Member> members) {
        try {
            join(members);
            return List.of();
        } catch (InvalidStackException e) {
            return e.findings();
        }
    }

    private static Manifests join(List<Member> members) {
        List<Manifests> manifests = new ArrayList<>(members.size());
        for (Member member : members) {
            manifests.add(member.manifests());
        }
        return Manifests.join(manifests);
    }
}
