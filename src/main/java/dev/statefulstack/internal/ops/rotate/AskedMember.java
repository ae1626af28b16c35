package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the questions of a {@link UserComparison} in a member. */
record AskedMember(Kube kube, Duration timeout, StackOps system, LiveStack.Member member)
        implements UserComparison.Member {
    @Override
    public Workload set() {
        return member.set();
    }

    @Override
    public String name() {
        return member.name();
    }

    @Override
    public String ask(List<String> command, String input, String complete) {
        ActionKind.Exec exec = new ActionKind.Exec(
                name(),
                member.container(),
                system.shell(set(), name()).command().apply(command),
                input.lines().toList());
        Kube.Result result = kube.run(timeout, input, Kube.in(set().namespace(), exec.arguments()));
        if (!result.isSuccess()) {
            throw unreadable(result.problem());
        }
        // kubectl also exits with 0 if a proxy closes its connection.
        if (!Pattern.compile(complete).matcher(result.out()).find()) {
            throw unreadable("its answer is incomplete: "
                    + result.output().lines().limit(3).collect(Collectors.joining(" ")));
        }
        return result.out();
    }

    @Override
    public Node parse(String json) {
        // A document must be a map.
        ParsedFile parsed = YamlReader.read(name(), "{\"answer\": " + json + "}");
        if (parsed.documents().size() != 1) {
            throw unreadable("its answer is not JSON");
        }
        return Objects.requireNonNull(parsed.documents().getFirst().root().get("answer"));
    }

    @Override
    public RuntimeException unreadable(String why) {
        return new UnusableInputException(name() + ": " + why);
    }
}
