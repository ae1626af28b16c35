package dev.statefulstack.internal.model;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The labels and annotations of a stack's objects. The keys are Kubernetes' recommended labels.
 *
 * @param system the system's name, such as {@code kafka}
 * @param stack the stack's name
 * @param release the Helm release that the stack takes over, or null
 * @param version the system's version, or null if it is unknown
 * @param podAnnotations the annotations of member pods
 * @param taskAnnotations the annotations of task pods
 */
public record Labels(
        String system,
        String stack,
        @Nullable String release,
        @Nullable String version,
        Map<String, String> extra,
        Map<String, String> annotations,
        Map<String, String> podAnnotations,
        Map<String, String> taskAnnotations) {
    public static final String NAME = "app.kubernetes.io/name";
    public static final String INSTANCE = "app.kubernetes.io/instance";
    public static final String COMPONENT = "app.kubernetes.io/component";
    public static final String PART_OF = "app.kubernetes.io/part-of";
    public static final String VERSION = "app.kubernetes.io/version";
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** The value of {@link #MANAGED_BY} on all generated objects. */
    public static final String MANAGER = "statefulstack";

    /** The prefix of statefulstack's label and annotation keys. */
    public static final String PREFIX = "statefulstack.dev/";

    /** The annotation in which the generator records what commands need to know about an object. */
    public static final String DESCRIPTION = PREFIX + "description";

    /** The annotation with the calls that define a stack. One of its objects has it. */
    public static final String CALLS = PREFIX + "calls";

    /** Marks the Services that Prometheus scrapes, because other Services select the same pods. */
    public static final String SCRAPE = PREFIX + "scrape";

    /**
     * The stack's name, on Services with {@link #SCRAPE}. {@link #INSTANCE} cannot serve there: Argo CD's label tracking
     * overwrites it with the Application's name.
     */
    public static final String STACK = PREFIX + "stack";

    /** The label that running members set on their own pods, so no pod template has it. Services may select it. */
    public static final String STATE = PREFIX + "state";

    /** The {@link #STATE} of the member that accepts writes. A new primary removes it from the old one. */
    public static final String PRIMARY = "primary";

    /** The annotation of a StatefulSet that reuses the volumes of a Helm release. Its value is the release name. */
    public static final String TAKES_OVER = PREFIX + "takes-over";

    /** The finalizer on the old PVC of a member that {@code replace} holds back. */
    public static final String HOLD = PREFIX + "hold";

    /** The annotation of a StatefulSet whose pods {@code apply} replaces itself. No manifest has it. */
    public static final String HELD_ROLLOUT = PREFIX + "held-rollout";

    /** Annotates the objects of a development environment, so that {@code plan} recognizes them. */
    public static final String DEVELOPMENT = PREFIX + "development";

    /** Annotates the objects of a named environment with its name, so that the commands notice the wrong cluster. */
    public static final String ENVIRONMENT = PREFIX + "environment";

    /** Annotates the objects of a stack with its {@link SecureState}, so that the commands recognize it. */
    public static final String SECURE = PREFIX + "secure";

    /** The annotation of a stopped StatefulSet or Deployment. Its value is the number of replicas with which it starts again. */
    public static final String STOPPED_REPLICAS = PREFIX + "stopped-replicas";

    /** The annotation of a stopped workload whose manifest has no replica count while it runs. */
    public static final String AUTOSCALED = PREFIX + "autoscaled";

    /** The pod label by which servers admit an external application that has no selector of its own. Its value is the stack's name. */
    public static final String APPLICATION = PREFIX + "application";

    /** The annotation of an external application's ConfigMap, which says what else its pods get. */
    public static final String EXTERNAL_PODS = PREFIX + "external-pods";

    /** The annotation that lists the Secrets which a stack needs from other environments. */
    public static final String SECRET_COPIES = PREFIX + "secret-copies";

    /** The annotation of a LoadBalancer Service with its DNS name, which the servers' certificate needs. */
    public static final String EXTERNAL_HOST = PREFIX + "external-host";

    /** The pod annotation that triggers a rolling restart when the configuration changes. */
    public static final String CONFIG_CHECKSUM = "statefulstack.dev/config-checksum";

    /** The annotation of a ConfigMap that is named by its content: its name without the hash. */
    public static final String BASE_NAME = PREFIX + "base-name";

    /** The label of a ConfigMap that has only {@link #PROGRAMS}. */
    public static final String CONTENT = PREFIX + "content";

    /** The library's own programs, as opposed to the user's settings and declarations. */
    public static final String PROGRAMS = "programs";

    /** With the value {@code disabled}, this annotation exempts an object from Flux's post-build substitution. */
    public static final String FLUX_SUBSTITUTE = "kustomize.toolkit.fluxcd.io/substitute";

    public Labels {
        extra = sorted(extra);
        annotations = sorted(annotations);
        podAnnotations = sorted(podAnnotations);
        taskAnnotations = sorted(taskAnnotations);
    }

    /** Whether the key is computed, because a selector or a tool depends on it. */
    public static boolean isComputed(String key) {
        return switch (key) {
            case NAME, INSTANCE, COMPONENT, VERSION, MANAGED_BY -> true;
            default -> key.startsWith(PREFIX);
        };
    }

    /** Returns the value of {@link #INSTANCE}. */
    public String instance() {
        return release == null ? stack : release;
    }

    /** The labels that select the pods of a role. Never the version: a StatefulSet's selector cannot change. */
    public Map<String, String> selector(PodRole role) {
        Map<String, String> labels = new TreeMap<>(role.labels());
        labels.put(NAME, system);
        labels.put(INSTANCE, instance());
        return labels;
    }

    /** The labels that select a task's pods. */
    public Map<String, String> selector(Task task) {
        Map<String, String> labels = new TreeMap<>();
        labels.put(NAME, Task.name(system, task.purpose()));
        labels.put(INSTANCE, instance());
        return labels;
    }

    /** Returns the labels of a task's pods. They are minimal, because each change to a Job's template creates a new Job. */
    public Map<String, String> all(Task task) {
        Map<String, String> labels = new TreeMap<>(extra);
        labels.putAll(selector(task));
        return labels;
    }

    /** Returns the labels of a StatefulSet or Deployment. Only it has the version label, so that an upgrade changes few lines. */
    public Map<String, String> ofWorkload(PodRole role) {
        Map<String, String> labels = all(role);
        if (version != null) {
            labels.put(VERSION, version);
        }
        return labels;
    }

    /** The labels that an object or a pod of the role carries. */
    public Map<String, String> all(PodRole role) {
        Map<String, String> labels = new TreeMap<>(extra);
        labels.putAll(selector(role));
        labels.put(MANAGED_BY, MANAGER);
        return labels;
    }

    Labels withExtra(Map<String, String> labels) {
        Map<String, String> more = new TreeMap<>(labels);
        more.putAll(extra);
        return new Labels(system, stack, release, version, more, annotations, podAnnotations, taskAnnotations);
    }

    /** Returns a copy with one more annotation on the objects. */
    public Labels withAnnotation(String key, String value) {
        Map<String, String> more = new TreeMap<>(annotations);
        more.put(key, value);
        return new Labels(system, stack, release, version, extra, more, podAnnotations, taskAnnotations);
    }

    Labels withPodAnnotation(String key, String value) {
        Map<String, String> more = new TreeMap<>(podAnnotations);
        more.put(key, value);
        return new Labels(system, stack, release, version, extra, annotations, more, taskAnnotations);
    }

    Labels withPodAnnotationsOnTasks() {
        return new Labels(system, stack, release, version, extra, annotations, podAnnotations, podAnnotations);
    }

    /** Returns a copy with the version and pod annotations of another plan's members. */
    Labels forMembersOf(Labels other) {
        return new Labels(
                system, stack, release, other.version, extra, annotations, other.podAnnotations, taskAnnotations);
    }

    private static Map<String, String> sorted(Map<String, String> map) {
        return Collections.unmodifiableMap(new TreeMap<>(map));
    }

    /** Returns the selector without {@link #STATE}, for matching against a pod template. */
    public static Map<String, String> withoutState(Map<String, String> selector) {
        if (!selector.containsKey(STATE)) {
            return selector;
        }
        Map<String, String> written = new TreeMap<>(selector);
        written.remove(STATE);
        return written;
    }
}
