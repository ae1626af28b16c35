package dev.statefulstack.kube;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.stack.AnyStack;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Calls of any method of the DSL, with arguments that fit the types and names of its parameters. What fits a name stands
 * in {@code kube/arguments.yaml}, so that a new option needs a line there at most.
 */
final class RandomCalls {
    /** To sort them takes longer than to make a stack. */
    private static final Map<Class<?>, List<Method>> METHODS = new ConcurrentHashMap<>();

    private static final Map<String, List<Object>> BY_NAME = read();

    /** What users may give as the source of a variable. */
    private static final List<Class<?>> SOURCES =
            List.of(Env.Self.class, Env.SecretKey.class, Peers.class, ClientView.class);

    private static final Call.Argument CLIENT_VIEW = new Call.Argument(
            StatefulStack.kafka("events").namespace("streams").clientView(),
            "StatefulStack.kafka(\"events\").namespace(\"streams\").clientView()");

    private static final Call.Argument CLIENT = new Call.Argument(
            StatefulStack.kafka("events").namespace("streams"),
            "StatefulStack.kafka(\"events\").namespace(\"streams\")");

    private final SplittableRandom random;

    RandomCalls(SplittableRandom random) {
        this.random = random;
    }

    private static Map<String, List<Object>> read() {
        try {
            return new Yaml().load(Files.readString(Path.of("src/test/resources/kube/arguments.yaml")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The public methods that give a changed object of the type, in the same order in every JVM. */
    static List<Method> fluent(Class<?> type) {
        return methods(type)
                .filter(method -> !Modifier.isStatic(method.getModifiers())
                        && method.getReturnType().isAssignableFrom(type)
                        && method.getReturnType() != Object.class
                        // These need an environment.
                        && !List.of("uses", "withoutUses").contains(method.getName()))
                .toList();
    }

    /** The public methods that make an object of the type. */
    static List<Method> factories(Class<?> type) {
        return methods(type)
                .filter(method -> Modifier.isStatic(method.getModifiers()) && method.getReturnType() == type)
                .toList();
    }

    private static Stream<Method> methods(Class<?> type) {
        return METHODS
                .computeIfAbsent(
                        type,
                        missing -> Arrays.stream(missing.getMethods())
                                .filter(method -> !method.isBridge())
                                .sorted(Comparator.comparing(Method::toString))
                                .toList())
                .stream();
    }

    <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** The method, with arguments. */
    Call call(Method method) {
        List<Call.Argument> arguments = new ArrayList<>();
        for (Parameter parameter : method.getParameters()) {
            arguments.add(argument(method, parameter));
        }
        return new Call(method, arguments);
    }

    private Call.Argument argument(Method method, Parameter parameter) {
        Class<?> type = parameter.getType();
        if (type == int.class || type == long.class) {
            Number number = listed(method, parameter, Integer.class, random.nextInt(100));
            return new Call.Argument(type == int.class ? number : (Object) number.longValue(), number.toString());
        }
        if (type == String.class) {
            return text(method, parameter);
        }
        if (type == String[].class) {
            return texts(method, parameter);
        }
        if (type == Grant[].class) {
            Call.Argument grant = made(Grant.class);
            return new Call.Argument(new Grant[] {(Grant) grant.value()}, grant.java(), grant.calls());
        }
        if (method.getName().equals("editPods")) {
            return new Call.Argument(
                    (Consumer<PodTemplateSpec>) pod -> pod.getSpec().setSchedulerName("other"),
                    "pod -> pod.getSpec().setSchedulerName(\"other\")");
        }
        if (type == UnaryOperator.class) {
            return change(
                    (Class<?>) ((ParameterizedType) parameter.getParameterizedType()).getActualTypeArguments()[0]);
        }
        if (parameter.getName().equals("etcd")) {
            return new Call.Argument(
                    StatefulStack.etcd("lock").namespace("streams").clientView(),
                    "StatefulStack.etcd(\"lock\").namespace(\"streams\").clientView()");
        }
        if (type == Map.class) {
            Call.Argument peers = made(Peers.class);
            return new Call.Argument(
                    Map.of("peers", peers.value()), "Map.of(\"peers\", " + peers.java() + ")", peers.calls());
        }
        return made(type == Env.Source.class ? any(SOURCES) : type);
    }

    private Call.Argument text(Method method, Parameter parameter) {
        String text = listed(method, parameter, String.class, null);
        if (text == null) {
            StringBuilder any = new StringBuilder();
            for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
                any.append(any(BY_NAME.get("texts")));
            }
            text = random.nextInt(50) == 0 ? any.toString().repeat(1000) : any.toString();
        }
        return new Call.Argument(text, Json.write(text).strip());
    }

    private Call.Argument texts(Method method, Parameter parameter) {
        List<Call.Argument> texts = new ArrayList<>();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            texts.add(text(method, parameter));
        }
        return new Call.Argument(
                texts.stream().map(Call.Argument::value).toArray(String[]::new),
                texts.stream().map(Call.Argument::java).collect(Collectors.joining(", ")));
    }

    /** One of the values of the type that are listed for the parameter, or the other one where none is. */
    private <T> T listed(Method method, Parameter parameter, Class<T> type, T otherwise) {
        List<Object> values = BY_NAME.getOrDefault(
                method.getName() + "." + parameter.getName(), BY_NAME.getOrDefault(parameter.getName(), List.of()));
        List<T> fitting =
                values.stream().filter(type::isInstance).map(type::cast).toList();
        return fitting.isEmpty() ? otherwise : any(fitting);
    }

    /** An object of the type, made and changed by its own methods. */
    private Call.Argument made(Class<?> type) {
        if (type.isEnum()) {
            Object constant = Array.get(type.getEnumConstants(), random.nextInt(type.getEnumConstants().length));
            String name =
                    type.getCanonicalName().substring(type.getPackageName().length() + 1);
            return new Call.Argument(constant, name + "." + ((Enum<?>) constant).name());
        }
        if (type == ClientView.class) {
            return CLIENT_VIEW;
        }
        if (type == BackupSource.class) {
            String java = "Backup.toS3(\"s3://backups\", \"keys\").of(\"shop\", \"db\").at(\"2026-12-26T07:44:13Z\")";
            Call.Argument source = new Call.Argument(
                    Backup.toS3("s3://backups", "keys").of("shop", "db").at("2026-12-26T07:44:13Z"), java);
            List<Call> changes = changes(type);
            return new Call.Argument(apply(changes, source.value()), java + java(changes), changes);
        }
        if (type == AnyStack.class) {
            return CLIENT;
        }
        Call begin = call(any(factories(type)));
        List<Call> changes = changes(type);
        List<Call> all = new ArrayList<>(List.of(begin));
        all.addAll(changes);
        return new Call.Argument(apply(changes, begin.on(null)), begin + java(changes), all);
    }

    private Call.Argument change(Class<?> type) {
        List<Call> changes = changes(type);
        return new Call.Argument(
                (UnaryOperator<Object>) object -> apply(changes, object), "x -> x" + java(changes), changes);
    }

    private List<Call> changes(Class<?> type) {
        List<Method> fluent = fluent(type);
        List<Call> changes = new ArrayList<>();
        for (int count = fluent.isEmpty() ? 0 : random.nextInt(6); count > 0; count--) {
            changes.add(call(any(fluent)));
        }
        return changes;
    }

    private static Object apply(List<Call> calls, Object object) {
        Object changed = object;
        for (Call call : calls) {
            changed = call.on(changed);
        }
        return changed;
    }

    /** The calls as they are typed behind an object. */
    private static String java(List<Call> calls) {
        return calls.stream().map(call -> "." + call).collect(Collectors.joining());
    }
}
