package dev.statefulstack.internal.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.change.OptionSummaryTest;
import dev.statefulstack.deployment.DeploymentStack;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.plan.checks.CallChain;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.nodes.TestedSystem;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.ApplicationBase;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every reviewed stack, and every option, has a local shape. */
class ComposeSamplesTest {
    /** What only a person can give, and the calls that would reach a real store or cluster. */
    private static final String EXPECTED = "compose-(secret-unknown|not-run): .*";

    /** The samples that Compose cannot run as declared, and their other findings. */
    private static final Map<String, String> NOT_TRANSLATED = Map.of(
            "etcd<.envFromConfigMap.*", "the pod lacks the variable TZ",
            "(cassandra|elasticsearch|kafka)/every-option", "the pod lacks the variable REGION",
            "custom/every-option", "the gRPC probe only checks that its port is open",
            "deployment/every-option", "lacks a local address in ",
            "custom/consul", "port 8600 is not published on the host");

    @TempDir
    private Path directory;

    static List<String> goldenStacks() {
        return Samples.of(Golden.all().keySet());
    }

    @ParameterizedTest
    @MethodSource("goldenStacks")
    void aGoldenStackIsTranslated(String name) throws IOException {
        check(name, withServer(Golden.all().get(name)));
    }

    static List<OptionSummaryTest.Row> options() throws IOException {
        return Samples.of(OptionSummaryTest.rows().stream()
                .filter(row -> !row.source().startsWith("Environment.only(app)"))
                .toList());
    }

    @ParameterizedTest
    @MethodSource("options")
    void anOptionIsTranslated(OptionSummaryTest.Row row) throws IOException {
        Object value = new CallChain(row.source().replaceAll("<([^>]*)>", "$1"), row.variables()).value();
        check(row.source(), value instanceof Environment environment ? environment : withServer((AnyStack) value));
    }

    /** Applications do not run, and a project needs a server. */
    private static Environment withServer(AnyStack stack) {
        return stack instanceof ApplicationBase<?> || stack instanceof DeploymentStack
                ? Environment.only(StatefulStack.zookeeper("extra").namespace(stack.namespace()), stack)
                : Environment.only(stack);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApplicationReachesEverySystem(boolean isQuarkus) throws IOException {
        ApplicationStack orders = StatefulStack.externalApplication("orders").namespace("shop");
        List<AnyStack> stacks = new ArrayList<>();
        for (TestedSystem system : TestedSystem.values()) {
            ServerBase<?> server =
                    system.named(system.stackName() + "-main").namespace("shop").replicas(3);
            stacks.add(server);
            orders = orders.uses(server);
        }
        stacks.add(isQuarkus ? orders.quarkus() : orders.springBoot());

        WrittenProject written = check("all", Environment.only(stacks).secure());

        assertThat(written.findings()).isEmpty();
        assertThat(written.read("orders.env")).doesNotContain(".svc", SecurePaths.SERVERS + "/", "$(");
    }

    private WrittenProject check(String name, Environment environment) throws IOException {
        WrittenProject written = WrittenProject.of(environment, directory);
        Map<String, Node> services = written.services();
        List<String> known = NOT_TRANSLATED.entrySet().stream()
                .filter(each -> name.matches(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();

        assertThat(written.findings())
                .as(name)
                .filteredOn(each -> !each.matches(EXPECTED) && known.stream().noneMatch(each::contains))
                .isEmpty();
        assertThat(written.yaml()).doesNotContain("\0", "\\0\"");
        services.forEach((service, fields) -> {
            assertThat(Nodes.text(fields, "image")).as(service).isNotEmpty();
            assertThat(Nodes.entries(fields, "depends_on"))
                    .allMatch(each -> services.containsKey(each.key().text()));
            assertThat(Nodes.texts(Nodes.find(fields, "ports")))
                    .allMatch(port -> port.matches("127\\.0\\.0\\.1:\\d+:\\d+"));
            assertThat(Nodes.maps(fields, "volumes"))
                    .as("%s mounts only files of the project", name)
                    .filteredOn(mount -> Nodes.text(mount, "type").equals("bind"))
                    .map(mount -> Nodes.text(mount, "source"))
                    .allMatch(source -> source.startsWith("./files/") && Files.exists(directory.resolve(source)));
        });
        return written;
    }
}
