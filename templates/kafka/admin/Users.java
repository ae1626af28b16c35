import java.util.*;
import org.apache.kafka.clients.admin.*;

/** Sets and deletes SCRAM credentials. */
final class Users {
    private static final ScramCredentialInfo SCRAM = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);

    private final Admin admin;
    private final Report report;
    private Set<String> actual;

    Users(Admin admin, Report report) {
        this.admin = admin;
        this.report = report;
    }

    /** Returns whether Kafka has the user of this item. It asks at the first call, so a stack without users needs no SCRAM. */
    boolean exists(String item) throws Exception {
        if (actual == null) {
            actual = new HashSet<>();
            admin.describeUserScramCredentials().all().get().forEach((user, description) -> {
                if (description.credentialInfos().stream().anyMatch(info -> info.mechanism() == SCRAM.mechanism())) {
                    actual.add(user);
                }
            });
        }
        return actual.contains(name(item));
    }

    static String name(String item) {
        return Ledger.fields(item)[1];
    }

    void remove(Set<String> items) throws Exception {
        Map<String, UserScramCredentialAlteration> changes = new TreeMap<>();
        for (String item : Ledger.ofKind("user", items)) {
            if (exists(item)) {
                changes.put(item, new UserScramCredentialDeletion(name(item), SCRAM.mechanism()));
            }
        }
        alter("disabled the user ", changes);
    }

    void setPasswords(Map<String, String> byItem) throws Exception {
        Map<String, UserScramCredentialAlteration> changes = new TreeMap<>();
        byItem.forEach((item, password) -> changes.put(item, new UserScramCredentialUpsertion(name(item), SCRAM, password)));
        alter("set the password of ", changes);
    }

    /** The batches are small, because the client hashes their passwords within the request's timeout. */
    private void alter(String verb, Map<String, UserScramCredentialAlteration> changes) throws Exception {
        for (var batch : Clients.batches(changes.keySet(), 50, item -> 1)) {
            var results = admin.alterUserScramCredentials(batch.stream().map(changes::get).toList()).values();
            for (String item : batch) {
                report.await(verb + name(item), results.get(name(item)), List.of(item));
            }
        }
    }
}
