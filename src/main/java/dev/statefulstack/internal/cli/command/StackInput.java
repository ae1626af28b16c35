package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of a command that works on running stacks: {@code [NAME] [MANIFESTS]}, the namespace and the context. */
final class StackInput {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The stack's name; for replace, the pod's.")
    private @Nullable String name;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace. Default: those of the manifests, or else that of the kubectl context")
    private @Nullable String namespace;

    @Mixin
    private final ClusterInput input = new ClusterInput();

    /**
     * What was found.
     *
     * @param absent the stacks of the manifests that the cluster lacks
     * @param declared the others, by the {@link LiveStack#id} of the running ones
     */
    record Found(Cluster cluster, List<LiveStack> stacks, List<LiveStack> absent, Map<String, LiveStack> declared) {}

    /** One running stack. */
    record Named(Cluster cluster, LiveStack stack) {
        RunningStack running() {
            return new RunningStack(cluster.kube(), stack);
        }
    }

    /** Whether the first argument is a stack's name. That is a DNS label, so anything else names manifests. */
    boolean hasName() {
        return name != null && name.matches("[A-Za-z0-9][A-Za-z0-9-]*");
    }

    /** Finds the stack that NAME selects. */
    Named one(PrintStream err) throws UserError {
        if (!hasName()) {
            throw new UnusableInputException(
                    "no stack was named\n  fix: put its name first. statefulstack status lists the stacks");
        }
        Found found = find(err, true, LiveStacks::read);
        if (found.stacks().isEmpty()) {
            throw new UnusableInputException(
                    "the cluster has no stack " + found.absent().getFirst() + "\n  fix: run statefulstack apply");
        }
        return new Named(found.cluster(), found.stacks().getFirst());
    }

    String name() {
        return name == null ? "" : name;
    }

    /** Finds the stack in which NAME is a member's pod. */
    Named ofPod(PrintStream err) throws UserError {
        Found found = find(err, false, LiveStacks::read);
        return new Named(found.cluster(), LiveStacks.ownerOf(found.stacks(), hasName() ? name() : ""));
    }

    /** Finds the stack that NAME selects, or else all of the manifests, or else all in the namespace. */
    Found allWithoutPods(PrintStream err) throws UserError {
        return find(err, hasName(), Status::stacks);
    }

    private interface Lookup {
        List<LiveStack> read(Kube kube, String namespace, Map<String, StackOps> systems);
    }

    private Found find(PrintStream err, boolean isByName, Lookup lookup) throws UserError {
        if (name != null && !hasName()) {
            input.name(name);
        }
        Map<String, StackOps> systems = Systems.stackOps();
        String chosen = namespace == null ? "" : namespace;
        if (!input.isGiven()) {
            Cluster cluster = input.clusterWithoutManifests(err);
            List<LiveStack> live = lookup.read(cluster.kube(), chosen, systems);
            return new Found(
                    cluster, select(live, isByName, LiveStacks.describe(chosen)), List.of(), Collections.emptyMap());
        }
        List<LiveStack> declared = LiveStacks.in(input.manifests(err).documents(), systems).stream()
                .filter(stack -> chosen.isEmpty()
                        || stack.namespace().isEmpty()
                        || stack.namespace().equals(chosen))
                .toList();
        List<LiveStack> wanted =
                select(declared, isByName, "the manifests" + (chosen.isEmpty() ? "" : " for " + chosen));
        Found found = new Found(input.clusterToChange(err), new ArrayList<>(), new ArrayList<>(), new HashMap<>());
        Map<String, List<LiveStack>> byNamespace = new HashMap<>();
        for (LiveStack stack : wanted) {
            byNamespace
                    .computeIfAbsent(
                            stack.namespace().isEmpty() ? chosen : stack.namespace(),
                            each -> lookup.read(found.cluster().kube(), each, systems))
                    .stream()
                    .filter(live ->
                            live.name().equals(stack.name()) && live.system().equals(stack.system()))
                    .findFirst()
                    .ifPresentOrElse(
                            live -> {
                                found.stacks().add(live);
                                found.declared().put(live.id(), stack);
                            },
                            () -> found.absent().add(stack));
        }
        return found;
    }

    private List<LiveStack> select(List<LiveStack> stacks, boolean isByName, String where) {
        if (name != null && isByName) {
            return List.of(LiveStacks.named(name, stacks, where));
        }
        if (stacks.isEmpty()) {
            throw new UnusableInputException(
                    "there is no stack in " + where + "\n  fix: select another namespace with -n");
        }
        return stacks;
    }
}
