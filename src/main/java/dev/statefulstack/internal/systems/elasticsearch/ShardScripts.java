package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Probe;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The readiness probe and the preStop hook of data nodes, which both wait for shard recoveries, and their ConfigMap. */
record ShardScripts(Settings settings) {
    /** The grace period of the server itself, which closes its indices on SIGTERM. */
    static final int SHUTDOWN_SECONDS = 120;

    /** The grace period of a data node in seconds, mostly spent waiting for copies of its shards. */
    private static final int GRACE = 600;

    /** Covers six requests of 20 s, and the pauses between them. */
    private static final int PROBE_TIMEOUT = 140;

    private static final String DIRECTORY = "/etc/statefulstack/files";
    private static final String SHARDS = "shards.sh";
    private static final String CAUGHT_UP = "caught-up.sh";
    private static final String BEFORE_STOP = "before-stop.sh";

    ConfigData config() {
        String url = ElasticsearchModeler.http(settings).name() + "://localhost:" + ElasticsearchModeler.HTTP_PORT;
        Map<String, String> files = new TreeMap<>();
        files.put(SHARDS, template(SHARDS).fill("url", url));
        files.put(CAUGHT_UP, template(CAUGHT_UP).fill("alone", Integer.toString(CatchUp.ALONE)));
        files.put(BEFORE_STOP, template(BEFORE_STOP).fill("limit", Integer.toString(GRACE - SHUTDOWN_SECONDS)));
        return new ConfigData(configMap(), files);
    }

    Storage.Files mount() {
        return new Storage.Files("files", DIRECTORY, Storage.Files.Source.CONFIG_MAP, configMap());
    }

    /** Returns a probe that also needs this port to be open. */
    Probe readiness(int port) {
        return new CatchUp(
                        "timeout 5 bash -c \": <>/dev/tcp/$POD_IP/" + port + "\"",
                        "bash " + DIRECTORY + "/" + CAUGHT_UP)
                .probe("bash")
                .timeout(PROBE_TIMEOUT);
    }

    Lifecycle.Stop stop() {
        return new Lifecycle.Stop(
                GRACE, new Lifecycle.Run(List.of("bash", DIRECTORY + "/" + BEFORE_STOP)), SHUTDOWN_SECONDS);
    }

    private static Template template(String file) {
        return Template.load("elasticsearch/" + file);
    }

    private String configMap() {
        return settings.name() + "-files";
    }
}
