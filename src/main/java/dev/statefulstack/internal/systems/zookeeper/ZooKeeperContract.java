package dev.statefulstack.internal.systems.zookeeper;

import static dev.statefulstack.internal.generate.ConfigContract.ANY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.HEAP;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** What a ZooKeeper stack needs from the values of {@code config}. */
public final class ZooKeeperContract {
    private ZooKeeperContract() {}

    public static ConfigContract of(Settings settings) {
        ConfigContract contract = new ConfigContract();
        contract.impairs("(db|datadir)\\.autocreate", "false", "the servers cannot bootstrap from empty volumes");
        contract.impairs(
                "snapshot\\.trust\\.empty",
                "true",
                "a server can run without a snapshot, which backups and restores need");
        contract.impairs("sessionRequireClientSASLAuth", "true", "shell and the Job for logins do not use SASL");
        contract.impairs("enforce\\.auth\\.enabled", "true", "without .secure(), shell does not authenticate");
        if (settings.replicas() > 1) {
            contract.impairs(
                    "(group|weight)\\..*|oraclePath",
                    ANY,
                    "the PodDisruptionBudget and the health checks assume a plain majority");
            contract.impairs("leaderServes", "no", "the Service also sends clients to the leader");
            contract.impairs("forceSync", "no", "a server forgets acknowledged writes when its Kubernetes node fails");
        }
        for (String key : List.of("preAllocSize", "txnLogSizeLimitInKb", "snapSizeLimitInKb")) {
            contract.limits(
                    VOLUME,
                    50,
                    "it counts kilobytes, and a server keeps several transaction logs",
                    new Size(key, 1024));
        }
        contract.limits(HEAP, 75, "the heap is full before this limit applies", Size.inBytes("largeRequestMaxBytes"));

        return contract;
    }
}
