package dev.statefulstack.sweep;

import dev.statefulstack.internal.model.Labels;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The objects of a simulated cluster, all in one namespace, and the writes of an API server. */
final class Store {
    static final String NAMESPACE = "shop";
    static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    static final int ANNOTATION_BYTES = 262_144;
    static final JsonMapper JSON = new JsonMapper();

    private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    /** By kind in lower case, and name: {@code statefulset/db}. */
    final TreeMap<String, ObjectNode> objects = new TreeMap<>();

    final String namespace;

    /** Above the versions of recorded objects. */
    private long version = 1_000_000;

    Store(String namespace) {
        this.namespace = namespace;
    }

    Store copy() {
        Store copy = new Store(namespace);
        objects.forEach((key, object) -> copy.objects.put(key, object.deepCopy()));
        copy.version = version;
        return copy;
    }

    static List<ObjectNode> parse(String yaml) {
        return Wire.parse(yaml);
    }

    static String text(JsonNode node, String pointer) {
        return node.at(pointer).asString("");
    }

    static String name(JsonNode object) {
        return object.path("metadata").path("name").asString("");
    }

    static String key(JsonNode object) {
        return text(object, "/kind").toLowerCase(Locale.ROOT) + "/" + name(object);
    }

    /** Returns the stack of an object. */
    static String stack(JsonNode object) {
        return object.at("/metadata/labels").path(Labels.INSTANCE).asString("");
    }

    List<ObjectNode> all(String kind) {
        return List.copyOf(
                objects.subMap(kind + "/", kind + "/" + Character.MAX_VALUE).values());
    }

    ObjectNode create(ObjectNode object) {
        ObjectNode metadata = object.withObject("/metadata");
        metadata.put("uid", "uid-" + ++version).put("generation", 1).put("resourceVersion", String.valueOf(version));
        metadata.put("creationTimestamp", time());
        if (!text(object, "/kind").equals("Namespace")) {
            metadata.put("namespace", namespace);
        }
        objects.put(key(object), object);
        return object;
    }

    /** Returns a time that advances with each write. */
    String time() {
        return Instant.parse("2026-01-01T00:00:00Z").plusSeconds(version).toString();
    }

    void update(ObjectNode old, ObjectNode now) {
        ObjectNode metadata = now.withObject("/metadata");
        for (String field : List.of("uid", "namespace", "creationTimestamp")) {
            metadata.put(field, text(old, "/metadata/" + field));
        }
        metadata.put("resourceVersion", String.valueOf(++version));
        metadata.put(
                "generation",
                old.at("/metadata/generation").asInt() + (old.path("spec").equals(now.path("spec")) ? 0 : 1));
        if (old.has("status")) {
            now.set("status", old.get("status"));
        }
        objects.put(key(now), now);
    }

    /** Returns the object that {@code kubectl apply} stores. It keeps the restart's annotation, and a replica count that it has not written. */
    static ObjectNode applied(ObjectNode old, ObjectNode manifest) {
        ObjectNode now = manifest.deepCopy();
        now.withObject("/metadata/annotations").put(LAST_APPLIED, manifest.toString());
        String stamp = old == null
                ? ""
                : old.at("/spec/template/metadata/annotations")
                        .path(RESTARTED_AT)
                        .asString("");
        if (!stamp.isEmpty()) {
            now.withObject("/spec/template/metadata/annotations").put(RESTARTED_AT, stamp);
        }
        if (old != null
                && old.path("spec").has("replicas")
                && !now.path("spec").has("replicas")
                && !lastApplied(old).path("spec").has("replicas")) {
            now.withObject("/spec").set("replicas", old.at("/spec/replicas"));
        }
        if (old != null && old.has("data") && !old.at("/metadata/annotations").has(LAST_APPLIED)) {
            // Without the annotation, kubectl removes nothing.
            old.get("data")
                    .properties()
                    .forEach(key -> now.withObject("/data").putIfAbsent(key.getKey(), key.getValue()));
        }
        return now;
    }

    /** Returns the object that {@code kubectl apply --server-side} stores, if no other manager has any of its fields. */
    static ObjectNode appliedOnServer(ObjectNode manifest) {
        ObjectNode now = manifest.deepCopy();
        ObjectNode fields = fields(manifest);
        if (fields.withObjectProperty("f:metadata")
                .remove(List.of("f:name", "f:namespace"))
                .isEmpty()) {
            fields.remove("f:metadata");
        }
        now.withArray("/metadata/managedFields")
                .addObject()
                .put("manager", "kubectl")
                .put("operation", "Apply")
                .set("fieldsV1", fields);
        return now;
    }

    private static ObjectNode fields(JsonNode node) {
        ObjectNode fields = JSON.createObjectNode();
        node.properties().forEach(field -> fields.set("f:" + field.getKey(), fields(field.getValue())));
        return fields;
    }

    private static JsonNode lastApplied(ObjectNode object) {
        JsonNode annotation = object.at("/metadata/annotations").path(LAST_APPLIED);
        return annotation.isMissingNode() && object.at("/metadata").has("managedFields")
                ? object
                : JSON.readTree(annotation.asString("{}"));
    }

    static boolean changesImmutableField(ObjectNode old, ObjectNode now) {
        List<String> fields = switch (text(now, "/kind")) {
            case "StatefulSet" -> List.of("volumeClaimTemplates", "serviceName", "selector", "podManagementPolicy");
            case "Job" -> List.of("template");
            default -> List.of();
        };
        JsonNode applied = (old == null || fields.isEmpty()) ? now : lastApplied(old);
        return fields.stream()
                .anyMatch(field -> !applied.path("spec")
                        .path(field)
                        .equals(now.path("spec").path(field)));
    }

    /** Applies a JSON merge patch. */
    static ObjectNode merged(ObjectNode object, JsonNode patch) {
        patch.properties().forEach(field -> {
            if (field.getValue().isNull()) {
                object.remove(field.getKey());
            } else if (field.getValue().isObject()) {
                merged(object.withObjectProperty(field.getKey()), field.getValue());
            } else {
                object.set(field.getKey(), field.getValue());
            }
        });
        return object;
    }
}
