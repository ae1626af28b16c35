package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.RemoteServer;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.DeclaredLogin;
import dev.statefulstack.plan.UsedServer;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The arguments of {@code mirrors(environment, source)}. {@link RemoteSource} has what follows from them. */
public final class RemoteMirror implements RemoteServer {
    public static final Option<RemoteServer> OPTION = RemoteServer.OPTION.called("mirrors");

    /** With {@code mirror-} and {@code -certificate}, it is the name of a volume. */
    private static final int LONGEST_ALIAS = 44;

    private final Environment environment;
    private final Use source;

    /** Computed once, because it resolves the whole environment. */
    private volatile @Nullable List<KafkaStack> namesakes;

    public RemoteMirror(Environment environment, KafkaStack source) {
        this.environment = environment;
        this.source = Use.of(source, List.of(), null);
    }

    /** Returns what findings quote of the call. */
    public static @Nullable Object[] arguments(@Nullable Environment environment, @Nullable KafkaStack source) {
        List<@Nullable Object> arguments = Use.arguments(source, List.of());
        arguments.addFirst(
                environment == null
                        ? null
                        : Use.argument(environment.name().isEmpty() ? "environment" : environment.name()));
        return arguments.toArray();
    }

    /** Returns the source of each call, including those that cannot be used. */
    static List<RemoteSource> sources(Settings workers) {
        List<RemoteSource> all = new ArrayList<>();
        for (Setting<RemoteServer> call : workers.options().given(OPTION)) {
            if (call.get() instanceof RemoteMirror mirror) {
                all.add(mirror.passed(workers, call));
            }
        }
        return all;
    }

    public boolean isOf(@Nullable Environment other, @Nullable KafkaStack stack) {
        return other != null && other.name().equals(environment.name()) && source.isOf(stack);
    }

    String environment() {
        return environment.name();
    }

    /** A part lacks the settings that decide the source's protocol and Secrets. */
    boolean isOfPart() {
        return Environments.declared(environment).isPart();
    }

    Use use() {
        return source;
    }

    /** Returns the source's name in connectors, variables and Secrets. It has the environment's, since regions name their stacks alike. */
    String alias() {
        String full =
                (environment() + "-" + source.name()).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        return full.length() <= LONGEST_ALIAS ? full : full.substring(0, LONGEST_ALIAS - 9) + "-" + Sha256.hex(full, 4);
    }

    private RemoteSource passed(Settings workers, @Nullable Setting<?> call) {
        List<KafkaStack> known = namesakes;
        if (known == null) {
            known = isOfPart() ? List.of() : namesakesIn(environment.stacks());
            namesakes = known;
        }
        return new RemoteSource(this, select(known, workers), workers, call);
    }

    private List<KafkaStack> namesakesIn(List<AnyStack> stacks) {
        List<KafkaStack> found = new ArrayList<>();
        for (AnyStack stack : stacks) {
            if (stack instanceof KafkaStack kafka && kafka.name().equals(source.name())) {
                found.add(kafka);
            }
        }
        return found;
    }

    /** A source without a namespace means the only stack of its name, or else the one in the workers' namespace. */
    private @Nullable KafkaStack select(List<KafkaStack> stacks, Settings workers) {
        if (source.namespace() == null && stacks.size() == 1) {
            return stacks.getFirst();
        }
        String namespace = source.namespace() == null ? RemoteSource.namespaceOf(workers) : source.namespace();
        return stacks.stream()
                .filter(stack -> stack.namespace().equals(namespace))
                .findFirst()
                .orElse(null);
    }

    @Override
    public String recorded() {
        String stack = (source.namespace() == null ? "" : source.namespace() + "/") + source.name();
        return CallText.of("mirrors", new CallText.Source(environment()), new CallText.Source(stack));
    }

    @Override
    public UsedServer used(Settings client) {
        KafkaStack stack = passed(client, null).stack;
        String namespace = stack == null
                ? Objects.requireNonNullElse(source.namespace(), RemoteSource.namespaceOf(client))
                : stack.namespace();
        DeclaredLogin login = new DeclaredLogin(RemoteSource.loginOf(client), List.of());
        return new UsedServer(source.system(), namespace, source.name(), login, environment());
    }

    @Override
    public @Nullable Connection connection(Settings client) {
        return passed(client, null).connection();
    }

    @Override
    public List<Finding> checkAgainst(Map<String, List<AnyStack>> project, Settings client, Setting<?> call) {
        List<AnyStack> stacks = project.get(environment());
        return stacks == null
                ? List.of()
                : RemoteMirrorValidator.compare(
                        passed(client, call),
                        new RemoteSource(this, select(namesakesIn(stacks), client), client, call),
                        project);
    }
}
