package dev.statefulstack.internal.systems.valkey.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.system.CapacityBase;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.ValkeyDurability;
import dev.statefulstack.internal.systems.valkey.ValkeySizing;
import java.util.List;

/** The limits of a server that a change can lower. */
public final class ValkeyCapacities {
    private static final Rule MEMORY = Rule.warning(
            "valkey-maxmemory-lowered",
            "a server that holds more than maxmemory rejects writes, or evicts keys if it is a cache",
            "valkey.conf: maxmemory");

    private static final Rule CLIENTS = Rule.warning(
            "valkey-maxclients-lowered",
            "at maxclients, a server refuses new clients, replicas and Sentinels",
            "valkey.conf: maxclients");

    private ValkeyCapacities() {}

    static void compare(Versions versions, Verdicts verdicts) {
        new MaxMemory().compare(versions, verdicts);
        new MaxClients().compare(versions, verdicts);
    }

    /** Unlike the health check, it takes no error for an answer. */
    public static UsageCheck usage(Workload set) {
        Server server = Server.of(set);
        return new UsageCheck(
                HealthCheck.of(server.text("name"), ValkeyInfo.command(server), "(?m)^role:", answer -> List.of()),
                answer -> ValkeyInfo.usage(answer, set.replicas() > 1 ? server.memoryLimit() : 0));
    }

    /** Asks the kernel and the files, because a server or Sentinel at {@code maxclients} refuses the CLI too. */
    public static UsageCheck connections(Workload set, String option) {
        // A server has the limit in its configuration file, and a Sentinel in settings.sh.
        String limit = "grep -shE '^maxclients( |=.)[0-9]' /etc/valkey/*.* /etc/redis/*.* | tail -n 1; ";
        return new UsageCheck(
                ContainerUsage.question(set, "valkey|redis|sentinel", limit),
                answer -> List.of(new Usage(
                        Usage.Resource.CONNECTIONS,
                        ContainerUsage.connections(answer, 0).used(),
                        UsageCheck.sum(answer, "^maxclients(?: |=')"),
                        option)));
    }

    private static final class MaxMemory extends CapacityBase {
        MaxMemory() {
            super(MEMORY, ValkeySizing.MAXMEMORY, Usage.Resource.MEMORY);
        }

        @Override
        protected long limit(Documents all, Workload set) {
            return ValkeySizing.size(ValkeySizing.MAXMEMORY, 0, directive(all, set, ValkeySizing.MAXMEMORY))
                    .bytes();
        }

        @Override
        protected String keepingCall(Workload after, long was) {
            long memory = Server.of(after).memoryLimit();
            return memory > 0 && was > memory / 4 * 3
                    ? ""
                    : ".config(\"maxmemory\", \"" + was + "\"), which may leave too little memory for a resync";
        }

        @Override
        protected UsageCheck usageCheck(Workload set) {
            return usage(set);
        }

        @Override
        protected boolean isCache(Documents all, Workload set) {
            return ValkeyDurability.evicts(directive(all, set, "maxmemory-policy"));
        }
    }

    private static final class MaxClients extends CapacityBase {
        MaxClients() {
            super(CLIENTS, ValkeySizing.MAXCLIENTS, Usage.Resource.CONNECTIONS);
        }

        @Override
        protected long limit(Documents all, Workload set) {
            return ConfigContract.number(directive(all, set, ValkeySizing.MAXCLIENTS), 0);
        }

        @Override
        protected String keepingCall(Workload after, long was) {
            return ".config(\"maxclients\", \"" + was + "\"), which may not fit into the memory";
        }

        @Override
        protected UsageCheck usageCheck(Workload set) {
            return usage(set);
        }
    }

    /** Returns a directive of a stack's configuration file; empty if there is none. */
    static String directive(Documents all, Workload set, String name) {
        String system = set.document().system();
        if (!set.document().isGenerated() || !Valkey.SPEC.images().contains(system)) {
            return "";
        }
        return all.configMapsOf(set).stream()
                .flatMap(config -> Nodes.text(config.root(), "data", "etc." + system + "." + system + ".conf")
                        .lines())
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length()).strip())
                .reduce("", (first, last) -> last);
    }
}
