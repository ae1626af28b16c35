package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.ObjectMapper;

/** The server {@code db} in a {@link Scenario}, and an {@link Application} that writes to it. */
final class RunningStack {
    /** A command may run several rollouts, and has its own timeout for each. */
    private static final Duration LONGEST_COMMAND = Duration.ofMinutes(45);

    final Scenario scenario;
    final TestedSystem system;
    final Application application;

    RunningStack(Scenario scenario, TestedSystem system) {
        this.scenario = scenario;
        this.system = system;
        application = new Application(scenario, system.protocol());
    }

    /** Returns a scenario in the namespace {@code SYSTEM-TOPIC}, whose stages do not run {@code doctor}. */
    static Scenario newScenario(TestedSystem system, String topic) throws IOException {
        GivenCluster.skipTest("it creates a namespace of its own");
        Scenario scenario = new Scenario(system.script() + "-" + topic, List.of(system.script()));
        scenario.diagnose(false);
        return scenario;
    }

    /** Starts the stack with {@code secure()}, runs the stages, and checks what they have left. */
    static void runSegment(TestedSystem system, String topic, ServerBase<?> stack, List<SegmentStage> stages)
            throws IOException {
        try (Scenario scenario = newScenario(system, topic)) {
            RunningStack run = new RunningStack(scenario, system);
            run.start(stack, Environment::secure);
            stages.forEach(stage -> stage.runIfSelected(run));
            run.checkNothingIsLeft();
        }
    }

    static Environment environment(TestedSystem system, String namespace, ServerBase<?> stack) {
        ServerBase<?> server = stack.namespace(namespace).cpu("100m");
        return Environment.only(server, Application.stack(namespace, system.protocol(), server));
    }

    /** Writes the manifests of the server and the application, and applies nothing. */
    void declare(ServerBase<?> stack, UnaryOperator<Environment> security) {
        scenario.file(
                "manifests.yaml",
                security.apply(environment(system, scenario.namespace, stack)).yaml());
    }

    void start(ServerBase<?> stack, UnaryOperator<Environment> security) {
        declare(stack, security);
        scenario.stage("the first start", () -> command("apply --yes"));
        scenario.keepWriting(application);
    }

    /** Runs statefulstack on the manifests, and returns its output. */
    String command(String arguments) {
        return logged(NamespaceAdmin.MAIN + arguments + " manifests.yaml");
    }

    /** Returns the line of a command that takes the namespace in place of manifests. */
    String commandLine(String arguments) {
        return NamespaceAdmin.MAIN + arguments + " -n " + scenario.namespace + " --yes";
    }

    /** Runs a command that must succeed. Returns its output, which {@code apply.log} also gets. */
    String logged(String line) {
        return scenario.type(line + " 2>&1 | tee -a apply.log", LONGEST_COMMAND);
    }

    /** Runs a command in the administrator's shell. */
    String shell(String command) {
        return scenario.type(
                NamespaceAdmin.MAIN + "shell db -n " + scenario.namespace + " -- " + command + " </dev/null");
    }

    /** Waits until the stack is healthy, and returns its leader; the first pod in a system without one. */
    String leader() {
        String status = Await.success(
                "the stack is healthy",
                Await.LONG,
                Scenario.PAUSE,
                () -> scenario.type(NamespaceAdmin.MAIN + "status db --format json -n " + scenario.namespace));
        var leader = new ObjectMapper().readTree(status).findPath("leader");
        return leader.isNull() ? "db-0" : leader.asString();
    }

    /** Checks that the stack is healthy and as declared, and that no rotation is unfinished. */
    void checkNothingIsLeft() {
        assertThat(command("plan --live")).contains("nothing changes");
        scenario.eventually("the doctor has no complaint", () -> {
            Result doctor = scenario.doctor();
            assertThat(doctor.exitCode()).as(doctor.out()).isZero();
        });
        assertThat(scenario.kubectl("get secrets -o yaml")).doesNotContain("spare-", "statefulstack.dev/rotation");
        assertThat(application.refusals).as("the application was refused").isEmpty();
    }
}
