package dev.statefulstack.internal.model.resources;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A field of a model class: its serialized name, and when it is omitted. */
final class ModelField {
    /** The fix for every unsupported value: plain maps, lists and scalars are always supported. */
    static final String CONVERT = "Convert the resource to plain values first: new KubernetesSerialization()"
            + ".convertValue(resource, GenericKubernetesResource.class).";

    private final Field field;

    /** {@link Field#get} would make the JVM generate a class for each field that is read often, which slows down a short run. */
    private final VarHandle handle;

    private final ScalarNode key;
    private final boolean ignored;
    private final boolean omittedIfEmpty;
    private final boolean keyed;
    private final @Nullable String refusal;

    private ModelField(Field field, String name, boolean ignored, boolean leftOutIfEmpty, @Nullable String problem) {
        this.field = field;
        this.handle = handle(field);
        this.key = ScalarNode.string(name);
        this.ignored = ignored;
        this.omittedIfEmpty = leftOutIfEmpty;
        this.keyed = field.getType() == Map.class;
        this.refusal =
                problem == null ? null : describe(field) + " " + problem + ", which is not supported. " + CONVERT;
    }

    /** Reads the field's Jackson annotations. */
    static ModelField byAnnotations(Field field) {
        String name = field.getName();
        boolean isProperty = false;
        boolean ignored = false;
        boolean leftOutIfEmpty = false;
        String problem = null;
        for (Annotation annotation : field.getDeclaredAnnotations()) {
            if (annotation instanceof JsonProperty property) {
                isProperty = true;
                name = property.value().isEmpty() ? name : property.value();
            } else if (annotation instanceof JsonInclude include) {
                leftOutIfEmpty = omitsEmpty(include, field);
            } else if (annotation instanceof JsonIgnore ignore) {
                ignored = ignore.value();
            } else if (changesOutput(annotation)) {
                problem = "has @" + annotation.annotationType().getSimpleName();
            }
        }
        if (!isProperty && !ignored) {
            problem = "has no @JsonProperty";
        }
        return new ModelField(field, name, ignored, leftOutIfEmpty, problem);
    }

    /** Assumes the annotations that fabric8's generator puts on almost every field. A test verifies the list of exceptions. */
    static ModelField byConvention(Field field) {
        boolean holdsMany = field.getType() == List.class || field.getType() == Map.class;
        return new ModelField(field, field.getName(), field.getName().equals("additionalProperties"), holdsMany, null);
    }

    ScalarNode key() {
        return key;
    }

    /** Whether the field is not serialized itself. Its map may still be what the {@code @JsonAnyGetter} returns. */
    boolean ignored() {
        return ignored;
    }

    /** Whether the field is a map, whose keys are user-defined names rather than field names. */
    boolean keyed() {
        return keyed;
    }

    /**
     * Returns the value to write, or null if Jackson omits the field.
     *
     * @throws UnsupportedValueException if the field has a value and an unsupported Jackson annotation
     */
    @Nullable
    Object read(Object object) {
        Object value = handle.get(object);
        if (value == null || (omittedIfEmpty && isEmpty(value))) {
            return null;
        }
        if (refusal != null && !ignored) {
            throw new UnsupportedValueException(refusal);
        }
        return value;
    }

    /** For tests that compare {@link #byConvention} with {@link #byAnnotations}. */
    @Override
    public String toString() {
        return describe(field) + " as " + key.text() + (ignored ? ", ignored" : omittedIfEmpty ? ", unless empty" : "")
                + (refusal == null ? "" : ", refused");
    }

    private static VarHandle handle(Field field) {
        try {
            return MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup())
                    .unreflectVarHandle(field);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Can't read " + describe(field), e);
        }
    }

    private boolean isEmpty(Object value) {
        if (keyed) {
            return ((Map<?, ?>) value).isEmpty();
        }
        return (value instanceof Collection<?> collection && collection.isEmpty())
                || (value instanceof String text && text.isEmpty());
    }

    private static boolean omitsEmpty(JsonInclude include, Field field) {
        if (include.value() == JsonInclude.Include.NON_NULL || include.value() == JsonInclude.Include.NON_EMPTY) {
            return include.value() == JsonInclude.Include.NON_EMPTY;
        }
        throw new UnsupportedValueException(
                describe(field) + " has @JsonInclude(" + include.value() + "), which is not supported. " + CONVERT);
    }

    /** Any Jackson annotation except {@code JsonDeserialize} can change the output. */
    private static boolean changesOutput(Annotation annotation) {
        String name = annotation.annotationType().getName();
        return (name.startsWith("com.fasterxml.jackson.") || name.startsWith("tools.jackson."))
                && !name.endsWith(".JsonDeserialize");
    }

    private static String describe(Field field) {
        return field.getDeclaringClass().getName() + "." + field.getName();
    }
}
