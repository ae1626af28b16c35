package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies a system's advisories to one version: returns the mitigations to generate, and reports what only an upgrade fixes. */
public record Advisories(Releases known, Version version) {
    private static final Rule VULNERABLE = Rule.warning(
            "image-vulnerable",
            "upstream has published a serious vulnerability in this version, and no generated setting mitigates it",
            "the upstream advisories that versions.md lists");

    /** Returns the JVM features to disable. A floating tag counts as its oldest release, because nodes keep old builds. */
    public List<Advisory.DisabledJvmFlag> jvmFlags() {
        List<Advisory.DisabledJvmFlag> flags = new ArrayList<>();
        for (Advisory advisory : known.advisories()) {
            if (advisory.mitigation() instanceof Advisory.DisabledJvmFlag flag && advisory.affects(version)) {
                flags.add(flag);
            }
        }
        return flags;
    }

    /** Returns the {@link #jvmFlags} for the command line of a Job or a tool; empty if there are none. */
    public String jvmOptions() {
        List<String> options = new ArrayList<>();
        for (Advisory.DisabledJvmFlag flag : jvmFlags()) {
            options.add(flag.toString());
        }
        return String.join(" ", options);
    }

    /** Returns the server settings that this version has, and needs. */
    public List<Advisory.Limit> limits() {
        List<Advisory.Limit> limits = new ArrayList<>();
        for (Advisory advisory : known.advisories()) {
            if (advisory.mitigation() instanceof Advisory.Limit limit && !advisory.affects(release())) {
                limits.add(limit);
            }
        }
        return limits;
    }

    /** Reports all unmitigated advisories in one finding, with the nearest supported release that has none. */
    public void check(String system, Settings settings, Report report) {
        List<String> open = unmitigated(release(), settings);
        if (open.isEmpty()) {
            return;
        }
        Releases.Series target = nearestFixed(settings);
        String upgrade = target == null
                ? "upgrade when upstream has published a fix"
                : "upgrade to " + target.newest() + " (" + target.image() + ")"
                        + (target.equals(known.of(version)) ? "" : "; statefulstack plan OLD NEW prints the steps");
        report.add(settings.finding(
                VULNERABLE,
                settings.imageSetting(),
                system + " " + version + " is affected by " + String.join(", ", open),
                upgrade + ". If your image is patched, call .allow(\"" + VULNERABLE.id() + "\", reason)"));
    }

    /** Returns the version, or for a floating tag such as {@code 8.2}, the release that a pull gets. */
    private Version release() {
        Releases.Series series = known.of(version);
        return series != null && series.newest().hasPatch() && !version.hasPatch() ? series.newest() : version;
    }

    private Releases.@Nullable Series nearestFixed(Settings settings) {
        for (Releases.Series series : known.series()) {
            if (!series.isOver()
                    && series.newest().isAtLeast(version)
                    && unmitigated(series.newest(), settings).isEmpty()) {
                return series;
            }
        }
        return null;
    }

    private List<String> unmitigated(Version release, Settings settings) {
        List<String> open = new ArrayList<>();
        for (Advisory advisory : known.advisories()) {
            if (advisory.affects(release)
                    && !(advisory.mitigation() instanceof Advisory.DisabledJvmFlag)
                    && (advisory.precondition().isEmpty() || isConfigured(advisory.precondition(), settings))) {
                open.add(advisory.id() + " (" + advisory.impact() + ")");
            }
        }
        return open;
    }

    private static boolean isConfigured(String key, Settings settings) {
        return settings.options().everything().stream()
                .anyMatch(call -> call.isConfig() && Objects.equals(call.argument(0), key));
    }
}
