package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements {@code version}: it is {@code image} with another tag, so that the later of the two calls wins. */
final class VersionOption {
    static final Option<String> OPTION = CommonOptions.IMAGE.called("version");

    private static final Rule UNKNOWN =
            Rule.fatal("version-without-image", "a guessed tag may not exist, and then no pod starts", "statefulstack");

    private VersionOption() {}

    /** Returns the stack's image with the tag of this version. If that is unknown, the image stays, and {@link #check} reports it. */
    static @Nullable String image(BuiltInBase<?> stack, String version) {
        ImageReference image = new Settings(stack.options()).imageReference();
        Releases known = releases(stack, image);
        String tag = known == null ? null : known.tagOf(version);
        return image == null || tag == null || tag.equals(image.tag())
                ? stack.options().find(CommonOptions.IMAGE)
                : image.repository() + ":" + tag;
    }

    static void check(StackBase<?> stack, Settings settings, Report report) {
        Setting<String> call = settings.imageSetting();
        if (call == null
                || call.value() == null
                || !call.isCallOf(OPTION)
                || !(stack instanceof BuiltInBase<?> builtIn)) {
            return;
        }
        String version = String.valueOf(call.argument(0));
        Releases known = releases(builtIn, settings.imageReference());
        if (known == null) {
            report.add(settings.finding(
                    UNKNOWN,
                    call,
                    "the tags of '" + call.get() + "' are unknown",
                    "remove the call, and put the tag into .image(...)"));
        } else if (known.tagOf(version) == null) {
            List<String> series =
                    known.series().stream().map(each -> "\"" + each + "\"").toList();
            report.add(settings.finding(
                    UNKNOWN,
                    call,
                    "no image tag can be derived from version '" + version + "'",
                    "use one of " + String.join(", ", series) + ", or name an image, as in .image(\""
                            + known.defaultImage() + "\")"));
        }
    }

    private static @Nullable Releases releases(BuiltInBase<?> stack, @Nullable ImageReference image) {
        for (Releases known : stack.releases()) {
            if (image != null && known.name().equals(image.lastSegment())) {
                return known;
            }
        }
        return null;
    }
}
