package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;
import java.util.Objects;

/** Validates an environment's {@link ImageList} against one stack. {@link UnmatchedNames} finds the unused lines. */
final class ImageListValidator {
    private static final Rule VERSION = Rule.error(
            "image-list-changes-version",
            "the generated settings and the advisories follow the stack's version, and plan reads the version from the tag",
            "statefulstack");

    private static final Rule UNPINNED = Rule.warning(
            "image-list-incomplete",
            "a pin holds for one tag, so a new version or a new helper is pulled by a tag that can change",
            "statefulstack");

    private ImageListValidator() {}

    /** Reports invalid lines, and a replacement that changes the server's version. */
    static void checkLines(StackBase<?> stack, Settings settings, Report report) {
        for (Setting<String> call : settings.options().given(ImageList.OPTION)) {
            ImageLine line = ImageLine.parse(call.get());
            if (line == null) {
                report.add(
                        call.finding(
                                OptionValidator.IMAGE,
                                "environment",
                                "the line neither pins nor replaces an image",
                                "write NAME:TAG@sha256:DIGEST, or OLD NEW; a digest needs a tag. For a file, pass Files.readString(path)"));
            } else if (stack instanceof BuiltInBase) {
                checkVersionStays(call, line, settings, report);
            }
        }
    }

    private static void checkVersionStays(Setting<String> call, ImageLine line, Settings settings, Report report) {
        ImageReference image = settings.imageReference();
        if (image != null
                && image.version() != null
                && line.matches(image)
                && !Objects.equals(image.version(), line.applyTo(image).version())) {
            report.add(settings.finding(
                    VERSION,
                    call,
                    "the replacement's tag does not name the server's version " + image.version(),
                    "keep the version in the tag, as in " + image.tag()
                            + "-1, and change it with the stack's .version(...) or .image(...)"));
        }
    }

    /** Reports the images without a digest, if the list pins any. */
    static void checkAllPinned(Settings settings, List<Document> documents, Report report) {
        if (settings.options().all(ImageList.OPTION).isEmpty() || !new ImageList(settings).hasPins()) {
            return;
        }
        for (String image : Manifests.images(documents)) {
            if (!image.contains("@")) {
                report.add(settings.finding(
                        UNPINNED,
                        null,
                        "the list of .images(...) has no digest for " + image,
                        "add the line " + image + "@sha256:DIGEST"));
            }
        }
    }
}
