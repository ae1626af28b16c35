package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.stack.Environments;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The kubectl context that the environments of some manifests name.
 *
 * @param name empty if none does
 * @param without those environments among them that name none
 */
public record NamedContext(String name, Set<String> without) {
    public static final NamedContext NONE = new NamedContext("", Collections.emptySet());

    /**
     * Returns the name, if it holds for all the manifests.
     *
     * @throws UserError if an environment would borrow it from another
     */
    public String ofAll() throws UserError {
        if (name.isEmpty() || without.isEmpty()) {
            return name;
        }
        throw UserError.unreadable(
                "the manifests have an environment for the kubectl context '" + name + "', but "
                        + without.stream().sorted().map(Environments::title).collect(Collectors.joining(" and "))
                        + (without.size() == 1 ? " names" : " name") + " no context"
                        + "\n  why: one environment would be sent to another's cluster"
                        + "\n  fix: pass the directory or script of one environment. If they share the cluster, give each the same .context(...)");
    }
}
