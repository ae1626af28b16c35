package dev.statefulstack.pages;

import dev.statefulstack.Main;
import dev.statefulstack.PublicOptions;
import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Effect;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.internal.cli.project.NewProject;
import dev.statefulstack.internal.cli.script.ScriptRunner;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.generate.monitoring.MonitoringGoldenTest;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.kube.Field;
import dev.statefulstack.pages.Javadocs.Method;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackBase;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Generates parts of pages: tables of options, defaults and goals, pictures, messages. */
final class MadeParts {
    private static final Path SOURCES = Path.of("src/main/java/dev/statefulstack");

    private MadeParts() {}

    /** Returns the part for a marker, which is a kind and an optional argument. The part ends with a line feed. */
    static String of(String name) {
        int space = name.indexOf(' ');
        String about = space < 0 ? "" : name.substring(space + 1);
        try {
            return switch (space < 0 ? name : name.substring(0, space)) {
                case "options" -> options(about);
                case "answers" -> getters(about);
                case "methods" -> methodTable("method", "returns", methods(about));
                case "defaults" -> defaults();
                case "versions" -> versions();
                case "advisories" -> advisories();
                case "alerts" -> alerts();
                case "effects" -> effects();
                case "imports" -> imports();
                case "index" -> optionIndex();
                case "goals" -> goals();
                case "parameters" -> parameters();
                case "doctor" -> block("text", printed("doctor", about));
                case "new" -> newFile(about);
                case "diagram" -> block("mermaid", stack(about).diagram());
                case "variables" -> block("yaml", variables(about));
                case "findings" -> block("text", findings(about));
                case "migration" -> MigrationSteps.of(about);
                case "file" -> block("yaml", Files.readString(Path.of(about)));
                default -> throw new IllegalArgumentException("unknown generated part: " + name);
            };
        } catch (Exception e) {
            throw new IllegalStateException("the part " + name, e);
        }
    }

    private static String block(String language, String text) {
        return "```" + language + "\n" + text.stripTrailing() + "\n```\n";
    }

    private static String cell(String text) {
        StringBuilder cell = new StringBuilder();
        String[] parts = text.replace("|", "\\|").split("`", -1);
        for (int i = 0; i < parts.length; i++) {
            // Every second part is code.
            cell.append(i == 0 ? "" : "`").append(i % 2 == 0 ? parts[i].replace("<", "&lt;") : parts[i]);
        }
        return cell.toString();
    }

    private static String table(List<String> heads, List<List<String>> rows) {
        StringBuilder table = new StringBuilder("| " + String.join(" | ", heads) + " |\n|")
                .append("---|".repeat(heads.size()))
                .append("\n");
        rows.forEach(row -> table.append("| " + String.join(" | ", row) + " |\n"));
        return table.toString();
    }

    private static List<Method> methods(String type) throws IOException {
        return Javadocs.of(SOURCES.resolve(type + ".java")).stream()
                .filter(method -> !method.name().equals("toString"))
                .toList();
    }

    /** Options return a modified copy of their receiver. */
    private static boolean isOption(Method method, String type) {
        return List.of(type.substring(type.lastIndexOf('/') + 1), "S").contains(method.returns());
    }

    /** Methods that only undo another option share one sentence below the table. */
    private static String options(String type) throws IOException {
        List<Method> options =
                methods(type).stream().filter(method -> isOption(method, type)).toList();
        List<Method> rows = new ArrayList<>();
        StringJoiner undo = new StringJoiner(", ", "\nTo undo an option, call ", ".\n").setEmptyValue("");
        for (Method method : options) {
            if (options.stream().anyMatch(other -> method.name().equalsIgnoreCase("without" + other.name()))) {
                undo.add("`" + method.call() + "`");
            } else {
                rows.add(method);
            }
        }
        return methodTable("option", "description", rows) + undo;
    }

    private static String getters(String type) throws IOException {
        return methodTable(
                "method",
                "returns",
                methods(type).stream().filter(method -> !isOption(method, type)).toList());
    }

    private static String methodTable(String first, String second, List<Method> methods) {
        return table(
                List.of(first, second),
                methods.stream()
                        .map(method -> List.of("`" + method.call() + "`", cell(method.text())))
                        .toList());
    }

