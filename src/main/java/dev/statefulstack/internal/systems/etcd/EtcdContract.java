package dev.statefulstack.internal.systems.etcd;

import static dev.statefulstack.internal.generate.ConfigContract.Capacity.MEMORY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;
import static dev.statefulstack.internal.generate.ConfigContract.above;
import static dev.statefulstack.internal.generate.ConfigContract.below;
import static dev.statefulstack.internal.generate.ConfigContract.number;
import static dev.statefulstack.internal.generate.ConfigContract.otherThan;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;

/** What an etcd stack needs from the values of {@code config}. */
public final class EtcdContract {
    private EtcdContract() {}

    private static final String ON = "true|t|1";
    private static final String OFF = "false|f|0";
    private static final long WAL_FILE_BYTES = 64_000_000;

    public static ConfigContract of(Settings settings) {
        ConfigContract contract = new ConfigContract();
        timeouts(contract, settings);
        contract.impairs("log-outputs", otherThan(".*(default|stderr|stdout).*"), "doctor reads the container's log");
        contract.impairs("max-(wals|snapshots)", "0", "etcd never deletes these files, so they fill the volume");
        if (settings.security().tlsSecret() != null) {
            String rejected = "health checks, backups and the steps of apply have no client certificate";
            contract.impairs("client-cert-auth", ON, rejected);
            contract.impairs("trusted-ca-file", ".+", rejected);
        }
        if (settings.replicas() > 1) {
            contract.impairs(
                    "strict-reconfig-check",
                    OFF,
                    "etcd no longer refuses a step of scaling or replace that would lose the quorum");
            contract.impairs("pre-vote", OFF, "a member that returns from a partition forces an election");
            contract.impairs(
                    "unsafe-no-fsync",
                    ON,
                    "a member forgets votes and acknowledged writes when its Kubernetes node fails");
            if (EtcdSecurityMode.of(settings.security()).hasPeerTls()) {
                contract.impairs(
                        "peer-cert-allowed-(cn|hostname)",
                        ".+",
                        "the members reject each other unless the generated certificate has this name");
            }
        }
        contract.limits(
                MEMORY,
                25,
                "a member keeps several copies of each request in memory",
                Size.inBytes("max-request-bytes"));
        contract.limits(
                VOLUME, 50, "the WAL files and the database can fill the volume", new Size("max-wals", WAL_FILE_BYTES));

        return contract;
    }

    private static void timeouts(ConfigContract contract, Settings settings) {
        String exits = "etcd exits unless election-timeout is at least 5 times heartbeat-interval, and at most 50000";
        contract.breaks(
                "election-timeout", above(50_000).or(below(5 * millis(settings, "heartbeat-interval", 100, 1))), exits);
        contract.breaks("heartbeat-interval", above(millis(settings, "election-timeout", 1000, 50_000) / 5), exits);
    }

    /** @param ifUnknown the most lenient value, for one that comes from a variable */
    private static long millis(Settings settings, String flag, long byDefault, long ifUnknown) {
        String value = settings.options().sorted(EtcdConfig.OPTION).get(flag);
        return value == null && !EtcdConfig.hasVariable(settings, flag) ? byDefault : number(value, ifUnknown);
    }
}
