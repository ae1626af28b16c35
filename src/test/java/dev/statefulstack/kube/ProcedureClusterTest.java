package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.CatalogueFiles;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code plan} says to do is done in a real control plane, and all ends well. */
class ProcedureClusterTest {
    private static final Pattern NODE_PORT = Pattern.compile("(?<=[nN]odePort: )[0-9]+");

    private static final Pattern NAMESPACE = Pattern.compile("(?m)\\bnamespace: ([a-z-]+)(?=}|$)");

    private static final Pattern SECRET = Pattern.compile("secretKeyRef:\\s+name: ([a-z-]+)");

    private static final Pattern ASKED_FOR = Pattern.compile("(?m)^kubectl -n (\\S+) get secret ([\\w. -]+)$");

    private static final AtomicInteger NEXT_NODE_PORT = new AtomicInteger(ControlPlane.FIRST_NODE_PORT);

    private final ControlPlane cluster = ControlPlane.get();

    @Test
    void theDisksOfACassandraGrow(@TempDir Path folder) throws Exception {
        CassandraStack cassandra =
                StatefulStack.cassandra("cassandra").namespace("growing").storage("10Gi");
        Path old = Files.writeString(folder.resolve("old.yaml"), cassandra.yaml());
        Path now = Files.writeString(
                folder.resolve("now.yaml"),
                cassandra.storage("20Gi").env("TZ", "UTC").yaml());
        cluster.run("kubectl create namespace growing; kubectl apply -f " + old).success();
        cluster.run("kubectl -n growing rollout status statefulset/cassandra").success();
        String pods = "kubectl -n growing get pods -o jsonpath='{.items[*].metadata.uid}'";
        String before = cluster.run(pods).success();

        Procedure procedure = Procedure.of(old, now);
        assertThat(procedure.commands()).contains("patch pvc", "--cascade=orphan", "rollout status");
        cluster.run(procedure.commands()).success();

        assertThat(cluster.run("kubectl -n growing get pvc -o jsonpath='{.items[*].status.capacity.storage}'")
                        .success())
                .isEqualTo("20Gi 20Gi 20Gi");
        assertThat(cluster.run(pods).success().split(" ")).hasSize(3).doesNotContain(before.split(" "));
        // Nothing is left to do.
        cluster.run("kubectl apply -f " + now).success();
        assertThat(cluster.run("kubectl diff -f " + now).success()).isEmpty();
    }

    @Test
    void aSetThatStopsFirstKeepsVolumesThatScalingWouldDelete(@TempDir Path folder) throws Exception {
        ZooKeeperStack three = StatefulStack.zookeeper("zookeeper").namespace("stopping");
        UnaryOperator<String> deleting = yaml -> yaml.replace("whenScaled: Retain", "whenScaled: Delete");
        Path old = Files.writeString(folder.resolve("old.yaml"), deleting.apply(three.yaml()));
        Path now = Files.writeString(
                folder.resolve("now.yaml"), deleting.apply(three.replicas(4).yaml()));
        assertThat(old).content().contains("whenScaled: Delete");
        cluster.run("kubectl create namespace stopping; kubectl apply -f " + old)
                .success();
        cluster.run("kubectl -n stopping rollout status statefulset/zookeeper").success();
        String claims = "kubectl -n stopping get pvc -o jsonpath='{.items[*].metadata.uid}'";
        String before = cluster.run(claims).success();

        Procedure procedure = Procedure.of(old, now);
        assertThat(procedure.commands()).contains("--replicas=0");
        cluster.run(procedure.commands()).success();

        assertThat(cluster.run(claims).success().split(" ")).hasSize(4).contains(before.split(" "));
        assertThat(cluster.run("kubectl diff -f " + now).success()).isEmpty();
    }

    @Test
    void everyFourthProcedureOfTheCatalogueEndsAtTheNewManifests(@TempDir Path folder) throws Exception {
        checkRows(number -> number % 4 == 0, folder);
    }

    @Test
    @Tag("extended")
    void theOtherProceduresOfTheCatalogueEndAtTheNewManifests(@TempDir Path folder) throws Exception {
        checkRows(number -> number % 4 != 0, folder);
    }