    /** Alerts that several systems share are listed once, and first. */
    private static String alerts() {
        Map<List<String>, List<String>> systems = new LinkedHashMap<>();
        var kafka = StatefulStack.kafka("of-connect");
        List<StackBase<?>> stacks = new ArrayList<>(MonitoringGoldenTest.systems());
        stacks.add(StatefulStack.kafkaConnect("connect").uses(kafka));
        for (StackBase<?> stack : stacks) {
            StackBase<?> complete = stack instanceof PostgreSqlStack db
                    ? db.login("orders").pooler().synchronousReplication().failoverSlots()
                    : stack;
            AnyStack watched = complete.monitoring(Prometheus.operator());
            List<Field> alerts = MonitoringGoldenTest.alerts(Environment.only(watched, kafka)
                    .backup(Backup.toS3("s3://backups/eu1", "s3-keys"))
                    .stacks()
                    .getFirst());
            String system = alerts.getFirst().get("alert").text().replaceFirst("Down$", "");
            for (Field alert : alerts) {
                String means = alert.get("annotations", "summary")
                        .text()
                        .replaceFirst("^\\S+ ", "")
                        .replace("{{ $value }}", "N")
                        .replace("{{ $labels.pod }}", "POD")
                        .replaceAll("\\{\\{.*}}", "NAME");
                List<String> row = List.of(
                        alert.get("alert").text().substring(system.length()),
                        alert.get("labels", "severity").text(),
                        alert.get("for").text() + (alert.get("expr").text().contains("kube_pod_created") ? " \\*" : ""),
                        means);
                systems.computeIfAbsent(row, first -> new ArrayList<>()).add(system);
            }
        }
        List<List<String>> rows = new ArrayList<>();
        systems.forEach((row, names) -> rows.add(List.of(
                "`" + (names.size() > 1 ? "…" : names.getFirst()) + row.get(0) + "`",
                row.get(1),
                row.get(2),
                row.get(3))));
        rows.sort(Comparator.comparing(row -> !row.get(0).contains("…")));
        return table(List.of("alert", "severity", "for", "meaning"), rows);
    }

    // ---- defaults

    private static String defaults() {
        Map<String, AnyStack> systems = new LinkedHashMap<>();
        for (Systems.Known system : Systems.WITH_STACKS) {
            StackBase<?> stack = system.stack().apply("x");
            systems.put(title(system.name()), stack instanceof ElasticsearchStack search ? search.insecure() : stack);
        }
        systems.put("`of`", StatefulStack.of("x").image("example.com/x:1").port("x", 8080));
        Map<String, Function<StatefulSet, Object>> facts = new LinkedHashMap<>();
        facts.put("image", set -> Resources.container(set).getImage());
        facts.put("`.replicas`", set -> set.getSpec().getReplicas());
        facts.put("`.storage`", MadeParts::storage);
        facts.put("`.cpu`", set -> container(set, "cpu"));
        facts.put("`.memory`", set -> container(set, "memory"));
        facts.put("pod management", set -> set.getSpec().getPodManagementPolicy());
        facts.put("`minReadySeconds`", set -> set.getSpec().getMinReadySeconds());
        facts.put("grace period, seconds", set -> pod(set).getTerminationGracePeriodSeconds());
        facts.put(
                "read-only root filesystem",
                set -> Resources.container(set).getSecurityContext().getReadOnlyRootFilesystem());
        List<String> heads = new ArrayList<>(List.of("default"));
        heads.addAll(systems.keySet());
        List<List<String>> rows = new ArrayList<>();
        facts.forEach((name, fact) -> {
            List<String> row = new ArrayList<>(List.of(name));
            for (AnyStack stack : systems.values()) {
                Object value =
                        fact.apply(Resources.all(stack, StatefulSet.class).getFirst());
                boolean given = value != null && !value.toString().contains("example.com");
                row.add(given ? "`" + value + "`" : "none");
            }
            rows.add(row);
        });
        return table(heads, rows);
    }

    /** The upstream spelling. */
    private static String title(String system) {
        return switch (system) {
            case "etcd" -> system;
            case "rabbitmq" -> "RabbitMQ";
            case "postgresql" -> "PostgreSQL";
            case "zookeeper" -> "ZooKeeper";
            default -> system.substring(0, 1).toUpperCase(Locale.ROOT) + system.substring(1);
        };
    }

    private static Releases releases(Systems.Known system) {
        String image = Objects.requireNonNull(ImageReference.parse(system.defaultImage()))
                .lastSegment();
        return Objects.requireNonNull(system.servers().releases(image));
    }

