package dev.statefulstack.internal.compose;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.check.Finding;
import dev.statefulstack.deployment.DeploymentStack;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.generate.DeclaredEnvironment;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.UsedServer;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.ApplicationBase;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The part of an environment that runs locally, in its development shape: servers, and the applications that get variables. */
public final class LocalEnvironment {
    /**
     * A stack with its manifests.
     *
     * @param needs the ids of the stacks that must be ready first
     */
    record LocalStack(StackBase<?> stack, List<Document> objects, Set<String> needs) {
        String id() {
            return LocalEnvironment.id(stack);
        }

        Settings settings() {
            return new Settings(StackValues.options(stack));
        }
    }

    private final Map<String, StackBase<?>> stacks = new LinkedHashMap<>();
    private final Map<String, LocalStack> servers = new TreeMap<>();
    private final List<LocalStack> applications = new ArrayList<>();
    private final List<Document> customObjects = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * Generates only what is selected.
     *
     * @param selected applications as {@code [NAMESPACE/]NAME}, whose servers run; none for all
     * @throws dev.statefulstack.stack.InvalidStackException if one of these stacks has errors
     * @throws UnusableInputException if a name does not match one application, or there is no server
     */
    public LocalEnvironment(DeclaredEnvironment declared, List<String> selected) {
        List<AnyStack> all = Environments.of(declared.local()).stacks();
        for (AnyStack stack : all) {
            if (!(stack instanceof StackBase<?> ours)) {
                customObjects.addAll(StackValues.documents(stack.manifests()));
            } else if (stacks.putIfAbsent(id(ours), ours) != null) {
                throw new UnusableInputException("two stacks are named " + id(ours) + "\n  fix: rename one of them");
            }
        }
        Set<String> started = new HashSet<>();
        for (StackBase<?> stack : selected.isEmpty() ? stacks.values() : named(selected)) {
            if (isApplication(stack)) {
                stack.servers().forEach(server -> addServer(id(server), started));
                applications.add(new LocalStack(stack, StackValues.documents(stack.manifests()), new TreeSet<>()));
            } else {
                addServer(id(stack), started);
            }
        }
        if (servers.isEmpty()) {
            throw new UnusableInputException(
                    selected.isEmpty()
                            ? "the environment has no server\n  fix: add one, or select another environment"
                            : String.join(" and ", selected)
                                    + " uses no server\n  fix: declare each of its servers with .uses(server)");
        }
        if (selected.isEmpty()) {
            declared.objects().forEach(this::reportPods);
        }
    }

    private static boolean isApplication(StackBase<?> stack) {
        return stack instanceof ApplicationBase<?> || stack instanceof DeploymentStack;
    }

    private Set<StackBase<?>> named(List<String> names) {
        List<StackBase<?>> known =
                stacks.values().stream().filter(LocalEnvironment::isApplication).toList();
        Set<StackBase<?>> found = new LinkedHashSet<>();
        for (String name : names) {
            List<StackBase<?>> matches = known.stream()
                    .filter(each -> each.name().equals(name) || id(each).equals(name))
                    .toList();
            if (matches.size() != 1) {
                List<String> choices = (matches.isEmpty() ? known : matches)
                        .stream().map(LocalEnvironment::id).sorted().toList();
                throw new UnusableInputException("the environment has "
                        + (matches.isEmpty() ? "no application '" : "several applications '") + name + "'\n  fix: "
                        + (choices.isEmpty()
                                ? "declare it with StatefulStack.deployment(name) or externalApplication(name), and .uses(server)"
                                : "name one of " + String.join(", ", choices)));
            }
            found.addAll(matches);
        }
        return found;
    }

    /** Adds the server after those that it needs. One that is missing is an error of its client's manifests. */
    private void addServer(String id, Set<String> started) {
        StackBase<?> stack = stacks.get(id);
        if (stack == null || !started.add(id)) {
            return;
        }
        Set<String> needs = new TreeSet<>();
        stack.servers().forEach(server -> needs.add(id(server)));
        needs.forEach(other -> addServer(other, started));
        // Those that are still being added would close a cycle.
        needs.retainAll(servers.keySet());
        servers.put(id, new LocalStack(stack, StackValues.documents(stack.manifests()), needs));
        for (Setting<?> call : StackValues.options(stack).values(CommonOptions.NOT_RUN_LOCALLY)) {
            findings.add(call.finding(
                    ComposeRules.NOT_RUN,
                    stack.name(),
                    "the local server runs without this call",
                    "write the data that a test needs in that test"));
        }
    }

    private void reportPods(CustomObject object) {
        MapNode root = object.root();
        if (root != null && Workload.templateOf(root) != null) {
            findings.add(ComposeRules.notTranslated(
                    new Document(root, object.line()),
                    "custom objects do not run locally",
                    ComposeRules.DECLARE_OR_OVERRIDE));
        }
    }

    private static String id(AnyStack stack) {
        return stack.namespace() + "/" + stack.name();
    }

    private static String id(UsedServer server) {
        return server.namespace() + "/" + server.name();
    }

    /** Sorted by id. */
    List<LocalStack> servers() {
        return List.copyOf(servers.values());
    }

    List<LocalStack> applications() {
        return applications;
    }

    /** Returns the selected applications as {@code NAMESPACE/NAME}, sorted. */
    public List<String> applicationIds() {
        return applications.stream().map(LocalStack::id).sorted().toList();
    }

    List<Finding> findings() {
        return findings;
    }

    /** Returns all objects, also those that do not run. */
    public List<Document> documents() {
        List<Document> all = new ArrayList<>(customObjects);
        servers.values().forEach(server -> all.addAll(server.objects()));
        applications.stream()
                .filter(application -> !servers.containsKey(application.id()))
                .forEach(application -> all.addAll(application.objects()));
        return all;
    }

    /** Whether these pods run locally. */
    public boolean runs(Workload pods) {
        return servers.containsKey(pods.document().stackId()) && LocalPod.runs(pods.document());
    }
}
