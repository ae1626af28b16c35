package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.tree.Node;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what the {@link CatchUp} probes of unready members have last said. That costs the servers nothing. */
final class CatchUpReports {
    private static final Pattern REPORT =
            Pattern.compile(Pattern.quote(CatchUp.PREFIX) + "(\\d{1,18})?(?:[^,]{0,100}, and (\\d{1,18}))?.{0,200}");

    private final Kube kube;
    private final Map<String, long[]> least = new HashMap<>();

    CatchUpReports(Kube kube) {
        this.kube = kube;
    }

    /** Returns the member's report if it is the first, or has a new minimum. A second amount counts while the first stands still. */
    Optional<String> advance(LiveStack.Member member) {
        Node probe = Nodes.find(member.set().mainContainer(), "readinessProbe", "exec");
        if (member.isReady()
                || !member.isRunning()
                || Nodes.items(probe, "command").stream()
                        .noneMatch(word -> Nodes.text(word).contains(CatchUp.REPORT))) {
            return Optional.empty();
        }
        Matcher report = REPORT.matcher(kube.call(
                        member.set().namespace(),
                        "",
                        "exec",
                        member.name(),
                        "-c",
                        member.container(),
                        "--",
                        "cat",
                        CatchUp.REPORT)
                .out());
        if (!report.lookingAt()) {
            return Optional.empty();
        }
        long[] left = Stream.of(report.group(1), report.group(2))
                .mapToLong(amount -> amount == null ? Long.MAX_VALUE : Long.parseLong(amount))
                .toArray();
        long[] before = least.get(member.uid());
        if (before != null && Arrays.compare(before, left) <= 0) {
            return Optional.empty();
        }
        least.put(member.uid(), left);
        return Optional.of(member.name() + " " + report.group());
    }
}
