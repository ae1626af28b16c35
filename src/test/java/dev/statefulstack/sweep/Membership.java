package dev.statefulstack.sweep;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who belongs to the simulated etcd, Cassandra, RabbitMQ and Elasticsearch clusters, according to their servers. */
final class Membership {
    private static final Pattern ETCD = Pattern.compile("member (add|remove) (?:etcd-|id)([0-9])");
    private static final Pattern FILTER = Pattern.compile("exclude._name\":(?:null|\"([^\"]*))");

    private final Store store;
    private final Disks disks;

    /** The pods whose servers have left on command, each with the PVC on which it cannot come back; empty if a restart is enough. */
    private final Map<String, String> left = new TreeMap<>();

    /** The nodes that RabbitMQ no longer lists. One that has only stopped is still a member. */
    private final Set<String> forgotten = new TreeSet<>();

    /** The members of etcd, and whether each has started. */
    private final Map<String, Boolean> voters = new TreeMap<>();

    /** Whether etcd has bootstrapped, so that a new pod must be added first. */
    private final boolean isFormed;

    private String allocationFilter = "";
    private boolean hasVotingExclusions;

    Membership(Store store, Disks disks) {
        this.store = store;
        this.disks = disks;
        store.all("persistentvolumeclaim").stream()
                .map(claim -> Volumes.pod(Store.name(claim)))
                .filter(Membership::isEtcd)
                .forEach(pod -> voters.put(pod, true));
        isFormed = !voters.isEmpty();
    }

    private static boolean isEtcd(String pod) {
        return pod.matches("etcd-[0-9]");
    }

    boolean hasLeft(String pod) {
        return left.containsKey(pod);
    }

    boolean isForgotten(String pod) {
        return forgotten.contains(pod);
    }

    void started(String pod) {
        forgotten.remove(pod);
        if (isEtcd(pod) && isFormed && !voters.containsKey(pod)) {
            left.putIfAbsent(pod, "");
        } else if (!disks.of(pod).equals(left.get(pod))) {
            left.remove(pod);
            if (isEtcd(pod)) {
                voters.put(pod, true);
            }
        }
    }

    /** Returns null unless the command asks about members. */
    String answer(String pod, String command) {
        if (command.contains("member list") && !isEtcd(pod)) {
            // Only the stack with the name etcd changes its members.
            return store.all("pod").stream()
                    .map(Store::name)
                    .map(name -> "id" + name.replaceFirst(".*-", "") + ", started, " + name + ", , , false\n")
                    .collect(Collectors.joining());
        } else if (command.contains("member list")) {
            return voters.keySet().stream()
                    .map(voter -> "id%s, %s, http://%s.etcd-headless.shop.svc.cluster.local:2380, , false\n"
                            .formatted(
                                    voter.substring("etcd-".length()),
                                    voters.get(voter) ? "started, " + voter : "unstarted, ",
                                    voter))
                    .collect(Collectors.joining());
        } else if (command.contains("_cat/allocation")) {
            return store.all("pod").stream()
                    .map(Store::name)
                    .map(node -> (allocationFilter.contains(node) ? 0 : 5) + " 1gb " + node + " dm\n")
                    .collect(Collectors.joining("", "shards disk node\n", ""));
        }
        return !command.endsWith("netstats") ? null : hasLeft(pod) ? "Mode: DECOMMISSIONED" : "Mode: NORMAL";
    }

    /** Applies a command's effect on the members, if any. Returns the server's error, or an empty string. */
    String change(String pod, String command) {
        Matcher etcd = ETCD.matcher(command);
        Matcher filter = FILTER.matcher(command);
        if (etcd.find()) {
            return changeVoter("etcd-" + etcd.group(2), etcd.group(1).equals("add"));
        } else if (filter.find()) {
            allocationFilter = Objects.requireNonNullElse(filter.group(1), "");
        } else if (command.contains("voting_config_exclusions")) {
            hasVotingExclusions = command.contains("node_names");
        } else if (command.contains("decommission")) {
            left.put(pod, disks.of(pod));
        } else if (command.contains("stop_app")) {
            left.put(pod, "");
        } else if (command.contains("forget_cluster_node")) {
            forgotten.add(command.replaceFirst(".*@([^.]*).*", "$1"));
        }
        return "";
    }

    private String changeVoter(String pod, boolean adds) {
        if (!adds) {
            left.put(pod, Boolean.TRUE.equals(voters.remove(pod)) ? disks.of(pod) : "");
        } else if (voters.containsValue(false)) {
            // etcd checks that all members are connected before it looks for the URL.
            return "Error: etcdserver: unhealthy cluster";
        } else if (voters.putIfAbsent(pod, false) != null) {
            return "Error: etcdserver: Peer URLs already exists";
        }
        return "";
    }

    List<String> problems(String stack) {
        return Stream.concat(
                        left.keySet().stream()
                                .filter(pod -> store.objects.containsKey("pod/" + pod))
                                .map(pod -> pod + " runs outside its cluster"),
                        voters.keySet().stream()
                                .filter(pod -> !voters.get(pod) || disks.of(pod).isEmpty())
                                .map(pod -> pod + " is a voter without a server"))
                .filter(problem -> problem.startsWith(stack + "-"))
                .toList();
    }

    List<String> exclusions(String stack) {
        return Stream.of(
                        allocationFilter.isEmpty() ? "" : "the allocation filter",
                        hasVotingExclusions ? "voting exclusions" : "")
                .filter(setting -> stack.equals("search") && !setting.isEmpty())
                .toList();
    }
}
