package dev.statefulstack.internal.systems.valkey.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.Shutdown;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.ValkeyFiles;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;

/** What a change means for the members of Valkey and Redis. */
public record ValkeyPlan(SystemSpec spec) implements SystemPlan {
    /** Servers and Sentinels must agree on whether they use a password and TLS. */
    @Override
    public String matchingSettings(Server server) {
        return (server.variable("REDISCLI_AUTH") == null ? "without" : "with") + " REDISCLI_AUTH, "
                + (Valkey.tls(server).isEmpty() ? "without TLS" : "with TLS");
    }

    @Override
    public String stopToSecure(Server server) {
        return Valkey.tls(server).isEmpty() ? "a port serves either TLS or plaintext" : "";
    }

    @Override
    public Fix scaleDown(StatefulSetPair set) {
        return set.after().replicas() == 1
                ? Fix.of(
                        "create a new stack with one server, and replicate the data to it: the first server may lack the newest writes")
                : Fix.steps();
    }

    @Override
    public Relocation relocation(Workload set) {
        String copy = Relocation.restore(set, "load a fresh RDB file into the new primary");
        return set.replicas() == 1
                        && set.document().runtimeTexts().stream().noneMatch(text -> text.contains("sentinel."))
                ? Relocation.orReuseVolumes(copy, "")
                : Relocation.withNewVolumes(
                        copy,
                        "Sentinel's state has the old addresses, and without it, a stale replica can become the primary");
    }

    /** Without Sentinels, nothing fails over while the servers stop, so the primary that they remember has the newest data. */
    @Override
    public Shutdown shutdown(Workload set) {
        return set.containers().stream().anyMatch(container -> ValkeyFiles.isMounted(container, "sentinel.sh"))
                ? Shutdown.EARLY
                : Shutdown.TOGETHER;
    }

    /** Source: valkey-io/valkey issue 645: the RDB formats diverge after Redis 7.2. */
    @Override
    public Fix upgrade(StatefulSetPair set) {
        Version was = spec.version(set.before());
        boolean isOther = spec.officialName(set.before()).equals("redis")
                && spec.officialName(set.after()).equals("valkey");
        return isOther && was != null && was.isAtLeast(Version.of(7, 4, 0))
                ? Fix.of("keep Redis: Valkey cannot read the files of Redis " + was
                        + ". Create a new StatefulSet with Valkey, and copy the keys")
                : Fix.steps();
    }

    @Override
    public Fix downgrade(StatefulSetPair set) {
        return Fix.of("keep the version: an older server cannot read the files of a newer one");
    }

    @Override
    public List<Rule> rules() {
        return SharedVerdicts.rulesWith(ValkeyCapacities.class, ValkeyAccessChange.class);
    }

    @Override
    public void compare(Versions versions, Verdicts verdicts) {
        ValkeyCapacities.compare(versions, verdicts);
        DurabilityChange.compare(versions, verdicts);
        ValkeyAccessChange.compare(versions, verdicts);
    }
}
