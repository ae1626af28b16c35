package dev.statefulstack.pages;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.pages.Page.Block;
import dev.statefulstack.pages.PageCluster.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the pods, containers, ports and Secrets that a page's commands name, and that its manifests lack. */
final class LiveCommands {
    private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"|;&<>()#]|'[^']*'|\"[^\"]*\")++");
    private static final Pattern COMMAND = Pattern.compile(
            "(?<![\\w./-])(?:kubectl|statefulstack(?= (?:status|shell|port-forward|switchover|restart|replace|rebalance|apply|secrets|backups|doctor|plan --live)))(?: +"
                    + WORD + ")++");
    private static final Pattern LOOP = Pattern.compile("(?s)for (\\w+) in ([^;]+); do\n(.*?)done");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:localhost|127\\.0\\.0\\.1|([\\w-]+)\\.([\\w-]+)\\.svc[\\w.]*):(\\d+)");

    /** The flags whose value may be the next word. */
    private static final Set<String> WITH_VALUE = Set.of(
            "-n",
            "-c",
            "-l",
            "-o",
            "-f",
            "-p",
            "--namespace",
            "--context",
            "--to",
            "--pod",
            "--without",
            "--login",
            "--rotate",
            "--port",
            "--factor");

    /** @param program what follows {@code --} */
    private record Command(List<String> words, Map<String, String> flags, String program) {
        static Command of(String line) {
            String[] halves = line.split(" -- ", 2);
            Command command = new Command(new ArrayList<>(), new TreeMap<>(), halves.length > 1 ? halves[1] : "");
            Iterator<String> words =
                    WORD.matcher(halves[0]).results().map(MatchResult::group).iterator();
            while (words.hasNext()) {
                String word = words.next();
                if (word.startsWith("-")) {
                    command.flags()
                            .put(
                                    word.replaceFirst("=.*", ""),
                                    WITH_VALUE.contains(word) ? words.next() : word.replaceFirst("[^=]*=?", ""));
                } else {
                    command.words().add(word);
                }
            }
            return command;
        }

        String word(int index) {
            return index < words.size() ? words.get(index) : "";
        }

        String flag(String name) {
            return flags.getOrDefault(name, "");
        }

        String namespace() {
            return flag("-n") + flag("--namespace");
        }
    }

    private final Map<String, List<String>> manifests;
    private final PageCluster cluster;
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> createdSecrets = new HashSet<>();
    private boolean hasGeneratedSecrets;

    private LiveCommands(Map<String, List<String>> manifests) {
        this.manifests = manifests;
        cluster = new PageCluster(
                manifests.values().stream().flatMap(List::stream).toList());
    }

    /** Whether a block needs a cluster, and no test runs it in one. */
    static boolean needsCheck(Block block) {
        return block.language().equals("sh")
                && !block.note().matches("run by \\w+(Nodes|Cluster)Test\\b.*")
                && COMMAND.matcher(block.text()).find();
    }

    /** @param manifests see {@link Page#manifests} */
    static Set<String> problems(Page page, Map<String, List<String>> manifests) {
        LiveCommands check = new LiveCommands(manifests);
        page.blocks().stream()
                .filter(LiveCommands::needsCheck)
                .flatMap(block -> unrolled(block.text()).lines())
                .forEach(check::checkLine);
        return check.problems;
    }

    private static String unrolled(String commands) {
        return LOOP.matcher(commands.replace("\\\n", " "))
                .replaceAll(loop ->
                        Matcher.quoteReplacement(Stream.of(loop.group(2).split(" ", -1))
                                .map(value -> loop.group(3).replace("$" + loop.group(1), value))
                                .collect(Collectors.joining())));
    }

    private void checkLine(String line) {
        COMMAND.matcher(line).results().map(found -> Command.of(found.group())).forEach(command -> {
            require("", "namespace", command.namespace());
            if (command.word(0).equals("kubectl")) {
                checkKubectl(command, line);
            } else {
                checkStatefulstack(command);
            }
        });
    }

    private void checkKubectl(Command command, String line) {
        Stream.of(command.flag("-l").split(",", -1)).forEach(label -> require(command.namespace(), "label", label));
        switch (command.word(1)) {
            case "exec", "logs", "port-forward" -> checkInside(command, object(command, "pod", command.word(2)));
            case "get", "describe", "delete", "patch", "scale", "wait", "annotate", "label" -> checkObjects(command, 2);
            case "rollout" -> checkObjects(command, 3);
            case "create" -> checkCreate(command);
            case "apply" -> checkSecretsExist(line);
            default -> problems.add("LiveCommands cannot check kubectl " + command.word(1));
        }
    }

    private void checkCreate(Command command) {
        switch (command.word(2)) {
            case "secret" -> {
                require(command.namespace(), "secret", command.word(4));
                createdSecrets.add(command.namespace() + "/" + command.word(4));
            }
            case "job" -> object(command, "cronjob", command.flag("--from"));
            default -> checkObjects(command, 2);
        }
    }

    private void checkObjects(Command command, int first) {
        String kind = command.word(first);
        command.words().stream()
                .skip(kind.contains("/") ? first : first + 1)
                .filter(word -> !word.contains("="))
                .forEach(word -> object(command, kind, word));
    }

    /** kubectl generates no Secrets, so the page must have created those of the manifests that the line names, or else of all. */
    private void checkSecretsExist(String line) {
        List<String> named = manifests.entrySet().stream()
                .filter(source -> line.contains(source.getKey()))
                .flatMap(source -> source.getValue().stream())
                .toList();
        for (Item secret : (named.isEmpty() ? cluster : new PageCluster(named)).all("", "secret")) {
            String name = secret.source().namespace() + "/" + secret.name();
            if (!hasGeneratedSecrets && !createdSecrets.contains(name)) {
                problems.add("nothing creates the Secret " + name + " before kubectl apply");
            }
        }
    }

    private void checkStatefulstack(Command command) {
        String namespace = command.namespace();
        Stream.of("--to", "--pod", "--without").forEach(flag -> require(namespace, "pod", command.flag(flag)));
        require(namespace, "secret", command.flag("--rotate").replaceAll(".*/|:.*", ""));
        if (!command.flag("--login").isEmpty()) {
            require(namespace, "secret", command.word(2) + "-login-" + command.flag("--login"));
        }
        switch (command.word(1)) {
            case "apply" -> hasGeneratedSecrets = true;
            case "secrets" -> hasGeneratedSecrets |= command.flags().containsKey("--create");
            case "backups", "doctor", "plan" -> require(namespace, "stack", command.flag("--stack"));
            case "replace" -> require(namespace, "pod", command.word(2));
            default ->
                checkInside(command, require(namespace, "stack", command.word(2).replaceFirst(".*\\.jsh", "")));
        }
    }

    /** Checks the container, and the ports that the command uses in it. */
    private void checkInside(Command command, List<Item> targets) {
        if (targets.isEmpty()) {
            return;
        }
        String target = targets.getFirst().name();
        List<MapNode> containers = targets.stream()
                .flatMap(item -> Nodes.maps(item.source().root(), "spec", "template", "spec", "containers").stream())
                .toList();
        if (!command.flag("-c").isEmpty() && Nodes.named(containers, command.flag("-c")) == null) {
            problems.add(target + " has no container " + command.flag("-c"));
        }
        List<MapNode> own = containers.stream()
                .flatMap(container -> Nodes.maps(container, "ports").stream())
                .toList();
        command.words().stream()
                .filter(word -> word.matches("(\\d*:)?\\d+"))
                .forEach(word -> checkPort(target, own, word.replaceFirst(".*:", "")));
        ADDRESS.matcher(command.program()).results().forEach(address -> {
            if (address.group(1) == null) {
                checkPort(target, own, address.group(3));
            } else {
                List<MapNode> ports = require(address.group(2), "service", address.group(1)).stream()
                        .flatMap(service -> Nodes.maps(service.source().root(), "spec", "ports").stream())
                        .toList();
                checkPort("the Service " + address.group(1), ports, address.group(3));
            }
        });
    }

    private void checkPort(String owner, List<MapNode> ports, String number) {
        if (ports.stream()
                .noneMatch(port -> number.equals(Nodes.text(port, "port") + Nodes.text(port, "containerPort")))) {
            problems.add(owner + " has no port " + number);
        }
    }

    /** The word is a name of this kind, or {@code KIND/NAME}. */
    private List<Item> object(Command command, String kind, String word) {
        String[] parts = (word.contains("/") ? word : kind + "/" + word).split("/", 2);
        return require(
                command.namespace(), parts[0].replaceFirst("s$", "").replace("pvc", "persistentvolumeclaim"), parts[1]);
    }

    /** Returns the object's variants, and reports if there is none. A name that is empty or in capitals names nothing. */
    private List<Item> require(String namespace, String kind, String name) {
        if (name.matches("[A-Z-]*")) {
            return List.of();
        }
        List<Item> found = cluster.all(namespace, kind).stream()
                .filter(item -> item.name().equals(name))
                .toList();
        if (found.isEmpty()) {
            problems.add("no " + kind + " " + name + (namespace.isEmpty() ? "" : " in " + namespace));
        }
        return found;
    }
}
