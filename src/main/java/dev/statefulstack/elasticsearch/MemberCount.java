package dev.statefulstack.elasticsearch;

import dev.statefulstack.change.Action;
import dev.statefulstack.change.Actions;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Operation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.ScaleContract;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What another number of members asks of people. */
final class MemberCount {
    private static final Rule ALONE = Rule.error(
            "es-single-node-grows",
            "with discovery.type: single-node, no other member can join; without it, the bootstrap checks are enforced",
            "elastic/elasticsearch bootstrap/BootstrapChecks.java; Elastic documentation: discovery.type");
    private static final Rule HALF = MemberChecks.SCALE_DOWN;
    private static final Rule MASTER = Rule.warning(
            "es-fewer-masters",
            "the cluster adjusts its voters by itself if one master at a time is removed",
            "Elastic documentation: voting configurations");
    private static final Rule DATA = Rule.warning(
            "es-data-scale-down",
            "shards that have no replica on another member are lost with it",
            "Elastic documentation: cluster-level shard allocation filtering");
    private static final Rule UP =
            Rule.info("es-scale-up", "members join and get shards by themselves", "Elastic documentation: add nodes");

    private MemberCount() {}

    /** @param server as it was, where that can be seen */
    static ScaleContract of(StatefulSetPair set, Server server, Server after) {
        int was = set.before().replicas();
        int is = set.after().replicas();
        if (is > was) {
            return server.isAlone() || after.isAlone()
                    ? ScaleContract.impossible(
                            server.stopped(ALONE),
                            "",
                            growing(after, set.after().document().isGenerated()))
                    : new ScaleContract(
                            Effect.IN_PLACE,
                            server.stopped(UP),
                            "",
                            Remedy.steps().then(Actions.rolled(set.after())));
        }
        String removed = String.join(",", set.removedPods());
        // Else shards return to a member that is about to stop.
        Remedy remedy = Remedy.steps().then(List.of(Actions.gone(set.before(), set.removedPods())));
        String password = needsPassword(server)
                ? " Set PASSWORD to the password of " + server.product().admin() + " before."
                : "";
        if (server.isData()) {
            remedy.before(
                    "Move the shards away from " + removed + ", and go on when the list shows none there." + password,
                    List.of(
                            curl(server, "PUT", "_cluster/settings", allocation("\"" + removed + "\"")),
                            curl(server, "GET", "_cat/allocation?v", "").repeatedWhile(withShards(set.removedPods()))));
            remedy.after(
                    "Let shards go everywhere again.",
                    List.of(curl(server, "PUT", "_cluster/settings", allocation("null"))));
        }
        if (server.isMaster()) {
            remedy.before(
                    "Exclude " + removed + " from voting." + password,
                    List.of(curl(server, "POST", "_cluster/voting_config_exclusions?node_names=" + removed, "").disrupting()));
            remedy.after(
                    "Forget the exclusions when the pods are gone.",
                    List.of(curl(server, "DELETE", "_cluster/voting_config_exclusions", "")));
        }
        remedy.withoutVolumes(set);
        boolean half = server.isMaster() && (was - is) * 2 >= was;
        Rule rule = half ? HALF : server.isMaster() ? MASTER : DATA;
        return new ScaleContract(
                Effect.AT_RISK,
                server.stopped(rule),
                server.isMaster()
                        ? is + " " + server.product().master() + (is == 1 ? " survives" : "s survive") + " the loss of "
                                + (is - 1) / 2
                        : "",
                remedy);
    }

    private static String growing(Server server, boolean ofStack) {
        return ofStack
                ? "two changes: first, still with one member, call .initialReplicas(1), which removes discovery.type; when it"
                        + " is green, call .bootstrapped(), and then the new number"
                : "two changes: first, still with one member, remove discovery.type and set discovery.seed_hosts; when it is"
                        + " green, the new number, without " + server.founders();
    }

    private static String allocation(String names) {
        return "{\"persistent\":{\"cluster.routing.allocation.exclude._name\":" + names + "}}";
    }

    /** A row of {@code _cat/allocation} begins with the number of shards. */
    private static String withShards(List<String> pods) {
        return pods.stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?m)^ *[1-9][0-9]* .* (", ")( |$)"));
    }

    private static boolean needsPassword(Server server) {
        return server.hasPassword() && !ElasticsearchDiagnosis.knowsPassword(server);
    }

    private static Action curl(Server server, String method, String path, String body) {
        boolean tls = server.isHttps();
        List<String> request = new ArrayList<>(
                List.of("-X", method, (tls ? "https" : "http") + "://localhost:9200/" + path));
        if (!body.isEmpty()) {
            request.addAll(List.of("-H", "Content-Type: application/json", "-d", body));
        }
        List<String> program = ElasticsearchDiagnosis.curl(server, tls ? "-sk" : "-s");
        program.add("--fail-with-body");
        program.addAll(request);
        Operation.Exec exec =
                new Operation.Exec(server.set().firstPod(), Nodes.text(server.container(), "name"), program, List.of());
        String login = "-u \"" + server.product().admin() + ":$PASSWORD\"";
        return needsPassword(server)
                ? Actions.of(server.set(), new Operation.ExecInShell(exec, login)).manual()
                : Actions.of(server.set(), exec);
    }
}
