package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.resources.Images;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.SecretKeys;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link CallRecord} of a stack. It has the calls that are in effect, including those of the environment and of applications
 * that use the stack. So a call that is undone, is overridden or repeats a default changes no manifest.
 */
final class RecordedCalls {
    /** The objects show their identity and their images, and the other options change no manifest by themselves. */
    private static final List<Option<?>> UNRECORDED = List.of(
            CommonOptions.NAME,
            CommonOptions.NAMESPACE,
            CommonOptions.ENVIRONMENT,
            ImageList.OPTION,
            CommonOptions.CONTEXT,
            CommonOptions.REQUIRE,
            CommonOptions.READ_BY_OTHERS,
            CommonOptions.NOTHING_TO_REMOVE);

    /** The settings of {@link DevelopmentShape} have the origin of this call, which stands for all of them. */
    private final @Nullable Setting<Boolean> development;

    private final StackBase<?> stack;
    private final Options options;
    private final StackModel model;

    private RecordedCalls(StackBase<?> stack, StackModel model) {
        this.stack = stack;
        this.model = model;
        options = stack.options();
        development = options.setting(CommonOptions.DEVELOPMENT);
    }

    /** Annotates one of the edited objects. */
    static void addTo(List<HasMetadata> resources, StackBase<?> stack, StackModel model) {
        ObjectMeta metadata = holder(resources).getMetadata();
        if (metadata != null) {
            Map<String, String> annotations =
                    new LinkedHashMap<>(Objects.requireNonNullElse(metadata.getAnnotations(), Collections.emptyMap()));
            annotations.put(
                    Labels.CALLS,
                    CallRecord.of(new RecordedCalls(stack, model).lines()).text());
            metadata.setAnnotations(annotations);
        }
    }

    /**
     * Prefers the first Service, which is internal, so that a new topic or login leaves the workloads as they are. A ConfigMap comes last,
     * because its earlier versions stay in the cluster.
     */
    private static HasMetadata holder(List<HasMetadata> resources) {
        HasMetadata workload = null;
        for (HasMetadata resource : resources) {
            if (resource instanceof Service) {
                return resource;
            }
            workload = workload == null && Images.template(resource) != null ? resource : workload;
        }
        return workload == null ? resources.getFirst() : workload;
    }

    private List<String> lines() {
        Set<String> sorted = new TreeSet<>(CallText::compare);
        List<String> inOrder = new ArrayList<>();
        Map<String, List<String>> byKey = new TreeMap<>();
        for (Setting<?> call : options.everything()) {
            if (isInEffect(call)) {
                Option.Order order = call.option().key().order();
                if (order == Option.Order.LAST_WINS) {
                    Object[] key = call.arguments()
                            .subList(0, call.arguments().size() - 1)
                            .toArray();
                    byKey.put(CallText.of(call.option().method(), key), linesOf(call));
                } else {
                    (order == Option.Order.MATTERS ? inOrder : sorted).addAll(linesOf(call));
                }
            }
        }
        for (List<String> last : byKey.values()) {
            sorted.addAll(last);
        }
        List<String> lines = new ArrayList<>();
        for (Collection<String> calls : List.of(sorted, inOrder)) {
            for (String call : calls) {
                lines.add("." + call);
            }
        }
        return lines;
    }

    private boolean isInEffect(Setting<?> call) {
        Option<?> option = call.option().key();
        if (!call.isExplicit() || call.value() == null || UNRECORDED.contains(option)) {
            return false;
        }
        if (development != null && call.origin() == development.origin()) {
            return option == CommonOptions.DEVELOPMENT;
        }
        if (call.option() == CommonOptions.LOGIN_OF_APPLICATION) {
            return stack instanceof ServerBase<?> server && server.authenticates(new Settings(options));
        }
        Setting<?> usual = options.defaultOf(option);
        if (usual == null ? undoes(call) : call.get().equals(usual.value())) {
            return false;
        }
        // A method can switch off the option of another one.
        boolean isSideEffect = call.get().equals(false) && !isRemoval(call);
        return !isSideEffect && (!call.isShared() || applies(option));
    }

