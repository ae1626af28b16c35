package dev.statefulstack.internal.systems.rabbitmq.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.rabbitmq.Definitions;
import dev.statefulstack.internal.systems.rabbitmq.Definitions.Item;
import dev.statefulstack.internal.systems.rabbitmq.Definitions.Kind;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reports the changes of the definitions that the import at a node's start does not make. */
record DefinitionsChange(Versions versions, Server server, Spot spot, Verdicts verdicts) {
    private static final String SOURCE = "rabbitmq/rabbitmq-server rabbit_definitions.erl; tested on RabbitMQ 4.2.5";

    private static final Rule UNCHANGED = Rule.warning(
            "rabbitmq-definition-not-changed",
            "the import skips a queue or an exchange that exists, and a client that declares it with the new values is"
                    + " rejected",
            SOURCE);
    private static final Rule NOT_DELETED = Rule.warning(
            "rabbitmq-definition-not-deleted",
            "the import deletes nothing that is missing from the definitions",
            SOURCE);

    /** The most items in one message. */
    private static final int SHOWN = 10;

    static void check(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            List<Server> servers = RabbitMq.SPEC.servers(set.after());
            Definitions before = servers.isEmpty() ? null : Definitions.of(set.before(), versions.before());
            if (before == null) {
                continue;
            }
            Definitions after = Definitions.of(set.after(), versions.after());
            // Other definitions may be in a Secret, or in a ConfigMap that is not among the manifests.
            if (after != null || Definitions.areOff(set.after())) {
                new DefinitionsChange(versions, servers.getFirst(), spot(versions, before.source(), set), verdicts)
                        .compare(before, after == null ? before.emptied() : after);
            }
        }
    }

    private static Spot spot(Versions versions, Document config, StatefulSetPair set) {
        for (Pair pair : versions.pairs()) {
            if (pair.isKept() && config.equals(pair.before())) {
                return pair.spot("data");
            }
        }
        return set.pair().spot("spec", "template");
    }

    private void compare(Definitions before, Definitions after) {
        for (Kind kind : Kind.values()) {
            List<String> changed = new ArrayList<>();
            List<Item> removed = new ArrayList<>();
            Map<String, Item> kept = after.items(kind);
            before.items(kind).forEach((id, old) -> {
                Item now = kept.get(id);
                if (now == null) {
                    removed.add(old);
                } else if (!now.fixedChangesSince(old).isEmpty()) {
                    changed.add(old + " (" + String.join(", ", now.fixedChangesSince(old)) + ")");
                }
            });
            if (kind == Kind.VHOSTS) {
                // A login still uses it.
                removed.removeIf(host -> RabbitMqPlan.VIRTUAL_HOSTS.isNamed(versions, server.set(), host.name()));
            }
            if (!changed.isEmpty()) {
                verdicts.add(
                        Effect.IGNORED,
                        UNCHANGED,
                        spot,
                        "RabbitMQ keeps the old values of the " + list(changed, text -> text, "; "),
                        "keep the old values, and declare a new " + kind.noun()
                                + " under another name for the clients to"
                                + " move to. Set what may change, such as a TTL or a length limit, in a policy instead of"
                                + " in arguments");
            }
            if (!removed.isEmpty()) {
                removed(kind, removed);
            }
        }
    }

    /** The commands are in the text and are no steps, so that neither {@code apply} nor a pasted procedure runs them. */
    private void removed(Kind kind, List<Item> items) {
        // A node with the old definitions would import the item again when it restarts.
        String when = "after the rollout, " + (kind.holdsData() ? "when nobody needs the data any more, " : "");
        verdicts.add(
                kind.holdsData() ? Effect.LEFT_BEHIND : Effect.IGNORED,
                NOT_DELETED,
                spot,
                "no longer declared, but still " + (kind.holdsData() ? "in the cluster" : "in effect") + ": "
                        + list(items, Item::toString, "; "),
                when + "delete each " + kind.noun()
                        + (items.getFirst().deletion().isEmpty()
                                ? " in the management UI, or with rabbitmqadmin"
                                : " that is not declared elsewhere: " + list(items, this::command, " ; ")));
    }

    private String command(Item item) {
        Workload set = server.set();
        List<String> words = new ArrayList<>(List.of("rabbitmqctl"));
        words.addAll(item.deletion());
        return KubectlText.exec(set, set.firstPod(), server.text("name"), words.toArray(String[]::new));
    }

    private static <T> String list(List<T> all, Function<T, String> text, String separator) {
        return all.stream().limit(SHOWN).map(text).collect(Collectors.joining(separator))
                + (all.size() > SHOWN ? separator + "and " + (all.size() - SHOWN) + " more" : "");
    }
}
