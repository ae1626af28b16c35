// The launcher runs this script at the first start, to record which classes the commands load. It contacts no cluster.
// The compiler's classes are recorded too, so the archive also speeds up a script that has changed.
import dev.statefulstack.internal.cli.script.ClassPath;

String scripts = System.getProperty("training.scripts");
Path output = Path.of(System.getProperty("training.output"));
Path classes = Files.createDirectory(output.resolve("classes"));
String manifests = output.resolve("manifests").toString();

void command(String... arguments) {
    System.err.println(arguments[0] + " exits with code " + Main.run(System.out, System.err, arguments));
}

void onProject(String name, String... arguments) {
    command(Stream.concat(Stream.of(name, "--classes", classes.toString(), "--scripts", scripts), Stream.of(arguments))
        .toArray(String[]::new));
}

ClassPath.compile("Platform", """
    import dev.statefulstack.stack.*;
    public class Platform implements StackProvider {
        public java.util.List<Environment> environments() {
            return java.util.List.of(Environment.of("dev", dev.statefulstack.StatefulStack.valkey("valkey").namespace("data"))
                .context("dev").development());
        }
    }
    """, classes);
onProject("generate", "--output", manifests);
onProject("check", "--output", manifests);
command("lint", manifests);
System.setProperty("training.changed", "true");
onProject("plan", manifests, "--fail-on", "none");
onProject("plan", manifests, "--fail-on", "none", "--format", "markdown");
onProject("generate", "--output", manifests);

// For run: stacks without options.
List<AnyStack> stacks = List.of(
    StatefulStack.kafka("kafka").namespace("production").replicas(3),
    StatefulStack.postgresql("postgresql").namespace("production"),
    StatefulStack.valkey("valkey").namespace("production"),
    StatefulStack.rabbitmq("rabbitmq").namespace("production"),
    StatefulStack.elasticsearch("elasticsearch").namespace("production").insecure(),
    StatefulStack.cassandra("cassandra").namespace("production"),
    StatefulStack.zookeeper("zookeeper").namespace("production"),
    StatefulStack.etcd("etcd").namespace("production"));
emit(stacks);

// With a mistake, because findings need further classes.
String yaml = Manifests.of(stacks).yaml().replace("maxUnavailable: 1", "maxUnavailable: 0");
System.setIn(new ByteArrayInputStream(yaml.getBytes("UTF-8")));
command("lint", "-");

// No kubectl runs: this one returns the manifests, and one running pod for each stack.
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.systems.catalog.Systems;
command("status", "--help");
String pods = Stream.of("kafka", "postgresql", "valkey", "rabbitmq", "elasticsearch", "cassandra", "zookeeper", "etcd")
    .map(name -> "---\n{apiVersion: v1, kind: Pod, metadata: {name: " + name + "-0, namespace: production},"
        + " status: {containerStatuses: [{name: " + name + ", state: {running: {}}}]}}\n")
    .collect(Collectors.joining());
Kube kube = (timeout, input, words) ->
    new Kube.Result(0, words.contains("pods") ? pods : words.toString().contains("statefulsets") ? yaml : "", "");
System.out.print(Status.read(kube, LiveStacks.readWithoutPods(kube, "production", Systems.stackOps()), List.of(),
    new Status.Knowledge(Systems.operations(), Systems.changes()), Kube.QUICK, java.time.Instant.EPOCH).text(true, ""));
/exit
