package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.checks.CommonRules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a system's Job creates for each login and never deletes, such as a database. Reports what stays after its login is removed.
 *
 * @param kind its name in the system's documentation
 * @param file the file of the {@link DesiredState} that declares it, in which every name is in double quotes
 * @param declaration finds each one in that file; the first group is the name
 * @param servers finds the servers of a StatefulSet that can delete it
 * @param deletion returns the command that does so
 */
public record OwnedData(
        String kind,
        String file,
        Pattern declaration,
        Function<Workload, List<Server>> servers,
        Function<String, List<String>> deletion) {
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");

    public void check(Versions versions, Verdicts verdicts) {
        Map<String, Pair> states = new HashMap<>();
        for (Pair pair : versions.pairs()) {
            if (pair.kind().equals("ConfigMap") && pair.before() != null) {
                states.put(pair.namespace() + "/" + pair.name(), pair);
            }
        }
        for (StatefulSetPair set : versions.sets()) {
            Document document = set.after().document();
            String name = document.namespace() + "/" + stateName(document);
            for (Server server : servers.apply(set.after())) {
                Pair state = states.remove(name);
                if (state != null) {
                    report(state, set, server.text("name"), verdicts);
                }
            }
        }
    }

    /** Returns whether a login of the server's stack owns this in the new version. */
    public boolean isOwned(Versions versions, Workload server, String name) {
        return find(declaration, newState(versions, server)).contains(name);
    }

    /** Returns whether the new version of the server's stack names this, for example in a grant. */
    public boolean isNamed(Versions versions, Workload server, String name) {
        return find(QUOTED, newState(versions, server)).contains(name);
    }

    private static @Nullable Document newState(Versions versions, Workload server) {
        return versions.after().in(server.namespace()).stream()
                .filter(each -> each.kind().equals("ConfigMap") && each.name().equals(stateName(server.document())))
                .findFirst()
                .orElse(null);
    }

    private static String stateName(Document server) {
        return Task.name(server.stack(), DesiredState.JOB);
    }

    /** The command is in the text and is no step, so that neither {@code apply} nor a pasted procedure runs it. */
    private void report(Pair state, StatefulSetPair set, String container, Verdicts verdicts) {
        Set<String> owned = new HashSet<>(find(declaration, state.after()));
        Set<String> inUse = new HashSet<>(find(QUOTED, state.after()));
        for (String name : find(declaration, state.before())) {
            if (owned.contains(name)) {
                continue;
            }
            String[] command = deletion.apply(name).toArray(String[]::new);
            verdicts.add(
                    Effect.LEFT_BEHIND,
                    CommonRules.DATA_LEFT,
                    state.spot("data", file),
                    "the " + kind + " " + name + " stays, although its login was removed",
                    inUse.contains(name)
                            ? "keep it: a grant or another option still names it"
                            : "when you have a backup and nobody needs it, delete it with: "
                                    + KubectlText.exec(set.after(), set.after().firstPod(), container, command));
        }
    }

    private List<String> find(Pattern pattern, @Nullable Document state) {
        String text = state == null ? "" : Nodes.text(state.root(), "data", file);
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
