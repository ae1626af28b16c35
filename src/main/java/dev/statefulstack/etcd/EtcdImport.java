package dev.statefulstack.etcd;

import dev.statefulstack.adopt.Calls;
import dev.statefulstack.adopt.ImportBase;
import dev.statefulstack.adopt.Member;

/** Which options of the stack stand for what etcd's members have in manifests that run already. */
public final class EtcdImport extends ImportBase<EtcdStack> {
    public EtcdImport() {
        super(
                Etcd.SPEC,
                EtcdStack::named,
                EtcdStack::takesOver,
                "ETCD_(?!(HEARTBEAT|ELECTION|SNAPSHOT_COUNT|MAX)).*",
                Word.plain("--initial-cluster-state", "bootstrapped"),
                Word.of("--quota-backend-bytes", "quota"),
                Word.of("ETCD_QUOTA_BACKEND_BYTES", "quota").inChart("0"),
                new Word("ETCD_INITIAL_CLUSTER_STATE", "", EtcdImport::state),
                new Word("--auto-compaction-retention", "", EtcdImport::history),
                new Word("ETCD_AUTO_COMPACTION_RETENTION", "0", EtcdImport::history));
    }

    private static void state(Member member, Calls calls, String value) {
        if (value.equals("existing")) {
            calls.add("bootstrapped");
        }
    }

    /** The same option counts revisions in the other mode. */
    private static void history(Member member, Calls calls, String value) {
        if ((member.env("ETCD_AUTO_COMPACTION_MODE") + member.argument("--auto-compaction-mode")).equals("revision")) {
            calls.note("a history of " + value + " revisions: the stack counts time, with .history(time)");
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
