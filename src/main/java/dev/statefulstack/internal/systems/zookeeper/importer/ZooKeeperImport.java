package dev.statefulstack.internal.systems.zookeeper.importer;

import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperSizing;
import dev.statefulstack.zookeeper.ZooKeeperStack;

/** Translates existing ZooKeeper manifests into stack options, for {@code import}. */
public final class ZooKeeperImport extends ImportBase<ZooKeeperStack> {
    /** Source of the variables: 31z4/zookeeper-docker 3.9.4/Dockerfile, apache/zookeeper bin/zkEnv.sh. */
    public ZooKeeperImport() {
        super(
                ZooKeeper.SPEC,
                ZooKeeperStack::named,
                ZooKeeperStack::takesOver,
                "ZOO_.*",
                same("ZOO_TICK_TIME", "2000"),
                same("ZOO_INIT_LIMIT", "5"),
                same("ZOO_SYNC_LIMIT", "2"),
                same("ZOO_MAX_CLIENT_CNXNS", "60"),
                // The stack then puts its own flags into another variable.
                same("SERVER_JVMFLAGS", ""),
                same(ZooKeeperSizing.HEAP, ""),
                OptionMapping.env("ZOO_HEAP_SIZE", "ZK_SERVER_HEAP").inChart("1024"),
                config("ZOO_MAX_SESSION_TIMEOUT", "maxSessionTimeout", "40000"),
                config("ZOO_SNAPCOUNT", "snapCount", "100000"));
    }

    private static OptionMapping same(String variable, String inChart) {
        return OptionMapping.env(variable, variable).inChart(inChart);
    }

    private static OptionMapping config(String variable, String key, String inChart) {
        return new OptionMapping(variable, inChart, (member, calls, value) -> calls.add("config", key, value));
    }

    @Override
    protected boolean hasOneCommand() {
        return true;
    }
}
