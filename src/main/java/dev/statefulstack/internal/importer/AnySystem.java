package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Imports a StatefulSet of an unknown system as a custom stack, {@code StatefulStack.of(name)}. */
final class AnySystem {
    /** Container fields that are converted, or that stacks set themselves. */
    private static final String KNOWN = "name|image|imagePullPolicy|command|args|ports|env|resources|volumeMounts"
            + "|lifecycle|.*Probe|securityContext|terminationMessage.*";

    /** A stack's defaults, in seconds. */
    private static final int GRACE = 30;

    private static final int MIN_READY = 10;

    private final ImportedMember member;
    private final MapNode container;
    private final Calls calls;
    private final MemberTexts texts;

    /** Port names, by port number and by name. */
    private final Map<String, String> ports = new TreeMap<>();

    private AnySystem(ImportedMember member, Calls calls, MemberTexts texts) {
        this.member = member;
        this.container = member.container();
        this.calls = calls;
        this.texts = texts;
    }

    static Calls calls(ImportedMember member, Input input) {
        Calls calls = new Calls("of", member.set().name());
        MemberTexts texts = new MemberTexts(member, input, calls);
        AnySystem any = new AnySystem(member, calls, texts);
        SharedCalls common = new SharedCalls(member, calls);
        Contents contents = new Contents(member, calls, texts);
        calls.addText("namespace", member.set().namespace());
        calls.addText("image", member.text("image"));
        common.size(member.replicas());
        any.ports(input);
        any.process();
        Nodes.maps(member.container(), "env").forEach(contents::variable);
        contents.mounts(input);
        any.lifecycle();
        common.scheduling(input);
        return calls;
    }

    // ---- ports

    private void ports(Input input) {
        Set<String> forClients = new TreeSet<>();
        Set<String> ofMembers = new TreeSet<>();
        for (ServiceDocument service : input.servicesOf(member.set())) {
            boolean forOthers = !service.isHeadless() && !service.name().contains("metrics");
            for (MapNode port : service.ports()) {
                String target = Nodes.text(port, port.get("targetPort") == null ? "port" : "targetPort");
                (forOthers ? forClients : ofMembers).add(target);
            }
            boolean isOurs = service.name().equals(member.set().name())
                    && service.text("type").matches("|ClusterIP");
            if (isOurs || service.name().equals(member.set().serviceName())) {
                input.replace(service.document());
            }
        }
        if (forClients.isEmpty()) {
            // Clients use the headless Service, or one that is not in the input.
            forClients.addAll(ofMembers);
        }
        for (MapNode port : Nodes.maps(container, "ports")) {
            int number = Nodes.integer(port, 0, "containerPort");
            port(Nodes.text(port, "name"), number, port, forClients, ofMembers);
        }
        for (String target : forClients) {
            if (Names.isDecimal(target, 5) && !ports.containsKey(target)) {
                port("", Integer.parseInt(target), container, forClients, ofMembers);
            }
        }
    }

    private void port(String name, int port, MapNode declared, Set<String> forClients, Set<String> ofMembers) {
        String number = String.valueOf(port);
        String legal = Names.isPortName(name) ? name : "port-" + number;
        ports.putIfAbsent(number, legal);
        ports.put(legal, legal);
        String role = "PEER";
        if (forClients.isEmpty() || forClients.contains(name) || forClients.contains(number)) {
            role = "CLIENT";
        } else if (name.contains("metrics") && !member.isGenerated()) {
            role = "METRICS";
        } else if (member.isGenerated() && !ofMembers.contains(name) && !ofMembers.contains(number)) {
            // Peers can use a port that no Service lists. Only in generated manifests does that mean a probe port.
            role = "PROBE";
        }
        Calls.Code who = new Calls.Code("Port.Role." + role);
        if (Nodes.text(declared, "protocol").equals("UDP")) {
            calls.add("port", legal, port, who, new Calls.Code("Port.Protocol.UDP"));
        } else if (role.equals("CLIENT")) {
            calls.add("port", legal, port);
        } else {
            calls.add("port", legal, port, who);
        }
        if (declared.get("hostPort") != null) {
            calls.noteUnsupported("the hostPort of port " + number);
        }
    }

    // ---- process