    private static String advisories() {
        List<List<String>> rows = new ArrayList<>();
        for (Systems.Known system : Systems.WITH_STACKS) {
            for (Advisory each : releases(system).advisories()) {
                StringJoiner fixed = new StringJoiner(", ").setEmptyValue("no known tag");
                each.fixed().forEach(version -> fixed.add(version.toString()));
                rows.add(List.of(
                        title(system.name()) + (each.since() == null ? "" : " " + each.since() + "+"),
                        each.id() + ": " + each.impact()
                                + (each.precondition().isEmpty() ? "" : ", only with `" + each.precondition() + "`"),
                        fixed.toString(),
                        each.mitigation() == null
                                ? "none"
                                : "`" + each.mitigation() + "`"
                                        + (each.mitigation() instanceof Advisory.Limit ? ", in fixed versions" : "")));
            }
        }
        return table(List.of("system", "advisory", "fixed in", "generated mitigation"), rows)
                + "\nThe advisories were read on " + Advisory.READ + ".\n";
    }

    private static String versions() {
        List<List<String>> rows = new ArrayList<>();
        for (Systems.Known system : Systems.WITH_STACKS) {
            Releases known = releases(system);
            String first = known.first().toString();
            String last = known.series().getLast().toString();
            StringJoiner maintained = new StringJoiner(", ");
            for (Releases.Series series : known.series()) {
                if (!series.isOver()) {
                    maintained.add(
                            series.newest() + (series.until().isEmpty() ? "" : " (until " + series.until() + ")"));
                }
            }
            rows.add(List.of(
                    title(system.name()), first.equals(last) ? first : first + " to " + last, maintained.toString()));
        }
        return table(List.of("system", "versions", "latest release of each series supported upstream"), rows)
                + "\nSupport status as of " + Releases.COMPARED + ".\n";
    }

    private static PodSpec pod(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec();
    }

    private static Object container(StatefulSet set, String resource) {
        Container container = Resources.container(set);
        return container.getResources().getRequests().get(resource);
    }

    private static Object storage(StatefulSet set) {
        List<PersistentVolumeClaim> claims = set.getSpec().getVolumeClaimTemplates();
        return claims.isEmpty()
                ? null
                : claims.getFirst().getSpec().getResources().getRequests().get("storage");
    }

    // ---- plan

