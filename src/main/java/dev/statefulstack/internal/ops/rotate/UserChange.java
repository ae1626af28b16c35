package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.ConfigReader;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.secrets.RotationPlan;
import dev.statefulstack.internal.ops.secrets.RotationValues;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what would break when a login gets another user name: workloads that keep the old name, and permissions that stay with it.
 *
 * <p>It copies no permission. After a leak, what the old user has gained may be an intruder's, so a person decides.
 *
 * @param stacks those that have the login
 */
record UserChange(
        Kube kube, ProcedureFlags options, RotationPlan plan, Set<StackName> stacks, Map<String, StackOps> systems) {
    static final String PERMISSIONS_LOST = "permissions-lost";
    static final String USERNAME_NOT_READ = "username-not-read";

    private static final Pattern USER = Pattern.compile("[a-z0-9][a-z0-9-]*(\\.[0-9]{1,3})?");

    /**
     * Returns the obstacles with their fixes; empty if there are none.
     *
     * @param hasBoth whether the servers have the new user already
     */
    String obstacles(RotationValues.UserNames names, boolean hasBoth) {
        if (!USER.matcher(names.old()).matches() || !USER.matcher(names.next()).matches()) {
            return "the Secret " + plan
                    + " has an invalid user name\n  fix: use the login's name, or that name with a number, as in orders.2";
        }
        List<String> lines = new ArrayList<>();
        if (!options.acceptedRisks().contains(USERNAME_NOT_READ)) {
            lines.addAll(passwordReaders(names));
        }
        if (!options.acceptedRisks().contains(PERMISSIONS_LOST)) {
            stacks.stream().sorted().forEach(stack -> lines.addAll(permissions(stack, names, hasBoth)));
        }
        return lines.stream().map(Printable::line).collect(Collectors.joining("\n"));
    }

    private List<String> passwordReaders(RotationValues.UserNames names) {
        List<String> lines = new ArrayList<>();
        for (String namespace : plan.namespaces()) {
            for (Workload workload : Workload.in(kube.get(namespace, "deployments,statefulsets,daemonsets,cronjobs"))) {
                for (MapNode container : workload.allContainers()) {
                    if (reads(workload, container, plan.key()) && !reads(workload, container, SecurePaths.USERNAME)) {
                        lines.add("the container " + Nodes.text(container, "name") + " of " + workload.document()
                                + " reads only the password, but the user changes from " + names.old() + " to "
                                + names.next());
                    }
                }
            }
        }
        if (!lines.isEmpty()) {
            lines.add("  fix: set the user name with valueFrom: {secretKeyRef: {name: " + plan.secret() + ", key: "
                    + SecurePaths.USERNAME + "}}");
            lines.add("  If it gets the new name in another way, add --accept-risk " + USERNAME_NOT_READ);
        }
        return lines;
    }

    private boolean reads(Workload workload, MapNode container, String key) {
        ConfigReader reader = new ConfigReader(workload, "Secret", plan.secret(), Collections.singleton(key));
        return !reader.variables(container).isEmpty()
                || !reader.mounts(container).isEmpty();
    }

    private List<String> permissions(StackName stack, RotationValues.UserNames names, boolean hasBoth) {
        List<UserComparison.Loss> losses;
        try {
            losses = losses(stack, names, hasBoth);
        } catch (UnusableInputException e) {
            return List.of(
                    "the permissions of " + names.old() + " in " + stack + " cannot be read: "
                            + Redactor.text(String.valueOf(e.getMessage())),
                    "  fix: try again when the servers answer. To rotate without this check, add --accept-risk "
                            + PERMISSIONS_LOST);
        }
        if (losses.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("the new user " + names.next() + " would lack what " + names.old() + " has in " + stack + ":");
        String shell = KubectlText.statefulstack(stack.namespace(), "shell", stack.name()) + " -- ";
        for (UserComparison.Loss loss : losses) {
            lines.add("  " + Redactor.text(loss.what()));
            lines.add("    fix: "
                    + Redactor.text(
                            loss.command().isEmpty() ? loss.change() : shell + KubectlText.line(loss.command())));
        }
        if (lines.stream().anyMatch(line -> line.contains("***"))) {
            lines.add("  *** hides what looks like a secret. Replace it with the old user's value");
        }
        lines.add("  To rotate without these, add --accept-risk " + PERMISSIONS_LOST);
        return List.copyOf(lines);
    }

    private List<UserComparison.Loss> losses(StackName name, RotationValues.UserNames names, boolean hasBoth) {
        LiveStack stack = LiveStacks.read(kube, name.namespace(), systems).stream()
                .filter(each -> StackName.of(each).equals(name))
                .findFirst()
                .orElseThrow(() -> new UnusableInputException("the cluster has no such stack"));
        StackOps system = stack.ops();
        UserComparison comparison = system == null ? null : system.users();
        if (system == null || comparison == null) {
            throw new UnusableInputException("its system is not known");
        }
        List<UserComparison.Member> members = stack.members().stream()
                .filter(LiveStack.Member::isRunning)
                .sorted(Comparator.comparing(member -> !(member.isReady() && system.servesClients(member.set()))))
                .<UserComparison.Member>map(member -> new AskedMember(kube, options.timeout(), system, member))
                .toList();
        if (members.isEmpty() || !system.servesClients(members.getFirst().set())) {
            throw new UnusableInputException("no server is ready");
        }
        UserComparison.Users users =
                new UserComparison.Users(names.old().replaceFirst("\\..*", ""), names.old(), names.next(), members);
        return Lists.concat(comparison.inConfiguration(users), hasBoth ? comparison.inServers(users) : List.of());
    }
}
