package dev.statefulstack.internal.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DescriptionTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db")
            .namespace("shop")
            .clusterDomain("eu.example")
            .backup(Backup.toS3("s3://backups/all", "s3").endpoint("https://s3.example.com"));

    private static List<Document> documents(String yaml) {
        return Snapshot.ofText("test", yaml).documents();
    }

    private static Workload server(String yaml) {
        return Workload.statefulSetsIn(documents(yaml)).getFirst();
    }

    private static Change plan(String before, String after) {
        return Changes.between(Snapshot.ofText("old", before), Snapshot.ofText("new", after));
    }

    @Test
    void formatOneNamesTheFacts() {
        String stored = "format=1 stack=db system=postgresql namespace=shop name=db domain=eu.example container=db"
                + " image=timescaledb-ha volume=data backup=s3://backups/all/shop/db endpoint=https://s3.example.com";
        Description facts = new Description(
                "db",
                "postgresql",
                "shop",
                "db",
                new Description.PodFacts("eu.example", "db", "timescaledb-ha", "data"),
                new BackupLocation("s3://backups/all/shop/db", "https://s3.example.com", true),
                Description.NetworkFacts.NONE);

        assertThat(Description.textIn(server(DB.yaml()).document().root())).isEqualTo(stored);
        assertThat(Description.parse(stored)).isEqualTo(facts);
        assertThat(Description.parse(stored.replace(" ", "\r\n") + " later=key\n"))
                .isEqualTo(facts);
    }

    @Test
    void valuesStayWhole() {
        Description odd = new Description(
                "db",
                "",
                "",
                "",
                Description.PodFacts.NONE,
                new BackupLocation("s3://b/a stack=%20", "http://s3", false),
                Description.NetworkFacts.NONE);

        assertThat(Description.parse(odd.text())).isEqualTo(odd);
    }

    @ParameterizedTest
    @ValueSource(strings = {"format=2 stack=db", "format=1", "our database"})
    void planRefusesADescriptionThatItCannotRead(String start) {
        Change change = plan(DB.yaml(), DB.yaml().replace("format=1 stack=db", start));

        assertThat(change.isApplicable()).isFalse();
        assertThat(change.verdicts())
                .extracting(Verdict::id)
                .containsExactly("description-unreadable", "change-metadata");
    }

    @Test
    void addingItRestartsNothing() {
        String older = YamlWriter.write(documents(DB.yaml()).stream()
                .map(each -> each.withAnnotation(Labels.DESCRIPTION, "").root())
                .toList());

        Change change = plan(older, DB.yaml());

        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("manifests-too-old", "change-metadata");
        assertThat(change.steps()).extracting(Step::key).containsExactly("apply");
    }

    @Test
    void itFollowsEdits() {
        String yaml = DB.edit(StatefulSet.class, "db", set -> {
                    set.getMetadata().setAnnotations(Map.of("team", "data"));
                    set.getSpec()
                            .getTemplate()
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .setName("server");
                })
                .yaml();

        assertThat(server(yaml).document().description().pods().container()).isEqualTo("server");
    }

    @Test
    void aPatchedBackupLocationIsStillNoticed() {
        assertThat(plan(DB.yaml(), DB.yaml().replace("bucket='backups'", "bucket='other'"))
                        .verdicts())
                .extracting(Verdict::id)
                .contains("backup-location-changed");
    }

    @Test
    void inferenceFindsWhatTheGeneratorRecords() {
        for (String name : Samples.of(Golden.names())) {
            List<Document> stack = documents(Golden.read(name));
            for (Workload workload : Workload.in(stack)) {
                Description.PodFacts recorded =
                        workload.document().description().pods();
                assertThat(List.of(Nodes.text(Inference.container(workload), "name"), Inference.dataVolume(workload)))
                        .as("%s %s", name, workload.name())
                        .containsExactly(recorded.container(), recorded.volume());
                assertThat(Inference.clusterDomain(workload, stack))
                        .as("%s", name)
                        .isIn("", recorded.clusterDomain());
            }
        }
    }

    private static Workload thirdParty(String containers) {
        return server("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: shop, annotations: {runbook: peers.shop.svc.example.com}}
                spec:
                  serviceName: peers
                  template: {metadata: {labels: {app: mysql}}, spec: {containers: [%s]}}
                  volumeClaimTemplates: [{metadata: {name: disk}}]
                """.formatted(containers));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: a}, {name: b, ports: [{}]}                                                                | a
            {name: a}, {name: db}                                                                            | db
            {name: a, volumeMounts: [{name: disk}]}, {name: mysql, volumeMounts: [{name: disk}]}             | mysql
            {name: a, volumeMounts: [{name: disk, readOnly: true}]}, {name: b, volumeMounts: [{name: disk}]} | b
            {name: a, volumeMounts: [{name: disk}]}, {name: b, volumeMounts: [{name: disk}], ports: [{}]}    | b
            """)
    void theServerOfThirdPartyManifestsIsInferred(String containers, String server) {
        assertThat(Nodes.text(thirdParty(containers).mainContainer(), "name")).isEqualTo(server);
    }

    @ParameterizedTest
    @CsvSource({
        "https://wiki.svc.example.com, ''",
        "wiki.shop.svc.example.com db-0.peers.shop.svc.corp:7000, corp",
        "db-0.peers.other.svc.remote, ''",
        "my-peers.shop.svc.example.com, ''",
        "$(POD).$(SERVICE).$(NAMESPACE).svc.eu.corp, eu.corp"
    })
    void onlyAnOwnAddressShowsTheDomain(String value, String domain) {
        assertThat(thirdParty("{name: db, args: ['" + value + "']}").clusterDomain(List.of()))
                .isEqualTo(domain);
    }
}
