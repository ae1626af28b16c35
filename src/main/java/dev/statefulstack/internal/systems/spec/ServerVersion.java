package dev.statefulstack.internal.systems.spec;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import org.jspecify.annotations.Nullable;

/**
 * The version of a StatefulSet's servers. Every rule of {@code plan} gets it from here, through {@link SystemSpec#version}.
 *
 * <p>The tag of a recognized image comes first, because an overlay changes only the image. Otherwise, a stack's version label has the
 * version that its author declared.
 *
 * @param isDeclared whether only the label shows it
 */
public record ServerVersion(Version number, boolean isDeclared) {
    /** The minor version of a floating tag such as {@code 16}, which means the newest release of that major version. */
    private static final int NEWEST = 999;

    /** Returns null if the manifest does not show the version. */
    public static @Nullable ServerVersion of(SystemSpec system, Workload set) {
        Version declared = system.isStackMember(set)
                ? parse(Nodes.text(set.document().root(), "metadata", "labels", Labels.VERSION))
                : null;
        for (MapNode container : set.serverCandidates()) {
            ImageReference image = system.imageOf(set, container);
            if (image != null && image.tag() != null) {
                Version tag = parse(image.tag());
                if (tag != null && (declared == null || overrides(tag, declared, image, system))) {
                    return new ServerVersion(tag, false);
                }
                break;
            }
        }
        return declared == null ? null : new ServerVersion(declared, true);
    }

    /** A tag does not override the declaration if it abbreviates it, or if it numbers the builds of a custom image. */
    private static boolean overrides(Version tag, Version declared, ImageReference image, SystemSpec system) {
        if (declared.text().startsWith(tag.text() + ".")) {
            return false;
        }
        Releases known = system.releases(image.lastSegment());
        return known == null
                || tag.equals(declared)
                || known.defaultImage().startsWith(image.repository() + ":")
                || (!isFloating(tag)
                        && tag.major() >= known.first().major()
                        && tag.major() <= known.newest().major() + 1);
    }

    public static boolean isFloating(Version version) {
        return version.minor() == NEWEST;
    }

    private static @Nullable Version parse(String tag) {
        String bare = new ImageReference("", tag, null).bareTag();
        String major = bare.split("-", 2)[0];
        return Names.isDecimal(major, 3) ? new Version(Integer.parseInt(major), NEWEST, 0, major) : Version.parse(bare);
    }
}