    private static String effects() throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (Effect effect : Effect.values()) {
            rows.add(List.of(
                    "`" + effect.id() + "`",
                    cell(Javadocs.ofConstant(SOURCES.resolve("change/Effect.java"), effect.name())),
                    Effect.FAILING.contains(effect) ? "yes" : "no"));
        }
        return table(List.of("effect", "meaning", "fails by default"), rows);
    }

    /** The types of the API that scripts import automatically. */
    private static String imports() throws IOException {
        String startup = Files.readString(Path.of("target/classes/dev/statefulstack/statefulstack.jsh"));
        Map<String, StringJoiner> packages = new TreeMap<>();
        for (Class<?> type : PublicOptions.types()) {
            if (startup.contains(type.getName() + ";") || startup.contains(type.getPackageName() + ".*;")) {
                packages.computeIfAbsent(type.getPackageName(), name -> new StringJoiner(", "))
                        .add("`" + type.getSimpleName() + "`");
            }
        }
        List<List<String>> rows = new ArrayList<>();
        packages.forEach((name, types) -> rows.add(List.of("`" + name + "`", types.toString())));
        return table(List.of("package", "types"), rows);
    }

    /** The names of all options, with a link to each type's table. */
    private static String optionIndex() {
        List<Page> pages = Page.all();
        List<List<String>> rows = new ArrayList<>();
        PublicOptions.byType()
                .forEach((type, options) -> rows.add(List.of(
                        "[`" + type.getSimpleName() + "`](" + linkToTable(type, pages) + ")",
                        options.stream()
                                .map(option -> "`." + option.getName() + "`")
                                .distinct()
                                .collect(Collectors.joining(", ")))));
        return table(List.of("type", "options"), rows);
    }

    private static String linkToTable(Class<?> type, List<Page> pages) {
        Pattern marker = Pattern.compile("made by: (options|methods) \\w+/" + type.getSimpleName() + " ");
        for (Page page : pages) {
            Matcher found = marker.matcher(page.text());
            if (found.find()) {
                List<String> anchors = PagesTest.anchors(page.text().substring(0, found.start()));
                Path index = Page.named("api").file();
                String file = page.file().equals(index)
                        ? ""
                        : index.getParent().relativize(page.file()).toString();
                return file + "#" + anchors.getLast();
            }
        }
        throw new IllegalStateException("no page has the table of options of " + type.getName());
    }

    // ---- Maven

    private static List<Element> mojos() throws Exception {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        Element plugin = factory.newDocumentBuilder()
                .parse(MadeParts.class.getResourceAsStream("/META-INF/maven/plugin.xml"))
                .getDocumentElement();
        return children(plugin, "mojo");
    }

    private static List<Element> children(Element parent, String name) {
        NodeList nodes = parent.getElementsByTagName(name);
        List<Element> found = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            found.add((Element) nodes.item(i));
        }
        return found;
    }

    private static String text(Element parent, String name) {
        List<Element> found = children(parent, name);
        return found.isEmpty()
                ? ""
                : found.getFirst().getTextContent().replaceAll("\\s+", " ").strip();
    }

    private static String goals() throws Exception {
        List<List<String>> rows = new ArrayList<>();
        for (Element mojo : mojos()) {
            String phase = text(mojo, "phase");
            rows.add(List.of(
                    "`" + text(mojo, "goal") + "`",
                    cell(text(mojo, "description")),
                    phase.isEmpty() ? "" : "`" + phase + "`"));
        }
        return table(List.of("goal", "description", "phase"), rows);
    }

    /** One row per parameter, even if several goals share it. */
    private static String parameters() throws Exception {
        Map<String, List<String>> rows = new TreeMap<>();
        Map<String, TreeSet<String>> goals = new TreeMap<>();
        for (Element mojo : mojos()) {
            Element configuration = children(mojo, "configuration").getFirst();
            for (Element parameter : children(mojo, "parameter")) {
                String name = text(parameter, "name");
                List<Element> value = children(configuration, name);
                String property = value.isEmpty() ? "" : value.getFirst().getTextContent();
                if (text(parameter, "editable").equals("true") && property.startsWith("${statefulstack.")) {
                    String initial = value.getFirst()
                            .getAttribute("default-value")
                            .replace("${project.build.directory}", "target")
                            .replace("${project.basedir}/", "");
                    // Two goals may read one property into different parameters.
                    String key = property.substring(2, property.length() - 1) + " " + name;
                    goals.computeIfAbsent(key, k -> new TreeSet<>()).add(text(mojo, "goal"));
                    rows.putIfAbsent(key, List.of(name, initial, cell(text(parameter, "description"))));
                }
            }
        }
        List<List<String>> table = new ArrayList<>();
        rows.forEach((key, row) -> table.add(List.of(
                "`" + row.get(0) + "`",
                "`" + key.substring(0, key.indexOf(' ')) + "`",
                row.get(1).isEmpty() ? "" : "`" + row.get(1) + "`",
                String.join(", ", goals.get(key)),
                row.get(2))));
        return table(List.of("parameter", "property", "default", "goals", "description"), table);
    }

    // ---- program output

    /** A file of the project that {@code init} writes. */
    private static String newFile(String name) {
        Systems.Known kafka = Systems.WITH_STACKS.getFirst();
        String text = new NewProject("kafka", kafka.inStaging(), kafka.inProduction(), "kafka", kafka.newestImage())
                .files()
                .get(name);
        return block(name.substring(name.lastIndexOf('.') + 1) + " title=\"" + name + "\"", text);
    }

    private static String printed(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        Main.run(stream, stream, arguments);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Returns lines of a stack's YAML. The argument is a pattern for the end of variable names, a space, and the stack. */
    private static String variables(String argument) throws IOException, UserError {
        String[] parts = argument.split(" ", 2);
        return Pattern.compile("(?m)(?:^ *- name: \\w*(?:" + parts[0] + ")\n.*\n)+")
                .matcher(stack(parts[1]).yaml())
                .results()
                .map(lines -> lines.group().stripTrailing().stripIndent())
                .collect(Collectors.joining("\n...\n"));
    }

    private static AnyStack stack(String expression) throws IOException, UserError {
        Path script = Files.writeString(Files.createTempFile("page", ".jsh"), "emit(" + expression + ");\n");
        return new ScriptRunner(System.out, System.err)
                .stacks(script.toString())
                .members()
                .getFirst()
                .stack();
    }

    /** The output of {@code run} for a script with this stack. */
    private static String findings(String expression) throws IOException {
        Path folder = Files.createTempDirectory("page");
        Path script = Files.writeString(folder.resolve("kafka.jsh"), "emit(" + expression + ");\n");
        return printed("run", script.toString()).replace(folder + "/", "");
    }
}
