package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.doctor.Question.Topic;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The diagnostic commands for a StatefulSet's running pods: hostname, DNS names of peers, disk space and system health. */
final class Questions {
    private final DiagnosedSet members;

    Questions(DiagnosedSet members) {
        this.members = members;
    }

    List<Question> all() {
        List<Question> questions = new ArrayList<>();
        Workload set = members.set();
        HealthCheck others = set.serviceName().isEmpty() || set.containers().isEmpty() ? null : others();
        for (LivePod pod : members.pods()) {
            if (!pod.isRunning() || members.live().hasLostNode(pod)) {
                continue;
            }
            if (others != null) {
                // BusyBox's hostname, as in Kafka's image, finds only names with an IPv4 address.
                if (!pod.status("podIP").contains(":")) {
                    questions.add(new Question(set, pod.name(), host(pod), Topic.NAMES));
                }
                questions.add(new Question(set, pod.name(), others, Topic.NAMES));
            }
            Set<String> measured = new HashSet<>();
            for (MapNode container : serverFirst(set)) {
                String name = Nodes.text(container, "name");
                List<MountedVolume> mounts = pod.claimMounts(name).stream()
                        .filter(mount -> measured.add(mount.claim()))
                        .toList();
                if (!mounts.isEmpty()) {
                    questions.add(new Question(
                            set,
                            pod.name(),
                            DiskSpace.question(
                                    name,
                                    mounts.stream().map(MountedVolume::path).toList()),
                            Topic.DISK_SPACE));
                }
            }
            for (SystemOps system : members.systems()) {
                Workload started = set.asStartedIn(pod.document());
                List<HealthCheck> checks = system.allHealthChecks(started, pod.name());
                List<UsageCheck> usage = system.usageOf(started);
                checks.forEach(health -> questions.add(new Question(set, pod.name(), health, Topic.SYSTEM, usage)));
                usage.stream()
                        .filter(each -> checks.stream().noneMatch(each::isAnsweredWith))
                        .forEach(
                                each -> questions.add(new Question(set, pod.name(), each.check(), Topic.USAGE, usage)));
            }
        }
        return questions;
    }

    /** Sorts the containers so that the server measures a volume that it shares: a sidecar may have no {@code df}. */
    private static List<MapNode> serverFirst(Workload set) {
        return set.containers().stream()
                .sorted(Comparator.comparing(each -> !set.isMain(each)))
                .toList();
    }

    private String container() {
        return Nodes.text(members.set().mainContainer(), "name");
    }

    private HealthCheck host(LivePod pod) {
        String name = name(pod);
        return new HealthCheck(
                container(),
                List.of("hostname", "-f"),
                "^\\S+\\s*$",
                answer -> answer.startsWith(name + ".")
                        ? ""
                        : "the pod's hostname is " + answer.strip() + ", but its peers look up " + name);
    }

    /** Also looks up localhost, which is in every pod's hosts file, so that the output is never empty. */
    private HealthCheck others() {
        List<String> names = new ArrayList<>();
        Document service = members.live()
                .find("Service", members.set().namespace(), members.set().serviceName());
        for (LivePod pod : members.pods()) {
            boolean hasName = service == null
                    ? pod.isReady()
                    : members.live().endpoints(service, pod).stream().anyMatch(SliceEndpoint::isReady);
            if (hasName) {
                names.add(name(pod));
            }
        }
        List<String> program = new ArrayList<>(List.of("getent", "hosts", "localhost"));
        program.addAll(names);
        return new HealthCheck(container(), program, "(?m)^\\S+\\s+localhost", answer -> {
            List<String> unknown =
                    names.stream().filter(name -> !answer.contains(name)).toList();
            return unknown.isEmpty() ? "" : "DNS cannot resolve " + String.join(", ", unknown);
        });
    }

    private String name(LivePod pod) {
        return pod.name() + "." + members.set().serviceName();
    }
}
