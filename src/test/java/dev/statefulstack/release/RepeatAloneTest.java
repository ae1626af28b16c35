package dev.statefulstack.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runner and CI repeat overloaded stages once. */
@Tag("exhaustive")
class RepeatAloneTest {
    private Checkout checkout;

    @BeforeEach
    void createCheckout(@TempDir Path folder) throws Exception {
        checkout = new Checkout(folder);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            stage fill passed 1, stage fill passed 2; stage drain passed 3, passed, passed 1 passed 3
            stage fill passed 1, stage drain failed 30, failed, passed 1 failed 30
            stage fill passed 1, stage fill failed 20; stage drain passed 3, failed, failed 20 passed 3
            stage fill passed 1, true, failed, passed 1 failed 40
            stage fill passed 1, outcome=skipped, overloaded, passed 1 overloaded 40
            stage fill known-fault 1; outcome=known-fault, stage drain passed 3, known-fault, known-fault 1 passed 3
            outcome=failed, stage drain passed 3, failed, passed 3
            """)
    void theRepeatCountsButClearsNoOtherFailure(String first, String repeat, String result, String stages)
            throws Exception {
        assertThat(checkout.run(1, "etcd='" + first + "; stage drain overloaded 40' tests --repeats defer etcd"))
                .containsOnlyOnce("running");

        checkout.run(result.equals("passed") ? 0 : 1, "etcd='" + repeat + "' tests --repeats only etcd");

        assertThat(checkout.read("../etcd.arguments")).contains("-Dnodes.alone=true -Dnodes.stages=\\Qdrain\\E ");
        assertThat(checkout.read("src/release/results.tsv")).contains("#etcd\t" + result);
        assertThat(checkout.run(0, "tail -n +2 src/release/stages.tsv | cut -f4,6 | xargs"))
                .isEqualTo(stages + "\n");
    }

    @Test
    void selectedStagesReplaceTheirFiguresButPassNoTest() throws Exception {
        checkout.run(1, "etcd='stage fill passed 1; stage drain failed 40' tests etcd");
        checkout.run(1, "etcd='stage drain passed 3' tests --stages drain etcd");
        assertThat(checkout.read("../etcd.arguments")).contains("-Dnodes.stages=drain ");
        assertThat(checkout.read("src/release/results.tsv")).contains("#etcd\tpartial");
        assertThat(checkout.run(0, "tail -n +2 src/release/stages.tsv | cut -f4,6 | xargs"))
                .isEqualTo("passed 1 passed 3\n");
    }

    @Test
    void aRepeatWaitsForTheTestOfAnotherRunner() throws Exception {
        checkout.run(0, """
                valkey='await grep -qs repeating $TOP/out; sleep 1; touch $TOP/idle' tests valkey &
                await test -e ../valkey.arguments
                etcd='if [ -e $TOP/idle ]; then stage a passed 1; else stage a overloaded 40; fi' tests etcd >../out
                wait $!
                """);
    }

    @Test
    void ciRepeatsOnlyOverloadedStagesAndFailsWithThem() throws Exception {
        String repeat = "bash \"$PROJECT/.ci/repeat-alone.sh\" record";
        assertThat(checkout.run(0, repeat)).isEmpty();
        checkout.write("record/stages.tsv", "A#a\tetcd\tdrain\tpassed\n");
        assertThat(checkout.run(0, repeat)).isEmpty();
        checkout.write("record/stages.tsv", "B#b\tetcd\tan update\toverloaded\nB#b\tetcd\tsecure()\toverloaded\n");

        assertThat(checkout.run(0, repeat))
                .hasLineCount(1)
                .endsWith("-Dtest=B#b -Dnodes.alone=true -Dnodes.stages=\\Qan update\\E|\\Qsecure()\\E\n");
        checkout.run(1, "MAVEN_EXIT=1 " + repeat);
    }
}
