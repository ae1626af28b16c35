import java.util.*;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.*;

/** Sets the declared quotas, and deletes the obsolete ones. */
record Quotas(Admin admin, Declared declared, Set<String> obsolete, Report report) {
    void reconcile() throws Exception {
        List<String> items = new ArrayList<>(Ledger.ofKind("quota", declared.items.keySet()));
        items.addAll(Ledger.ofKind("quota", obsolete));
        if (items.isEmpty()) {
            return;
        }
        var actual = admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get();
        Map<ClientQuotaEntity, List<String>> changes = new LinkedHashMap<>();
        for (String item : items) {
            ClientQuotaAlteration.Op change = change(item);
            if (!Objects.equals(change.value(), actual.getOrDefault(entity(item), Map.of()).get(change.key()))) {
                changes.computeIfAbsent(entity(item), first -> new ArrayList<>()).add(item);
            }
        }
        for (var batch : Clients.batches(changes.keySet())) {
            var results = admin.alterClientQuotas(batch.stream()
                    .map(entity -> new ClientQuotaAlteration(entity, changes.get(entity).stream().map(this::change).toList()))
                    .toList()).values();
            for (ClientQuotaEntity entity : batch) {
                String[] fields = Ledger.fields(changes.get(entity).get(0));
                report.await("changed the quotas of " + fields[1] + " " + fields[2], results.get(entity), changes.get(entity));
            }
        }
    }

    /** A null value deletes the quota. */
    private ClientQuotaAlteration.Op change(String item) {
        return new ClientQuotaAlteration.Op(Ledger.fields(item)[3], obsolete.contains(item) ? null : Double.valueOf(declared.items.get(item)));
    }

    /** A null name is the default entity. */
    private static ClientQuotaEntity entity(String item) {
        String[] fields = Ledger.fields(item);
        return new ClientQuotaEntity(Collections.singletonMap(
                fields[1].equals("users") ? ClientQuotaEntity.USER : ClientQuotaEntity.CLIENT_ID, fields[2].equals("*") ? null : fields[2]));
    }
}
