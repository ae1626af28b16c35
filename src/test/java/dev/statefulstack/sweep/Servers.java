package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Store.name;
import static dev.statefulstack.sweep.Store.text;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.sequence.Declaration;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What happens inside the pods of a simulated cluster: the servers' commands, their health, and what their Jobs achieve. */
final class Servers {
    /** One health check for all systems. The real ones have their own tests. */
    static final List<SystemOps> DIAGNOSTICS = List.of(new SystemOps() {
        @Override
        public SystemSpec spec() {
            return new SystemSpec() {
                @Override
                public String name() {
                    return "simulated";
                }

                @Override
                public boolean owns(Workload set) {
                    return set.isStatefulSet();
                }
            };
        }

        @Override
        public List<HealthCheck> allHealthChecks(Workload set, String pod) {
            return List.of(HealthCheck.of(
                    "server",
                    List.of("health", String.valueOf(set.replicas())),
                    "^(fine|degraded|sole copy)",
                    Servers::facts));
        }

        @Override
        public boolean isReplicated(Workload set) {
            return true;
        }

        @Override
        public boolean isReplaceable(Workload set) {
            return true;
        }
    });

    private static final Pattern LEAVES = Pattern.compile("decommission|stop_app");
    private static final Pattern EXCLUDES = Pattern.compile("voting_config_exclusions\\?node_names=([\\w-]+)");
    private static final Pattern DISRUPTS = Pattern.compile("member (add|remove)|switchover|move-leader");

    /** Pods that are not ready. */
    final Set<String> down = new TreeSet<>();

    /** Pods that are ready, but outside their cluster. */
    final Set<String> cutOff = new TreeSet<>();

    /** Whether the pods that start now stay {@link #down}. */
    boolean startsSlowly;

    /** The commands that have changed a server, and the CronJobs of which a run has completed. */
    final Set<String> done = new TreeSet<>();

    /** The values of the Secrets that each pod has read at its start. */
    final Map<String, Map<String, String>> loaded = new TreeMap<>();

    /** The administrator's password, if a command has set it. */
    String password = "";

    final Leaders leaders = new Leaders();

    final Brokers brokers;
    final Disks disks;
    final Membership membership;

    private final Store store;
    private final List<String> catalog = new ArrayList<>();

    Servers(Store store) {
        this.store = store;
        brokers = new Brokers(store);
        disks = new Disks(store);
        membership = new Membership(store, disks);
    }

    private static List<Fact> facts(String answer) {
        if (answer.startsWith("degraded")) {
            return List.of(Fact.degraded(answer).behind(Long.parseLong("0" + answer.replaceAll("\\D", ""))));
        }
        return answer.startsWith("fine") ? List.of() : List.of(Fact.soleCopy(answer));
    }

    Servers copy(Store other) {
        Servers copy = new Servers(other);
        copy.loaded.putAll(loaded);
        return copy;
    }

    void started(ObjectNode pod) {
        loaded.put(name(pod), secretsOf(pod));
        disks.started(pod);
        membership.started(name(pod));
        if (startsSlowly) {
            down.add(name(pod));
        }
    }

    /** Whether the server in a pod can run. */
    boolean runs(String pod) {
        return !down.contains(pod) && disks.isUsableBy(pod) && !hasBadTemplate(store.objects.get("pod/" + pod));
    }

    static boolean hasBadTemplate(JsonNode pod) {
        return pod != null
                && text(pod, "/metadata/ownerReferences/0/kind").equals("StatefulSet")
                && pod.at("/spec/containers/0/env")
                        .valueStream()
                        .anyMatch(variable -> text(variable, "/name").equals(Declaration.BAD_VARIABLE));
    }

    /** Returns the current values of the Secrets that a pod names, by Secret and key. */
    Map<String, String> secretsOf(ObjectNode pod) {
        Map<String, String> values = new TreeMap<>();
        String spec = pod.path("spec").toString();
        for (ObjectNode secret : store.all("secret")) {
            if (spec.contains('"' + name(secret) + '"')) {
                secret.path("data")
                        .properties()
                        .forEach(entry -> values.put(name(secret) + "/" + entry.getKey(), decoded(entry.getValue())));
            }
        }
        values.keySet().removeIf(key -> key.contains("/spare-"));
        return values;
    }

    private static String decoded(JsonNode base64) {
        return new String(Base64.getDecoder().decode(base64.asString()), StandardCharsets.UTF_8);
    }

