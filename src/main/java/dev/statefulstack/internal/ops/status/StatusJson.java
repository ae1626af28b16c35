package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.yaml.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The status for programs. A value is null where a system has none, and the string {@code unknown} where a read has failed. */
final class StatusJson {
    private StatusJson() {}

    static String of(List<StackStatus> stacks, boolean isWell, String context) {
        return Json.write(Json.object(
                "healthy",
                isWell,
                "stacks",
                stacks.stream().map(each -> stack(each, context)).toList()));
    }

    private static Object stack(StackStatus each, String context) {
        List<Map<String, @Nullable Object>> drift = each.drift().json();
        drift.forEach(entry -> entry.put("fix", KubectlText.inContext(context, String.valueOf(entry.get("fix")))));
        return Json.object(
                "name",
                each.stack().name(),
                "namespace",
                each.stack().namespace(),
                "system",
                each.stack().system(),
                "version",
                each.version().json(version -> version),
                "state",
                each.state(),
                "ready",
                each.ready(),
                "replicas",
                each.wanted(),
                "leader",
                each.leader().json(pod -> pod),
                "lag",
                each.lag().json(lag -> lag),
                "lagUnit",
                each.lagUnit().isEmpty() ? null : each.lagUnit(),
                "diskPercent",
                each.disk().json(used -> used),
                "lastBackup",
                each.backup().json(StatusJson::time),
                "lastRestoreTest",
                each.restoreTest().json(StatusJson::time),
                "certificateExpiry",
                each.certificate().json(StatusJson::time),
                "members",
                each.members().stream().map(StatusJson::member).toList(),
                "problems",
                each.allProblems().stream()
                        .map(line -> KubectlText.inContext(context, line))
                        .toList(),
                "unknown",
                each.unseen(),
                "drift",
                drift,
                "warnings",
                each.warnings(),
                "consumerGroups",
                each.consumers().json(),
                "usage",
                each.usage().stream()
                        .map(usage -> Json.object(
                                "resource",
                                usage.resource().toString(),
                                "used",
                                usage.used(),
                                "limit",
                                usage.limit() == Usage.NO_LIMIT ? null : usage.limit()))
                        .toList());
    }

    private static Object member(StackStatus.MemberStatus each) {
        LiveStack.Member member = each.member();
        return Json.object(
                "name", member.name(),
                "state", member.state(),
                "role", each.role().json(role -> role),
                "lag", each.lag().json(lag -> lag),
                "diskPercent", each.disk().json(used -> used),
                "restarts", member.restarts(),
                "node", member.node().isEmpty() ? null : member.node());
    }

    private static Object time(Instant time) {
        return time.equals(StackStatus.NEVER) ? "never" : time.toString();
    }
}
