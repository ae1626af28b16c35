package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ServiceName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds environments that write the same objects into one cluster, such as a {@code production()} that returns the stacks of
 * {@code staging}.
 *
 * <p>Equal names alone prove nothing: environments in separate clusters often use the same namespaces, and even the same stacks. But a
 * production cluster is unlikely to have a namespace {@code staging}. So this check reports only a namespace whose name matches one of the
 * environments better than the other.
 */
final class SharedObjects {
    private static final Rule SHARED = Rule.warning(
            "environments-share-objects",
            "Argo CD and Flux sync each environment separately: in one cluster, each reverts the other's changes, and"
                    + " prunes objects that the other needs",
            "Argo CD documentation: sync options, fail the sync if a shared resource is found");

    /** The shortest prefix that counts as an abbreviation of a word in {@link #ABBREVIATED}: dev, prod. */
    private static final int SHORT_FORM = 3;

    private static final List<String> ABBREVIATED =
            List.of("development", "integration", "testing", "staging", "acceptance", "production");

    private final List<Finding> findings = new ArrayList<>();

    private SharedObjects() {}

    static List<Finding> check(List<EnvironmentServices> environments) {
        Map<String, Map<EnvironmentServices, List<Links>>> byNamespace = new LinkedHashMap<>();
        for (EnvironmentServices environment : environments) {
            for (Links stack : environment.stacks()) {
                byNamespace
                        .computeIfAbsent(stack.stack().namespace(), namespace -> new LinkedHashMap<>())
                        .computeIfAbsent(environment, name -> new ArrayList<>())
                        .add(stack);
            }
        }
        SharedObjects shared = new SharedObjects();
        byNamespace.forEach(shared::check);
        return shared.findings;
    }

    private void check(String namespace, Map<EnvironmentServices, List<Links>> environments) {
        if (environments.size() < 2) {
            return;
        }
        Map<EnvironmentServices, Integer> fits = new LinkedHashMap<>();
        for (EnvironmentServices environment : environments.keySet()) {
            fits.put(environment, commonWords(namespace, environment.name()));
        }
        int best = Collections.max(fits.values());
        for (Map.Entry<EnvironmentServices, List<Links>> guest : environments.entrySet()) {
            if (fits.getOrDefault(guest.getKey(), best) < best) {
                for (EnvironmentServices owner : environments.keySet()) {
                    if (fits.getOrDefault(owner, 0) == best) {
                        check(namespace, owner, guest.getKey(), guest.getValue());
                    }
                }
            }
        }
    }

    private void check(String namespace, EnvironmentServices owner, EnvironmentServices guest, List<Links> stacks) {
        List<Links> shared = new ArrayList<>();
        for (Links stack : stacks) {
            if (isShared(stack, owner)) {
                shared.add(stack);
            }
        }
        if (!shared.isEmpty()) {
            Links first = shared.getFirst();
            int more = shared.size() - 1;
            findings.add(first.finding(
                    SHARED,
                    guest + " writes " + first.stack().name()
                            + (more == 0 ? "" : " and " + Counts.of(more, "other stack"))
                            + " into the namespace " + namespace + ", and so does " + owner,
                    "move the stacks of " + guest
                            + " to a separate namespace; if the environments are different clusters," + " .allow(\""
                            + SHARED.id() + "\", reason) on these stacks"));
        }
    }

    private static boolean isShared(Links stack, EnvironmentServices owner) {
        for (ServiceName service : stack.services()) {
            Links other = owner.owner(service);
            if (other != null) {
                return !stack.allows(SHARED) && !other.allows(SHARED);
            }
        }
        return false;
    }

    /** Counts the words of the environment's name that occur in the namespace: one for {@code shop-prod} and {@code eu/production}. */
    private static int commonWords(String namespace, String environment) {
        int common = 0;
        for (String word : words(environment)) {
            for (String other : words(namespace)) {
                if (isSame(word, other)) {
                    common++;
                    break;
                }
            }
        }
        return common;
    }

    private static String[] words(String name) {
        return name.toLowerCase(Locale.ROOT).split("[^a-z0-9]+");
    }

    private static boolean isSame(String word, String other) {
        return word.equals(other) || isShort(word, other) || isShort(other, word);
    }

    private static boolean isShort(String word, String full) {
        return word.length() >= SHORT_FORM && ABBREVIATED.contains(full) && full.startsWith(word);
    }
}
