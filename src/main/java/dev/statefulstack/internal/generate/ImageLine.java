package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Registries;
import org.jspecify.annotations.Nullable;

/**
 * One line of an {@link ImageList}.
 *
 * @param source matches every tag if it has none
 * @param target the replacement; null if the line pins the source to its digest
 */
public record ImageLine(ImageReference source, @Nullable ImageReference target) {
    /** Returns null if the line is invalid. */
    public static @Nullable ImageLine parse(String line) {
        String[] words = line.split("\\s+", -1);
        ImageReference source = ImageReference.parse(words[0]);
        if (source == null || words.length > 2) {
            return null;
        }
        if (words.length == 1) {
            return source.tag() == null || source.digest() == null ? null : new ImageLine(source, null);
        }
        ImageReference target = ImageReference.parse(words[1]);
        // A digest without any tag would hide a new version behind the old content.
        boolean isValid = target != null
                && !target.repository().matches("sha256|sha512")
                && (target.digest() == null || target.tag() != null || source.tag() != null);
        return isValid ? new ImageLine(source, target) : null;
    }

    /** Returns whether the line applies. A pin leaves an image that has another digest alone. */
    public boolean matches(ImageReference image) {
        return Registries.normalize(source.repository()).equals(Registries.normalize(image.repository()))
                && (source.tag() == null || source.tag().equals(image.tag()))
                && (source.digest() == null
                        || source.digest().equals(image.digest())
                        || (target == null && image.digest() == null));
    }

    /** Rewrites an image that {@link #matches}. A tag stays unless it is replaced, because {@code plan} reads the version from it. */
    public ImageReference applyTo(ImageReference image) {
        if (target == null) {
            return new ImageReference(image.repository(), image.tag(), source.digest());
        }
        return target.tag() != null
                ? target
                : new ImageReference(
                        target.repository(), image.tag(), target.digest() == null ? image.digest() : target.digest());
    }
}
