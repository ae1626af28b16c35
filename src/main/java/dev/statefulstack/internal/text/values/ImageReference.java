package dev.statefulstack.internal.text.values;

import dev.statefulstack.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an image's name: {@code registry:5000/path/kafka:4.4.0@sha256:...}.
 *
 * @param repository with registry and path
 * @param tag null when there is none
 * @param digest null when there is none
 */
@Internal
public record ImageReference(
        String repository, @Nullable String tag, @Nullable String digest) {
    /** Returns null if the text is not a valid image reference. */
    public static @Nullable ImageReference parse(String text) {
        String rest = text;
        String digest = null;
        int at = rest.indexOf('@');
        if (at >= 0) {
            digest = rest.substring(at + 1);
            rest = rest.substring(0, at);
        }
        String tag = null;
        int colon = rest.indexOf(':', rest.lastIndexOf('/') + 1);
        if (colon >= 0) {
            tag = rest.substring(colon + 1);
            rest = rest.substring(0, colon);
        }
        boolean legal = isPath(rest) && (tag == null || isWord(tag)) && (digest == null || isDigest(digest));
        return legal ? new ImageReference(rest, tag, digest) : null;
    }

    /** Returns the reference as manifests spell it. */
    public String text() {
        return repository + (tag == null ? "" : ":" + tag) + (digest == null ? "" : "@" + digest);
    }

    /** The {@code kafka} of {@code registry.example.com/mirror/apache/kafka}. */
    public String lastSegment() {
        return repository.substring(repository.lastIndexOf('/') + 1);
    }

    /** Returns whether the repository path contains this segment, such as {@code bitnami} in {@code docker.io/bitnami/kafka}. */
    public boolean hasSegment(String segment) {
        return ("/" + repository + "/").contains("/" + segment + "/");
    }

    /** Bitnami images have the same last segment as the official ones, but other variables and paths. */
    public boolean isBitnami() {
        return hasSegment("bitnami") || hasSegment("bitnamilegacy");
    }

    private static boolean isPath(String text) {
        if (text.isEmpty() || text.startsWith("/") || text.endsWith("/") || text.contains("//")) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < 'a' || c > 'z') && (c < '0' || c > '9') && "/._-:".indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isWord(String text) {
        return !text.isEmpty() && text.length() <= 128 && Names.containsOnly(text, "._-");
    }

    /** Matches an algorithm and a hexadecimal hash, such as {@code sha256:} and 64 digits. */
    private static boolean isDigest(String text) {
        int colon = text.indexOf(':');
        String hash = text.substring(colon + 1);
        for (int i = 0; i < hash.length(); i++) {
            if (Character.digit(hash.charAt(i), 16) < 0) {
                return false;
            }
        }
        return colon > 0
                && isWord(text.substring(0, colon))
                && hash.length() >= 32
                && (!text.startsWith("sha256:") || hash.length() == 64);
    }

    /** Returns the version in the tag, or null if it has none. */
    public @Nullable Version version() {
        return Version.parse(bareTag());
    }

    /** Returns the tag without a {@code v} or {@code pg} prefix; empty if there is no tag. */
    public String bareTag() {
        return tag == null ? "" : tag.substring(tag.startsWith("v") ? 1 : tag.startsWith("pg") ? 2 : 0);
    }
}
