package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.credential.SecretCopy;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.systems.kafka.ExternalClient;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The Kafka stack of another environment as the workers reach it: its address, their login, and the Secrets to copy. */
public final class RemoteSource {
    final RemoteMirror mirror;
    final Settings workers;
    final @Nullable Setting<?> call;

    /** Null if the environment lacks it. */
    final @Nullable KafkaStack stack;

    /** Null if the stack is missing or has errors. */
    final @Nullable ClientView view;

    /** Also null if the stack has no external access. */
    final @Nullable ExternalClient client;

    RemoteSource(RemoteMirror mirror, @Nullable KafkaStack stack, Settings workers, @Nullable Setting<?> call) {
        this.mirror = mirror;
        this.stack = stack;
        this.workers = workers;
        this.call = call;
        view = stack == null ? null : viewOf(stack);
        client = stack == null || view == null
                ? null
                : ExternalClient.of(new Settings(StackValues.options(stack)), loginOf(workers));
    }

    private static @Nullable ClientView viewOf(KafkaStack stack) {
        try {
            return stack.clientView();
        } catch (InvalidStackException e) {
            return null;
        }
    }

    /** The source's environment can have workers of the same name, whose login may write. */
    static String loginOf(Settings workers) {
        return workers.name() + "-mirror";
    }

    static String namespaceOf(Settings stack) {
        return String.valueOf(stack.options().find(CommonOptions.NAMESPACE));
    }

    Settings server() {
        return new Settings(StackValues.options(Objects.requireNonNull(stack)));
    }

    /** Returns null if the source has no external address. */
    @Nullable
    Connection connection() {
        if (client == null || view == null) {
            return null;
        }
        Connection empty = new Connection(
                Mirror.KIND + "-" + mirror.alias(),
                new Login(loginOf(workers), List.of()),
                view,
                Collections.emptyMap(),
                List.of(),
                Collections.emptyMap(),
                List.of());
        return client.addTo(empty, copyName(loginOf(workers)), copyName("ca"));
    }

    /** No stack's name has a dot, and so no Secret that a stack derives has this name. */
    private String copyName(String content) {
        return mirror.alias() + "." + content;
    }

    /** Returns the Secrets to copy, with their keys. */
    Map<SecretCopy, List<Env.SecretKey>> copies() {
        Map<SecretCopy, List<Env.SecretKey>> copies = new LinkedHashMap<>();
        if (client != null) {
            Env.SecretKey ca = client.ca();
            addCopy(copies, loginOf(workers), client.credentials());
            addCopy(copies, "ca", ca == null ? List.of() : List.of(ca));
        }
        return copies;
    }

    private void addCopy(Map<SecretCopy, List<Env.SecretKey>> copies, String content, List<Env.SecretKey> keys) {
        if (!keys.isEmpty()) {
            copies.put(
                    new SecretCopy(
                            copyName(content),
                            mirror.environment(),
                            namespaceOf(server()),
                            keys.getFirst().secret()),
                    keys);
        }
    }

    /** Returns what valid workers need for their sources in other environments. */
    public static List<Requirement> requirements(Settings workers) {
        List<Requirement> all = new ArrayList<>();
        RemoteMirror.sources(workers).forEach(source -> source.addRequirements(all));
        return all;
    }

    private void addRequirements(List<Requirement> all) {
        String namespace = namespaceOf(workers);
        Set<String> stacks = Collections.singleton(workers.name());
        String from = Environments.context(Objects.requireNonNull(stack));
        String to = Objects.requireNonNullElse(workers.options().find(CommonOptions.CONTEXT), "");
        copies().forEach((copy, keys) -> {
            Map<String, String> holds = new TreeMap<>();
            keys.forEach(key -> holds.put(key.key(), copy.source()));
            String command = copy.command(holds.keySet(), from, to, namespace);
            all.add(new Requirement(Requirement.Kind.SECRET_COPY, namespace, copy.name(), command, holds, stacks));
        });
        String brokers = Objects.requireNonNull(client).address() + " and each broker behind it";
        all.add(new Requirement(Requirement.Kind.EGRESS, namespace, brokers, "", Collections.emptyMap(), stacks));
    }

    /** {@code events in eu}. */
    @Override
    public String toString() {
        return mirror.use().name() + " in " + mirror.environment();
    }
}
