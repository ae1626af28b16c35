package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Caller;
import dev.statefulstack.internal.generate.NetworkAccess;
import dev.statefulstack.internal.generate.ServiceName;
import dev.statefulstack.internal.generate.ServiceReferences;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.IngressPolicy;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Client;
import dev.statefulstack.internal.model.Clients;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A stack's Services, and its references to other Services. Only this summary is kept until the whole environment is known, because the
 * manifests of thousands of stacks would not fit in memory.
 */
@Internal
public final class Links {
    private final AnyStack stack;
    private final String line;
    private final Set<ServiceName> services = new LinkedHashSet<>();
    private final Map<ServiceName, Set<String>> ports = new HashMap<>();
    private final ServiceReferences named;

    /** Annotations that silence rules. */
    private final Set<String> allowed = new HashSet<>();

    /** The labels of the pods of each workload. */
    private final List<Map<String, String>> pods;

    /** For custom objects only. A stack is a single caller, and its options define its policies. */
    private final Map<ServiceName, List<Caller>> callers;

    private final List<IngressPolicy> policies = new ArrayList<>(0);

    /** The base names of its ConfigMaps that have no copy under that name. */
    private final Set<String> renamedConfigMaps = new TreeSet<>();

    /** The ConfigMaps that its pods read and its manifests lack. */
    private final Set<String> foreignConfigMaps = new TreeSet<>();

    /** The Secrets whose names come from the stack's name. */
    private final Set<String> derivedSecrets;

    private final Set<String> removedHosts;

    Links(AnyStack stack, List<Document> documents, String line) {
        this.stack = stack;
        this.line = line;
        pods = Caller.podsOf(documents);
        callers = isCustom() ? Caller.byService(documents) : Collections.emptyMap();
        List<MapNode> roots = new ArrayList<>(documents.size());
        for (Document document : documents) {
            roots.add(document.root());
            if (document.kind().equals("Service")) {
                ServiceName name = new ServiceName(document.name(), document.namespace());
                services.add(name);
                addPorts(name, new ServiceDocument(document));
            }
            if (isCustom() && document.kind().equals("NetworkPolicy")) {
                policies.add(new IngressPolicy(document.root()));
            }
            if (Nodes.find(document.root(), "metadata", "annotations") instanceof MapNode annotations) {
                for (MapNode.Entry entry : annotations.entries()) {
                    if (entry.key().text().startsWith(Document.ALLOW)) {
                        allowed.add(entry.key().text());
                    }
                }
            }
        }
        named = new ServiceReferences(roots);
        named.full().removeAll(services);
        addConfigMaps(documents);
        derivedSecrets = SecretCollisions.derivedBy(stack, documents);
        removedHosts = RemovedHosts.of(stack);
    }

    Set<String> removedHosts() {
        return removedHosts;
    }

    Set<String> derivedSecrets() {
        return derivedSecrets;
    }

    private void addConfigMaps(List<Document> documents) {
        Set<String> own = new HashSet<>();
        for (Document document : documents) {
            if (document.kind().equals("ConfigMap")) {
                own.add(document.name());
                renamedConfigMaps.add(ConfigNames.baseName(document));
            }
        }
        for (Workload workload : Workload.in(documents)) {
            foreignConfigMaps.addAll(ConfigNames.in(workload.template()));
        }
        renamedConfigMaps.removeAll(own);
        foreignConfigMaps.removeAll(own);
    }

    Set<String> renamedConfigMaps() {
        return renamedConfigMaps;
    }

    Set<String> foreignConfigMaps() {
        return foreignConfigMaps;
    }

    /** Behind a headless Service, clients reach the pods' own ports. */
    private void addPorts(ServiceName name, ServiceDocument service) {
        if (!service.isHeadless()) {
            Set<String> own = new LinkedHashSet<>();
            service.ports().forEach(port -> own.add(Nodes.text(port, "port")));
            ports.put(name, own);
        }
    }

    /** Returns the ports of one of its Services; empty if any port is possible. */
    Set<String> ports(ServiceName service) {
        return ports.getOrDefault(service, Collections.emptySet());
    }

    AnyStack stack() {
        return stack;
    }

    /** Returns the stack's Services. */
    Set<ServiceName> services() {
        return services;
    }

    /** Returns the other Services that it references, whether or not they exist. */
    ServiceReferences named() {
        return named;
    }

    UnmatchedNames.Subject subject() {
        return new UnmatchedNames.Subject(stack, line);
    }

    /** Whether these are the objects of {@code Environment.with}. */
    boolean isCustom() {
        return stack instanceof CustomObjects;
    }

    List<IngressPolicy> policies() {
        return policies;
    }

