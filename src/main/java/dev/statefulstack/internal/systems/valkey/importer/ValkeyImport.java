package dev.statefulstack.internal.systems.valkey.importer;

import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.importer.Input;
import dev.statefulstack.internal.importer.SharedCalls;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.ValkeySignals;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Translates existing Valkey or Redis manifests into the stack's options. Bitnami's charts assign roles differently, so they are
 * migrated by replicating their data to a new cluster.
 */
public final class ValkeyImport extends ImportBase<ValkeyStack> {
    public ValkeyImport() {
        super(Valkey.SPEC, ValkeyStack::named, (stack, release) -> stack, "");
    }

    /** One stack covers both. */
    @Override
    protected List<String> labels() {
        return List.of("valkey", "redis");
    }

    /** The stack runs Sentinels and exporters in separate pods. */
    @Override
    protected boolean replacesContainer(String container) {
        return container.matches("sentinel|metrics");
    }

    @Override
    protected Calls calls(List<ImportedMember> sets, Input input) {
        ImportedMember main = sets.getFirst();
        String name = main.set().name();
        int servers = main.replicas();
        if (main.isBitnami()) {
            // The chart's Services already use the names that the stack's would get.
            name = "new-" + name.replaceFirst("-(master|primary|replicas|node)$", "");
            servers = sets.stream().mapToInt(ImportedMember::replicas).sum();
        }
        // Selectors are immutable, and a stack's selectors contain either valkey or redis.
        Calls calls = new Calls(isRedis(main) ? "redis" : "valkey", name);
        SharedCalls common = new SharedCalls(main, calls);
        calls.addText("namespace", main.set().namespace());
        calls.add("image", main.isBitnami() ? official(main) : main.text("image"));
        common.size(servers);
        if (main.claim().entries().isEmpty()) {
            calls.add("withoutDisk");
        }
        secrets(main, calls);
        RedisModules.addCalls(main, input, calls);
        common.scheduling(input);
        companionImage(input.inNamespaceOf(main.set(), "StatefulSet", name + "-metrics"), "metrics", calls);
        companionImage(input.inNamespaceOf(main.set(), "Deployment", name + "-proxy"), "proxy", calls);
        input.replaceRelease(main.set(), main.label("instance"));
        if (main.isBitnami()) {
            calls.note("the data: the new cluster replicates it. See \"Valkey and Redis\" in the migration guide");
            calls.note("the commands that the chart disables, FLUSHALL and FLUSHDB: call"
                    + " .config(\"rename-command\", \"FLUSHALL \\\"\\\"\") for each");
            calls.note(
                    "lines of commonConfiguration: add each with .config(key, value), except those with a path in /opt/bitnami");
            calls.note("a Service for the primary: call .proxy(\"" + Valkey.PROXY_IMAGE
                    + "\") for clients that do not support Sentinel");
            if (Nodes.named(main.set().containers(), "metrics") != null) {
                calls.note("metrics: call .metrics(\"" + ValkeySignals.EXPORTER + "\")");
            }
        } else {
            calls.note("custom lines in the configuration file: add each with .config(key, value)");
        }
        return calls;
    }

    private static void companionImage(@Nullable Document pods, String option, Calls calls) {
        if (pods != null) {
            Nodes.maps(pods.root(), "spec", "template", "spec", "containers")
                    .forEach(container -> calls.add(option, Nodes.text(container, "image")));
        }
    }

    private static String official(ImportedMember main) {
        return (isRedis(main) ? "redis:" : "valkey/valkey:") + main.version();
    }

    private static boolean isRedis(ImportedMember main) {
        return main.label("name").equals("redis");
    }

    private static void secrets(ImportedMember main, Calls calls) {
        MapNode variable = main.variable("REDISCLI_AUTH");
        if (variable != null) {
            String secret = Nodes.text(variable, "valueFrom", "secretKeyRef", "name");
            calls.add("adminPassword", secret, Nodes.text(variable, "valueFrom", "secretKeyRef", "key"));
        }
        for (MapNode volume : main.set().volumes()) {
            String secret = Nodes.text(volume, "secret", "secretName");
            for (MapNode item : Nodes.maps(volume, "secret", "items")) {
                if (Nodes.text(item, "key").endsWith("-password")) {
                    calls.add("adminPassword", secret, Nodes.text(item, "key"));
                }
            }
            if (!main.isBitnami() && !secret.isEmpty()) {
                calls.add("tls", secret);
            }
        }
    }
}
