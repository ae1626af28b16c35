package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** What the API server refuses is an error of the lint, and what it takes is none of the rules that come from its answers. */
@NeedsApiServer
class LintAgreesTest {
    private static final Set<String> FROM_ANSWERS =
            Set.of("value-illegal", "item-duplicate", "fields-conflict", "required-field-missing");

    private static final Path FOLDER = Path.of("src/test/resources/kube");

    private static final List<Object> TEXTS = List.of("Nonsense", "a/b/c", "../x", "x y", "-1", "");
    private static final List<Object> NUMBERS = List.of(-1, 0, 1, 100_000);

    /** Changes that no rule finds, with the reason. */
    private static final Map<String, String> EXCEPTIONS = Map.ofEntries(
            Map.entry(
                    "Pod (metadata.name|spec.containers.0.(name|image)|spec.schedulingGates.0.name) = (null)?",
                    "templates for Spark and the like are pods that lack them"),
            Map.entry(
                    "PersistentVolumeClaim spec.(accessModes.0|resources.requests.storage) = null",
                    "a patch of Kustomize looks the same"),
            Map.entry("Service spec.type = (null)?", "a patch of Kustomize that sets externalName looks the same"),
            Map.entry(
                    "Service spec.(healthCheckNodePort|ports.0.nodePort) = 1",
                    "each cluster has its own range of node ports"),
            Map.entry("CronJob spec.timeZone = .+", "the list of time zones is the server's own"),
            Map.entry("Job spec.successPolicy.rules.0.succeededIndexes = ", "the lint does not count the indexes"),
            Map.entry(
                    "LimitRange spec.limits.0.type = .+",
                    "some clusters have limits for kinds of their own, and no format tells them from the built-in ones"),
            Map.entry(
                    "HorizontalPodAutoscaler spec.metrics.3.object.describedObject.apiVersion = a/b/c",
                    "nearly any text is taken there"),
            Map.entry(
                    "DaemonSet .*windowsOptions.runAsUserName = .*/.*", "names of Windows users have their own rules"),
            Map.entry(
                    "StatefulSet .*clusterTrustBundle.(signerName = a/b/c|name = .+)",
                    "a name begins with its signer or not, and the rules differ"));

    @Test
    @Tag("exhaustive")
    void everySingleChangeOfAField() {
        Set<String> missed = new TreeSet<>();
        Set<String> wrong = new TreeSet<>();
        int refused = 0;
        int found = 0;
        for (Map<String, Object> object : EveryField.objects()) {
            Set<String> before = errors(EveryField.json(object));
            for (List<Object> path : EveryField.scalars(object)) {
                Object value = EveryField.at(object, path);
                List<Object> others = new ArrayList<>(value instanceof Integer ? NUMBERS : TEXTS);
                if (value instanceof Boolean truth) {
                    others = new ArrayList<>(List.of(!truth));
                }
                others.add(null);
                for (Object other : others) {
                    if (path.size() == 1) {
                        continue;
                    }
                    String changed = EveryField.json(EveryField.with(object, path, other));
                    if (EveryField.breaksTheServer(changed)) {
                        continue;
                    }
                    ApiServer.Answer answer = ApiServer.NEWEST.create(changed).getFirst();
                    Set<String> errors = errors(changed);
                    errors.removeAll(before);
                    String change = object.get("kind") + " "
                            + path.stream().map(String::valueOf).collect(Collectors.joining("."))
                            + " = " + other;
                    if (answer.isRejected()) {
                        refused++;
                        found += errors.isEmpty() ? 0 : 1;
                        if (errors.isEmpty() && EXCEPTIONS.keySet().stream().noneMatch(change::matches)) {
                            missed.add(change + "\t" + answer.why().replaceFirst(".*?is invalid: ", ""));
                        }
                    } else if (errors.stream()
                            .anyMatch(error -> FROM_ANSWERS.contains(error.substring(0, error.indexOf(' '))))) {
                        wrong.add(change + "\t" + errors);
                    }
                }
            }
        }
        System.out.println(found + " of " + refused + " refused changes are found");
        assertThat(wrong).isEmpty();
        assertThat(missed).isEmpty();
    }

