import java.util.*;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.resource.*;

/** Adds and removes the ACLs among the ledger's items. */
record Acls(Admin admin, Report report) {
    void add(Set<String> items) throws Exception {
        Set<AclBinding> actual = new HashSet<>(admin.describeAcls(AclBindingFilter.ANY).values().get());
        for (var batch : Clients.batches(Ledger.ofKind("acl", items).stream().filter(item -> !actual.contains(binding(item))).toList())) {
            var results = admin.createAcls(batch.stream().map(Acls::binding).toList()).values();
            for (String item : batch) {
                report.await("added " + describe(item), results.get(binding(item)), List.of(item));
            }
        }
    }

    /** Asks the controller even for an ACL that no broker lists, because a broker may lag. */
    void remove(Set<String> items) throws Exception {
        for (var batch : Clients.batches(Ledger.ofKind("acl", items))) {
            var result = admin.deleteAcls(batch.stream().map(item -> binding(item).toFilter()).toList()).all();
            for (String item : batch) {
                report.await("removed " + describe(item), result, List.of(item));
            }
        }
    }

    private static AclBinding binding(String item) {
        String[] fields = Ledger.fields(item);
        return new AclBinding(
                new ResourcePattern(ResourceType.valueOf(fields[4]), fields[5], PatternType.valueOf(fields[2])),
                new AccessControlEntry("User:" + fields[1], "*", AclOperation.valueOf(fields[3]), AclPermissionType.ALLOW));
    }

    private static String describe(String item) {
        String[] fields = Ledger.fields(item);
        return "the ACL of " + fields[1] + ": " + fields[3] + " on " + fields[4] + " " + fields[5] + (fields[2].equals("PREFIXED") ? "*" : "");
    }
}
