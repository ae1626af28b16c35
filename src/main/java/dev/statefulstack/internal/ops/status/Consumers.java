package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.health.ConsumerCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.Answers;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The consumer groups of a stack, those that are furthest behind first. They belong to applications, so they do not affect its health.
 *
 * @param failure why they are unknown; otherwise empty
 */
record Consumers(StatusCell<List<ConsumerCheck.Lag>> lags, String failure) {
    static final Consumers NONE = new Consumers(StatusCell.none(), "");

    private static final int SHOWN = 10;

    /** Asks one member. */
    static Consumers read(LiveStack stack, Answers answers) {
        StackOps system = stack.ops();
        Consumers found = NONE;
        for (LiveStack.Member member : stack.members()) {
            ConsumerCheck check = system == null ? null : system.consumers(member.set(), member.name());
            if (check != null && member.isReady()) {
                Answers.Answer answer = answers.to(new Answers.Query(member, check.command()));
                return answer.isGiven()
                        ? sorted(check.lags().apply(answer.text()))
                        : new Consumers(StatusCell.unknown(), answer.failure());
            } else if (check != null) {
                found = new Consumers(StatusCell.unknown(), "no member is ready");
            }
        }
        return found;
    }

    private static Consumers sorted(List<ConsumerCheck.Lag> lags) {
        return new Consumers(
                StatusCell.of(lags.stream()
                        .sorted(Comparator.comparingLong(
                                lag -> -Objects.requireNonNullElse(lag.records(), Long.MAX_VALUE)))
                        .toList()),
                "");
    }

    String text() {
        List<ConsumerCheck.Lag> all = lags.known();
        if (all == null || all.isEmpty()) {
            return lags.isUnknown() ? "\nthe consumer groups are unknown: " + Printable.line(failure) + "\n" : "";
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("GROUP", "TOPIC", "LAG", "CONSUMERS"));
        all.stream()
                .limit(SHOWN)
                .forEach(lag -> rows.add(List.of(
                        Redactor.text(lag.group()),
                        lag.topic(),
                        records(lag).toString(),
                        consumers(lag).toString())));
        return "\n" + StatusText.table(rows)
                + (all.size() > SHOWN ? "and " + (all.size() - SHOWN) + " more in --format json\n" : "");
    }

    @Nullable
    Object json() {
        return lags.json(all -> all.stream()
                .map(lag -> Json.object(
                        "group",
                        Redactor.text(lag.group()),
                        "topic",
                        lag.topic(),
                        "lag",
                        records(lag),
                        "consumers",
                        consumers(lag)))
                .toList());
    }

    private static Object consumers(ConsumerCheck.Lag lag) {
        return Objects.requireNonNullElse(lag.consumers(), StatusCell.UNKNOWN);
    }

    private static Object records(ConsumerCheck.Lag lag) {
        return Objects.requireNonNullElse(lag.records(), StatusCell.UNKNOWN);
    }
}