    /** The table of fields is probed with one value of each enumeration, but another value may need other fields. */
    @Test
    @Tag("exhaustive")
    void everyValueOfAnEnumerationWithoutEachFieldBesideIt() {
        Set<String> wrong = new TreeSet<>();
        int accepted = 0;
        for (Map<String, Object> object : EveryField.objects()) {
            Set<String> before = errors(EveryField.json(object));
            for (List<Object> path : EveryField.scalars(object)) {
                List<Object> parent = path.subList(0, path.size() - 1);
                if (path.size() == 1 || !(EveryField.at(object, parent) instanceof Map<?, ?> siblings)) {
                    continue;
                }
                for (String value : otherValues(object, path)) {
                    for (Object sibling : siblings.keySet()) {
                        String changed = EveryField.json(EveryField.with(
                                EveryField.with(object, path, value), EveryField.plus(parent, sibling), null));
                        if (EveryField.breaksTheServer(changed)
                                || ApiServer.NEWEST.create(changed).getFirst().isRejected()) {
                            continue;
                        }
                        accepted++;
                        errors(changed).stream()
                                .filter(error -> !before.contains(error))
                                .filter(error -> FROM_ANSWERS.contains(error.substring(0, error.indexOf(' '))))
                                .forEach(error ->
                                        wrong.add(path + " = " + value + " without " + sibling + ": " + error));
                    }
                }
            }
        }
        assertThat(accepted).isGreaterThan(100);
        assertThat(wrong).isEmpty();
    }

    /** The server lists them when it rejects a value. */
    private static List<String> otherValues(Map<String, Object> object, List<Object> path) {
        String changed = EveryField.json(EveryField.with(object, path, "Nonsense"));
        if (!(EveryField.at(object, path) instanceof String current)
                || !current.matches("[A-Z][A-Za-z]+")
                || EveryField.breaksTheServer(changed)) {
            return List.of();
        }
        Matcher supported = Pattern.compile("\"Nonsense\": supported values: \"((\\w*\", \")*\\w*)\"")
                .matcher(ApiServer.NEWEST.create(changed).getFirst().why());
        return supported.find()
                ? Stream.of(supported.group(1).split("\", \"", -1))
                        .filter(value -> !value.equals(current))
                        .toList()
                : List.of();
    }

    /** KIND/NAME PATH VALUE, each put into good.yaml. */
    @Test
    void everyMistakeThatWasFoundWithARealServer() throws IOException {
        List<Map<String, Object>> good = new ArrayList<>();
        for (Object object : new Yaml().loadAll(Files.readString(FOLDER.resolve("good.yaml")))) {
            good.add(EveryField.map(object));
        }
        Set<String> missed = new TreeSet<>();
        for (String line : Files.readAllLines(FOLDER.resolve("mistakes.txt"))) {
            if (line.startsWith("#")) {
                continue;
            }
            String[] words = line.split(" ", 3);
            List<Object> path = new ArrayList<>();
            for (String step : words[1].split("\\.", -1)) {
                path.add(step.matches("[0-9]+") ? Integer.valueOf(step) : step);
            }
            Map<String, Object> object = good.stream()
                    .filter(one ->
                            words[0].equals(one.get("kind") + "/" + EveryField.at(one, List.of("metadata", "name"))))
                    .findFirst()
                    .orElseThrow();
            String wrong = EveryField.json(EveryField.with(object, path, new Yaml().load(words[2])));
            assertThat(ApiServer.NEWEST.create(wrong).getFirst().isRejected())
                    .as(line)
                    .isTrue();
            if (errors(wrong).isEmpty()) {
                missed.add(line);
            }
        }
        assertThat(missed).isEmpty();
    }

    private static Set<String> errors(String manifest) {
        Set<String> errors = new TreeSet<>();
        for (Finding finding :
                StatefulStack.lint().text("x.yaml", manifest).run().findings()) {
            if (finding.severity() == Severity.ERROR) {
                errors.add(finding.id() + " " + finding.path() + " " + finding.what());
            }
        }
        return errors;
    }
}
