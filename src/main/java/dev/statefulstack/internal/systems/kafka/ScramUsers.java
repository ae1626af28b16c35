package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.Task;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The Job that creates SCRAM users. Their credentials are cluster metadata, so they can be written only after the cluster
 * has started. Kafka stores only salted hashes.
 */
final class ScramUsers {
    static final String PURPOSE = "scram-users";

    private ScramUsers() {}

    static Task task(AdminJobs tool, KafkaOptions.Scram scram) {
        List<Env> env = new ArrayList<>();
        env.add(Env.of("BOOTSTRAP_SERVERS", tool.bootstrapServers()));
        List<String> arguments = new ArrayList<>();
        // Sorted, so that the order of arguments does not change the Job.
        for (String user : new TreeSet<>(scram.users())) {
            String variable = "PASSWORD_" + arguments.size() / 2;
            env.add(new Env(variable, new Env.SecretKey(scram.secret(), user)));
            arguments.add(user);
            arguments.add(variable);
        }
        return tool.task(PURPOSE, arguments, env, null);
    }
}