    /** Each row in namespaces of its own. Programs in containers are not there, so what runs in them is left out. */
    private void checkRows(IntPredicate isSelected, Path folder) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(6);
        List<Future<String>> results = new ArrayList<>();
        for (String row : CatalogueFiles.rows()) {
            int number = results.size();
            results.add(threads.submit(
                    () -> isSelected.test(number) ? run(CatalogueFiles.folder(row), number, folder) : ""));
        }
        threads.shutdown();
        List<String> failures = new ArrayList<>();
        for (Future<String> result : results) {
            if (!result.get().isEmpty()) {
                failures.add(result.get());
            }
        }
        assertThat(failures).as(String.join("\n", failures)).isEmpty();
        assertThat(results).hasSizeGreaterThan(100);
    }

    /** Empty where all is well. */
    private String run(Path row, int number, Path folder) {
        // Its old version is what a cluster has, and no manifest.
        if (row.endsWith("orphans-adopted")) {
            return "";
        }
        try {
            String prefix = "row" + number + "-";
            Path own = Files.createDirectory(folder.resolve(row.getFileName()));
            String old = Files.readString(row.resolve("old.yaml"));
            String now = Files.readString(row.resolve("new.yaml"));
            Set<String> secrets = names(SECRET, old + now);
            StringBuilder given = new StringBuilder();
            for (String namespace : names(NAMESPACE, old + now)) {
                old = old.replaceAll("\\b" + namespace + "\\b", prefix + namespace);
                now = now.replaceAll("\\b" + namespace + "\\b", prefix + namespace);
                given.append(object("Namespace", "name: " + prefix + namespace));
                // Some procedures look whether they have the keys that new pods need.
                for (String secret : secrets) {
                    given.append(object("Secret", "name: " + secret + ", namespace: " + prefix + namespace));
                }
            }
            // A node port belongs to one Service in all namespaces.
            Map<String, String> ports = new HashMap<>();
            Function<MatchResult, String> unused = port ->
                    ports.computeIfAbsent(port.group(), key -> Integer.toString(NEXT_NODE_PORT.getAndIncrement()));
            old = NODE_PORT.matcher(old).replaceAll(unused);
            now = NODE_PORT.matcher(now).replaceAll(unused);
            Path before = Files.writeString(own.resolve("old.yaml"), old);
            Path after = Files.writeString(own.resolve("new.yaml"), now);
            Procedure procedure = Procedure.of(before, after);
            // An old version that the API server refuses was never in a cluster.
            if (procedure.commands().isEmpty() || procedure.plan().contains("old-version-refused")) {
                return "";
            }
            // Other tests need a control plane without this CRD.
            if (now.contains("kind: ExternalSecret")) {
                return "";
            }
            // It cannot be pasted. The fault-injection sweep and real nodes run it.
            if (procedure.plan().contains("only statefulstack apply runs")) {
                return "";
            }
            // The step tells the operator to create these.
            for (MatchResult step :
                    ASKED_FOR.matcher(procedure.commands()).results().toList()) {
                for (String secret : step.group(2).split(" ", -1)) {
                    given.append(object("Secret", "name: " + secret + ", namespace: " + step.group(1)));
                }
            }
            StringBuilder commands = new StringBuilder();
            // Some procedures select a namespace.
            commands.append("cp \"$KUBECONFIG\" ")
                    .append(own)
                    .append("/config; export KUBECONFIG=")
                    .append(own)
                    .append("/config\n");
            // One start of kubectl, which does not read the server's schemas: only what follows is under test.
            Path first = Files.writeString(own.resolve("first.yaml"), given + old);
            commands.append("kubectl apply --validate=false -f ").append(first).append('\n');
            commands.append(untilItRuns(Manifests.read(old)));
            commands.append("kubectl() { case \" $* \" in *' exec '*) ;; *) command kubectl \"$@\" ;; esac; }\n");
            commands.append("statefulstack() { :; }\n");
            commands.append(procedure.commands()).append('\n');
            commands.append("kubectl diff -f ").append(after).append(" >&2\n");
            ControlPlane.Result result = cluster.run("exec 2>&1; " + commands);
            return result.exitCode() == 0
                    ? ""
                    : "--- " + row.getFileName() + "\n" + procedure.commands() + "\n" + result.out();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A procedure is for what runs: it may begin with a pod, or with a claim, which can grow only when it is bound. */
    private static String untilItRuns(Manifests old) {
        StringBuilder commands = new StringBuilder();
        for (Field set : old.all("StatefulSet")) {
            int replicas = set.get("spec", "replicas").number(1);
            commands.append(until(set, "{.status.availableReplicas}=" + replicas));
        }
        for (Field claim : old.all("PersistentVolumeClaim")) {
            commands.append(until(claim, "{.status.phase}=Bound"));
        }
        return commands.toString();
    }

    private static String until(Field object, String condition) {
        return "kubectl -n %s wait %s/%s --for='jsonpath=%s' --timeout=20m\n"
                .formatted(Manifests.namespace(object), object.get("kind").text(), Manifests.name(object), condition);
    }

    private static String object(String kind, String metadata) {
        return "apiVersion: v1\nkind: %s\nmetadata: {%s}\n---\n".formatted(kind, metadata);
    }

    private static Set<String> names(Pattern pattern, String manifests) {
        Set<String> names = new TreeSet<>();
        for (Matcher matcher = pattern.matcher(manifests); matcher.find(); ) {
            names.add(matcher.group(1));
        }
        return names;
    }
}
