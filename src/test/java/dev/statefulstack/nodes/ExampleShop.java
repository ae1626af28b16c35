package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The production environment of {@code examples/shop}, fitted to the test cluster. A test edits its source, as a user does. */
final class ExampleShop {
    private String source;

    ExampleShop() throws IOException {
        source = Files.readString(Path.of("examples/shop/Platform.java"));
        edit(".namespace(\"shop\").springBoot()", ".namespace(\"production\").cpu(\"10m\").replicas(1).springBoot()");
        edit(".namespace(\"shop\")", ".namespace(\"production\").cpu(\"50m\").memory(\"1Gi\")");
        edit("s3://company-backups/", "s3://backups/");
        edit(
                ".region(\"eu-central-1\")",
                ".endpoint(\"https://s3.storage.svc.cluster.local:8333\").ca(\"s3-ca\", \"ca.crt\")");
        // The test image of Elasticsearch has no S3 module.
        edit(".replicas(3);", ".replicas(3).withoutBackup();");
        edit(
                ".image(\"registry.example.com/\" + name + \":\" + version)",
                ".image(\"test/client:1\").user(1000).command(\"sleep\", \"infinity\").grace(3)");
        edit(".replicas(2).port(\"http\", 8080).clientsFrom(\"ingress\")", "");
    }

    /** Returns a scenario with its images and its backup store. */
    static BackupRun scenario() throws IOException {
        // Only its CRDs stay.
        new Controller("prometheus-operator").close();
        return new BackupRun("postgresql", "kafka", "valkey", "rabbitmq", "elasticsearch", "monitoring", "client");
    }

    void edit(String old, String replacement) {
        assertThat(source).contains(old);
        source = source.replace(old, replacement);
    }

    /** Returns the source as a script that emits its first environment. */
    String script() {
        return source.replace("package com.example;", "") + "emit(new Platform().environments().get(0));\n";
    }

    String yaml(Scenario scenario) {
        return scenario.type("javac -J-XX:TieredStopAtLevel=1 -proc:none -d classes -cp '" + Processes.CLASS_PATH + "' "
                + scenario.file("Platform.java", source) + "\n" + """
                statefulstack generate --classes classes --output generated >&2
                for file in generated/production/*.yaml; do echo ---; cat "$file"; done
                """);
    }
}