    /** Such a call is stored only to override the environment or a default. */
    private static boolean undoes(Setting<?> call) {
        return isRemoval(call) && !call.get().equals(true);
    }

    private static boolean isRemoval(Setting<?> call) {
        return call.option().method().startsWith("without");
    }

    /** An environment passes its options to all stacks. */
    private boolean applies(Option<?> option) {
        if (option == CommonOptions.BACKUP || option == CommonOptions.STARTS_EMPTY) {
            return model.parts().tasks().stream().anyMatch(Task::isBackup);
        } else if (option == CommonOptions.MONITORING) {
            return !model.parts().monitors().isEmpty();
        } else if (option == CommonOptions.STORAGE_CLASS) {
            CommonOptions.Disk disk = options.find(CommonOptions.STORAGE);
            return disk != null && disk.storageClass() == null;
        }
        return option != WriteLoss.ACCEPTED || stack instanceof SupportsWriteLoss;
    }

    private <T> List<String> linesOf(Setting<T> call) {
        Option<T> option = call.option().key();
        String method = call.option().method();
        if (option.recording() != null) {
            return option.recording().apply(call);
        } else if (option == CommonOptions.IMAGE) {
            return List.of(CallText.of("image", call.get()));
        } else if (call.get() instanceof ProcessOptions.Argument) {
            List<@Nullable Object> arguments = new ArrayList<>(call.arguments());
            arguments.set(0, maskedInCommand(call));
            return List.of(CallText.of(method, arguments.toArray()));
        } else if (call.get() instanceof Login login && !login.hasCertificate()) {
            return withGrants(
                    call.option() == CommonOptions.LOGIN_OF_APPLICATION ? "login" : method,
                    List.of(login.name()),
                    login.grants());
        } else if (call.get() instanceof Use use) {
            return linesOf(method, use, call.arguments());
        }
        List<String> chain = ChainedArguments.lines(method, call.get());
        Object[] arguments = call.arguments().toArray();
        return chain.isEmpty()
                ? List.of(
                        namesObject(call.get())
                                ? CallText.of(method, arguments)
                                : CallText.ofSetting(method, arguments))
                : chain;
    }

    private List<String> linesOf(String method, Use use, List<@Nullable Object> typed) {
        boolean isNear = use.namespace() == null || use.namespace().equals(stack.namespace());
        List<@Nullable Object> arguments = new ArrayList<>();
        if (use.alias() != null) {
            arguments.add(use.alias());
        }
        arguments.add(new CallText.Source((isNear ? "" : use.namespace() + "/") + use.name()));
        List<Grant> grants = new ArrayList<>();
        for (Object argument : typed.subList(arguments.size(), typed.size())) {
            if (argument instanceof Grant grant) {
                grants.add(grant);
            } else {
                arguments.add(argument);
            }
        }
        return withGrants(method, arguments, grants);
    }

    /** The flag that makes an argument secret can be in an earlier call. */
    private String maskedInCommand(Setting<?> argument) {
        List<String> words =
                new ArrayList<>(Objects.requireNonNullElse(options.find(ProcessOptions.COMMAND), List.of()));
        for (Setting<?> each : options.all(ProcessOptions.ARGUMENT)) {
            words.add(String.valueOf(each.argument(0)));
            if (each == argument) {
                break;
            }
        }
        return Redactor.masked(words.getLast(), Redactor.secrets(words).getLast());
    }

    /** Each grant has a line, because the grants of several calls add up. */
    private static List<String> withGrants(String method, List<?> arguments, List<Grant> grants) {
        List<String> lines = new ArrayList<>(List.of(CallText.of(method, arguments.toArray())));
        for (Grant grant : grants) {
            List<@Nullable Object> all = new ArrayList<>(arguments);
            all.add(grant);
            lines.add(CallText.of(method, all.toArray()));
        }
        return lines;
    }

    /** Returns whether the last arguments name a Secret or ConfigMap and its key, and are no setting with its value. */
    private static boolean namesObject(Object value) {
        return value instanceof SecretKeys
                || value instanceof Storage.Files
                || (value instanceof Env variable && !(variable.source() instanceof Env.Text));
    }
}
