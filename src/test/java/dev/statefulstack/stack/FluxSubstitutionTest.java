package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FluxSubstitutionTest {
    private static final String OPT_OUT = "\n    " + Labels.FLUX_SUBSTITUTE + ": disabled\n";
    private static final String RULE = "flux-variable-not-substituted";
    private static final ZooKeeperStack ZOOKEEPER =
            StatefulStack.zookeeper("zookeeper").namespace("production");

    @Test
    @NeedsApiServer
    void fluxChangesNoApprovedFile() throws Exception {
        for (String name : Golden.names()) {
            String subject = subjectToFlux(Golden.read(name));
            assertThat(flux(subject)).as("%s", name).isEqualTo(subject);
        }
    }

    @Test
    @NeedsApiServer
    void fluxWouldCorruptAScriptAndStillFillsInTheUsersVariables() throws Exception {
        String all = Golden.read("zookeeper", "three-servers");
        String zookeeper = all.substring(all.indexOf("kind: StatefulSet"));
        assertThat(flux(zookeeper)).contains("ZOO_MY_ID=$(( + 1))");
        String etcd = StatefulStack.etcd("etcd").env("ZONE", "${zone}").yaml();
        assertThat(flux(subjectToFlux(etcd), "zone=eu-1a")).contains("value: eu-1a\n");
    }

    @Test
    void exactlyTheObjectsWithOurScriptsOptOut() {
        for (String name : Golden.names()) {
            for (String object : objects(Golden.read(name))) {
                assertThat(object.contains(OPT_OUT))
                        .as("%s:%n%s", name, object)
                        .isEqualTo(object.contains("${") || object.contains("$$"));
            }
        }
    }

    @Test
    void theUsersOwnTextNeverOptsOut() {
        AnyStack app = StatefulStack.of("app")
                .namespace("production")
                .image("registry.example.com/app:1.0")
                .port("http", 8080)
                .command("sh", "-c", "serve ${region:=\"eu\"} $$")
                .readiness(Probe.exec("check", "${zone}"))
                .file("/etc/app.conf", "cluster = ${cluster}\n")
                .edit(
                        StatefulSet.class,
                        "app",
                        set -> set.getMetadata().getAnnotations().put("team", "${team}"));
        String yaml = Environment.only(app)
                .annotation("owner", "${owner}")
                .with("{apiVersion: v1, kind: ConfigMap, metadata: {name: own}, data: {a: '${a}'}}")
                .yaml();
        assertThat(yaml).contains("${a}", "${team}").doesNotContain(Labels.FLUX_SUBSTITUTE);
    }

    @Test
    void aVariableBesideOurScriptIsAWarning() {
        assertThat(warnings(ZOOKEEPER.env("ZONE", "${zone:=eu}")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.what()).isEqualTo("Flux does not substitute ${zone} in StatefulSet 'zookeeper'");
                    assertThat(finding.origin()).startsWith("FluxSubstitutionTest.java:");
                });
        assertThat(warnings(ZOOKEEPER.edit(
                        StatefulSet.class,
                        "zookeeper",
                        set -> set.getSpec().getTemplate().getSpec().setPriorityClassName("${priority}"))))
                .hasSize(1);
        assertThat(warnings(ZOOKEEPER.env("ZONE", "${zone}").allow(RULE, "the shell reads it")))
                .isEmpty();
        assertThat(warnings(ZOOKEEPER.env("ZONE", "${env:ZONE}"))).isEmpty();
    }

    @Test
    void theUsersOwnAnnotationStays() {
        ZooKeeperStack optedOut = ZOOKEEPER.env("ZONE", "${zone}").annotation(Labels.FLUX_SUBSTITUTE, "disabled");
        assertThat(warnings(optedOut)).isEmpty();
        assertThat(ZOOKEEPER.annotation(Labels.FLUX_SUBSTITUTE, "enabled").yaml())
                .doesNotContain(OPT_OUT);
    }

    private static List<Finding> warnings(ZooKeeperStack stack) {
        return stack.findings().stream()
                .filter(finding -> finding.id().equals(RULE))
                .toList();
    }

    private static List<String> objects(String yaml) {
        return List.of(yaml.split("(?m)^---\n", -1));
    }

    private static String subjectToFlux(String yaml) {
        return String.join(
                "---\n",
                objects(yaml).stream()
                        .filter(object -> !object.contains(OPT_OUT))
                        .toList());
    }

    private static final class Flux {
        static final String PROGRAM = String.valueOf(ApiServer.path("flux"));
    }

    /** The result of Flux's own library, or its error. */
    private static String flux(String yaml, String... variables) throws IOException {
        Process process = new ProcessBuilder(Stream.concat(Stream.of(Flux.PROGRAM), Stream.of(variables))
                        .toList())
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = process.getOutputStream()) {
            input.write(yaml.getBytes(StandardCharsets.UTF_8));
        }
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
