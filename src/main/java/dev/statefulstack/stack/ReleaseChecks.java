package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Group;
import dev.statefulstack.plan.Names;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.rules.NameRules;
import java.util.List;

/** Looks for what does not fit the release that a stack takes over. */
public final class ReleaseChecks extends ChecksBase {
    /** For systems, where their options ask for pods that no release has. */
    public static final Rule OTHER_PODS = Rule.fatal(
            "release-pods-differ",
            "a volume belongs to a pod by the pod's name, so pods with other names begin with empty volumes",
            "Kubernetes documentation: StatefulSet, stable storage");

    private static final Rule NAME = Rule.warning(
            "release-name-differs",
            "the volumes belong to pods whose names begin with the release's, so the cluster would begin empty",
            "bitnami/charts, common.names.fullname");
    private static final Rule IMAGE = Rule.error(
            "release-image-missing",
            "the volumes hold data of the version that runs, and most servers cannot go back once a newer one has read it",
            "statefulstack");
    private static final Rule LABEL = Rule.error(
            "release-label-taken",
            "the label is in the selector of the release's pods, so its value stays as it is",
            "bitnami/charts, kafka/templates/controller-eligible/statefulset.yaml");

    private ReleaseChecks(Settings settings, Report report) {
        super(settings, report);
    }

    /** Looks at the options by themselves. */
    static void check(Settings settings, Report report) {
        Setting<BitnamiRelease> setting = settings.options().setting(Common.RELEASE);
        if (setting != null && setting.value() != null) {
            new ReleaseChecks(settings, report).run(setting, setting.value());
        }
    }

    private void run(Setting<BitnamiRelease> setting, BitnamiRelease release) {
        Setting<String> image = settings.imageSetting();
        if (image == null || !image.isExplicit()) {
            add(
                    IMAGE,
                    setting,
                    "the stack would start " + settings.imageText() + " on the volumes of the release",
                    "call .image(...) with the version that runs now, and upgrade on another day");
        }
        if (release.name().isEmpty() || !Names.isLabelValue(release.name())) {
            add(
                    NameRules.ILLEGAL,
                    setting,
                    "'" + release.name() + "' is not a valid name of a release",
                    "write the name that helm list shows");
        }
        Setting<Integer> ordinal = settings.options().explicit(Common.FIRST_ORDINAL);
        if (ordinal != null && ordinal.value() != null && ordinal.value() != 0) {
            add(OTHER_PODS, ordinal, "the pods of a release count from 0", "leave the call out");
        }
    }

    /** Looks at the names that follow from the options. */
    static void check(StackBase<?> stack, Settings settings, Plan plan, Report report) {
        Setting<BitnamiRelease> setting = settings.options().setting(Common.RELEASE);
        if (setting != null) {
            new ReleaseChecks(settings, report)
                    .run(
                            setting,
                            plan,
                            stack.namesOf(setting.get(), plan.labels().system()));
        }
    }

    private void run(Setting<BitnamiRelease> setting, Plan plan, List<String> names) {
        String name = names.get(0);
        if (!names.contains(settings.name())) {
            add(
                    NAME,
                    setting,
                    "the chart calls the objects of this release '" + name + "', and the stack is called '"
                            + settings.name() + "'",
                    "call the stack '" + name + "'; or, if the chart's fullnameOverride is '" + settings.name()
                            + "', .allow(\"" + NAME.id() + "\", reason)");
        }
        for (Setting<KeyValue> label : settings.options().given(Common.LABEL)) {
            for (Group group : plan.groups()) {
                if (group.identity().role().labels().containsKey(label.get().key())) {
                    add(LABEL, label, label.get().key() + " is computed for this release", "use another key");
                    break;
                }
            }
        }
    }
}
