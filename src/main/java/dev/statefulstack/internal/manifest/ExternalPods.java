package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.resources.PodFragment;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods of an application that another tool deploys, as the annotation {@link Labels#EXTERNAL_PODS} of its ConfigMap records them. That
 * has one item per line: its kind and its fields, separated by commas. A reader skips unknown lines.
 *
 * @param env the variables that are not in the ConfigMap, in order
 * @param files one key of a Secret each
 */
public record ExternalPods(Map<String, String> selector, List<Env> env, List<Storage.Files> files) {
    /** Whether the object is the ConfigMap of such an application. */
    public static boolean areIn(Document document) {
        return document.kind().equals("ConfigMap") && !textIn(document).isEmpty();
    }

    /** Returns the workloads among the documents, followed by those that stand for external applications. */
    public static List<Workload> andWorkloadsIn(List<Document> documents) {
        List<Workload> all = new ArrayList<>(Workload.in(documents));
        documents.stream()
                .filter(ExternalPods::areIn)
                .map(ExternalPods::workload)
                .forEach(all::add);
        return all;
    }

    /** Returns the known part of the application's workload, whose document is the ConfigMap. */
    public static Workload workload(Document configMap) {
        ExternalPods pods = of(configMap);
        return new Workload(configMap, PodFragment.of(pods.selector, configMap.name(), pods.env, pods.files));
    }

    public static ExternalPods of(Document configMap) {
        ExternalPods pods = new ExternalPods(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        textIn(configMap)
                .lines()
                .forEach(line -> pods.add(Stream.of(line.split(",", -1))
                        .map(field -> field.replace("%2C", ",")
                                .replace("%0A", "\n")
                                .replace("%0D", "\r")
                                .replace("%25", "%"))
                        .toArray(String[]::new)));
        return pods;
    }

    private static String textIn(Document document) {
        return Nodes.text(document.root(), "metadata", "annotations", Labels.EXTERNAL_PODS);
    }

    private void add(String[] fields) {
        switch (fields[0] + "/" + (fields.length - 1)) {
            case "label/2" -> selector.put(fields[1], fields[2]);
            case "value/2" -> env.add(Env.of(fields[1], fields[2]));
            case "secret/3" -> env.add(new Env(fields[1], new Env.SecretKey(fields[2], fields[3])));
            case "config/4" ->
                env.add(new Env(fields[1], new Env.ConfigKey(fields[2], fields[3], Boolean.parseBoolean(fields[4]))));
            case "pod/2" ->
                Stream.of(Env.Self.values())
                        .filter(each -> each.name().equals(fields[2]))
                        .forEach(each -> env.add(new Env(fields[1], each)));
            case "file/4" ->
                files.add(new Storage.Files(
                        fields[1], fields[2], Storage.Files.Source.WATCHED_SECRET, fields[3], fields[4]));
            default -> {}
        }
    }

    /** Returns the value of the annotation. */
    public String text() {
        StringBuilder text = new StringBuilder();
        selector.forEach((key, value) -> text.append(line("label", key, value)));
        env.forEach(variable -> text.append(lineOf(variable)));
        // A whole Secret could include the server's private key.
        files.forEach(file -> text.append(
                line("file", file.name(), file.mountPath(), file.object(), Objects.requireNonNull(file.key()))));
        return text.toString();
    }

    private static String lineOf(Env variable) {
        return switch (variable.source()) {
            case Env.SecretKey key -> line("secret", variable.name(), key.secret(), key.key());
            case Env.ConfigKey key ->
                line("config", variable.name(), key.configMap(), key.key(), Boolean.toString(key.optional()));
            case Env.Self self -> line("pod", variable.name(), self.name());
            case Env.Text text -> line("value", variable.name(), text.text());
            default -> throw new IllegalStateException(variable.source() + " was not resolved to a string");
        };
    }

    private static String line(String... fields) {
        return Stream.of(fields)
                .map(field -> field.replace("%", "%25")
                        .replace(",", "%2C")
                        .replace("\n", "%0A")
                        .replace("\r", "%0D"))
                .collect(Collectors.joining(",", "", "\n"));
    }
}
