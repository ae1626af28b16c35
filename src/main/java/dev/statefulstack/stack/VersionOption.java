package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.RepeatedCalls;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code version}: it is {@code image} with another tag, so the later of the two calls wins, and a finding names what it drops. */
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
        if (image == null || tag == null) {
            return stack.options().find(CommonOptions.IMAGE);
        }
        Version wanted = new ImageReference(image.repository(), tag, null).version();
        Version given = image.version();
        if (given != null && wanted != null && given.text().equals(wanted.text())) {
            return image.text();
        }
        return image.repository() + ":" + (given == null ? tag : withVariantOf(String.valueOf(image.tag()), tag));
    }

    /** A tag is one or more versions, such as {@code pg17.12-ts2.32.1}, and then its variant, such as {@code oss} or {@code alpine}. */
    private static String withVariantOf(String given, String official) {
        List<String> words = new ArrayList<>(versionsIn(official));
        List<String> own = List.of(given.split("-", -1));
        words.addAll(own.subList(Math.min(words.size(), versionsIn(given).size()), own.size()));
        return String.join("-", words);
    }

    private static List<String> versionsIn(String tag) {
        return Stream.of(tag.split("-", -1))
                .takeWhile(word -> word.matches("(v|pg|ts)?[0-9.]+"))
                .toList();
    }

    static void check(StackBase<?> stack, Settings settings, Report report) {
        Setting<String> call = settings.imageSetting();
        ImageReference image = settings.imageReference();
        if (call == null || image == null || !(stack instanceof BuiltInBase<?> builtIn)) {
            return;
        }
        if (!call.isCallOf(OPTION) || checkKnown(builtIn, call, settings, report)) {
            checkNothingDropped(call, image, settings, report);
        }
    }

    private static void checkNothingDropped(
            Setting<String> call, ImageReference image, Settings settings, Report report) {
        boolean isVersion = call.isCallOf(OPTION);
        Setting<String> earlier = settings.options().history(OPTION).reversed().stream()
                .filter(each -> each.value() != null && each.isCallOf(OPTION) != isVersion)
                .findFirst()
                .orElse(null);
        if (earlier == null) {
            return;
        }
        List<String> dropped = new ArrayList<>();
        if (isVersion) {
            dropped.addAll(droppedParts(earlier.get(), image, settings));
        } else if (!hasVersion(image, String.valueOf(earlier.argument(0)))) {
            dropped.add("the version");
        }
        if (!dropped.isEmpty()) {
            report.add(
                    settings.finding(
                            RepeatedCalls.DROPS,
                            call,
                            "the stack runs " + image.text() + ", so this call drops " + String.join(" and ", dropped)
                                    + " of the earlier " + earlier,
                            "remove .version(...) and name the whole image, or call .image(...) without a tag before .version(...)"));
        }
    }

    private static List<String> droppedParts(String earlier, ImageReference image, Settings settings) {
        ImageReference given = ImageReference.parse(earlier);
        List<String> dropped = new ArrayList<>();
        if (given == null || given.equals(image)) {
            return dropped;
        }
        Version version = given.version();
        if (version == null
                ? given.tag() != null && !given.tag().equals("latest")
                : !hasVersion(image, version.text())) {
            dropped.add("the tag");
        }
        if (given.digest() != null) {
            dropped.add("the digest");
        }
        if (settings.hasContract(earlier)) {
            dropped.add("the compatible image");
        }
        return dropped;
    }

    /** Returns whether the tag names this release, or one of this series. */
    private static boolean hasVersion(ImageReference image, String wanted) {
        Version version = image.version();
        return version != null && (version.text() + ".").startsWith(wanted + ".");
    }

    /** Returns whether the version has a known tag, and reports it otherwise. */
    private static boolean checkKnown(BuiltInBase<?> builtIn, Setting<String> call, Settings settings, Report report) {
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
        return known != null && known.tagOf(version) != null;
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
