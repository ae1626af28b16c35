package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Counts the Jobs, finished pods, ConfigMaps and Secrets of a namespace. Controllers, servers and commands create many of them. */
final class QuotaCounts {
    private static final int DEFAULT_SUCCESSFUL_JOBS = 3;
    private static final int DEFAULT_FAILED_JOBS = 1;
    private static final int DEFAULT_BACKOFF_LIMIT = 6;

    static final QuotaUsage JOB = QuotaUsage.one("count/jobs.batch");
    private static final QuotaUsage FINISHED_POD = QuotaUsage.one(QuotaUsage.ALL_PODS);

    private QuotaCounts() {}

    /** Returns the ConfigMaps and Secrets that the manifests contain or name, and the CA bundle that every namespace gets. */
    static QuotaUsage configuration(List<Document> documents) {
        Set<String> configMaps = names("ConfigMap", documents);
        configMaps.add("kube-root-ca.crt");
        // A server that keeps its state in ConfigMaps has their names in its Role.
        documents.stream()
                .filter(each -> each.kind().equals("Role"))
                .flatMap(role -> Nodes.maps(role.root(), "rules").stream())
                .filter(rule -> texts(rule, "resources").equals(List.of("configmaps")))
                .forEach(rule -> configMaps.addAll(texts(rule, "resourceNames")));
        return QuotaUsage.one("configmaps")
                .times(configMaps.size())
                .plus(QuotaUsage.one("secrets").times(names("Secret", documents).size()));
    }

    private static List<String> texts(MapNode rule, String field) {
        return Nodes.items(rule, field).stream().map(Nodes::text).toList();
    }

    private static Set<String> names(String kind, List<Document> documents) {
        Set<String> names = new TreeSet<>();
        documents.stream().filter(each -> each.kind().equals(kind)).forEach(each -> names.add(each.name()));
        Workload.in(documents)
                .forEach(each ->
                        names.addAll(PodReferences.in(each.template(), kind).keySet()));
        return names;
    }

    /** Returns the operation records of an {@code apply} that changes every generated stack. */
    static QuotaUsage records(List<Document> documents) {
        long stacks = documents.stream()
                .filter(Document::isGenerated)
                .map(Document::stack)
                .filter(name -> !name.isEmpty())
                .distinct()
                .count();
        return QuotaUsage.one("configmaps").plus(QuotaUsage.one("secrets")).times((int) stacks);
    }

    /** Returns what stays after a Job has finished, or the full history of a CronJob. */
    static QuotaUsage finished(Workload job) {
        return JOB.plus(FINISHED_POD).times(keptJobs(job));
    }

    /** Returns the failed pods of all kept Jobs and a running one, if each uses up its retries. */
    static QuotaUsage retries(Workload job) {
        boolean retriesInNewPod = Nodes.text(job.pod("restartPolicy")).equals("Never");
        Node spec = isCronJob(job) ? Nodes.find(spec(job), "jobTemplate", "spec") : spec(job);
        return FINISHED_POD
                .times(retriesInNewPod ? limit(spec, "backoffLimit", DEFAULT_BACKOFF_LIMIT) : 0)
                .times(keptJobs(job) + 1);
    }

    /** Whether a new run starts beside a finished one. A changed generated Job has a new name, and the old one is pruned afterwards. */
    static boolean runsAgain(Workload job) {
        return isCronJob(job) || job.document().isGenerated();
    }

    private static int keptJobs(Workload job) {
        return isCronJob(job)
                ? limit(spec(job), "successfulJobsHistoryLimit", DEFAULT_SUCCESSFUL_JOBS)
                        + limit(spec(job), "failedJobsHistoryLimit", DEFAULT_FAILED_JOBS)
                : 1;
    }

    private static int limit(@Nullable Node spec, String field, int otherwise) {
        return spec instanceof MapNode map
                ? Math.clamp(Nodes.integer(map, otherwise, field), 0, Workload.MAX_PODS)
                : otherwise;
    }

    private static @Nullable Node spec(Workload job) {
        return job.document().root().get("spec");
    }

    private static boolean isCronJob(Workload job) {
        return job.document().kind().equals("CronJob");
    }
}
