package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Whether the user has confirmed a copy of each backup passphrase outside the cluster. Without one, the backups are lost with the
 * cluster, and no restore test can notice that. The confirmation is an annotation of the Secret, so a new Secret needs a new one.
 */
public final class PassphraseCopies {
    private static final String COPIED = Labels.PREFIX + "passphrase-copied";
    private static final String FIELDS =
            "{.metadata.name}={.metadata.annotations." + COPIED.replace(".", "\\.") + "}{\"\\n\"}";
    private static final Pattern CONFIRMED = Pattern.compile("(?m)^([^=\\s]+)=\\S");

    private final Map<String, Read> byNamespace = new HashMap<>();

    private PassphraseCopies() {}

    /** Reads the annotations for the stacks of these backup CronJobs, with one call for each namespace. */
    public static PassphraseCopies read(Kube kube, List<Workload> cronJobs) {
        PassphraseCopies copies = new PassphraseCopies();
        cronJobs.stream()
                .filter(job -> !secretOf(job).isEmpty())
                .collect(Collectors.groupingBy(Workload::namespace, TreeMap::new, Collectors.toList()))
                .forEach((namespace, jobs) -> {
                    String[] names = jobs.stream()
                            .map(job -> "secret/" + secretOf(job))
                            .distinct()
                            .toArray(String[]::new);
                    // kubectl prints a list only for several names.
                    String template = names.length == 1 ? FIELDS : "{range .items[*]}" + FIELDS + "{end}";
                    copies.byNamespace.put(namespace, kube.readAs("jsonpath=" + template, namespace, names));
                });
        return copies;
    }

    /**
     * Ends an {@code apply} of these manifests.
     *
     * @throws StoppedException unless every copy is confirmed
     */
    public static void require(Kube kube, List<Document> manifests) {
        List<Workload> cronJobs = BackupJobs.cronJobs(manifests, BackupPaths.BACKUP);
        PassphraseCopies copies = read(kube, cronJobs);
        for (Workload job : cronJobs) {
            copies.unknown(job).ifPresent(what -> {
                throw StoppedException.failed(
                        "the manifests are applied, but kubectl cannot read " + what + "\n  fix: run the same command");
            });
        }
        String commands = cronJobs.stream()
                .filter(copies::isUnconfirmed)
                .map(job -> "\n    " + print(job) + "\n    " + confirm(job))
                .distinct()
                .collect(Collectors.joining());
        if (!commands.isEmpty()) {
            throw StoppedException.paused(
                    "the manifests are applied, but the backup passphrase may exist only in this cluster"
                            + "\n  why: no backup can be restored without it"
                            + "\n  fix: print it, keep a copy outside the cluster, and confirm that:" + commands);
        }
    }

    /** Returns what could not be read about this CronJob's passphrase, and why. */
    public Optional<String> unknown(Workload cronJob) {
        return readFor(cronJob)
                .filter(Read::isUnknown)
                .map(read ->
                        "the Secret " + secretOf(cronJob) + ": " + read.result().problem());
    }

    /** Returns the problem and its fix in one line, if the copy is known not to be confirmed. */
    public Optional<String> reminder(Workload cronJob) {
        return isUnconfirmed(cronJob)
                ? Optional.of("no backup can be restored without the passphrase in the Secret " + cronJob.namespace()
                        + "/" + secretOf(cronJob) + ". Keep a copy outside the cluster, and then run: "
                        + confirm(cronJob))
                : Optional.empty();
    }

    private boolean isUnconfirmed(Workload cronJob) {
        return readFor(cronJob)
                .filter(read -> !read.isUnknown())
                .filter(read -> CONFIRMED
                        .matcher(read.text())
                        .results()
                        .noneMatch(line -> line.group(1).equals(secretOf(cronJob))))
                .isPresent();
    }

    private Optional<Read> readFor(Workload cronJob) {
        return secretOf(cronJob).isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(byNamespace.get(cronJob.namespace()));
    }

    /** Empty if an edit gives the pods their passphrase in another way. */
    private static String secretOf(Workload cronJob) {
        return BackupJobs.secretAt(cronJob, BackupPaths.passphraseIn(BackupPaths.STORE));
    }

    private static String print(Workload cronJob) {
        return KubectlText.call(
                        cronJob.document(),
                        "get",
                        "secret",
                        secretOf(cronJob),
                        "-o",
                        "jsonpath={.data." + BackupStore.PASSPHRASE + "}")
                + " | base64 -d";
    }

    private static String confirm(Workload cronJob) {
        return KubectlText.call(cronJob.document(), "annotate", "secret", secretOf(cronJob), COPIED + "=yes");
    }
}