    private void process() {
        List<String> command =
                Nodes.items(container, "command").stream().map(Nodes::text).toList();
        int program = 1;
        while (program < command.size() && !texts.isComputed(command.get(program))) {
            program++;
        }
        if (!command.isEmpty()) {
            calls.add(
                    "command",
                    command.subList(0, program).stream().map(texts::renamed).toArray());
            // Only args can be computed, and Kubernetes appends them to the command.
            command.subList(program, command.size()).forEach(texts::argument);
        }
        Nodes.items(container, "args").forEach(argument -> texts.argument(Nodes.text(argument)));
        String own = member.text("securityContext", "runAsUser");
        String user = own.isEmpty() ? member.podText("securityContext", "runAsUser") : own;
        if (user.matches("[1-9][0-9]{0,9}")) {
            calls.add("user", new Calls.Code(user));
        } else if (!member.podText("securityContext", "runAsNonRoot").equals("true")) {
            calls.note("running as root: call .user(id) with a non-root UID, unless the image sets a numeric one");
        }
        if (member.text("securityContext", "readOnlyRootFilesystem").equals("true")) {
            calls.add("readOnlyRoot");
        }
        for (MapNode init : member.set().initContainers()) {
            if (!member.isGenerated() || !Nodes.text(init, "name").startsWith("copy-")) {
                calls.note("the init container " + Nodes.text(init, "name") + ": see .beforeStart(name, command)");
            }
        }
        for (MapNode.Entry field : container.entries()) {
            if (!field.key().text().matches(KNOWN) && !SharedCalls.isUnset(field.value())) {
                calls.noteUnsupported(field.key().text());
            }
        }
    }

    private void command(String method, String... path) {
        Object[] words = words(container, path);
        if (words.length > 0) {
            calls.add(method, words);
        }
    }

    private Object[] words(Node from, String... path) {
        return Nodes.items(from, path).stream()
                .map(Nodes::text)
                .map(texts::renamed)
                .toArray();
    }

    // ---- lifecycle

    private void lifecycle() {
        probe("startup", "startupProbe", 0);
        probe("readiness", "readinessProbe", 0);
        probe("liveness", "livenessProbe", 0);
        int delay = Nodes.integer(container, 0, "livenessProbe", "initialDelaySeconds");
        if (delay > 0 && container.get("startupProbe") == null) {
            // Stacks have no initial delay. A startup probe with the same check waits at least as long.
            probe("startup", "livenessProbe", delay);
        }
        command("beforeStop", "lifecycle", "preStop", "exec", "command");
        if (Nodes.find(container, "lifecycle", "postStart") != null) {
            calls.noteUnsupported("postStart");
        }
        Node root = member.set().document().root();
        int grace = member.podInteger(GRACE, "terminationGracePeriodSeconds");
        int ready = Nodes.integer(root, MIN_READY, "spec", "minReadySeconds");
        if (grace != GRACE) {
            calls.add("grace", grace);
        }
        if (ready != MIN_READY) {
            calls.add("minReady", ready);
        }
        if (!Nodes.text(root, "spec", "podManagementPolicy").equals("Parallel")) {
            calls.add("startInOrder");
        }
    }

    private void probe(String method, String field, int delay) {
        Node probe = container.get(field);
        if (probe == null) {
            return;
        }
        Object[] command = words(probe, "exec", "command");
        String action = command.length == 0 ? "" : Calls.call("exec", command);
        for (String kind : new String[] {"tcpSocket", "httpGet", "grpc"}) {
            String port = ports.get(Nodes.text(probe, kind, "port"));
            if (port != null && !Nodes.contains(probe, "HTTPS") && !Nodes.contains(probe, "httpHeaders")) {
                action = kind.equals("httpGet")
                        ? Calls.call("http", port, Nodes.text(probe, kind, "path"))
                        : Calls.call(kind.replace("Socket", ""), port);
            }
        }
        if (action.isEmpty() || Nodes.integer(probe, 1, "timeoutSeconds") > 5) {
            calls.noteUnsupported(field + (action.isEmpty() ? "" : ".timeoutSeconds (the stack uses 5)"));
        }
        if (!action.isEmpty()) {
            int period = Math.max(1, Nodes.integer(probe, 10, "periodSeconds"));
            int failures = Nodes.integer(probe, 3, "failureThreshold") + (delay + period - 1) / period;
            String every = period == 10 ? "" : ".every(" + period + ")";
            calls.add(
                    method,
                    new Calls.Code("Probe" + action + every + (failures == 3 ? "" : ".failures(" + failures + ")")));
        }
    }
}
