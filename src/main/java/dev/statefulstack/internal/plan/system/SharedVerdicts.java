package dev.statefulstack.internal.plan.system;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.PodConfiguration;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.checks.ImageChangeRules;
import dev.statefulstack.internal.plan.checks.RotationVerdicts;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.systems.spec.ServerVersion;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the steps of a {@link SystemPlan} into verdicts about scaling, versions and the settings that must match. */
public final class SharedVerdicts {
    private static final Rule MANUAL_SCALING = Rule.warning(
            "members-by-hand",
            "Kubernetes only starts and stops pods; the system needs additional steps to add or remove members",
            "the system's documentation");

    private static final Rule AUTOMATIC_SCALING =
            Rule.info("members-by-itself", "members join and leave automatically", "the system's documentation");

    private static final Rule UNSUPPORTED_SCALING = Rule.error(
            "members-not-at-once",
            "the system does not support the new number of members, or cannot reach it in one step",
            "the system's documentation");

    private static final Rule APART = Rule.error(
            "members-apart",
            "each new pod starts as a separate, empty data store, and a Service routes clients to any of them",
            "the system's documentation");

    private static final Rule UPGRADED = Rule.info(
            "members-upgraded",
            "the system needs specific steps for an upgrade or a downgrade",
            "the system's documentation");

    /** Systems with their own verdicts use it too. */
    public static final Rule VERSION_REFUSED = Rule.error(
            "members-version-refused",
            "the new servers do not start on the data of the old ones, or lose some of it",
            "the system's documentation");

    private final SystemPlan plan;
    private final SystemSpec spec;

    SharedVerdicts(SystemPlan plan) {
        this.plan = plan;
        this.spec = plan.spec();
    }

    /** Returns the shared rules, and those that the classes declare. */
    public static List<Rule> rulesWith(Class<?>... own) {
        return Lists.concat(Rule.in(SharedVerdicts.class), Rule.in(own));
    }

    void check(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            checkMatchingSettings(set, verdicts);
            checkVersion(set, verdicts);
        }
    }

    @Nullable
    ScaleContract scaling(StatefulSetPair set, Versions versions) {
        Standalone standalone = spec.standalone();
        if (standalone != null && isScaledOut(standalone, set, versions)) {
            return new ScaleContract(Effect.AT_RISK, APART, "", Fix.of(standalone.instead()));
        }
        Fix fix = set.after().replicas() > set.before().replicas() ? plan.scaleUp(set) : plan.scaleDown(set);
        if (fix == null) {
            return null;
        }
        if (!fix.fix().isEmpty()) {
            return new ScaleContract(Effect.AT_RISK, UNSUPPORTED_SCALING, "", fix);
        }
        return new ScaleContract(
                fix.before().isEmpty() ? Effect.IN_PLACE : Effect.AT_RISK,
                fix.hasSteps() ? MANUAL_SCALING : AUTOMATIC_SCALING,
                "",
                fix);
    }

    /** Only scaling up from one pod counts: users who already run several know that they are independent. */
    private static boolean isScaledOut(Standalone standalone, StatefulSetPair set, Versions versions) {
        return set.before().replicas() == 1
                && set.after().replicas() > 1
                && !PodConfiguration.mayContain(
                        Pattern.compile(standalone.clusteringSetting()),
                        set.after(),
                        versions.after().in(set.after().namespace()));
    }

    String switchDowntime(Workload set) {
        return set.replicas() < 2
                ? ""
                : spec.servers(set).stream()
                        .map(plan::stopToSecure)
                        .filter(reason -> !reason.isEmpty())
                        .map(reason -> "needs a full stop, because " + reason)
                        .findFirst()
                        .orElse("");
    }

    private void checkVersion(StatefulSetPair set, Verdicts verdicts) {
        Version was = spec.version(set.before());
        Version is = spec.version(set.after());
        if (was == null || is == null || !isKnownStep(was, is)) {
            return;
        }
        Releases known = spec.releases(spec.officialName(set.after()));
        String stop = known == null ? "" : known.unsupportedUpgradeFix(was, is);
        Fix fix = !stop.isEmpty() ? Fix.of(stop) : is.isBeyond(was) ? plan.upgrade(set) : plan.downgrade(set);
        if (fix == null) {
            return;
        }
        Spot spot = set.pair().spot("spec", "template");
        // A spec can cover several products, such as Valkey and Redis.
        String product = spec.officialName(set.after());
        String what = (spec.titles().stream().anyMatch(product::equalsIgnoreCase) ? product : spec.name()) + " " + was
                + " -> " + is;
        if (!fix.fix().isEmpty()) {
            verdicts.add(Effect.AT_RISK, VERSION_REFUSED, spot, what, fix);
            return;
        }
        if (fix.hasSteps()) {
            verdicts.add(Effect.IN_PLACE, UPGRADED, spot, what, fix.partOf(ProcedureKind.UPGRADE));
        }
        if (spec instanceof StackSpec && is.isBeyond(was) && refusesRollback(set)) {
            ImageChangeRules.reportIrreversible(spot, what, verdicts);
        }
    }

    private boolean refusesRollback(StatefulSetPair upgrade) {
        Fix rollback = plan.downgrade(
                new StatefulSetPair(upgrade.pair(), /* before= */ upgrade.after(), /* after= */ upgrade.before()));
        return rollback != null && !rollback.fix().isEmpty();
    }

    private static boolean isKnownStep(Version was, Version is) {
        boolean isMinorSeen = !ServerVersion.isFloating(was) && !ServerVersion.isFloating(is);
        return was.major() != is.major() || (isMinorSeen && was.minor() != is.minor());
    }

    private void checkMatchingSettings(StatefulSetPair set, Verdicts verdicts) {
        String was = matchingSettingsOf(set.before());
        String is = matchingSettingsOf(set.after());
        if (set.before().replicas() > 1 && !was.isEmpty() && !is.isEmpty() && !was.equals(is)) {
            verdicts.add(
                    Effect.AT_RISK,
                    RotationVerdicts.TOGETHER,
                    set.pair().spot("spec", "template"),
                    was + " -> " + is,
                    Fix.steps().stopFirst(set));
        }
    }

    private String matchingSettingsOf(Workload set) {
        StringJoiner settings = new StringJoiner(", ");
        spec.servers(set).forEach(server -> settings.add(plan.matchingSettings(server)));
        return settings.toString();
    }
}
