package dev.statefulstack.elasticsearch;

import dev.statefulstack.check.Rule;

/** The rules that apply both to a stack's options and to manifests. */
final class ElasticsearchRules {
    static final Rule SECURITY_UNDECIDED = Rule.fatal(
            "es-security-undecided",
            "security is enabled by default, and a node with discovery settings does not generate a certificate: it"
                    + " exits with 'Transport SSL must be enabled if security is enabled'. A single"
                    + " node generates one, and loses it when its pod is replaced",
            "elastic/elasticsearch AutoConfigureNode.java; deviantony/docker-elk issue 668; bitnami/charts issue"
                    + " 10870");

    static final Rule INITIAL_UNKNOWN = Rule.fatal(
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

    static final Rule ZEN = Rule.fatal(
            "es-zen-settings",
            "these settings have had no effect since 7.0, and version 8 does not start with unknown settings",
            "Elastic documentation: obsolete Zen discovery settings; testcontainers/testcontainers-python issue 228");

    static final Rule INDEX_SETTING = Rule.error(
            "es-setting-of-indices",
            "the server does not start: 'node settings must not contain any index level settings'",
            "elastic/elasticsearch SettingsModule; tried on 8.19.21");

    static final Rule HEAP_OVER_HALF = Rule.error(
            "es-heap-over-half",
            "the container is OOM-killed if heap, threads and buffers exceed the memory limit; searches need the page"
                    + " cache; and above 31 GiB, the JVM cannot use compressed pointers",
            "elastic/elasticsearch MachineDependentHeap.java; Elastic documentation: JVM heap size;"
                    + " elastic/cloud-on-k8s issue 1821");

    private ElasticsearchRules() {}
}
