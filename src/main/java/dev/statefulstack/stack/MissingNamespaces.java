package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds stacks without a namespace in an environment whose other stacks have one. */
final class MissingNamespaces {
    private static final Rule FORGOTTEN = Rule.warning(
            "namespace-forgotten",
            "the namespace is part of every member's DNS name, so changing it later creates a new cluster",
            "statefulstack");

    private MissingNamespaces() {}

    static List<Finding> check(List<EnvironmentServices> environments) {
        List<Finding> found = new ArrayList<>();
        for (EnvironmentServices environment : environments) {
            String other = null;
            for (Links stack : environment.stacks()) {
                Setting<String> explicit = explicitNamespace(stack);
                other = other == null && explicit != null ? explicit.value() : other;
            }
            for (Links stack : environment.stacks()) {
                if (other != null
                        && stack.stack() instanceof StackBase<?>
                        && explicitNamespace(stack) == null
                        && !stack.allows(FORGOTTEN)) {
                    found.add(stack.finding(
                            FORGOTTEN,
                            "the namespace is '" + stack.stack().namespace() + "', but other stacks of " + environment
                                    + " are in '" + other + "'",
                            "call .namespace(name)"));
                }
            }
        }
        return found;
    }

    private static @Nullable Setting<String> explicitNamespace(Links stack) {
        return stack.stack() instanceof StackBase<?> ours ? ours.options().explicit(CommonOptions.NAMESPACE) : null;
    }
}
