package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.model.GrantKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls that exist only on the copies of one server that its clients name, as in {@code .uses(kafka.topic("reviews", 6))}. A
 * copy may lack calls, and may have those that the environment's stack has replaced or undone since.
 */
final class ServerCopies {
    private static final Rule DIFFERS = Rule.warning(
            "server-copy-differs",
            "the argument only identifies the server, whose manifests come from the stack that the environment has",
            "statefulstack");

    private static final int MOST_QUOTED = 5;

    private record Value(Option<?> option, @Nullable Object value) {
        static Value of(Setting<?> call) {
            return new Value(call.key(), call.value());
        }
    }

    private final List<Setting<?>> calls;
    private final Set<Value> values = new HashSet<>();

    /** Most clients pass the same copy. */
    private final Map<Options, List<String>> lost = new HashMap<>();

    private final boolean declaresTopics;

    /** @param stack the environment's */
    ServerCopies(StackBase<?> stack) {
        Options server = stack.options();
        declaresTopics = stack instanceof ServerBase<?> builtIn && builtIn.hasGrant(GrantKind.OWN_TOPIC);
        calls = new ArrayList<>(server.history());
        calls.addAll(server.everything());
        StackBase<?> fullSize = server.find(CommonOptions.FULL_SIZE);
        if (fullSize != null) {
            calls.addAll(fullSize.options().everything());
        }
        calls.forEach(call -> values.add(Value.of(call)));
    }

    Optional<Finding> check(String client, Setting<Use> use) {
        List<String> own = lost.computeIfAbsent(use.get().passed(), this::lostCalls);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        int more = own.size() - MOST_QUOTED;
        return Optional.of(use.finding(
                DIFFERS,
                client,
                "these calls on the argument have no effect: "
                        + (more > 0
                                ? String.join(", ", own.subList(0, MOST_QUOTED)) + " and " + more + " more"
                                : String.join(", ", own)),
                "move them to the stack " + use.get().name() + " that you pass to the environment"
                        + (declaresTopics
                                ? ". An application declares its own topic with Grant.ownTopic(name, partitions)"
                                : "")));
    }

    private List<String> lostCalls(Options copy) {
        Set<Setting<?>> current = new HashSet<>(copy.everything());
        return copy.history().stream()
                .filter(call -> current.contains(call) && !isMade(call))
                .map(Setting::toString)
                .distinct()
                .toList();
    }

    /** A value such as a lambda equals no other, but a method that builds the stack twice makes the call at the same line. */
    private boolean isMade(Setting<?> call) {
        return values.contains(Value.of(call))
                || calls.stream()
                        .anyMatch(made -> made.key() == call.key()
                                && made.origin().toString().equals(call.origin().toString())
                                && made.toString().equals(call.toString()));
    }
}
