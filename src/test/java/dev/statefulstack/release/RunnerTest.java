package dev.statefulstack.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code src/release/tests.sh} selects, isolates and records tests. */
@Tag("exhaustive")
class RunnerTest {
    private Checkout checkout;

    @BeforeEach
    void createCheckout(@TempDir Path folder) throws Exception {
        checkout = new Checkout(folder);
    }

    @Test
    void anOlderPythonIsRefused() throws Exception {
        checkout.write("../bin/python3", "#!/bin/sh\n[ $1 = --version ] && echo Python 3.14.2\n");

        assertThat(checkout.run(2, "chmod +x ../bin/python3; tests")).contains("needs Python 3.15", "Python 3.14.2");
    }

    @Test
    void anotherCloneContinuesAfterAKill() throws Exception {
        checkout.run(137, "valkey='kill -KILL $PPID' tests --jobs 1");

        assertThat(checkout.run(0, "commit; git clone -q . ../clone; cd ../clone; tests"))
                .containsOnlyOnce("running")
                .contains("running Loaded", "release: 2 of 2");
    }

    @Test
    void aPassHoldsForItsCommitAndForOneThatAddsOnlyTheRecords() throws Exception {
        String commit = checkout.run(0, "git rev-parse --short=12 HEAD").strip();
        checkout.run(0, "etcd='stage drain passed 1' tests --extended; commit; tests --status --extended");

        assertThat(checkout.read("src/release/results.tsv")).contains("RareTest#simulator\tpassed\t" + commit);
        assertThat(checkout.run(1, "change README.md; tests --status"))
                .containsPattern("outdated +" + commit + " .*#etcd \\(last result: passed\\)")
                .contains("release: 0 of 2", "extended: 0 of 1");
    }

    @ParameterizedTest
    @CsvSource({
        "exit 0, failed",
        "outcome=skipped, skipped",
        "outcome=known-fault, known-fault",
        "stage a failed 1, failed",
        "stage a unheard-of 1, failed"
    })
    void onlyAPassCounts(String body, String result) throws Exception {
        checkout.run(1, "etcd='" + body + "' tests etcd");

        assertThat(checkout.read("src/release/results.tsv")).contains("#etcd\t" + result);
    }

    @Test
    void aRunWithPropertiesIsNotRecorded() throws Exception {
        assertThat(checkout.run(1, "tests --extended -Dnodes.stages=drain")).contains("partial");

        assertThat(checkout.read("src/release/results.tsv")).hasLineCount(1);
        assertThat(checkout.read("../etcd.arguments")).contains("-Dnodes.stages=drain", "TieredStopAtLevel=1");
        assertThat(checkout.read("../simulator.arguments")).doesNotContain("TieredStopAtLevel");
    }

    @Test
    void jobsRunAtOnce() throws Exception {
        checkout.run(0, "etcd='await test -e $TOP/valkey.arguments' tests");
        checkout.run(0, "etcd='await test -e $TOP/simulator.arguments' tests --again --extended --jobs 2");
    }

    @Test
    void anOlderRunnerKeepsItsFilesAndOverwritesNoNewerResult() throws Exception {
        String output = checkout.run(0, """
                etcd='await test -e $TOP/go; [ ! -e templates ] || exit' tests etcd &
                await test -e ../etcd.arguments
                change templates/etcd/a
                tests >/dev/null
                touch ../go; wait
                tests --status >/dev/null
                """);

        assertThat(output).containsPattern("passed .*#etcd\nnot recorded");
    }

    @Test
    void theNextCommitReusesImagesAndThePackedCommand() throws Exception {
        checkout.run(0, "change src/nodes/images/etcd.sh; etcd='touch target/image' tests etcd");
        String expectsACurrentImage = "; etcd='[ target/image -nt src/nodes/images/etcd.sh ] || exit' tests etcd";

        assertThat(checkout.run(0, "change src/test/java/kube/Helper.java" + expectsACurrentImage))
                .contains("running")
                .doesNotContain("packed command", "servers");
        checkout.run(1, "change src/nodes/images/etcd.sh" + expectsACurrentImage);
        assertThat(checkout.run(0, "change templates/etcd/a; tests etcd")).contains("packed command");
    }

    @Test
    void compiledClassesMustBeOfTheCommit() throws Exception {
        assertThat(checkout.run(0, """
                change src/test/resources/a
                mkdir -p target/{classes,test-classes/nodes}
                touch target/test-classes/nodes/Harness.class
                tests --compiled etcd
                """)).doesNotContain("building the classes");

        assertThat(checkout.run(2, "echo >>src/test/java/nodes/Harness.java; tests --compiled"))
                .contains("Harness.java differs");
        assertThat(checkout.run(2, "commit; tests --compiled")).contains("Harness.java is newer than its class");
        assertThat(checkout.run(
                        2, "touch target/test-classes/nodes/Harness.class; change templates/a; tests --compiled"))
                .contains("templates/a is not in target/classes");
        checkout.run(0, "cp templates/a target/classes; tests --compiled etcd");
    }

    @Test
    void outdatedDurationsStayWhileTheirTestsExist() throws Exception {
        checkout.write("src/release/results.tsv", """
                EtcdNodesTest#etcd\tpassed\tabc\t3600
                GoneTest#a\tpassed\tabc\t3600
                RareTest#simulator\tpassed\tabc\t7200
                """);

        assertThat(checkout.run(1, "tests valkey; tests --status"))
                .contains("#etcd (too long", "#simulator (too long")
                .contains("release: 1 of 2 have passed; 1.0 hours", "extended: 0 of 1 have passed; 2.0 hours");
        assertThat(checkout.read("src/release/results.tsv")).doesNotContain("Gone");
    }

    @ParameterizedTest
    @CsvSource({
        "tests nothing, no release test matches",
        "tests Rare, add --extended",
        "tests [, not a regular expression",
        "tests --jobs 0, at least 1",
        "echo ======= >src/release/results.tsv; tests, results.tsv:1: expected 4"
    })
    void badInputIsRefused(String command, String message) throws Exception {
        assertThat(checkout.run(2, command)).contains(message);
    }
}
