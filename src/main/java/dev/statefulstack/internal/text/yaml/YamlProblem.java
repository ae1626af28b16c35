package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.tree.Position;

/**
 * A problem with the YAML itself, independent of Kubernetes' schema.
 *
 * @param what the values that were found
 * @param fix what to type instead
 */
public record YamlProblem(Kind kind, Position position, String what, String fix) {
    public enum Kind {
        /** YAML that SnakeYAML or Kubernetes' parser rejects. The document is skipped. */
        SYNTAX,
        /** The bytes cannot be decoded reliably. The file is skipped. */
        ENCODING,
        /** A key appears twice in one map. The last one wins, as in Kubernetes' parser. */
        DUPLICATE_KEY,
        /** The file begins as JSON and has something that only YAML allows. kubectl accepts it since version 1.33. */
        LOOSE_JSON,
        /** Something other than a comment follows {@code ---}; kubectl rejects the whole file. */
        SEPARATOR,
        /** An unrendered template, such as Helm's. The document is skipped. */
        TEMPLATE,
        /** A document that is a list or a scalar, and so not a manifest. It is skipped. */
        NO_MAP,
        /** Larger or deeper than anything that Kubernetes accepts. The rest of the file is skipped. */
        LIMIT
    }

    /** Whether the document was parsed despite the problem. */
    public boolean isRead() {
        return kind == Kind.DUPLICATE_KEY || kind == Kind.LOOSE_JSON;
    }

    /** {@code kafka.yaml:3:1: what; fix}. */
    @Override
    public String toString() {
        return position + ": " + what + "; " + fix;
    }
}
