package dev.statefulstack.stack;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.model.resources.ModelWalker;
import dev.statefulstack.internal.model.resources.ResourceFactory;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.internal.text.tree.MapNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Each step of the line by itself, for a three-node Kafka. {@code nothingButTheLine} has all of them but the checks; it is
 * what users would get who could leave those out. In this package, because no user can.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 4, time = 2)
@Measurement(iterations = 5, time = 2)
public class StepsBenchmark {
    private final StackBase<?> stack = kafka();
    private final StackModel model = stack.model(settings(stack));
    private final List<HasMetadata> objects = ResourceFactory.build(model);
    private final List<MapNode> tree = tree(objects);
    private final List<ManifestCheck> ofKafka = stack.checks();

    private static StackBase<?> kafka() {
        return StatefulStack.kafka("kafka").namespace("production").replicas(3);
    }

    private static Settings settings(StackBase<?> stack) {
        return new Settings(stack.options());
    }

    private static List<MapNode> tree(List<HasMetadata> objects) {
        List<MapNode> roots = new ArrayList<>(objects.size());
        for (HasMetadata object : objects) {
            roots.add(ModelWalker.walk(object));
        }
        return roots;
    }

    private Inventory inventory(Report report) {
        List<Document> documents = new ArrayList<>(tree.size());
        for (MapNode root : tree) {
            documents.add(new Document(root, "").reportingTo(report));
        }
        return new Inventory(documents, settings(stack).kubernetesVersion());
    }

    @Benchmark
    public StackBase<?> step1_front() {
        return kafka();
    }

    @Benchmark
    public Report step2_checksOfOptions() {
        Report report = new Report();
        Settings settings = settings(stack);
        OptionValidator.check(settings, stack, report);
        stack.check(settings, report);
        return report;
    }

    @Benchmark
    public StackModel step3_optionsToPlan() {
        return stack.model(settings(stack));
    }

    @Benchmark
    public List<HasMetadata> step4_planToObjects() {
        return ResourceFactory.build(model);
    }

    @Benchmark
    public List<MapNode> step5_objectsToTree() {
        return tree(objects);
    }

    /** Those of every system. */
    @Benchmark
    public Report step6_checksOfTree() {
        Report report = new Report();
        GeneralChecks.run(inventory(report));
        return report;
    }

    /** Kafka's own. */
    @Benchmark
    public Report step7_checksOfSystem() {
        Report report = new Report();
        Inventory all = inventory(report);
        for (ManifestCheck check : ofKafka) {
            check.check(all);
        }
        return report;
    }

    @Benchmark
    public String step8_treeToText() {
        return YamlWriter.write(tree);
    }

    @Benchmark
    public String nothingButTheLine() {
        StackBase<?> made = kafka();
        return YamlWriter.write(tree(ResourceFactory.build(made.model(settings(made)))));
    }
}
