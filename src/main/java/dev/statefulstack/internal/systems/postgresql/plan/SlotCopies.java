package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps the commands from promoting a standby that lacks a usable copy of a failover slot. */
public final class SlotCopies {
    private static final Pattern MISSING = Pattern.compile("(?m)^it has no usable copy of the logical slot \\w+$");
    private static final Pattern UNKNOWN = Pattern.compile("(?m)^its failover slots are unknown$");

    private SlotCopies() {}

    /** Returns a shell command that fails in such a standby, and prints why. */
    public static String test() {
        return Template.load("postgresql/missing-slots.sh")
                .fill()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining("; ", "(", ")"));
    }

    /** Returns a check that also reports such a standby as unfit to lead. */
    public static RoleCheck addTo(RoleCheck check) {
        HealthCheck health = check.command();
        List<String> program = new ArrayList<>(List.of("sh", "-c", test() + " 2>/dev/null; exec \"$@\"", "sh"));
        program.addAll(health.program());
        return RoleCheck.ofMember(
                HealthCheck.of(health.container(), program, health.answer().pattern(), health.facts()),
                answer -> check.roles().apply(answer).stream()
                        .map(role -> role.kind() == Role.Kind.FOLLOWER ? withObstacle(role, answer) : role)
                        .toList());
    }

    private static Role withObstacle(Role standby, String answer) {
        Matcher missing = MISSING.matcher(answer);
        if (missing.find()) {
            return standby.unfitToLead(missing.group() + ". Let the slot's consumer make progress, or drop the slot");
        }
        return UNKNOWN.matcher(answer).find()
                ? standby.unfitToLead("it cannot compare its failover slots with the primary's. Check that it streams")
                : standby;
    }
}
