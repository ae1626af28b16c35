package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.BitnamiRelease;
import java.util.List;

/** Validates that a stack matches the Helm release that it takes over. */
final class ReleaseValidator extends ChecksBase {

    private static final Rule NAME = Rule.warning(
            "release-name-differs",
            "the PVC names contain the release's pod names, so the cluster would start without its data",
            "bitnami/charts, common.names.fullname");
    private static final Rule IMAGE = Rule.error(
            "release-image-missing",
            "the volumes contain data of the running version, and most servers cannot be downgraded after a newer version has opened it",
            "statefulstack");
    private static final Rule LABEL = Rule.error(
            "release-label-taken",
            "the label is in the selector of the release's pods, so its value cannot change",
            "bitnami/charts, kafka/templates/controller-eligible/statefulset.yaml");

    private ReleaseValidator(Settings settings, Report report) {
        super(settings, report);
    }

    /** Validates the options, before the model is computed. */
    static void check(Settings settings, Report report) {
        Setting<BitnamiRelease> setting = settings.options().setting(CommonOptions.RELEASE);
        if (setting != null && setting.value() != null) {
            new ReleaseValidator(settings, report).run(setting, setting.value());
        }
    }

    private void run(Setting<BitnamiRelease> setting, BitnamiRelease release) {
        Setting<String> image = settings.imageSetting();
        if (image == null || !image.isExplicit()) {
            add(
                    IMAGE,
                    setting,
                    "the stack would start " + settings.imageText() + " on the volumes of the release",
                    "call .image(...) with the version that is running now, and upgrade in a separate change");
        }
        if (release.name().isEmpty() || !Names.isLabelValue(release.name())) {
            add(
                    NameRules.ILLEGAL,
                    setting,
                    "'" + release.name() + "' is not a valid release name",
                    "use the name that helm list shows");
        }
        Setting<Integer> ordinal = settings.options().explicit(CommonOptions.FIRST_ORDINAL);
        if (ordinal != null && ordinal.value() != null && ordinal.value() != 0) {
            add(ChecksBase.OTHER_PODS, ordinal, "the release's pod ordinals start at 0", "remove the call");
        }
    }

    /** Validates the names and labels in the model. */
    static void check(StackBase<?> stack, Settings settings, StackModel model, Report report) {
        Setting<BitnamiRelease> setting = settings.options().setting(CommonOptions.RELEASE);
        if (setting != null) {
            new ReleaseValidator(settings, report)
                    .run(
                            setting,
                            model,
                            stack.namesOf(setting.get(), model.labels().system()));
        }
    }

    private void run(Setting<BitnamiRelease> setting, StackModel model, List<String> names) {
        String name = names.getFirst();
        if (!names.contains(settings.name())) {
            add(
                    NAME,
                    setting,
                    "the chart names the objects of this release '" + name + "', but the stack is named '"
                            + settings.name() + "'",
                    "name the stack '" + name + "'; or, if the chart's fullnameOverride is '" + settings.name()
                            + "', .allow(\"" + NAME.id() + "\", reason)");
        }
        for (Setting<KeyValue> label : settings.options().given(CommonOptions.LABEL)) {
            for (Group group : model.groups()) {
                if (group.identity().role().labels().containsKey(label.get().key())) {
                    add(LABEL, label, label.get().key() + " is computed for this release", "use another key");
                    break;
                }
            }
        }
    }
}
