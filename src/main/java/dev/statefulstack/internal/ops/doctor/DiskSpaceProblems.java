package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.ops.doctor.Question.Answer;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The full volumes of one pod, according to its server, its log and {@code df}. */
final class DiskSpaceProblems {
    /** ENOSPC and EDQUOT as C, Java, Go and Erlang print them. */
    private static final Pattern NO_SPACE =
            Pattern.compile("No space left on device|Disk quota exceeded|\\benospc\\b", Pattern.CASE_INSENSITIVE);

    /** The kernel returns the same error for resources other than volumes. */
    private static final Pattern NO_VOLUME = Pattern.compile("(?i)shared memory|semaphore|inotify|file watcher");

    private static final List<MountedVolume> SCRATCH =
            List.of(new MountedVolume("/tmp", ""), new MountedVolume("/dev/shm", ""));

    private static final String EXPAND =
            "expand it: raise .storage(...) in the stack, or the size in volumeClaimTemplates,"
                    + " and follow the steps of statefulstack plan. The StorageClass needs allowVolumeExpansion: true."
                    + " Keep the server's files: it may need every one of them";

    private final LivePod pod;
    private final Evidence evidence;
    private final Map<String, DiskSpace> spaceByClaim = new LinkedHashMap<>();
    private final Map<String, DiagnosedProblem> reasonByVolume = new LinkedHashMap<>();

    private DiskSpaceProblems(LivePod pod, Evidence evidence) {
        this.pod = pod;
        this.evidence = evidence;
    }

    static List<DiagnosedProblem> of(DiagnosedSet members, Evidence evidence) {
        Map<String, List<Answer>> measured = new HashMap<>();
        evidence.answers().stream()
                .filter(answer -> answer.question().topic() == Question.Topic.DISK_SPACE)
                .forEach(answer -> Groups.add(measured, answer.question().pod(), answer));
        Map<String, List<Observation>> reported = new HashMap<>();
        evidence.observations().stream()
                .filter(each -> each.fact().kind() == Fact.Kind.VOLUME_FULL)
                .forEach(each -> Groups.add(reported, each.pod(), each));
        List<DiagnosedProblem> reasons = new ArrayList<>();
        for (LivePod pod : members.pods()) {
            DiskSpaceProblems space = new DiskSpaceProblems(pod, evidence);
            measured.getOrDefault(pod.name(), List.of()).forEach(space::measure);
            reported.getOrDefault(pod.name(), List.of()).forEach(space::reported);
            pod.containers().forEach(space::logged);
            space.spaceByClaim.forEach((claim, disk) -> {
                if (disk.isFull()) {
                    space.full(List.of(claim), "", "");
                }
            });
            reasons.addAll(space.reasonByVolume.values());
        }
        return reasons;
    }

    private void measure(Answer answer) {
        Map<String, DiskSpace> spaces = DiskSpace.parse(answer.text());
        for (MountedVolume mount : pod.claimMounts(answer.question().container())) {
            DiskSpace space = spaces.get(mount.path());
            if (space != null) {
                spaceByClaim.put(mount.claim(), space);
            }
        }
    }

    /** A system may reject writes while {@code df} still shows free space. */
    private void reported(Observation seen) {
        List<String> claims = claims(seen.container(), seen.text());
        if (claims.isEmpty()) {
            outsidePvcs(seen.text(), seen.command());
        } else {
            full(claims, seen.text(), seen.fact().advice().text());
        }
    }

    private void logged(MapNode status) {
        String container = Nodes.text(status, "name");
        String running = noSpace(evidence.running(pod, container));
        String line = running == null ? noSpace(evidence.beforeExit(pod, status)) : running;
        if (line == null) {
            return;
        }
        String said = "its log says: " + ExitMessages.excerpt(line, NO_SPACE);
        String command = Evidence.logCommand(pod, container, running == null);
        List<String> claims = NO_VOLUME.matcher(line).find() ? List.of() : claims(container, line);
        List<String> tight =
                claims.stream().filter(claim -> !hasFreeSpace(claim)).toList();
        if (claims.isEmpty()) {
            outsidePvcs(said, command);
        } else if (!tight.isEmpty()) {
            full(tight, said, "");
        } else if (noSpace(evidence.justLogged(pod, container)) != null) {
            full(claims, said, "df shows free space, so the volume may be out of inodes or have a quota");
        } else if (running != null && !pod.isReady()) {
            String what = "the volume " + claims.getFirst() + " was full, but has free space again; " + said;
            reasonByVolume.putIfAbsent(
                    claims.getFirst(), new DiagnosedProblem(Kind.NOT_READY, pod.name(), what, "", command));
        }
    }

    private static @Nullable String noSpace(String log) {
        List<String> lines = NO_SPACE.matcher(log).find() ? ExitMessages.lines(log) : List.of();
        int found = Evidence.lastIndex(lines, NO_SPACE);
        return found < 0 ? null : lines.get(found);
    }

    private boolean hasFreeSpace(String claim) {
        DiskSpace space = spaceByClaim.get(claim);
        return space != null && !space.isFull();
    }

    /** The PVCs that a message can refer to: the one mounted at the path in it, or else all of the container's. */
    private List<String> claims(String container, String message) {
        List<MountedVolume> mounts = new ArrayList<>(pod.mounts(container));
        mounts.addAll(SCRATCH);
        MountedVolume named = mounts.stream()
                .filter(mount -> mount.isNamedIn(message))
                .max(Comparator.comparingInt(mount -> mount.path().length()))
                .orElse(null);
        return (named == null ? mounts : List.of(named))
                .stream()
                        .map(MountedVolume::claim)
                        .filter(claim -> !claim.isEmpty())
                        .distinct()
                        .toList();
    }

    private void full(List<String> claims, String proof, String more) {
        String claim = claims.getFirst();
        DiskSpace space = claims.size() == 1 ? spaceByClaim.get(claim) : null;
        String what = "the volume " + String.join(" or ", claims) + " is full"
                + (space == null ? "" : " (" + space.text() + ")") + (proof.isEmpty() ? "" : ": " + proof);
        String why = EXPAND + (more.isEmpty() ? "" : ". " + more);
        reasonByVolume.putIfAbsent(
                claim,
                new DiagnosedProblem(
                        Kind.VOLUME_FULL,
                        pod.name(),
                        what,
                        why,
                        KubectlText.call(pod.document(), "get", "pvc", claim)));
    }

    private void outsidePvcs(String proof, String command) {
        reasonByVolume.putIfAbsent(
                "",
                new DiagnosedProblem(
                        pod.isReady() ? Kind.UNRELATED : Kind.CAUSE,
                        pod.name(),
                        "it has run out of space outside its PVCs: " + proof,
                        "an emptyDir is limited by its sizeLimit and by the node's disk; /dev/shm has 64 MiB unless an"
                                + " emptyDir with medium: Memory is mounted there",
                        command));
    }
}
