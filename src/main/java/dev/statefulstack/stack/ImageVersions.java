package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.plan.Releases;
import dev.statefulstack.plan.Version;
import org.jspecify.annotations.Nullable;

/**
 * What is found about an image of another version than those that are known of a system.
 *
 * @param system as people call it
 */
public record ImageVersions(String system, Rules rules, Releases known) {
    static final Rule OVER = Rule.warning(
            "image-series-over",
            "holes and bugs that are found now stay in it",
            "the makers' lists of releases, as endoflife.date collects them");

    /** The system's own rules for an image that is not recognised, too old, or newer than anything tested. */
    public record Rules(Rule unknown, Rule tooOld, Rule untested) {}

    /**
     * Looks at the version of the stack's image.
     *
     * @param version null where none can be read
     * @param first the oldest version that is known
     * @param unrecognised what is found where there is no version, and what to type then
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
                    lacksTag(settings) ? "write " + known.defaultImage() : unrecognised[1]));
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
                    system + " " + version + " is newer than what this version of statefulstack was made for",
                    "use a newer statefulstack, or .allow(\"" + rules.untested().id() + "\", reason)"));
        } else {
            over(settings, setting, report, version);
        }
    }

    private void over(Settings settings, Setting<?> image, Report report, Version version) {
        Releases.Series series = known.of(version);
        ImageReference given = settings.imageReference();
        // Others who pack the system have dates of their own.
        if (series != null
                && series.isOver()
                && given != null
                && given.lastSegment().equals(known.name())) {
            report.add(settings.finding(
                    OVER,
                    image,
                    "the makers of " + system + " stopped to mend " + series + " on " + series.until(),
                    "go up to " + known.newest()
                            + "; statefulstack plan OLD NEW says how. Where you pay somebody for it, call"
                            + " .allow(\"" + OVER.id() + "\", reason)"));
        }
    }

    /** Whether it is the usual image, without a tag or with one that moves. */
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
