package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ImageLine;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Document;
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

    private static final Rule UNFIT = Rule.error(
            "image-list-unfit",
            "the generated variables, paths, commands and user ID are those of the replaced image",
            "statefulstack");

    private ImageListValidator() {}

    /** Reports invalid lines, and a replacement of the server's image that has another version or that the stack refuses. */
    static void checkLines(StackBase<?> stack, Settings settings, Report report) {
        ImageReference image = stack instanceof BuiltInBase ? settings.imageReference() : null;
        Setting<String> winner = null;
        ImageReference replacement = null;
        for (Setting<String> call : settings.options().given(ImageList.OPTION)) {
            ImageLine line = ImageLine.parse(call.get());
            if (line == null) {
                report.add(
                        call.finding(
                                ChecksBase.IMAGE,
                                "environment",
                                "the line neither pins nor replaces an image",
                                "write NAME:TAG@sha256:DIGEST, or OLD NEW; a digest needs a tag. For a file, pass Files.readString(path)"));
            } else if (image != null && line.target() != null && line.matches(image)) {
                winner = call;
                replacement = line.applyTo(image);
            }
        }
        if (image == null || winner == null || replacement == null) {
            return;
        }
        if (image.version() != null && !Objects.equals(image.version(), replacement.version())) {
            report.add(settings.finding(
                    VERSION,
                    winner,
                    "the replacement's tag does not name the server's version " + image.version(),
                    "keep the version in the tag, as in " + image.tag()
                            + "-1, and change it with the stack's .version(...) or .image(...)"));
        } else if (!settings.hasContract(settings.image())) {
            checkAccepted(stack, winner, replacement, report);
        }
    }

    /** Runs the system's checks as if the stack had named the replacement itself. */
    private static void checkAccepted(
            StackBase<?> stack, Setting<String> line, ImageReference replacement, Report report) {
        Settings settings = new Settings(stack.options());
        String text = replacement.text();
        Report original = new Report();
        Report replaced = new Report();
        stack.check(settings, original);
        stack.check(new Settings(stack.options().set(CommonOptions.IMAGE, text, line.origin(), text)), replaced);
        InvalidStackException.errors(replaced.findings()).stream()
                .filter(error -> !original.has(error.rule()))
                .findFirst()
                .ifPresent(error -> report.add(settings.finding(
                        UNFIT,
                        line,
                        error.what(),
                        "use a copy of " + settings.image() + " that keeps the last part of its name. If this is a copy"
                                + " or a rebuild of it, call .allow(\"" + UNFIT.id() + "\", reason) on the stack")));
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
