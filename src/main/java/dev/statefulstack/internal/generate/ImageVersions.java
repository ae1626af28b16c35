package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import org.jspecify.annotations.Nullable;

/**
 * Reports image versions that are unrecognized, too old, untested, or end of life.
 *
 * @param system the system's display name
 */
public record ImageVersions(String system, Rules rules, Releases known) {
    static final Rule END_OF_LIFE = Rule.warning(
            "image-series-over",
            "an end-of-life series gets no fixes for vulnerabilities or bugs",
            "the upstream release lists, as collected by endoflife.date");

    /** The system's own rules for an image that is not recognised, too old, or newer than anything tested. */
    public record Rules(Rule unknown, Rule tooOld, Rule untested) {}

    /**
     * Validates the version of the stack's image.
     *
     * @param version null if the tag has no version
     * @param first the oldest supported version
     * @param unrecognised the message and the fix for an image without a version
     */
    public void check(
            Settings settings, Report report, @Nullable Version version, Version first, String... unrecognised) {
        Setting<String> setting = settings.imageSetting();
        if (setting == null || setting.value() == null) {
            return;
        }
        if (version == null) {
            report.add(settings.finding(
                    rules.unknown(),
                    setting,
                    unrecognised[0],
                    lacksTag(settings) ? "use " + known.defaultImage() : unrecognised[1]));
        } else if (!version.isAtLeast(first)) {
            report.add(settings.finding(
                    rules.tooOld(),
                    setting,
                    system + " " + version + " is older than " + first,
                    "use " + known.defaultImage()));
        } else if (version.isBeyond(known.newest()) && known.of(version) == null) {
            report.add(settings.finding(
                    rules.untested(),
                    setting,
                    system + " " + version + " is newer than the versions that this statefulstack release supports",
                    "use a newer statefulstack, or .allow(\"" + rules.untested().id() + "\", reason)"));
        } else {
            checkEndOfLife(settings, setting, report, version);
        }
    }

    private void checkEndOfLife(Settings settings, Setting<?> image, Report report, Version version) {
        Releases.Series series = known.of(version);
        ImageReference given = settings.imageReference();
        // Other distributions of the system have their own support dates.
        Releases.Series oldest = known.series().getFirst();
        if ((series == null ? !version.isAtLeast(oldest.newest()) : series.isOver())
                && given != null
                && given.lastSegment().equals(known.name())) {
            report.add(settings.finding(
                    END_OF_LIFE,
                    image,
                    series == null
                            ? system + " " + version + " has reached its end of life: it is older than " + oldest
                            : system + " " + series + " reached its end of life on " + series.until(),
                    "upgrade to " + known.newest()
                            + "; statefulstack plan OLD NEW prints the steps. If you have extended support, call"
                            + " .allow(\"" + END_OF_LIFE.id() + "\", reason)"));
        }
    }

    /** Returns whether this is the default repository, with no tag or with {@code latest}. */
    private boolean lacksTag(Settings settings) {
        ImageReference given = settings.imageReference();
        ImageReference usual = ImageReference.parse(known.defaultImage());
        return given != null
                && usual != null
                && given.digest() == null
                && given.repository().equals(usual.repository())
                && (given.tag() == null || given.tag().equals("latest"));
    }
}
