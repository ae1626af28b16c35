package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The release series of an image: their latest versions, their end-of-life dates, the supported upgrade paths, and the advisories.
 *
 * @param image the image name, with {@code %s} for the version
 * @param product the product's name on endoflife.date, the source of the series
 * @param first the oldest version whose sources were read or that was tested. The newest is in the last series
 * @param series oldest first
 * @param defaultIndex the position in {@code series} of the one that a stack without a version runs
 * @param upgradePaths the upgrade paths, oldest first
 */
public record Releases(
        String image,
        String product,
        Version first,
        List<Series> series,
        int defaultIndex,
        List<UpgradePath> upgradePaths,
        List<Advisory> advisories) {
    /** The date on which support status is evaluated. {@code src/release/versions.sh} reports when to update it. */
    public static final String COMPARED = "2026-12-21";

    public Releases {
        series = List.copyOf(series);
        upgradePaths = List.copyOf(upgradePaths);
        advisories = List.copyOf(advisories);
    }

    /**
     * A release series: versions with the same major and minor number, or the same major number if versions have only two parts.
     *
     * @param newest the latest patch release
     * @param until the end-of-life date, such as {@code 2027-07-15}; empty if not announced
     * @param image the image of the latest patch release
     */
    public record Series(Version newest, String until, String image) {
        /** Returns whether the series had reached its end of life on {@link #COMPARED}. */
        public boolean isOver() {
            return !until.isEmpty() && until.compareTo(COMPARED) <= 0;
        }

        /** Such as {@code 3.6}. */
        @Override
        public String toString() {
            return newest.hasPatch() ? newest.major() + "." + newest.minor() : Integer.toString(newest.major());
        }
    }

    /** An upgrade path: upgrading to {@code to} or later requires at least version {@code from}. */
    record UpgradePath(Version from, Version to) {}

    /** Without a series yet. */
    public static Releases of(String image, String product, String first) {
        return new Releases(image, product, version(first), List.of(), -1, List.of(), List.of());
    }

    /** Adds a newer series, as the default so far. Once a system is released, use {@link #laterSeries}. */
    public Releases series(String newest, String until) {
        return series(newest, until, image);
    }

    /** Adds a newer series whose image has another name, with {@code %s} for the version. */
    public Releases series(String newest, String until, String ownImage) {
        return with(newest, until, ownImage, series.size());
    }

    /** Adds a newer series, and keeps the default: a library upgrade must not change the series of a running server. */
    public Releases laterSeries(String newest, String until) {
        return with(newest, until, image, defaultIndex);
    }

    private Releases with(String newest, String until, String ownImage, int newDefault) {
        List<Series> all = new ArrayList<>(series);
        all.add(new Series(version(newest), until, ownImage.replace("%s", newest)));
        return new Releases(image, product, first, all, newDefault, upgradePaths, advisories);
    }

    /** Declares that upgrading to {@code to} or later requires at least version {@code from}. */
    public Releases upgradePath(String from, String to) {
        List<UpgradePath> all = new ArrayList<>(upgradePaths);
        all.add(new UpgradePath(version(from), version(to)));
        return new Releases(image, product, first, series, defaultIndex, all, advisories);
    }

    /** Adds a serious vulnerability. */
    public Releases advisory(Advisory advisory) {
        List<Advisory> all = new ArrayList<>(advisories);
        all.add(advisory);
        return new Releases(image, product, first, series, defaultIndex, upgradePaths, all);
    }

    static Version version(String text) {
        return Objects.requireNonNull(Version.parse(text), text);
    }

    public Version newest() {
        return series.getLast().newest();
    }

    /** Returns the image of a stack without a version: the latest patch release of a series that never changes. */
    public String defaultImage() {
        return series.get(defaultIndex).image();
    }

    /** Returns the image with the latest version. */
    public String newestImage() {
        return series.getLast().image();
    }

    /** The last part of the image's name. */
    public String name() {
        String repository = image.substring(0, image.lastIndexOf(':'));
        return repository.substring(repository.lastIndexOf('/') + 1);
    }

    /** The series of the version; null where it is not in the list. */
    public @Nullable Series of(Version version) {
        for (Series each : series) {
            if (each.newest().sharesSeriesWith(version)) {
                return each;
            }
        }
        return null;
    }

    /** Returns the image tag of a series' latest release, or of an exact release in a listed series; null if it is unknown. */
    public @Nullable String tagOf(String wanted) {
        Version exact = Version.parse(wanted);
        for (Series each : series) {
            String newest = each.newest().text();
            String tag = each.image().substring(each.image().lastIndexOf(':') + 1);
            if (wanted.equals(each.toString())) {
                return tag;
            }
            if (exact != null && exact.text().equals(wanted) && wanted.startsWith(each + ".")) {
                // A tag with a second version, such as an extension's, cannot be derived.
                return tag.replace(newest, "").matches("\\D*") ? tag.replace(newest, wanted) : null;
            }
        }
        return null;
    }

    /** Returns the fix for an unsupported upgrade; empty if the upgrade is supported. */
    public String unsupportedUpgradeFix(Version was, Version is) {
        Version stop = intermediateVersion(was, is);
        return stop == null
                ? ""
                : "upgrade to " + stop + (stop.patch() == 0 ? "" : " or a later patch version")
                        + " first: a direct upgrade from " + was + " to " + is + " is not supported upstream";
    }

    private @Nullable Version intermediateVersion(Version was, Version is) {
        // The latest one first: its source may make an earlier stop unnecessary.
        for (int i = upgradePaths.size() - 1; i >= 0; i--) {
            UpgradePath way = upgradePaths.get(i);
            if (!was.isAtLeast(way.to()) && is.isAtLeast(way.to()) && !was.isAtLeast(way.from())) {
                Version earlier = intermediateVersion(was, way.from());
                return earlier == null ? way.from() : earlier;
            }
        }
        return null;
    }
}
