package dev.statefulstack.internal.cli.script;

import java.util.List;

/** Translates the terms of Helm charts, Kubernetes and the operators, and removed names, into this library's methods. */
final class MethodTerms {
    /**
     * One meaning of some terms.
     *
     * @param terms a regular expression
     * @param note what the methods' signatures do not say; may be empty
     */
    record Meaning(String terms, List<String> methods, String note) {}

    /** If a term has several meanings, the first one that the receiver has a method for applies. */
    static final List<Meaning> ALL = List.of(
            meaning(
                    "instances|replicaCount|numberOfInstances|nodes|nodeCount|members|brokers|count|scale|clusterSize",
                    "replicas"),
            meaning("size", "replicas storage"),
            meaning(
                    "persistence|persistentVolume|persistentVolumeClaim|pvc|volume|volumeSize|volumeClaimTemplate|disk|diskSize|storageSize",
                    "storage"),
            meaning("storageClassName", "storageClass"),
            meaning("version|tag|imageTag|imageName|repository|\\w+Version", "version image"),
            meaning("imageRegistry|registry|mirror", "registry"),
            meaning("digest|imageDigest|pin", "images"),
            meaning("imagePullSecret", "pullSecret"),
            meaning(
                    "parameter|param|setting|set|property|properties|configuration|extraConfig|additionalConfig|conf|values",
                    "config"),
            meaning("config|parameter|setting|property|properties|configMap", "env file"),
            meaning("resources|request|limit|resourcesPreset", "cpu memory"),
            meaning("cpu(Request|Limit)", "cpu"),
            meaning("memory(Request|Limit)|ram", "memory"),
            meaning("xmx|heapSize|heapOpts|javaOpts|jvmOptions", "heap jvmOption"),
            meaning(
                    "database|db|initdb|user|username|role|acl|vhost|keyspace",
                    "login",
                    "a login gets a generated password, and its own database where the system has databases. An application's .uses(server) declares one too"),
            meaning("tls|ssl|mtls|auth|authentication|authorization|sasl|security", "secure"),
            meaning("certManager|issuer|issuerRef", "certificateFrom"),
            meaning("existingSecret|password|rootPassword|superuserSecret|superuserPassword", "adminPassword"),
            meaning(
                    "metrics|prometheus|serviceMonitor|podMonitor|exporter|metricsConfig",
                    "monitoring",
                    "for example, .monitoring(Prometheus.operator())"),
            meaning("commonLabel|podLabel|label", "label"),
            meaning("commonAnnotation", "annotation"),
            meaning("extraEnv|extraEnvVar|envVar|environment|envFrom", "env envFromSecret envFromConfigMap"),
            meaning("affinity|nodeAffinity", "nodeSelector nodeSelectorIn"),
            meaning(
                    "antiAffinity|podAntiAffinity|podAntiAffinityPreset|topologySpreadConstraint",
                    "requireNodeSpread requireZoneSpread"),
            meaning("priorityClassName", "priorityClass"),
            meaning("serviceAccountName", "serviceAccount"),
            meaning("terminationGracePeriod(Seconds)?", "grace"),
            meaning("livenessProbe", "liveness"),
            meaning("readinessProbe|healthCheck", "readiness"),
            meaning("startupProbe", "startup"),
            meaning("containerPort", "port"),
            meaning("initContainer", "beforeStart beforeStartWith"),
            meaning("emptyDir", "scratch"),
            meaning("readOnlyRootFilesystem", "readOnlyRoot"),
            meaning("runAsUser", "user"),
            meaning(
                    "sidecar|initContainer|(pod|container)?SecurityContext|runAsUser|fsGroup|(image)?PullPolicy|extraVolume|volumeMount|podTemplate|template|patch",
                    "editPods edit"),
            meaning("networkPolicy|allowFrom|networkPolicyPeer", "clientsFrom"),
            meaning(
                    "pdb|(pod)?DisruptionBudget",
                    "edit withoutDisruptionBudget",
                    "the PodDisruptionBudget is generated"),
            meaning("loadBalancer|nodePort|serviceType|externalAccess|expose|ingress", "external"),
            meaning(
                    "ingress|route|httpRoute|expose",
                    "with",
                    "write the Ingress or the route as a custom object, and admit its controller with .clientsFrom(namespace)"),
            meaning(
                    "autoscale|autoscaler|autoscaling|hpa|horizontalPodAutoscaler|(min|max)Replicas",
                    "autoscaled",
                    "it omits the replicas. Add the HorizontalPodAutoscaler as a custom object, with the environment's .with(yaml)"),
            meaning("extraDeploy|extraObject|extraManifest", "with"),
            meaning("pgbouncer|connectionPooler", "pooler"),
            meaning("pgHba", "hba"),
            meaning("synchronous|minSyncReplicas|noLostWrites", "synchronousReplication"),
            meaning("founded", "bootstrapped"),
            meaning("foundingReplicas", "initialReplicas"),
            meaning("once|onceWith", "job jobWith"),
            meaning("scheduledBackup|snapshot|barmanObjectStore", "backup"),
            meaning("restore|recovery", "restoredFrom"),
            meaning("hibernate|hibernation|suspend|pause|stop", "stopped"),
            meaning("dependsOn|connectTo|bind|reference", "uses"),
            meaning(
                    "toYaml|asYaml|render|synth|build|generate",
                    "yaml",
                    "in a script, pass the stack itself to emit(...)"),
            meaning(
                    "statefulSet|custom|create|builder|mysql|mariadb|mongodb",
                    "of",
                    "it runs any image as a StatefulSet"),
            meaning("app|application|service", "deployment"),
            meaning("connect|debezium|mirrorMaker2?", "kafkaConnect"));

    private MethodTerms() {}

    /** Returns the meanings of a name, which may be a plural. */
    static List<Meaning> of(String name) {
        return ALL.stream()
                .filter(meaning -> name.matches("(?i)(" + meaning.terms() + ")s?"))
                .toList();
    }

    private static Meaning meaning(String terms, String methods) {
        return meaning(terms, methods, "");
    }

    private static Meaning meaning(String terms, String methods, String note) {
        return new Meaning(terms, List.of(methods.split(" ")), note);
    }
}