    /** Returns what references the Service: individual custom objects, or the whole stack. */
    List<Caller> callers(ServiceName service) {
        return isCustom()
                ? callers.getOrDefault(service, List.of())
                : List.of(new Caller(stack.name(), "", stack.namespace(), pods, named.ports(service)));
    }

    /**
     * Whether the caller's pods may connect as clients.
     *
     * @param custom the user's policies in the stack's namespace
     */
    boolean admits(Caller caller, List<IngressPolicy> custom) {
        if (!(stack instanceof StackBase<?> ours) || !ours.options().get(CommonOptions.NETWORK_POLICY)) {
            return true;
        }
        Clients admitted = NetworkAccess.of(ours.options());
        return admitted.areAnywhere()
                || admitted.pods().stream().anyMatch(client -> isOne(client, caller))
                || (!caller.pods().isEmpty() && isOne(StackBase.client(stack), caller))
                || custom.stream()
                        .anyMatch(policy -> policy.admits(caller.namespace(), caller.pods(), caller.ports(), pods));
    }

    /** A caller with unknown pods matches any labels. */
    private static boolean isOne(Client client, Caller caller) {
        return client.namespace().equals(caller.namespace())
                && (caller.pods().isEmpty()
                        || caller.pods().stream()
                                .anyMatch(labels -> labels.entrySet()
                                        .containsAll(client.labels().entrySet())));
    }

    boolean allows(Rule rule) {
        return allowed.contains(Document.ALLOW + rule.id());
    }

    /** Returns whether the address comes from a client view, rather than from an arbitrary string. */
    boolean isFromStack(ServiceName service) {
        for (Setting<?> call : calls(service)) {
            for (Object argument : call.arguments()) {
                if (argument instanceof ClientView) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Returns whether a call took the address before the environment secured the server. A string does not show that, so it counts unless
     * the stack also reads the server's CA.
     */
    boolean hasOutdatedView(ServiceName service, Links server) {
        if (!(stack instanceof StackBase<?> client) || !(server.stack instanceof ServerBase<?> secured)) {
            return false;
        }
        Setting<SecureState> secure = secured.seenByClients().options().setting(CommonOptions.SECURE);
        List<Setting<?>> calls = secure != null && secure.isShared() ? calls(service) : List.of();
        for (Setting<?> call : calls) {
            for (Object argument : call.arguments()) {
                if (argument instanceof ClientView view) {
                    return !view.isSecure();
                }
            }
        }
        String ca = new Settings(secured.options()).security().tlsSecret();
        return !calls.isEmpty() && client.options().everything().stream().noneMatch(call -> reads(call, ca));
    }

    private static boolean reads(Setting<?> call, @Nullable String secret) {
        return call.value() instanceof Env variable
                ? variable.source() instanceof Env.SecretKey key && key.secret().equals(secret)
                : call.value() instanceof Storage.Files files && files.object().equals(secret);
    }

    /** Returns a finding for each call or custom object that references the Service. If there is none, returns one for the stack. */
    List<Finding> findings(Rule rule, ServiceName service, String what, String fix) {
        List<Finding> findings = new ArrayList<>();
        for (Caller object : callers.getOrDefault(service, List.of())) {
            findings.add(finding(rule, object, what, fix));
        }
        for (Setting<?> call : calls(service)) {
            findings.add(StackGroup.locate(call.finding(rule, stack.name(), what, fix), line));
        }
        return findings.isEmpty() ? List.of(finding(rule, what, fix)) : findings;
    }

    /** A finding about one custom object. */
    Finding finding(Rule rule, Caller object, String what, String fix) {
        return StackGroup.locate(new Finding(rule, object.title(), what, fix, object.origin()), line);
    }

    /** A finding about the stack as a whole. */
    Finding finding(Rule rule, String what, String fix) {
        return new Finding(rule, stack.name(), what, fix, place());
    }

    /** Returns the location of the namespace call, because all environments may share the line that created the stack. */
    String place() {
        Setting<String> namespace =
                stack instanceof StackBase<?> ours ? ours.options().setting(CommonOptions.NAMESPACE) : null;
        String known = namespace == null ? "" : namespace.origin().toString();
        return known.isEmpty() ? line : known;
    }

    private List<Setting<?>> calls(ServiceName service) {
        List<Setting<?>> calls = new ArrayList<>();
        if (stack instanceof StackBase<?> ours) {
            for (Setting<?> setting : ours.options().everything()) {
                ServiceReferences typed =
                        new ServiceReferences(setting.isExplicit() ? String.valueOf(setting.arguments()) : "");
                if (typed.names(service)) {
                    calls.add(setting);
                }
            }
        }
        return calls;
    }
}
