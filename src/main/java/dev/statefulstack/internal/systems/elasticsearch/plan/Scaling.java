package dev.statefulstack.internal.systems.elasticsearch.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.MemberValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How scaling affects a cluster, and the steps that it needs. */
final class Scaling {
    private static final Rule SINGLE_NODE = Rule.error(
            "es-single-node-grows",
            "with discovery.type: single-node, no other node can join; without it, the bootstrap checks are enforced",
            "elastic/elasticsearch bootstrap/BootstrapChecks.java; Elastic documentation: discovery.type");
    private static final Rule HALF = MemberValidator.SCALE_DOWN;
    private static final Rule MASTER = Rule.warning(
            "es-fewer-masters",
            "the cluster adjusts its voting configuration automatically if you remove one master at a time",
            "Elastic documentation: voting configurations");
    private static final Rule DATA = Rule.warning(
            "es-data-scale-down",
            "shards that have no replica on another node are lost with the removed node",
            "Elastic documentation: cluster-level shard allocation filtering");
    private static final Rule UP = Rule.info(
            "es-scale-up",
            "new nodes join, and shards are rebalanced automatically",
            "Elastic documentation: add nodes");

    private Scaling() {}

    /** @param server the server before the change, if it is known */
    static ScaleContract of(StatefulSetPair set, ElasticsearchServer server, ElasticsearchServer after) {
        int was = set.before().replicas();
        int is = set.after().replicas();
        if (is > was) {
            return server.isSingleNode() || after.isSingleNode()
                    ? ScaleContract.impossible(
                            server.fatalVariantOf(SINGLE_NODE),
                            "",
                            growing(after, set.after().document().isGenerated()))
                    : new ScaleContract(
                            Effect.IN_PLACE,
                            server.fatalVariantOf(UP),
                            "",
                            Fix.steps().then(Actions.rolled(set.after())));
        }
        String removed = String.join(",", set.removedPods());
        // Wait until the pods are gone, or shards would return to a node that is about to stop.
        Fix fix = Fix.steps().then(List.of(Actions.gone(set.before(), set.removedPods())));
        String password = needsPassword(server)
                ? " First set PASSWORD to the password of " + server.product().admin() + "."
                : "";
        if (server.isData()) {
            fix.before(
                    "relocate-shards:" + set.after().name(),
                    "Relocate the shards from " + removed + ", and continue when the allocation shows none left there."
                            + password,
                    List.of(
                            curl(server, "PUT", "_cluster/settings", allocation("\"" + removed + "\""))
                                    .undoneBy(curl(server, "PUT", "_cluster/settings", allocation("null"))),
                            curl(server, "GET", "_cat/allocation?v", "").repeatedWhile(withShards(set.removedPods()))));
            fix.after(
                    "clear-allocation-filter",
                    "Remove the shard allocation filter.",
                    List.of(curl(server, "PUT", "_cluster/settings", allocation("null"))));
        }
        if (server.isMasterEligible()) {
            fix.before(
                    "exclude-voters:" + set.after().name(),
                    "Exclude " + removed + " from the voting configuration." + password,
                    List.of(curl(server, "POST", "_cluster/voting_config_exclusions?node_names=" + removed, "")
                            .disrupting()
                            .undoneBy(curl(
                                    server,
                                    "DELETE",
                                    "_cluster/voting_config_exclusions?wait_for_removal=false",
                                    ""))));
            fix.after(
                    "clear-voting-exclusions",
                    "Clear the voting exclusions after the pods have terminated.",
                    List.of(curl(server, "DELETE", "_cluster/voting_config_exclusions", "")));
        }
        fix.withoutVolumes(set);
        if (!needsPassword(server)) {
            // Somebody may have reset the exclusions, and they are safe to repeat.
            List<Action> exclusions = fix.before().stream()
                    .flatMap(step -> step.actions().stream())
                    .toList();
            Action hasAllPrimaries =
                    curl(server, "GET", "_cat/health?h=status", "").repeatedWhile("(?m)^red");
            fix.applyRequires(Preconditions.beforeStop(
                            set.before(), set.removedPods(), console -> exclusions.forEach(console::run)))
                    .deletionRequires(Preconditions.ofServers(set.before(), console -> console.run(hasAllPrimaries)));
        }
        boolean half = server.isMasterEligible() && (was - is) * 2 >= was;
        Rule rule = half ? HALF : server.isMasterEligible() ? MASTER : DATA;
        return new ScaleContract(
                Effect.AT_RISK,
                server.fatalVariantOf(rule),
                server.isMasterEligible()
                        ? is + " " + server.product().master() + (is == 1 ? " tolerates" : "s tolerate")
                                + " the loss of " + (is - 1) / 2
                        : "",
                fix);
    }

    private static String growing(ElasticsearchServer server, boolean ofStack) {
        return ofStack
                ? "make two changes: first, still with one node, call .initialReplicas(1), which removes discovery.type; when the"
                        + " cluster is green, call .bootstrapped() and scale up"
                : "make two changes: first, still with one node, remove discovery.type and set discovery.seed_hosts; when the"
                        + " cluster is green, scale up without " + server.initialMastersSetting();
    }

    private static String allocation(String names) {
        return "{\"persistent\":{\"cluster.routing.allocation.exclude._name\":" + names + "}}";
    }

    /** A row of {@code _cat/allocation} begins with the number of shards. */
    private static String withShards(List<String> pods) {
        return pods.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?m)^ *[1-9][0-9]* .* (", ")( |$)"));
    }

    private static boolean needsPassword(ElasticsearchServer server) {
        return server.requiresAuthentication() && !server.knowsPassword();
    }

    private static Action curl(ElasticsearchServer server, String method, String path, String body) {
        boolean tls = server.isHttps();
        List<String> request =
                new ArrayList<>(List.of("-X", method, (tls ? "https" : "http") + "://localhost:9200/" + path));
        if (!body.isEmpty()) {
            request.addAll(List.of("-H", "Content-Type: application/json", "-d", body));
        }
        List<String> program = server.curl(tls ? "-sk" : "-s");
        program.add("--fail-with-body");
        program.addAll(request);
        ActionKind.Exec exec = new ActionKind.Exec(
                server.set().firstPod(), Nodes.text(server.container(), "name"), program, List.of());
        String login = "-u \"" + server.product().admin() + ":$PASSWORD\"";
        return needsPassword(server)
                ? Actions.of(server.set(), new ActionKind.ExecInShell(exec, login))
                        .manual()
                : Actions.of(server.set(), exec);
    }
}
