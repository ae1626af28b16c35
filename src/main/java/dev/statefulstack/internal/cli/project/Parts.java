package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.stack.Links;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.stack.StackGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Checks an environment one namespace at a time, to limit memory, and several namespaces in parallel. The manifests of
 * one namespace share equal subtrees.
 *
 * <p>Stacks affect each other only within a namespace, except through references to another namespace's Services. So a
 * namespace is checked together with the namespaces that its manifests refer to.
 *
 * @param names of the stacks' files
 * @param prefix of all files of the environment
 */
record Parts(
        Map<String, List<Planned>> byNamespace,
        Map<Planned, String> names,
        Layout layout,
        String prefix,
        OutputFolder folder) {
    /** The number of stacks whose complete manifests are in memory at once. */
    private static final int BATCH_SIZE = 64;

    /** Returns one result per namespace, in order of first use. */
    List<Part> all(Progress progress) throws IOException {
        try {
            return byNamespace.entrySet().parallelStream()
                    .map(part -> part(part.getKey(), part.getValue(), progress))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Part part(String namespace, List<Planned> stacks, Progress progress) {
        List<Finding> remarks = new ArrayList<>();
        List<Finding> remarksOnNew = new ArrayList<>();
        List<Links> links = new ArrayList<>();
        StackGroup group = gather(
                stacks,
                made -> {
                    (isNew(made.planned) ? remarksOnNew : remarks).addAll(made.remarks);
                    links.addAll(made.links);
                },
                progress);
        List<Finding> errors = errors(namespace, group, links);
        List<Part.File> files = new ArrayList<>();
        if (errors.isEmpty()) {
            List<StackGroup.Member> members = group.members();
            IntStream.range(0, members.size())
                    .parallel()
                    .mapToObj(i -> files(stacks.get(i), members.get(i)))
                    .toList()
                    .forEach(files::addAll);
        }
        return new Part(errors, remarks, remarksOnNew, files, links);
    }

    /** Builds stacks in batches. Each then keeps only what differs from the first stack of its class. */
    private static StackGroup gather(List<Planned> stacks, Consumer<Built> kept, Progress progress) {
        StackGroup group = new StackGroup();
        Map<Class<?>, Manifests> first = new HashMap<>();
        for (int start = 0; start < stacks.size(); start += BATCH_SIZE) {
            List<Planned> some = stacks.subList(start, Math.min(start + BATCH_SIZE, stacks.size()));
            for (Built made : some.parallelStream().map(Built::of).toList()) {
                kept.accept(made);
                group.addAll(made.sharing(first));
            }
            progress.add(some.size());
        }
        return group;
    }

    /** One built stack. Its group is empty if the stack has errors. */
    private record Built(Planned planned, StackGroup group, List<Finding> remarks, List<Links> links) {
        static Built of(Planned stack) {
            StackGroup group = new StackGroup();
            stack.addTo(group);
            List<Links> links =
                    group.members().stream().map(StackGroup.Member::links).toList();
            return new Built(stack, group, group.remarks(), links);
        }

        StackGroup sharing(Map<Class<?>, Manifests> first) {
            if (group.members().isEmpty()) {
                return group;
            }
            StackGroup.Member member = group.members().getFirst();
            Manifests known = first.putIfAbsent(member.stack().getClass(), member.manifests());
            if (known == null) {
                return group;
            }
            StackGroup shared = new StackGroup();
            shared.add(new StackGroup.Member(member.stack(), member.manifests().sharing(known), member.line()));
            return shared;
        }
    }

    private List<Finding> errors(String namespace, StackGroup group, List<Links> links) {
        Set<String> named = new LinkedHashSet<>();
        for (Links stack : links) {
            named.addAll(stack.namedNamespaces());
        }
        named.remove(namespace);
        named.retainAll(byNamespace.keySet());
        if (named.isEmpty()) {
            return group.errors();
        }
        StackGroup wider = new StackGroup();
        wider.addAll(group);
        List<Finding> others = new ArrayList<>();
        for (String other : named) {
            StackGroup theirs = gather(byNamespace.getOrDefault(other, List.of()), made -> {}, Progress.NONE);
            others.addAll(theirs.errors());
            wider.addAll(theirs);
        }
        // The other namespaces' errors are reported when those namespaces are checked.
        List<Finding> errors = new ArrayList<>(wider.errors());
        errors.removeAll(others);
        return errors;
    }

    private List<Part.File> files(Planned stack, StackGroup.Member member) {
        List<Part.File> files = new ArrayList<>();
        String name = Objects.requireNonNull(names.get(stack));
        Rendering rendering = new Rendering(() -> layout.files(stack.manifests(), name, stack.source()));
        for (Map.Entry<String, String> file :
                layout.files(member.manifests(), name, stack.source()).entrySet()) {
            String key = file.getKey();
            boolean isThere = isUpToDate(prefix + key, file.getValue());
            if (!isThere) {
                rendering.needed.add(key);
            }
            files.add(new Part.File(prefix + key, isThere, () -> rendering.take(key), member.origin()));
        }
        return files;
    }

    /** Renders a stack once for all its files that differ, and keeps each text only until it is taken. */
    private static final class Rendering {
        private final Supplier<Map<String, String>> render;
        private final Set<String> needed = new HashSet<>();
        private final Map<String, String> texts = new HashMap<>();

        Rendering(Supplier<Map<String, String>> render) {
            this.render = render;
        }

        String take(String file) {
            if (!texts.containsKey(file)) {
                needed.add(file);
                texts.putAll(render.get());
                texts.keySet().retainAll(needed);
            }
            return Objects.requireNonNull(texts.remove(file));
        }
    }

    /** Whether the folder has no manifests of the stack. */
    private boolean isNew(Planned stack) {
        return !Files.exists(layout.path(folder.path(), prefix + names.get(stack)));
    }

    private boolean isUpToDate(String name, String text) {
        try {
            return folder.hasContent(name, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
