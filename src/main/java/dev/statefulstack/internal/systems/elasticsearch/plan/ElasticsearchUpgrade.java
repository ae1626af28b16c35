package dev.statefulstack.internal.systems.elasticsearch.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.checks.ImageChangeRules;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchDistribution;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;

/** The rules for another version of one StatefulSet. No upgrade has a rollback, not even to an earlier patch release. */
record ElasticsearchUpgrade(
        StatefulSetPair set, ElasticsearchServer before, ElasticsearchServer after, Verdicts verdicts) {
    private static final Rule OLDER = Rule.error(
            "es-image-older",
            "a node refuses to start with data of a newer version, even of a newer patch release: 'cannot"
                    + " downgrade a node'",
            "elastic/elasticsearch env/NodeMetadata.java verifyUpgradeToCurrentVersion; pull request 41731");
    private static final Rule SKIPPED = Rule.error(
            "es-version-skipped",
            "a new major version starts only with data of the last minor version before it: 8 after 7.17, 9.0 after"
                    + " 8.18, 9.1 and newer after 8.19",
            "elastic/elasticsearch env/NodeMetadata.java verifyUpgradeToCurrentVersion; elastic/docs-content"
                    + " deploy-manage/upgrade.md: upgrade paths");

    private static final Rule NEWER = Rule.info(
            "es-new-major",
            "the old version cannot read data that the new version has written, and the new version cannot open indices"
                    + " created two major versions earlier",
            "Elastic documentation: upgrade Elasticsearch, reading indices from older versions");
    private static final Rule NEW_MINOR = Rule.info(
            "es-new-minor",
            "the old version cannot read data that the new version has written",
            "elastic/elasticsearch env/NodeMetadata.java verifyUpgradeToCurrentVersion");
    private static final Rule RELEASE_ORDER = Rule.warning(
            "es-release-order",
            "Elastic supports an upgrade only to a version that was released later, and several series get patch releases at the same time",
            "elastic/stack-docs pull request 2948");

    void check() {
        Version was = before.version();
        Version is = after.version();
        if (was == null || is == null || (was.isAtLeast(is) && is.isAtLeast(was))) {
            return;
        }
        Spot spot = set.image(after.text("name"), before, after);
        String what = after.product().name() + " " + was + " -> " + is;
        String stop = requiredUpgrade(after.product(), was, is);
        if (!stop.isEmpty() || was.isAtLeast(is)) {
            verdicts.add(
                    Effect.AT_RISK,
                    after.fatalVariantOf(stop.isEmpty() ? OLDER : SKIPPED),
                    spot,
                    what,
                    stop.isEmpty() ? "restore a snapshot from before the upgrade into a new cluster" : stop);
            return;
        }
        if (is.major() > was.major()) {
            newer(was, is);
        }
        if (after.isOpenSearch()) {
            return;
        }
        ImageChangeRules.reportIrreversible(spot, what, verdicts);
        if (is.isBeyond(was) && is.major() == was.major()) {
            verdicts.add(
                    Effect.IN_PLACE,
                    NEW_MINOR,
                    spot,
                    what,
                    Fix.steps()
                            .before(
                                    Fix.MANUAL_BACKUP,
                                    "Have a recent snapshot: it is the only way to return to " + was + ".",
                                    List.of(Actions.notice())));
        }
        if (is.isBeyond(was) && !isReleasedLater(was, is)) {
            verdicts.add(
                    Effect.AT_RISK,
                    RELEASE_ORDER,
                    spot,
                    is + " may have been released before " + was,
                    "upgrade to the latest patch release of a supported series ("
                            + ElasticsearchDistribution.RELEASES.newest() + " on " + Releases.COMPARED
                            + "), or compare the dates in Elastic's release notes");
        }
    }

    /** Whether the known releases prove the order. Supported series get their patch releases together. */
    private static boolean isReleasedLater(Version was, Version is) {
        Releases known = ElasticsearchDistribution.RELEASES;
        Releases.Series source = known.of(was);
        Releases.Series target = known.of(is);
        boolean isSourceKnown = (source == null ? known.newest() : source.newest()).isAtLeast(was);
        boolean isTargetLatest =
                target == null ? is.isBeyond(known.newest()) : !target.isOver() && is.isAtLeast(target.newest());
        return (isSourceKnown && isTargetLatest) || (was.major() == is.major() && was.patch() == 0);
    }

    private void newer(Version was, Version is) {
        verdicts.add(
                Effect.IN_PLACE,
                after.fatalVariantOf(NEWER),
                set.image(after.text("name"), before, after),
                after.product().name() + " " + was + " -> " + is,
                Fix.steps()
                        .partOf(ProcedureKind.UPGRADE)
                        .before(
                                "snapshot",
                                "Take a snapshot: it is the only way to roll back to " + was.major()
                                        + ". Reindex or delete indices that " + older(was) + " created"
                                        + (after.isOpenSearch() ? "." : "; GET _migration/deprecations lists them."),
                                List.of()));
    }

    /** The major version before the running one. OpenSearch 1 was preceded by Elasticsearch. */
    private String older(Version was) {
        return after.isOpenSearch() && was.major() == 1
                ? SearchProduct.ELASTICSEARCH.name()
                : after.product().name() + " " + (was.major() - 1);
    }

    /** The intermediate upgrade that is required; empty if the upgrade is supported. */
    private static String requiredUpgrade(SearchProduct product, Version was, Version is) {
        // The upgrade paths have no step from 8.19 to 9.0.
        return product.equals(SearchProduct.ELASTICSEARCH)
                        && is.major() == 9
                        && is.minor() == 0
                        && was.major() == 8
                        && was.minor() == 19
                ? "only 8.18 can be upgraded to 9.0: upgrade to "
                        + product.releases().newest()
                : product.releases().unsupportedUpgradeFix(was, is);
    }
}
