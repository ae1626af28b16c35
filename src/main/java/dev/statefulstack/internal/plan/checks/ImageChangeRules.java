package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.steps.Fix;

/** Rules for a new image of any system. They are in {@code VersionComparison.rules}, so that every stack can allow them. */
public final class ImageChangeRules {
    public static final Rule OTHER_SERVER = Rule.error(
            "members-other-server",
            "the new server finds the data files of a different product, and most servers read only their own format",
            "the systems' documentation");

    public static final Rule OLD_SETTINGS = Rule.error(
            "members-old-settings",
            "the new version does not support settings that the old one accepted",
            "the lint rule that the verdict names");

    public static final Rule UNKNOWN_VERSION = Rule.warning(
            "image-change-unchecked",
            "without both versions, plan cannot refuse a downgrade, or add the steps of an upgrade",
            "statefulstack");
    static final Rule IRREVERSIBLE = Rule.warning(
            "upgrade-irreversible",
            "the old version cannot read the data that the new one has written, so plan refuses the downgrade",
            "the systems' documentation");

    private ImageChangeRules() {}

    /** Reports an upgrade without a rollback, once for each stack. {@code apply} needs {@code --end-rollback} for it. */
    public static void reportIrreversible(Spot spot, String upgrade, Verdicts verdicts) {
        String what = upgrade + " is irreversible once the first pod has restarted";
        if (verdicts.of(spot.object().document().stackId()).stream()
                .noneMatch(each -> each.what().equals(what))) {
            verdicts.add(
                    Effect.IN_PLACE,
                    IRREVERSIBLE,
                    spot,
                    what,
                    Fix.of("test the new version with your clients first, and keep a backup")
                            .endingRollback());
        }
    }
}
