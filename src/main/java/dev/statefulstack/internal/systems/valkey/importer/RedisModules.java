package dev.statefulstack.internal.systems.valkey.importer;

import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.importer.Input;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps the modules of an imported server, which cannot read its data without them. The official image of Redis 8 loads its modules in
 * the entrypoint, and a stack does not run that. Source: redis/docker-library-redis debian/docker-entrypoint.sh.
 */
final class RedisModules {
    /** In the order in which the entrypoint loads them. */
    private static final List<String> BUNDLED =
            List.of("redisbloom.so", "redisearch.so", "rejson.so", "redistimeseries.so");

    /** An argument, or a line of a configuration file, with the module's own arguments. */
    private static final Pattern LOAD = Pattern.compile("(?m)(?:^[ \\t]*|--)loadmodule[ \\t]+(\\S.*?)[ \\t]*(?= --|$)");

    private RedisModules() {}

    static void addCalls(ImportedMember server, Input input, Calls calls) {
        Version version = Version.parse(server.version());
        ImageReference image = server.image();
        boolean isRedis = server.isBitnami()
                ? server.label("name").equals("redis")
                : image != null && image.lastSegment().equals("redis");
        boolean hasBundled = isRedis && version != null && version.isAtLeast(Version.of(8, 0, 0));
        Set<String> modules = new LinkedHashSet<>();
        if (hasBundled && !server.isBitnami() && isStartedByEntrypoint(server)) {
            BUNDLED.forEach(file -> modules.add(Valkey.MODULES + file));
        }
        for (String module : configured(server, input)) {
            String file = module.replaceFirst("^\\S*/", "");
            if (!server.isBitnami()) {
                modules.add(module);
            } else if (hasBundled && BUNDLED.contains(file.split("\\s", -1)[0])) {
                modules.add(Valkey.MODULES + file);
            } else {
                calls.note("the module " + file.split("\\s", -1)[0]
                        + ": use an image that has it, and call .config(\"loadmodule\", path)");
            }
        }
        modules.forEach(module -> calls.add("config", "loadmodule", module));
        if (hasBundled && server.isBitnami() && modules.isEmpty()) {
            calls.note("the modules that MODULE LIST shows: call .config(\"loadmodule\", \"" + Valkey.MODULES
                    + "rejson.so\") for each, or replication fails");
        }
    }

    /** The entrypoint adds nothing to another program, such as a shell. */
    private static boolean isStartedByEntrypoint(ImportedMember server) {
        String entrypoint = server.command("command");
        String words = (entrypoint.isEmpty() ? "docker-entrypoint.sh" : entrypoint) + " " + server.command("args");
        return words.matches("(?s)(\\S*/)?docker-entrypoint\\.sh (|(redis-server|-\\S*|\\S*\\.conf)( .*)?)");
    }

    private static List<String> configured(ImportedMember server, Input input) {
        StringBuilder text = new StringBuilder(server.command("command") + " " + server.command("args"));
        for (String configMap : ConfigNames.in(server.set().template())) {
            Document files = input.inNamespaceOf(server.set(), "ConfigMap", configMap);
            if (files != null) {
                Nodes.strings(files.root(), "data").forEach((name, content) -> {
                    if (name.endsWith(".conf")) {
                        text.append('\n').append(content);
                    }
                });
            }
        }
        return LOAD.matcher(text).results().map(line -> line.group(1)).toList();
    }
}
