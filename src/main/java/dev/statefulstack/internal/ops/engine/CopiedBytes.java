package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the volumes of members that copy their data, for a wait. Only a size above all earlier ones counts, so a
 * member that starts its copy over and over makes no progress. It adds their {@link CatchUpReports}.
 */
public final class CopiedBytes implements Supplier<String> {
    /** A server that is stuck still writes a little. */
    private static final long LEAST_GROWTH = 1L << 20;

    private static final Pattern TOTAL = Pattern.compile("(?m)^(\\d{1,15})\\s");

    private final Kube kube;
    private final List<Workload> sets;
    private final Predicate<Document> copies;
    private final CatchUpReports reports;
    private final Map<String, Long> largest = new HashMap<>();

    private CopiedBytes(Kube kube, List<Workload> sets, Predicate<Document> copies) {
        this.kube = kube;
        this.sets = sets;
        this.copies = copies;
        reports = new CatchUpReports(kube);
    }

    /** Measures the pods of these workloads that are not ready. */
    public static CopiedBytes ofUnready(Kube kube, List<Document> workloads) {
        return new CopiedBytes(kube, Workload.statefulSetsIn(workloads), pod -> !pod.isReady());
    }

    /** Measures one member. In some systems, it is ready before it has its data. */
    public static CopiedBytes of(Kube kube, Workload set, String member) {
        return new CopiedBytes(kube, List.of(set), pod -> pod.name().equals(member));
    }

    @Override
    public String get() {
        StringJoiner grown = new StringJoiner(", ");
        for (Workload set : sets) {
            Read pods = kube.read(set.namespace(), "pods", set.selectorOption());
            for (Document pod : pods.isFound() ? pods.documents() : List.<Document>of()) {
                if (copies.test(pod)) {
                    reports.advance(new LiveStack.Member(set, pod.name(), pod)).ifPresent(grown::add);
                }
                long bytes = copies.test(pod) && set.pods().contains(pod.name()) ? used(set, pod) : 0;
                if (bytes > 0 && bytes >= largest.computeIfAbsent(pod.toString(), key -> bytes) + LEAST_GROWTH) {
                    largest.put(pod.toString(), bytes);
                    grown.add(pod.name() + " has " + Counts.bytes(bytes) + " so far");
                }
            }
        }
        return grown.toString();
    }

    /** Returns 0 if it is unknown. A restore copies in an init container. */
    private long used(Workload set, Document pod) {
        List<MapNode> statuses = Stream.of("containerStatuses", "initContainerStatuses")
                .flatMap(list -> Nodes.maps(pod.root(), "status", list).stream())
                .toList();
        for (MapNode container : set.allContainers()) {
            String name = Nodes.text(container, "name");
            List<String> paths = Nodes.maps(container, "volumeMounts").stream()
                    .filter(mount -> set.hasClaimTemplate(Nodes.text(mount, "name")))
                    .map(mount -> Nodes.text(mount, "mountPath"))
                    .toList();
            if (!paths.isEmpty() && Nodes.find(Nodes.named(statuses, name), "state", "running") != null) {
                ActionKind.Exec du =
                        new ActionKind.Exec(pod.name(), name, Lists.concat(List.of("du", "-sk"), paths), List.of());
                // du prints the totals, but fails, if a file disappears.
                return TOTAL.matcher(kube.run(Kube.QUICK, "", Kube.in(set.namespace(), du.arguments()))
                                .out())
                        .results()
                        .mapToLong(total -> Long.parseLong(total.group(1)) << 10)
                        .sum();
            }
        }
        return 0;
    }
}
