package dev.statefulstack.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Keeps the logs of all pods of a scenario, also of deleted ones, and searches them for every password that its Secrets have had. */
final class PodLogs implements AutoCloseable {
    /** A link by inode outlives the rotation and the deletion of a file. */
    private static final String KEEP = """
            mkdir -p kept-logs
            find ../node-?/logs/production_* -type f ! -name '*.tmp' -printf '%i %p\\n' 2>/dev/null |
              while read -r inode file; do [ -e "kept-logs/$inode" ] || ln "$file" "kept-logs/$inode" || true; done
            """;

    private final Scenario scenario;
    private final ScheduledExecutorService keeper = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> passwords = new TreeSet<>();

    @SuppressWarnings("FutureReturnValueIgnored") // close ends it
    PodLogs(Scenario scenario) {
        this.scenario = scenario;
        keeper.scheduleWithFixedDelay(() -> scenario.run(KEEP), 0, 2, TimeUnit.SECONDS);
    }

    void rotate(String secret) {
        notePasswords();
        scenario.stage(
                "the rotation of " + secret,
                () -> scenario.type("statefulstack secrets --rotate " + secret + " --yes manifests.yaml"));
    }

    /** @param logged a regular expression that shows that the logs are those of the servers */
    void checkNoPassword(String logged) {
        notePasswords();
        scenario.run(KEEP);
        assertThat(scenario.run("zgrep -lE '" + logged + "' kept-logs/*").out())
                .as(logged)
                .isNotEmpty();
        assertThat(passwords).isNotEmpty();
        assertThat(scenario.run("zgrep -h -m3 -F -f " + scenario.file("passwords", String.join("\n", passwords))
                                + " kept-logs/* | cut -c1-600")
                        .out())
                .isEmpty();
    }

    private void notePasswords() {
        for (JsonNode secret : new ObjectMapper()
                .readTree(scenario.kubectl("get secrets -o json"))
                .path("items")) {
            secret.path("data").forEachEntry((key, value) -> {
                String text = new String(Base64.getDecoder().decode(value.asString()), UTF_8);
                if (key.equals("tls.key")) {
                    passwords.add(text.lines().skip(2).findFirst().orElseThrow());
                } else if (!key.matches("username|.*\\.(crt|pem)|cluster-id")) {
                    passwords.addAll(List.of(text, HexFormat.of().formatHex(text.getBytes(UTF_8))));
                    // As in HTTP's basic authentication, after a user name of any length.
                    for (int skipped = 0; skipped < 3; skipped++) {
                        passwords.add(Base64.getEncoder()
                                .encodeToString(
                                        text.substring(skipped, skipped + 15).getBytes(UTF_8)));
                    }
                }
            });
        }
    }

    @Override
    public void close() {
        keeper.close();
    }
}
