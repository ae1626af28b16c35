package dev.statefulstack.change;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.stack.StackBase;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A random overlay that leaves a stack intact: annotations, labels, a first sidecar, volumes and renamed images. Its values are chosen to
 * mislead code that guesses.
 *
 * @param isDescribed false for the manifests of an older version, which have no description
 */
record Decoration(long seed, boolean isDescribed) {
    private static final ObjectMapper JSON = new ObjectMapper();
    static final String VOLUME = "audit";

    /** Returns the manifests with the overlay. Equal seeds change the same object in the same way. */
    String on(StackBase<?> stack) {
        return text(stack, this::decorate);
    }

    /** Returns the same manifests without the overlay. */
    String without(StackBase<?> stack) {
        return text(stack, object -> {});
    }

    private String text(StackBase<?> stack, Consumer<ObjectNode> change) {
        return Snapshot.ofText("stack", stack.yaml()).documents().stream()
                .map(each ->
                        (ObjectNode) json((isDescribed ? each : each.withAnnotation(Labels.DESCRIPTION, "")).root()))
                .map(object -> {
                    change.accept(object);
                    return "---\n" + object + "\n";
                })
                .collect(Collectors.joining());
    }

    private static JsonNode json(Node node) {
        if (node instanceof MapNode map) {
            ObjectNode object = JSON.createObjectNode();
            map.entries().forEach(entry -> object.set(entry.key().text(), json(entry.value())));
            return object;
        }
        if (node instanceof ListNode list) {
            return JSON.createArrayNode()
                    .addAll(list.items().stream().map(Decoration::json).toList());
        }
        ScalarNode scalar = (ScalarNode) node;
        return scalar.kind() == ScalarNode.Kind.STRING ? JSON.valueToTree(scalar.text()) : JSON.readTree(scalar.text());
    }

    private void decorate(ObjectNode object) {
        Random random = new Random(seed);
        String url = pick(
                random,
                "https://wiki.svc.example.com/db",
                "https://wiki.shop.svc.example.com",
                "db-0.other.staging.svc.corp");
        object.withObject("/metadata/annotations").put("a.example.com/runbook", url);
        object.withObject("/metadata/labels").put("team", "data");
        // Older manifests have nothing but these labels to show their stack.
        if (isDescribed) {
            Stream.of(Labels.MANAGED_BY, Labels.INSTANCE, Labels.NAME)
                    .filter(label -> random.nextBoolean())
                    .forEach(label -> object.withObject("/metadata/labels").put(label, "platform"));
        }
        if (object.at(
                        object.path("kind").asString().equals("CronJob")
                                ? "/spec/jobTemplate/spec/template"
                                : "/spec/template")
                instanceof ObjectNode template) {
            template.withObject("/metadata/annotations")
                    .put("a.example.com/runbook", url)
                    .put("kubectl.kubernetes.io/default-container", "logs");
            template.withObject("/metadata/labels").put("team", "data");
            renameImages(template, pick(random, "mirror-", "redis-team-", "hub/"));
            addSidecar(object, template, url, random);
        }
    }

    private static void renameImages(ObjectNode template, String prefix) {
        for (JsonNode container : template.findParents("image")) {
            ((ObjectNode) container)
                    .put(
                            "image",
                            "registry.example.com/" + prefix
                                    + container.get("image").asString().replaceFirst(".*/", ""));
        }
    }

    private static void addSidecar(ObjectNode object, ObjectNode template, String url, Random random) {
        String own = template.at("/spec/containers/0/image").asString();
        ObjectNode sidecar = template.withArray("/spec/containers")
                .insertObject(0)
                .put("name", "logs")
                .put(
                        "image",
                        pick(
                                random,
                                "fluent/fluent-bit:3.2.0",
                                "redis:7.2.4",
                                "postgres:15.1",
                                "apache/kafka:3.9.0",
                                own));
        sidecar.withArray("/env").addObject().put("name", "TARGET").put("value", url);
        sidecar.withArray("/ports").addObject().put("containerPort", 2020);
        ArrayNode mounts = sidecar.withArray("/volumeMounts");
        mounts.addObject().put("name", "buffer").put("mountPath", "/buffer");
        template.withArray("/spec/volumes")
                .insertObject(0)
                .put("name", "buffer")
                .putObject("emptyDir");
        if (object.at("/spec/volumeClaimTemplates") instanceof ArrayNode claims) {
            mounts.addObject()
                    .put("name", claims.at("/0/metadata/name").asString())
                    .put("mountPath", "/server")
                    .put("readOnly", random.nextBoolean());
            if (random.nextBoolean()) {
                mounts.addObject().put("name", VOLUME).put("mountPath", "/audit");
                ObjectNode claim = claims.insertObject(0);
                claim.withObject("/metadata").put("name", VOLUME);
                claim.withArray("/spec/accessModes").add("ReadWriteOnce");
                claim.withObject("/spec/resources/requests").put("storage", "1Gi");
            }
        }
    }

    private static String pick(Random random, String... values) {
        return values[random.nextInt(values.length)];
    }
}
