package dev.statefulstack.internal.manifest.kustomize;

import java.util.List;

/**
 * How kustomizations are built.
 *
 * @param programs {@code kustomize} or {@code kubectl} executables; the first that can be started is used
 * @param remoteBases whether Kustomize may download what a kustomization refers to by URL
 */
public record Kustomize(List<String> programs, boolean remoteBases) {
    /** With the user's programs on the PATH, and without downloads. */
    public static final Kustomize DEFAULT = new Kustomize(List.of("kustomize", "kubectl"), false);

    public Kustomize {
        programs = List.copyOf(programs);
    }
}
