package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One line of progress: {@code ready: db 3/3, kafka 2/3 (1/3 updated); 1 Job running}. */
final class ReadinessLine {
    private static final int MOST_STACKS = 6;

    private ReadinessLine() {}

    /** Each pod that becomes ready and each Job that completes changes the line, because a wait takes a new line for progress. */
    static String of(List<WorkloadStatus> statuses) {
        Map<String, List<WorkloadStatus>> stacks = new LinkedHashMap<>();
        List<WorkloadStatus> jobs = new ArrayList<>();
        boolean hasNamespaces = statuses.stream()
                        .map(status -> status.live().namespace())
                        .distinct()
                        .count()
                > 1;
        for (WorkloadStatus status : statuses) {
            if (status.live().kind().equals("Job")) {
                jobs.add(status);
            } else {
                // A stack's poolers, proxies and exporters are not its members.
                Document live = status.live();
                String name = live.kind().equals("StatefulSet") ? live.stack() : live.name();
                Groups.add(stacks, hasNamespaces ? live.namespace() + "/" + name : name, status);
            }
        }
        return Stream.of(stacks(stacks), jobs(jobs))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static String stacks(Map<String, List<WorkloadStatus>> stacks) {
        List<Map.Entry<String, List<WorkloadStatus>>> all = new ArrayList<>(stacks.entrySet());
        if (all.size() > MOST_STACKS) {
            all.sort(Comparator.comparing(stack -> stack.getValue().stream().allMatch(WorkloadStatus::isComplete)));
        }
        List<String> parts = new ArrayList<>();
        all.stream().limit(MOST_STACKS).forEach(stack -> parts.add(stack.getKey() + " " + pods(stack.getValue())));
        if (all.size() > MOST_STACKS) {
            parts.add("others "
                    + pods(all.stream()
                            .skip(MOST_STACKS)
                            .flatMap(stack -> stack.getValue().stream())
                            .toList()));
        }
        return parts.isEmpty() ? "" : "ready: " + String.join(", ", parts);
    }

    private static String pods(List<WorkloadStatus> workloads) {
        int desired = sum(workloads, WorkloadStatus::desired);
        int outdated = sum(workloads, WorkloadStatus::outdated);
        int surplus = sum(workloads, WorkloadStatus::surplus);
        if (desired == 0) {
            return surplus == 0 ? "stopped" : "stopping (" + Counts.of(surplus, "pod") + " left)";
        }
        List<String> notes = new ArrayList<>();
        if (outdated > 0) {
            notes.add((desired - outdated) + "/" + desired + " updated");
        }
        if (surplus > 0) {
            notes.add(surplus + " to be removed");
        }
        return sum(workloads, each -> Math.min(each.ready(), each.desired())) + "/" + desired
                + (notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")");
    }

    private static int sum(List<WorkloadStatus> workloads, ToIntFunction<WorkloadStatus> count) {
        return workloads.stream().mapToInt(count).sum();
    }

    private static String jobs(List<WorkloadStatus> jobs) {
        List<WorkloadStatus> running =
                jobs.stream().filter(job -> !job.isComplete()).toList();
        if (running.isEmpty()) {
            return jobs.isEmpty() ? "" : Counts.of(jobs.size(), "Job") + " complete";
        }
        return Counts.of(running.size(), "Job") + " running";
    }
}
