package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Rule;

/** Rules for a new image of any system. They are in {@link Change#rules}, so that every stack can allow them. */
@Internal
public final class ImageChangeRules {
    public static final Rule OTHER_SERVER = Rule.error(
            "members-other-server",
            "the new server finds the data files of a different product, and most servers read only their own format",
            "the systems' documentation");

    public static final Rule OLD_SETTINGS = Rule.error(
            "members-old-settings",
            "the new version does not support settings that the old one accepted",
            "the lint rule that the verdict names");

    private ImageChangeRules() {}
}
