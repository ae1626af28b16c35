package dev.statefulstack.internal.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            apply   | add --delete-data --end-rollback; add --done 3fa9c1 | add @deleteData @endRollback; add @done=3fa9c1
            apply   | add --accept-risk a,b.                    | add @acceptRisk=a,b.
            apply   | see kubectl logs db-0. Or add --skip-health-checks | see kubectl logs db-0. Or add @skipHealthChecks
            apply   | add a flag such as --timeout 6h           | add a flag such as @timeout=6h
            apply   | add --context with your name, or --context= to | add @context with your name, or @context= to
            apply   | add --repair if it helps                  | add @repair if it helps
            apply   | run statefulstack secrets --create --ignore-data shop/db | run mvn compile statefulstack:secrets @secrets.create @secrets.ignoreData=shop/db
            backups | run statefulstack doctor, or raise --timeout. The | run statefulstack doctor, or raise @backups.timeout. The
            secrets | with --check in place of --print-steps, and | with @secrets.check in place of @secrets.printSteps, and
            plan    | use apply --accept-risk a; plan --live lists it | use apply @acceptRisk=a; plan @live lists it
            plan    | For more, add --details.                  | For more, add @details.
            lint    | 2 findings; --infos lists them            | 2 findings; @infos lists them
            check   | with --keep a.yaml --keep b.yaml --keep c.yaml | with @keep=a.yaml,b.yaml,c.yaml
            """)
    void adviceNamesPropertiesInsteadOfFlags(String goal, String advice, String expected) {
        assertThat(Flags.asProperties(goal, advice)).isEqualTo(expected.replace("@", "-Dstatefulstack."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka-topics.sh --timeout 5",
                "run kubectl --context eu wait pod/db-0 --timeout=15m",
                "run kubectl exec db-0 -- sh -c 'true; tool add --timeout 5'",
                "  statefulstack secrets --create --context eu manifests",
                "run statefulstack replace db-0 -n shop --delete-data",
                "  + # add --yes",
                "command: server --timeout 5",
                "--timeout: '5' is not a duration"
            })
    void commandsAndManifestsStayAsTheyAre(String text) {
        assertThat(Flags.asProperties("apply", text)).isEqualTo(text);
    }

    /** The other flags are set by the goal itself, or are for input that a project does not have. */
    @ParameterizedTest
    @ValueSource(strings = {"apply", "backups", "secrets"})
    void everyFlagOfAClusterCommandHasAProperty(String goal) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        assertThat(Main.run(out, out, out, new String[] {goal, "--help"})).isZero();
        List<String> flags = Pattern.compile("(?m)^ {2,6}(?:-\\w, )?(--[a-z-]+)")
                .matcher(bytes.toString(StandardCharsets.UTF_8))
                .results()
                .map(flag -> flag.group(1))
                .toList();

        assertThat(flags)
                .contains("--context")
                .filteredOn(flag -> Goals.property(goal, flag) == null)
                .isSubsetOf("--help", "--version", "--classes", "--no-cache", "--stack-traces", "--prune");
    }
}