    void completed(ObjectNode job) {
        disks.completed(job);
        String cronJob = text(job, "/metadata/ownerReferences/0/name");
        if (name(job).contains("-pg-")) {
            done.add("job/" + name(job) + " beside " + store.all("pod").size() + " pods");
        }
        if (cronJob.isEmpty()) {
            return;
        }
        done.add("cronjob/" + cronJob);
        String command = text(job, "/spec/template/spec/containers/0/args/0");
        if (command.equals("backup") || command.equals("test")) {
            catalog.add("backup " + store.time() + " history ref 1 "
                    + (command.equals("test") ? "passed@" + store.time() : "none") + " no");
        }
    }

    /** Returns the log of a Job that lists backups. It always has an old backup that has passed its test. */
    String catalog() {
        return "location s3://backups restoredFrom\nbackup 2020-01-01T00:00:00Z history ref 1 passed@2020-01-02T00:00:00Z no\n"
                + String.join("\n", catalog);
    }

    /** Returns the member that a command takes out of its cluster; empty if it disrupts the cluster otherwise, and null if not at all. */
    static String disrupted(String pod, String command) {
        Matcher excluded = EXCLUDES.matcher(command);
        if (excluded.find()) {
            return excluded.group(1);
        }
        return LEAVES.matcher(command).find() ? pod : DISRUPTS.matcher(command).find() ? "" : null;
    }

    /** Whether the tools in a pod have the administrator's current password. */
    boolean canLogIn(String pod) {
        return password.isEmpty() || loaded.get(pod).containsValue(password);
    }

    Kube.Result exec(ObjectNode pod, String command, String input) {
        String name = name(pod);
        if (!canLogIn(name) && (command.startsWith("health ") || command.contains("user passwd"))) {
            return SimulatedCluster.error("Error: etcdserver: authentication failed");
        }
        if (command.startsWith("health ")) {
            String set = text(pod, "/metadata/ownerReferences/0/name");
            long members = store.all("pod").stream()
                    .map(Store::name)
                    .filter(other -> other.matches(set + "-[0-9]+") && !membership.hasLeft(other))
                    .count();
            boolean missesMember = members < Integer.parseInt(command.substring("health ".length()));
            return SimulatedCluster.ok(
                    cutOff.contains(name) || membership.hasLeft(name) || missesMember ? "degraded" : "fine");
        }
        Kube.Result ofLeader = leaders.exec(name, command);
        if (ofLeader != null) {
            return ofLeader;
        }
        String ofBrokers = brokers.exec(command, input);
        if (ofBrokers != null) {
            return SimulatedCluster.ok(ofBrokers);
        }
        if (command.startsWith("cat ")) {
            return SimulatedCluster.ok(file(pod, command.substring("cat ".length())));
        }
        if (command.contains("user passwd")) {
            password = input.strip();
            return SimulatedCluster.ok("Password updated");
        }
        String answer = answer(name, command);
        if (answer != null) {
            return SimulatedCluster.ok(answer);
        }
        done.add(name + ": " + command);
        String refusal = membership.change(name, command);
        if (!refusal.isEmpty()) {
            return SimulatedCluster.error(refusal);
        }
        return SimulatedCluster.ok(command.startsWith("nodetool") ? "" : "done");
    }

    /** Returns null unless the command only reads. */
    private String answer(String pod, String command) {
        String ofMembers = membership.answer(pod, command);
        if (ofMembers != null) {
            return ofMembers;
        }
        if (command.contains("du -sk")) {
            return (3 << 20) + "\t/data";
        }

        if (command.contains("--verify")) {
            return has("--execute") ? "Reassignment is completed." : "replica set is 3 rather than 0";
        }

        return command.matches("(sh -c )?nodetool status( && if .*)?") ? "UN" : HealthyAnswers.to(command);
    }

    private boolean has(String words) {
        return done.stream().anyMatch(command -> command.contains(words));
    }

    /** The kubelet keeps mounted Secrets current. */
    private String file(ObjectNode pod, String path) {
        for (JsonNode mount : pod.at("/spec/containers/0/volumeMounts")) {
            for (JsonNode volume : pod.at("/spec/volumes")) {
                String folder = text(mount, "/mountPath") + "/";
                ObjectNode secret = store.objects.get("secret/" + text(volume, "/secret/secretName"));
                if (secret != null
                        && path.startsWith(folder)
                        && text(volume, "/name").equals(text(mount, "/name"))) {
                    return decoded(secret.path("data").path(path.substring(folder.length())));
                }
            }
        }
        throw new AssertionError("no Secret is mounted at " + path);
    }
}
