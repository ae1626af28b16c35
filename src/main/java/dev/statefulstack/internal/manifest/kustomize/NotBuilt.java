package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.tree.Position;

/**
 * Why a kustomization was not built.
 *
 * @param position of the entry that prevents it, or else of the kustomization
 * @param what the file, URL, plugin or program; for a failure, the error
 */
public record NotBuilt(Cause cause, Position position, String what) {
    /** The causes, each with its fix. */
    public enum Cause {
        NO_PROGRAM("Kustomize is not installed", "install kustomize or kubectl, or name one with --kustomize"),
        REMOTE("a remote base is not downloaded", "pass --remote-bases if you trust it"),
        PLUGIN("plugins and Helm are never run", "build it yourself, and pass the output"),
        MISSING_MANIFEST(
                "a resource or patch is missing from the repository", "correct the path, or create the file first"),
        /** Such as the input of a secretGenerator, which is often kept out of Git on purpose. */
        MISSING_DATA("a file is missing from the repository", "correct the path, or create the file first"),
        CONFLICT(
                "a merge is not finished",
                "resolve the conflicts; for generated files, run generate, and git add them"),
        FAILED("Kustomize fails", "run kustomize build on the directory, and fix what it reports");

        private final String summary;
        private final String fix;

        Cause(String summary, String fix) {
            this.summary = summary;
            this.fix = fix;
        }

        /** Whether the kustomization itself is wrong, rather than impossible to build here. */
        public boolean isMistake() {
            return this == FAILED || this == CONFLICT || this == MISSING_MANIFEST;
        }

        public String summary() {
            return summary;
        }

        public String fix() {
            return fix;
        }
    }

    /** The cause and its details, without secrets: the URL of a remote base may have a token. */
    public String message() {
        String shown = Redactor.text(what);
        return cause == Cause.FAILED ? cause.summary() + ": " + shown : shown + ": " + cause.summary();
    }
}
