package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that the commands report a server that has less than is declared, until a user follows their fix. */
record Drifts(Scenario scenario) {
    private static final Pattern FIX = Pattern.compile("(?m)^  fix: .*?(statefulstack (shell|rebalance) .*)");

    /** A drain deletes the pods with the reports, and some procedures keep the PVCs of former members. */
    private static final String HARMLESS =
            "warning: \\S+ (it is unknown whether the servers are as declared|the PVC \\S+ belongs to no member;.*)";

    static void assertNothingChanges(String plan, String when) {
        assertThat(plan.split("\nDrift in ", -1)[0]).as(when).isEqualTo("nothing changes\n");
        assertThat(plan.lines().filter(line -> line.matches("(error|warning): .*")))
                .as(when)
                .allMatch(line -> line.matches(HARMLESS));
    }

    /** Applies the manifests. All commands must fail with these texts. Returns the first command that a fix names, if any. */
    String reports(String yaml, String... texts) {
        scenario.file("manifests.yaml", yaml);
        String printed = "";
        for (String command : List.of(
                "apply --yes --prune manifests.yaml",
                "plan --live manifests.yaml",
                "status -n production --timeout=180s",
                "doctor -n production")) {
            var result = scenario.run("statefulstack " + command + " 2>&1 | tee -a drift.log");
            printed = result.out();
            assertThat(printed).as(command).contains(texts);
            assertThat(result.exitCode()).as(printed).isOne();
        }
        Matcher fix = FIX.matcher(printed);
        return fix.find() ? fix.group(1) : "";
    }

    /** Runs the stack's hourly comparison now. */
    void compare(String stack) {
        scenario.type("kubectl -n production wait --for=condition=Complete --timeout=5m"
                + " $(kubectl -n production create job hourly-$RANDOM -o name --from=cronjob/" + stack + "-resync)");
    }

    /** Types the fix, and applies the manifests. Then no difference may be left. */
    void endsWith(String fix, String yaml) {
        scenario.type(fix + " 2>&1 | tee -a drift.log");
        scenario.update("the drift is fixed", yaml);
        assertThat(scenario.type("statefulstack status -n production --timeout=180s"))
                .doesNotContainPattern("error: |warning: (?!the node )");
    }
}
