// The launcher runs this script at the first start, to record which classes the commands run, lint and status load.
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
Main.run(System.out, System.err, "lint", "-");

// No kubectl runs: this one returns the manifests, and one running pod for each stack.
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.systems.catalog.Systems;
Main.run(System.out, System.err, "status", "--help");
String pods = Stream.of("kafka", "postgresql", "valkey", "rabbitmq", "elasticsearch", "cassandra", "zookeeper", "etcd")
    .map(name -> "---\n{apiVersion: v1, kind: Pod, metadata: {name: " + name + "-0, namespace: production},"
        + " status: {containerStatuses: [{name: " + name + ", state: {running: {}}}]}}\n")
    .collect(Collectors.joining());
Kube kube = (timeout, input, words) ->
    new Kube.Result(0, words.contains("pods") ? pods : words.toString().contains("statefulsets") ? yaml : "", "");
System.out.print(Status.read(kube, LiveStacks.readWithoutPods(kube, "production", Systems.stackOps()), List.of(),
    new Status.Knowledge(Systems.operations(), Systems.changes()), Kube.QUICK, java.time.Instant.EPOCH).text(true, ""));
/exit
