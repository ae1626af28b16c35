package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.plan.BrokerTools;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Gives a rebuilt controller its vote back. With {@code kraft.version=1}, its new volume has another directory id, so it only observes:
 *
 * <ol>
 *   <li>Wait until it and all other voters have caught up.
 *   <li>Remove the voter with its node id and the former directory id.
 *   <li>Add it.
 * </ol>
 *
 * <p>Each step follows from the quorum's present state, so an interrupted swap continues.
 */
record VoterSwap(ReplacementSteps.ReplacementContext context) {
    private static final String TOOL = "kafka-metadata-quorum";
    private static final Pattern DIRECTORY = Pattern.compile("(?m)^directory\\.id=([\\w-]{22})$");

    /** Takes the next step, and returns the status; empty when the member votes. */
    String advance() {
        KafkaServer member = KafkaOps.server(context.member().set());
        String pod = context.member().name();
        String id = Integer.toString(member.idOfPod(pod));
        BrokerTools tools = BrokerTools.in(context.console(), context.peer());
        QuorumState quorum = QuorumState.parse(tools.run(TOOL, "describe", "--replication"));
        if (quorum.rows().stream().noneMatch(QuorumState.Row::isLeader)) {
            return "the KRaft quorum shows no leader";
        }
        if (!quorum.isDynamic()) {
            return "";
        }
        String meta = context.console()
                .ask(
                        context.member()
                                .exec("sh", "-c", "cat \"${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}/meta.properties\""),
                        DIRECTORY.pattern());
        String directory =
                DIRECTORY.matcher(meta).results().findFirst().orElseThrow().group(1);
        List<QuorumState.Row> own = quorum.rows().stream()
                .filter(row -> row.id().equals(id) && row.directory().equals(directory))
                .toList();
        if (own.stream().anyMatch(QuorumState.Row::isVoter)) {
            return "";
        }
        if (own.stream().allMatch(quorum::lags)
                || quorum.voters().stream().anyMatch(row -> !row.id().equals(id) && quorum.lags(row))) {
            return "waiting until " + pod + " and all other voters have caught up";
        }
        for (QuorumState.Row former : quorum.voters()) {
            if (former.id().equals(id)) {
                // A directory id may start with a dash.
                tools.run(
                        TOOL,
                        "remove-controller",
                        "--controller-id=" + id,
                        "--controller-directory-id=" + former.directory());
                return "removed the voter of the former volume";
            }
        }
        tools.addController(meta, id, endpoint(member, id));
        return "adding " + pod + " as a voter";
    }

    /** Returns the listener with the address from the voter list. The node's own has no host, which the tool would record as localhost. */
    private String endpoint(KafkaServer member, String id) {
        return member.items(ConfigKey.VOTERS).stream()
                .filter(voter -> voter.startsWith(id + "@"))
                .map(voter -> member.items(ConfigKey.CONTROLLER_LISTENERS).getFirst() + "://"
                        + voter.substring(id.length() + 1))
                .findFirst()
                .orElseThrow(
                        () -> context.console()
                                .failure(
                                        "controller.quorum.voters lacks the node " + id,
                                        "add it with kafka-metadata-quorum.sh add-controller, and run this command again with --finish"));
    }
}
