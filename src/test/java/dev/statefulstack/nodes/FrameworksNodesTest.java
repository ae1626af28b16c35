package dev.statefulstack.nodes;

import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.kube.ControlPlane.Result;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the rows of {@code frameworks.md} with unmodified libraries, and reports all that fail.
 *
 * <ol>
 *   <li>Each row's application has the page's declaration. Its client works, and meets the row's limits.
 *   <li>The grants are removed. Each client is refused, which shows that its grant was needed, and is revoked.
 *   <li>The doctor explains the refusals.
 * </ol>
 */
@Tag("extended")
class FrameworksNodesTest {
    @Test
    void valkey() throws IOException {
        run(
                FrameworkSuite.VALKEY,
                new Denial("jobs", "keys rq:*", "Grant.write(\"rq\")"),
                new Denial("bull", "CLIENT LIST", "Grant.permission(\"+client|list\")"),
                new Denial("celery", "pattern", "Grant.allKeys()"));
    }

    @Test
    void kafka() throws IOException {
        run(
                FrameworkSuite.KAFKA,
                new Denial("retries", "topic retries-retry", "Grant.retryTopics(\"retries\")"),
                new Denial("listener", "group audit", "Grant.permission(\"--operation Read --group audit\")"),
                new Denial("tool", "topic _schemas", "--operation CREATE --topic _schemas"));
    }

    @Test
    void rabbitMq() throws IOException {
        run(
                FrameworkSuite.RABBITMQ,
                new Denial("declarer", "exchange events", "Grant.permission(\"vhost=payments configure=^events$\")"),
                new Denial("mailer", "virtual host payments", "Grant.read(\"payments\")"),
                new Denial("console", "management API", "Grant.permission(\"tags=management\")"));
    }

    @Test
    void postgreSql() throws IOException {
        run(
                FrameworkSuite.POSTGRESQL,
                new Denial("reports", "table paid", "Grant.write(\"payments\")"),
                new Denial("reports", "database payments", "Grant.read(\"payments\")"));
    }

    @Test
    void etcd() throws IOException {
        run(FrameworkSuite.ETCD);
    }

    @Test
    void zooKeeper() throws IOException {
        run(FrameworkSuite.ZOOKEEPER);
    }

    @Test
    void importsADatabase() throws IOException {
        try (Scenario scenario = new Scenario("postgresql", "frameworks")) {
            new DatabaseImport(scenario).run();
        }
    }

    /** A finding of the doctor has these three. */
    private record Denial(String login, String resource, String call) {}

    private static void run(FrameworkSuite suite, Denial... denials) throws IOException {
        try (AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions();
                Scenario scenario = new Scenario(suite.name().toLowerCase(Locale.ROOT), "frameworks")) {
            scenario.kubectl("create secret generic scripts --from-file="
                    + KubectlText.word(FrameworkClient.SCRIPTS.toAbsolutePath().toString()));
            apply(scenario, suite.manifests(true, scenario.folder));
            for (FrameworkClient client : suite.clients()) {
                softly.assertThat(client.problems(execute(scenario, client, List.of())))
                        .as("%s, in %s.log", client.row(), client.application())
                        .isEmpty();
            }

            List<FrameworkClient> refused = suite.clients().stream()
                    .filter(client -> !client.refusals().isEmpty())
                    .toList();
            if (refused.isEmpty()) {
                return;
            }
            apply(scenario, suite.manifests(false, scenario.folder));
            for (FrameworkClient client : refused) {
                String output = execute(scenario, client, client.refusals()).out();
                softly.assertThat(client.refusals())
                        .as("%s, in %s-refused.log", client.row(), client.application())
                        .allMatch(output::contains);
            }

            String report = scenario.doctor().out();
            for (Denial denial : denials) {
                softly.assertThat(report.split("\n(?=\\S)", -1))
                        .as("the doctor explains %s", denial)
                        .anyMatch(finding -> Stream.of(
                                        "client-denied", denial.login() + " was not", denial.resource(), denial.call())
                                .allMatch(finding::contains));
            }
        }
    }

    /** Also waits for the former pods to go, because {@code kubectl exec} could choose one. */
    private static void apply(Scenario scenario, String yaml) {
        scenario.file("manifests.yaml", yaml);
        new Applies(scenario).run();
        scenario.type(
                "while [ -n \"$(kubectl -n production get pods -o jsonpath={..deletionTimestamp})\" ]; do sleep 1; done");
    }

    /** Runs the client to its end, or until it has printed these errors. */
    private static Result execute(Scenario scenario, FrameworkClient client, List<String> errors) {
        String arguments = Stream.concat(Stream.of(client.command()), errors.stream())
                .map(KubectlText::word)
                .collect(Collectors.joining(" "));
        Result result = scenario.run("kubectl -n production exec deployment/" + client.application() + " -- bash "
                + FrameworkClient.MOUNT + "until.sh " + arguments);
        scenario.file(
                client.application() + (errors.isEmpty() ? "" : "-refused") + ".log", result.out() + result.err());
        return result;
    }
}
