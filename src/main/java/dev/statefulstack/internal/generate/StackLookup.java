package dev.statefulstack.internal.generate;

import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.stream.Collectors;

/** Finds one stack of an environment by its name. */
public final class StackLookup {
    private StackLookup() {}

    /**
     * Returns the only stack with this name.
     *
     * @param stacks the environment's stacks of this type
     * @param name with or without {@code namespace/}
     */
    public static <T extends AnyStack> T find(List<T> stacks, Class<T> type, String name, Environment environment) {
        List<T> found = stacks.stream()
                .filter(stack -> stack.name().equals(name) || id(stack).equals(name))
                .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        String owner = ("the environment " + environment.name()).strip();
        String wanted = type.getSimpleName() + " '" + name + "'";
        throw new IllegalArgumentException(
                found.isEmpty()
                        ? owner + " has no " + wanted + (stacks.isEmpty() ? "" : ": use one of " + ids(stacks))
                        : owner + " has more than one " + wanted + ": use one of " + ids(found));
    }

    private static String ids(List<? extends AnyStack> stacks) {
        return stacks.stream().map(StackLookup::id).collect(Collectors.joining(", "));
    }

    private static String id(AnyStack stack) {
        return stack.namespace() + "/" + stack.name();
    }
}
