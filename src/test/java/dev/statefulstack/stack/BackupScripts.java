package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the functions of a stack's backup scripts in a folder. A script stands in for restic and pgBackRest. */
record BackupScripts(Path folder) {
    /**
     * Runs commands, and returns all that they print.
     *
     * @param client the script that runs in place of both programs
     */
    String run(String yaml, String client, String commands) throws IOException, InterruptedException {
        for (Document map : Snapshot.ofText("db.yaml", yaml).documents()) {
            if (map.kind().equals("ConfigMap") && map.name().contains("-backup-")) {
                for (Map.Entry<String, String> file :
                        Nodes.strings(map.root(), "data").entrySet()) {
                    Files.writeString(folder.resolve(file.getKey()), file.getValue());
                }
            }
        }
        String main = Files.readString(folder.resolve("backup.sh"));
        String text = "set -eu -o pipefail; tmp=$PWD here=$PWD\npostgres() { echo 'postgres (PostgreSQL) 18.6'; }\n"
                + main.substring(main.indexOf("say() {"), main.indexOf("account=''"));
        for (String program : List.of("restic", "pgbackrest")) {
            assertThat(Files.writeString(folder.resolve(program), "#!/bin/sh\n" + client)
                            .toFile()
                            .setExecutable(true))
                    .isTrue();
        }
        Files.writeString(folder.resolve("test.sh"), text + commands);
        ProcessBuilder shell = new ProcessBuilder("bash", "test.sh").directory(folder.toFile());
        shell.environment().clear();
        shell.environment().put("PATH", folder + ":/usr/bin:/bin");
        return Processes.merged(shell).out().strip();
    }
}
