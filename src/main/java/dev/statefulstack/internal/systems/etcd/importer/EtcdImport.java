package dev.statefulstack.internal.systems.etcd.importer;

import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.etcd.EtcdSizing;

/** Translates existing etcd manifests into stack options, for {@code import}. */
public final class EtcdImport extends ImportBase<EtcdStack> {
    public EtcdImport() {
        super(
                Etcd.SPEC,
                EtcdStack::named,
                EtcdStack::takesOver,
                "ETCD_(?!(HEARTBEAT|ELECTION|SNAPSHOT_COUNT|MAX)).*",
                OptionMapping.plain("--initial-cluster-state", "bootstrapped"),
                OptionMapping.of("--quota-backend-bytes", "quota"),
                OptionMapping.env("--snapshot-count", "ETCD_SNAPSHOT_COUNT"),
                OptionMapping.env("--snapshot-catchup-entries", "ETCD_SNAPSHOT_CATCHUP_ENTRIES"),
                OptionMapping.env(EtcdSizing.GO_LIMIT, EtcdSizing.GO_LIMIT),
                OptionMapping.of("ETCD_QUOTA_BACKEND_BYTES", "quota").inChart("0"),
                new OptionMapping("ETCD_INITIAL_CLUSTER_STATE", "", EtcdImport::state),
                new OptionMapping("--auto-compaction-retention", "", EtcdImport::history),
                new OptionMapping("ETCD_AUTO_COMPACTION_RETENTION", "0", EtcdImport::history));
    }

    private static void state(ImportedMember member, Calls calls, String value) {
        if (value.equals("existing")) {
            calls.add("bootstrapped");
        }
    }

    /** In revision mode, the retention is a number of revisions instead of a duration. */
    private static void history(ImportedMember member, Calls calls, String value) {
        if ((member.env("ETCD_AUTO_COMPACTION_MODE") + member.argument("--auto-compaction-mode")).equals("revision")) {
            calls.note("auto-compaction that keeps " + value + (value.equals("1") ? " revision" : " revisions")
                    + ": the stack compacts by age, with .history(time)");
        } else {
            calls.add("history", value);
        }
    }

    @Override
    protected boolean hasOneCommand() {
        return true;
    }

    @Override
    protected String variable(String flag) {
        return Etcd.variable(flag);
    }
}
