package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.PublicOptions;
import dev.statefulstack.Samples;
import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.plan.checks.CallChain;
import dev.statefulstack.internal.plan.report.StackLine;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.summary.Summary;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.postgresql.RoleAttribute;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes each public option and each kind of grant, and expects the summary of {@code plan} to name the change. */
public class OptionSummaryTest {
    private static final Path TABLE = Path.of("src/test/resources/change/options.txt");

    /** The options without a row, and why. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "Environment.context",
            "it selects the cluster, and is in no manifest",
            "Environment.require",
            "it only checks the stacks, and is in no manifest",
            ".*\\.takesOver",
            "the old manifests are a chart's: see SummaryTest",
            ".*\\.(withoutRestore|withoutBackup)",
            "it undoes an option of another name, whose row also runs backwards");

    /** The options that add objects or name images, which the summary shows whatever else changes. */
    private static final String SHOWN_BY_OBJECTS = ".*<\\.(namespace|with|images)\\(.*";

    public record Row(String source, String expected, Map<String, Object> variables) {
        @Override
        public String toString() {
            return source;
        }
    }

    public static List<Row> rows() throws IOException {
        Map<String, Object> variables = new HashMap<>(Map.of(
                "Map", Map.class,
                "Service", Service.class,
                "NO_SCHEDULE", Toleration.Effect.NO_SCHEDULE,
                "PREPARE", Phase.PREPARE,
                "CREATEDB", RoleAttribute.CREATEDB,
                "sticky", (Consumer<Service>) service -> service.getSpec().setSessionAffinity("ClientIP"),
                "sandboxed", (Consumer<PodTemplateSpec>) pod -> pod.getSpec().setRuntimeClassName("gvisor")));
        List<Row> rows = new ArrayList<>();
        for (String line : Files.readAllLines(TABLE)) {
            if (line.matches("\\w+ = .*")) {
                String[] parts = line.split(" = ", 2);
                variables.put(parts[0], new CallChain(parts[1], variables).value());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                String[] parts = line.split(" \\| ", 2);
                rows.add(new Row(parts[0], parts[1], variables));
            }
        }
        return rows;
    }

    static List<Row> samples() throws IOException {
        return Samples.of(rows());
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theSummaryNamesTheChangeAndItsReversal(Row row) {
        Snapshot without = manifests(row.source().replaceAll("<[^>]*>", ""), row);
        Snapshot with = manifests(row.source(), row);
        Summary summary = Changes.between(without, with).userChange();
        String text = summary.stacks().stream().map(StackLine::text).collect(Collectors.joining(" / "));

        assertThat(text)
                .isNotEmpty()
                .matches(Stream.of(row.expected().split("\\.{3}", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*")))
                .doesNotContain("statefulstack upgrade");
        // Otherwise, another changed call would hide this one.
        if (!row.source().matches(SHOWN_BY_OBJECTS)) {
            assertThat(records(with)).isNotEqualTo(records(without));
        }
        Change reversal = Changes.between(with, without);
        // An earlier version of a ConfigMap stays in the cluster, so dropping it changes nothing.
        if (!row.source().contains("keepConfigMap")) {
            assertThat(subjects(reversal.userChange()))
                    .containsAnyElementsOf(subjects(summary))
                    .doesNotContain("statefulstack upgrade");
        }
    }

    private static List<String> records(Snapshot manifests) {
        return manifests.documents().stream()
                .map(CallRecord::textIn)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static List<String> subjects(Summary summary) {
        return summary.stacks().stream()
                .flatMap(stack -> stack.items().stream())
                .filter(item -> !item.isDerived() && item.kind() != SummaryItem.Kind.OUTCOME)
                .map(SummaryItem::subject)
                .toList();
    }

    private static Snapshot manifests(String source, Row row) {
        Object value = new CallChain(source, row.variables()).value();
        return Snapshot.ofText(
                "manifests.yaml",
                value instanceof Environment environment ? environment.yaml() : ((AnyStack) value).yaml());
    }

    @Test
    void everyOptionHasARowOrAReason() throws IOException {
        List<CallChain.Marked> changed = rows().stream()
                .flatMap(row -> new CallChain(row.source(), row.variables()).marked().stream())
                .toList();
        List<String> missing = Stream.concat(
                        PublicOptions.byType().values().stream().flatMap(List::stream),
                        Stream.of(Grant.class.getMethods()).filter(method -> method.getReturnType() == Grant.class))
                .filter(option -> changed.stream().noneMatch(call -> covers(call, option)))
                .map(option -> option.getDeclaringClass().getSimpleName() + "." + option.getName())
                .distinct()
                .toList();

        assertThat(missing)
                .filteredOn(option -> EXCEPTIONS.keySet().stream().noneMatch(option::matches))
                .as("options without a row in %s", TABLE)
                .isEmpty();
        assertThat(EXCEPTIONS.keySet())
                .allMatch(exception -> missing.stream().anyMatch(option -> option.matches(exception)));
    }

    /** {@code EveryOptionTest} shows that {@code withoutX} gives the manifests before {@code x}, which is a row's reversal. */
    private static boolean covers(CallChain.Marked call, Method option) {
        return (option.getDeclaringClass().isInstance(call.receiver())
                        || call.receiver().equals(option.getDeclaringClass()))
                && (option.getName().equals(call.method())
                        || option.getName().equalsIgnoreCase("without" + call.method()));
    }
}
