package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Env;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Plans an application that another tool deploys. It gets the variables of a Deployment. The constant ones become a ConfigMap, whose
 * annotation records the rest as {@link ExternalPods}.
 */
public final class ExternalApplication {
    public static final Option<Boolean> OPTION = Option.of("externalApplication");
    public static final Option<KeyValue> POD_SELECTOR = Option.of("podSelector");

    private ExternalApplication() {}

    public static boolean is(Options options) {
        return options.find(OPTION) != null;
    }

    public static Map<String, String> selector(Options options) {
        Map<String, String> labels = options.sorted(POD_SELECTOR);
        return labels.isEmpty() ? Collections.singletonMap(Labels.APPLICATION, options.stack()) : labels;
    }

    /** Returns the stack's own calls that describe a workload. Servers count connections by {@code replicas}, so that has an effect. */
    public static List<Setting<?>> callsWithoutEffect(Settings settings) {
        StackBase<?> declared = settings.options().find(CommonOptions.FULL_SIZE);
        Options rest = declared == null ? settings.options() : StackValues.options(declared);
        for (Option<?> effective : List.of(
                POD_SELECTOR,
                ApplicationOptions.USES,
                ApplicationOptions.LOGIN,
                ApplicationOptions.FRAMEWORK,
                CommonOptions.NAME,
                CommonOptions.NAMESPACE,
                CommonOptions.CLUSTER_DOMAIN,
                CommonOptions.KUBERNETES_VERSION,
                CommonOptions.REPLICAS,
                CommonOptions.ENV,
                CommonOptions.LABEL,
                CommonOptions.ANNOTATION,
                CommonOptions.EDIT,
                CommonOptions.ALLOW,
                CommonOptions.READ_BY_OTHERS,
                CommonOptions.NOTHING_TO_REMOVE)) {
            rest = rest.without(effective);
        }
        return rest.everything().stream()
                .filter(call -> call.isExplicit() && !call.isShared())
                .toList();
    }

    /** Returns a model with one group, to which the user's variables are added as in any stack. */
    public static StackModel model(Settings settings) {
        Connections connections = new Connections(settings);
        List<Env> env = new ArrayList<>(List.of(Env.podName()));
        env.addAll(connections.env());
        Group pods = Group.stateful(
                Identity.only(settings.name(), settings.replicas(), 0),
                List.of(),
                new Container(
                        settings.name(),
                        "",
                        Container.Command.OF_IMAGE,
                        env,
                        settings.resources(),
                        new Container.Security(null, false)),
                new Storage(List.of(), List.of(), connections.files()),
                new Lifecycle(
                        Lifecycle.Start.PARALLEL, List.of(), Lifecycle.Probes.NONE, new Lifecycle.Stop(0, null), 0));
        return settings.model(
                settings.name(),
                null,
                new StackModel.Parts(List.of(pods.stateless()), List.of(), List.of(), List.of()));
    }

    /** Replaces that group with the ConfigMap. Kubernetes expands nothing in its values, so each reference stays in the pod template. */
    public static StackModel withoutWorkload(StackModel model, Settings settings) {
        Group group = model.groups().getFirst();
        Map<String, String> constants = new TreeMap<>();
        List<Env> others = new ArrayList<>();
        for (Env variable : group.container().env()) {
            if (variable.source() instanceof Env.Text value
                    && EnvReferences.in(value.text()).isEmpty()
                    && Names.isDataKey(variable.name())) {
                constants.put(variable.name(), EnvReferences.expand(value.text(), constants));
            } else {
                others.add(variable);
            }
        }
        ExternalPods pods = new ExternalPods(
                selector(settings.options()), others, group.storage().files());
        ConfigData config = new ConfigData(settings.name() + "-connections", constants).inPlace();
        return new StackModel(
                model.target(),
                model.labels().withAnnotation(Labels.EXTERNAL_PODS, pods.text()),
                model.placement(),
                model.protection(),
                new StackModel.Parts(List.of(), List.of(), List.of(), List.of(config)));
    }
}
