package dev.statefulstack.internal.manifest.kustomize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A repository in a temporary folder, and the commands that read it. */
abstract class RepositoryBase {
    static final String DB = """
            apiVersion: v1
            kind: Service
            metadata: {name: db}
            spec:
              clusterIP: None
              selector: {app: db}
              ports: [{name: sql, port: 5432}]
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              serviceName: db
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  containers:
                  - name: db
                    image: example/db:1.0
                    ports: [{name: sql, containerPort: 5432}]
                    readinessProbe: {tcpSocket: {port: sql}}
                    resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}
                    volumeMounts: [{name: data, mountPath: /data}]
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
            """;

    @TempDir
    Path folder;

    /** The program for {@code --kustomize}. */
    abstract String program();

    void write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    /** Returns both output streams. In the arguments and the output, {@code @} stands for the folder. */
    String run(int exitCode, String line) {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ", -1)));
        arguments.replaceAll(argument -> argument.replace("@", folder.toString()));
        arguments.addAll(1, List.of("--kustomize", program()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Main.run(out, out, arguments.toArray(new String[0]));
        String text = bytes.toString(StandardCharsets.UTF_8).replace(folder.toString(), "@");
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text;
    }
}
