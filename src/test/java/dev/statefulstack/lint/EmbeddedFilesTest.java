package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.manifest.Comments;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which parts of a ConfigMap's files count as configuration. */
class EmbeddedFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void aCommentEndsWithItsLine(String end) {
        assertThat(Comments.blanked("a.yaml", "# a" + end + "b: c")).isEqualTo("   " + end + "b: c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yaml                 | servers: node-0:9092                 | peer-bare-hostname
            a.yaml                 | # servers: node-0:9092,node-1:9092   | ''
            a.yaml                 | servers: [] # such as node-0:9092    | ''
            a.yaml                 | servers: ["a # b", node-0:9092]      | peer-bare-hostname
            a.properties           | ! servers=node-0:9092                | ''
            a.properties           | servers=a #,node-0:9092              | peer-bare-hostname
            a.ini                  | ; servers=node-0:9092                | ''
            a.xml                  | <a><!-- node-0:9092 --></a>          | ''
            a.xml                  | <!-- a --><a>node-0:9092</a>         | peer-bare-hostname
            a.yaml                 | api_secret: x7Gq2mPz9                | setting-secret-as-text
            a.yaml                 | api_secret: !secret my_key           | ''
            a.yaml                 | api_secret: !!str x7Gq2mPz9          | setting-secret-as-text
            a.yaml                 | api_secret: "!secret x7Gq2mPz9"      | setting-secret-as-text
            a.ini                  | ; password=x7Gq2mPz9                 | ''
            DB_PASSWORD            | #x7Gq2mPz9                           | setting-secret-as-text
            messages_en.properties | forgotPassword=Forgot your password? | ''
            messages.properties    | password=Passwort                    | ''
            login_pt_BR.properties | forgotPassword=Esqueceu sua senha?   | ''
            messages_en.properties | password=x7Gq2mPz9                   | setting-secret-as-text
            app.properties         | password=correct horse battery       | setting-secret-as-text
            """)
    void onlyConfigurationIsChecked(String file, String line, String found) {
        assertThat(StatefulStack.lint().text("all.yaml", """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: node, namespace: prod}
                spec:
                  replicas: 2
                  serviceName: node
                  selector: {matchLabels: {app: node}}
                  template:
                    metadata: {labels: {app: node}}
                    spec:
                      containers: [{name: node, image: "node:1", volumeMounts: [{name: files, mountPath: /etc/node}]}]
                      volumes: [{name: files, configMap: {name: files}}]
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: files, namespace: prod}
                data:
                  %s: |
                    %s
                """.formatted(file, line)).run().findings().stream()
                        .map(Finding::id)
                        .filter(id -> id.startsWith("peer-") || id.startsWith("setting-"))
                        .collect(Collectors.joining()))
                .isEqualTo(found);
    }
}
