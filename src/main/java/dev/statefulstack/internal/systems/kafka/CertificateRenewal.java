package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.PeerExpression;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The CronJob that makes brokers reload renewed certificates daily, without a restart: a broker rereads a file when its
 * reference is set again. Kafka stores the reference, never the key. Source: KAFKA-14136; tested on 3.9.1 and 4.4.0.
 */
final class CertificateRenewal {
    static final String PURPOSE = "certificates";

    /** At night, and off the full hour, when many other jobs run. */
    private static final String DAILY = "17 3 * * *";

    private CertificateRenewal() {}

    static boolean isNeeded(NodeGroup brokers) {
        for (Listener listener : brokers.listeners()) {
            if (listener.isEncrypted()) {
                return true;
            }
        }
        return false;
    }

    static Task task(AdminJobs tool, List<Identity> all) {
        NodeGroup brokers = tool.brokers();
        StringJoiner references = new StringJoiner(",");
        for (Listener listener : brokers.listeners()) {
            for (Map.Entry<String, String> line : listener.config().entrySet()) {
                // The quorum's outgoing connections do not reload the members' certificate, so that one needs a
                // restart.
                if (Listener.isFile(line.getValue()) && !listener.security().isOfMembers()) {
                    references.add(line.getKey() + "=" + line.getValue());
                }
            }
        }
        List<String> arguments = new ArrayList<>();
        for (Identity identity : all) {
            for (Member member : identity.members(tool.settings().dns())) {
                arguments.add(PeerExpression.of("{id}=" + tool.address()).forOne(member, brokers.ports()));
            }
        }
        return tool.task(PURPOSE, arguments, List.of(Env.of("REFERENCES", references.toString())), DAILY);
    }
}
