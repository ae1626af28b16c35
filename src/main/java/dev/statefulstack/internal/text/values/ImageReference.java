package dev.statefulstack.internal.text.values;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an image's name: {@code registry:5000/path/kafka:4.4.0@sha256:...}.
 *
 * @param repository with registry and path
 * @param tag null when there is none
 * @param digest null when there is none
 */
public record ImageReference(
        String repository, @Nullable String tag, @Nullable String digest) {
    private static final String LABEL = "[a-zA-Z0-9]++(?:-++[a-zA-Z0-9]++)*+";
    private static final String HOST = "(?:" + LABEL + "(?:\\." + LABEL + ")*+|\\[[a-fA-F0-9:]++])(?::[0-9]++)?";
    private static final String SEGMENT = "[a-z0-9]++(?:(?:__?|\\.|-++)[a-z0-9]++)*+";

    /**
     * The grammar of distribution/reference (regexp.go), by which the kubelet parses an image. Of its digests, only those with an
     * algorithm of opencontainers/go-digest are accepted there.
     */
    private static final Pattern REFERENCE =
            Pattern.compile("(?<repository>(?:" + HOST + "/)?(?<path>" + SEGMENT + "(?:/" + SEGMENT + ")*+))"
                    + "(?::(?<tag>\\w[\\w.-]{0,127}))?"
                    + "(?:@(?<digest>sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128}))?");

    /** Each system asks for the image of each container. */
    private static final Memo<String, Optional<ImageReference>> PARSED =
            new Memo<>(ImageReference::read, (text, _) -> 2 * text.length());

    private static final int MAX_PATH_LENGTH = 255;

    /** Names a local image by its content, so it is no repository. */
    private static final Pattern IMAGE_ID = Pattern.compile("[a-f0-9]{64}");

    /** Returns null if the text is not a valid image reference. */
    public static @Nullable ImageReference parse(String text) {
        return PARSED.of(text).orElse(null);
    }

    private static Optional<ImageReference> read(String text) {
        Matcher parts = REFERENCE.matcher(text);
        boolean isValid = parts.matches()
                && parts.group("path").length() <= MAX_PATH_LENGTH
                && !IMAGE_ID.matcher(text).matches();
        return isValid
                ? Optional.of(new ImageReference(parts.group("repository"), parts.group("tag"), parts.group("digest")))
                : Optional.empty();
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

    /** Returns the version in the tag, or null if it has none. */
    public @Nullable Version version() {
        return Version.parse(bareTag());
    }

    /** Returns the tag without a {@code v} or {@code pg} prefix; empty if there is no tag. */
    public String bareTag() {
        return tag == null ? "" : tag.substring(tag.startsWith("v") ? 1 : tag.startsWith("pg") ? 2 : 0);
    }
}
