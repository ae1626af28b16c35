package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code doctor} knows a stack's client Services from its StatefulSets alone. */
class ClientServicesTest {
    private static final Pattern MISSING = Pattern.compile("the client Service (\\S+) does not exist");

    static Stream<String> goldenCases() {
        return Golden.names().stream()
                .filter(name -> Systems.WITH_STACKS.stream().anyMatch(system -> name.startsWith(system.name() + "/")));
    }

    private static List<String> missing(List<Document> objects, String... unreadable) {
        String report = new Doctor(objects, List.of(unreadable), Systems.operations())
                .report(List.of(), List.of())
                .text();
        return MISSING.matcher(report)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    private static List<Document> withoutServices(List<Document> objects) {
        return objects.stream()
                .filter(object -> !object.kind().equals("Service"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("goldenCases")
    void exactlyTheGeneratedOnesAreExpected(String golden) {
        List<Document> objects = Snapshot.ofText("kubectl", Golden.read(golden)).documents();
        List<String> generated = objects.stream()
                .filter(object -> object.kind().equals("Service") && !new ServiceDocument(object).isHeadless())
                .map(Document::name)
                .filter(name -> !name.matches(".*-(proxy|pooler|external(-.*)?)"))
                .toList();
        assertThat(missing(objects)).isEmpty();
        assertThat(missing(withoutServices(objects))).containsExactlyInAnyOrderElementsOf(generated);
    }

    @Test
    void nothingIsExpectedOfThirdPartyManifestsOrUnreadableServices() {
        String yaml = StatefulStack.etcd("db").namespace("shop").yaml();
        assertThat(missing(withoutServices(Snapshot.ofText("kubectl", yaml).documents()), "services"))
                .isEmpty();
        String chart = Golden.asThirdParty(yaml, "Helm");
        assertThat(missing(withoutServices(Snapshot.ofText("kubectl", chart).documents())))
                .isEmpty();
    }
}
