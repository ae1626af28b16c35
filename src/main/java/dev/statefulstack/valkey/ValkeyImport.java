package dev.statefulstack.valkey;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.systems.adopt.Calls;
import dev.statefulstack.internal.systems.adopt.CommonOptions;
import dev.statefulstack.internal.systems.adopt.ImportBase;
import dev.statefulstack.internal.systems.adopt.Input;
import dev.statefulstack.internal.systems.adopt.Member;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Translates existing Valkey or Redis manifests into the stack's options. Bitnami's charts assign roles differently, so they are
 * migrated by replicating their data to a new cluster.
 */
@Internal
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
    protected Calls calls(List<Member> sets, Input input) {
        Member main = sets.getFirst();
        String name = main.set().name();
        int servers = main.replicas();
        if (main.isBitnami()) {
            // The chart's Services already use the names that the stack's would get.
            name = "new-" + name.replaceFirst("-(master|primary|replicas|node)$", "");
            servers = sets.stream().mapToInt(Member::replicas).sum();
        }
        // Selectors are immutable, and a stack's selectors contain either valkey or redis.
        Calls calls = new Calls(isRedis(main) ? "redis" : "valkey", name);
        CommonOptions common = new CommonOptions(main, calls);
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

    private static String official(Member main) {
        return (isRedis(main) ? "redis:" : "valkey/valkey:") + main.version();
    }

    private static boolean isRedis(Member main) {
        return main.label("name").equals("redis");
    }

    private static void secrets(Member main, Calls calls) {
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
