package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import org.jspecify.annotations.Nullable;

/** The rules that apply both to a stack's options and to manifests. */
public final class ElasticsearchRules {
    public static final Rule SECURITY_UNDECIDED = Rule.fatal(
            "es-security-undecided",
            "security is enabled by default, and a node with discovery settings does not generate a certificate: it"
                    + " exits with 'Transport SSL must be enabled if security is enabled'. A single"
                    + " node generates one, and loses it when its pod is replaced",
            "elastic/elasticsearch AutoConfigureNode.java; deviantony/docker-elk issue 668; bitnami/charts issue"
                    + " 10870");

    public static final Rule INITIAL_UNKNOWN = Rule.fatal(
            "es-initial-masters-unknown",
            "the cluster bootstraps only when a majority of the listed nodes is discovered, and each name must be the"
                    + " node.name of a master-eligible node",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java; elastic/helm-charts issue 202");

    static final Rule EMPTY = Rule.fatal(
            "es-env-empty-setting",
            "the server does not start: 'null-valued setting found'",
            "elastic/elasticsearch InternalSettingsPreparer.loadOverrides; tried on 8.19.10");

    static final Rule MEMORY_LOCK = Rule.fatal(
            "es-memory-lock",
            "Kubernetes cannot set the memlock ulimit that this needs, so the server does not start",
            "elastic/elasticsearch bootstrap/BootstrapChecks.java");

    public static final Rule ZEN = Rule.fatal(
            "es-zen-settings",
            "these settings have had no effect since 7.0, and version 8 does not start with unknown settings",
            "Elastic documentation: obsolete Zen discovery settings; testcontainers/testcontainers-python issue 228");

    static final Rule INDEX_SETTING = Rule.error(
            "es-setting-of-indices",
            "the server does not start: 'node settings must not contain any index level settings'",
            "elastic/elasticsearch SettingsModule; tried on 8.19.21");

    public static final Rule HEAP_OVER_HALF = Rule.error(
            "es-heap-over-half",
            "the container is OOM-killed if heap, threads and buffers exceed the memory limit; searches need the page"
                    + " cache; and above 31 GiB, the JVM cannot use compressed pointers",
            "elastic/elasticsearch MachineDependentHeap.java; Elastic documentation: JVM heap size;"
                    + " elastic/cloud-on-k8s issue 1821");

    private ElasticsearchRules() {}

    /** Detects a setting of Zen discovery. Here and below, the name is what the user typed for the key. */
    public static @Nullable Violation checkNotZen(String key, String name) {
        return ElasticsearchConfig.isZen(key)
                ? new Violation(ZEN, name + " belongs to version 7 and older", "remove it", "remove the call")
                : null;
    }

    public static @Nullable Violation checkNotOfIndex(String key, String name) {
        String fix = "put it in an index template once the cluster is running";
        return ElasticsearchConfig.isIndexSetting(key)
                ? new Violation(INDEX_SETTING, name + " is an index setting", "remove it, and " + fix, fix)
                : null;
    }

    public static @Nullable Violation checkNoMemoryLock(String key, String name, String value) {
        String fixOfCall = "remove the call; Kubernetes nodes have no swap, so the lock is not needed";
        return ElasticsearchConfig.locksMemory(key, value)
                ? new Violation(MEMORY_LOCK, name + " is " + value, "remove it", fixOfCall)
                : null;
    }

    public static @Nullable Violation checkNotNull(String name, String value) {
        if (!ElasticsearchConfig.isYamlNull(value)) {
            return null;
        }
        return new Violation(
                EMPTY,
                "the value of " + name + " is '" + value + "', which means null in YAML",
                "remove the variable to keep the server's default",
                "remove the call to keep the server's default, or write \"[]\" for an empty list");
    }

    /** Checks a heap against the memory limit in bytes. The strings are what the message shows. */
    public static @Nullable Violation checkHeap(Heap heap, String heapText, long memory, String memoryText) {
        if (!heap.isOver(memory)) {
            return null;
        }
        return new Violation(
                HEAP_OVER_HALF,
                "the heap is " + heapText + " and the memory " + memoryText,
                "use half of the memory, at most 31 GiB",
                "use half of the memory, at most 31Gi, or raise .memory(size)");
    }
}
