package dev.statefulstack.nodes;

import java.util.List;

/** Volumes that can fill up: each is an ext4 file system in a sparse file, where the cluster's own are plain folders. */
final class Disks {
    private static final String FUNCTIONS = """
            k() { kubectl -n production "$@"; }
            folder() { echo "$(dirname "$KUBECONFIG")/disks/$(k get pvc "data-$1" -o 'jsonpath={.spec.volumeName}')"; }
            """;

    /** The cluster cannot delete a folder that is mounted. */
    static final String UNMOUNT_ALL = """
            for place in $(grep -o " $(dirname "$KUBECONFIG")/disks/[^ ]*" /proc/mounts | sort -u); do umount -l "$place"; done
            rm -f ./*.img
            """;

    private final Scenario scenario;

    Disks(Scenario scenario) {
        GivenCluster.skipTest("it mounts and fills volumes, or kills containers, on the host");
        this.scenario = scenario;
    }

    /** Creates the PVCs of pods that do not exist yet. */
    void create(List<String> pods, String size) {
        each(pods, """
                k create -f - <<<"{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-$pod},
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}}"
                """.formatted(size));
        each(pods, """
                k wait --for=jsonpath='{.status.phase}'=Bound "pvc/data-$pod"
                truncate -s %s "$pod.img"
                mkfs.ext4 -q -m 0 -E lazy_itable_init=1,lazy_journal_init=1 "$pod.img"
                mount -o loop,noinit_itable "$pod.img" "$(folder "$pod")"
                """.formatted(size.replace("i", "")));
    }

    /** A file takes all the space but a megabyte, so that a server's write is cut short. */
    void fill(List<String> pods) {
        each(pods, """
                mountpoint -q "$(folder "$pod")" || { echo "data-$pod was replaced: this would fill the host's disk" >&2; exit 1; }
                free=$(df -B1 --output=avail "$(folder "$pod")" | tail -n 1)
                fallocate -l $((free - 1048576)) "$(folder "$pod")/ballast" || true
                """);
    }

    /** To the server, this is what an expansion of the volume looks like. */
    void makeRoom(List<String> pods) {
        each(pods, "rm \"$(folder \"$pod\")/ballast\"\n");
    }

    /** The PVCs go when their pods have gone. */
    void lose(List<String> pods) {
        each(pods, """
                umount -l "$(folder "$pod")" 2>/dev/null || true
                k delete pvc "data-$pod" --wait=false
                """);
    }

    private void each(List<String> pods, String commands) {
        scenario.type(FUNCTIONS + "for pod in " + String.join(" ", pods) + "; do\n" + commands + "done");
    }
}
