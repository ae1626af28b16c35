package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the functions of a stack's backup scripts in a folder. A script stands in for restic and pgBackRest. */
record BackupScripts(Path folder) {
    /**
     * Runs commands, and returns all that they print.
     *
     * @param client the script that runs in place of both programs
     */
    String run(String yaml, String client, String commands) throws IOException, InterruptedException {
        Document scripts = Snapshot.ofText("db.yaml", yaml).documents().stream()
                .filter(document ->
                        document.kind().equals("ConfigMap") && document.name().endsWith("-backup"))
                .findFirst()
                .orElseThrow();
        for (MapNode.Entry file : ((MapNode) Nodes.find(scripts.root(), "data")).entries()) {
            Files.writeString(folder.resolve(file.key().text()), Nodes.text(file.value()));
        }
        String main = Nodes.text(scripts.root(), "data", "backup.sh");
        String text = "set -eu -o pipefail; tmp=$PWD here=$PWD\npostgres() { echo 'postgres (PostgreSQL) 18.6'; }\n"
                + main.substring(main.indexOf("say() {"), main.indexOf("account=''"));
        for (String program : List.of("restic", "pgbackrest")) {
            assertThat(Files.writeString(folder.resolve(program), "#!/bin/sh\n" + client)
                            .toFile()
                            .setExecutable(true))
                    .isTrue();
        }
        Files.writeString(folder.resolve("test.sh"), text + commands);
        ProcessBuilder shell =
                new ProcessBuilder("bash", "test.sh").directory(folder.toFile()).redirectErrorStream(true);
        shell.environment().clear();
        shell.environment().put("PATH", folder + ":/usr/bin:/bin");
        Process process = shell.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said.strip();
    }
}
