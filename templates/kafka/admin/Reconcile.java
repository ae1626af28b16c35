import java.nio.file.Path;
import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * Makes topics, users, ACLs and quotas as declared. It never deletes a topic, and can be killed at any line:
 *
 * <ol>
 *   <li>The ledger gets the new items, so that a later run can remove whatever this one sets.
 *   <li>Obsolete ACLs and users go.
 *   <li>Topics come before users, or an application could create a declared topic with other settings.
 *   <li>The ledger gets the new passwords' hashes, and loses the obsolete items.
 * </ol>
 */
final class Reconcile {
    private Reconcile() {}

    /** Arguments: the directory with the mounts, and the file for the report. */
    public static void main(String[] arguments) throws Exception {
        Clients.silenceLogging();
        while (true) {
            try (Admin admin = Admin.create(Clients.config())) {
                Set<String> topics = admin.listTopics().names().get();
                Ledger ledger = new Ledger(admin, topics.contains(Ledger.TOPIC));
                Report report = new Report();
                // The declarations may have changed during the wait for the brokers, so they are read last.
                run(admin, topics, ledger, new Declared(Path.of(arguments[0])), report);
                System.exit(report.finish(Path.of(arguments[1])));
            } catch (Declared.BadSecret e) {
                System.err.println(e.getMessage());
                System.exit(1);
            } catch (ExecutionException | KafkaException e) {
                System.out.println("waiting for the brokers: " + Clients.reason(e));
                Thread.sleep(5000);
            }
        }
    }

    private static void run(Admin admin, Set<String> topics, Ledger ledger, Declared declared, Report report) throws Exception {
        Set<String> wanted = declared.items.keySet();
        NavigableSet<String> obsolete = new TreeSet<>(ledger.items());
        obsolete.removeAll(wanted);
        Users users = new Users(admin, report);
        Map<String, String> outdated = new TreeMap<>();
        for (String item : Ledger.ofKind("password", wanted)) {
            if (!ledger.items().contains(item) || !users.exists(item)) {
                outdated.put(item, declared.items.get(item));
            }
        }
        // While a password changes, the ledger has neither hash.
        Set<String> items = new TreeSet<>(wanted);
        items.addAll(obsolete);
        Ledger.ofKind("password", obsolete).forEach(items::remove);
        items.removeAll(outdated.keySet());
        if (!ledger.write(items, report)) {
            return;
        }

        Acls acls = new Acls(admin, report);
        if (declared.hasAuthorizer) {
            acls.remove(obsolete);
        }
        users.remove(obsolete);
        new Topics(admin, declared, obsolete, report).reconcile(topics);
        System.out.println("progress: quotas, ACLs and users");
        new Quotas(admin, declared, obsolete, report).reconcile();
        if (declared.hasAuthorizer) {
            acls.add(wanted);
        }
        users.setPasswords(outdated);

        obsolete.stream().filter(item -> !report.rejected.contains(item)).forEach(items::remove);
        outdated.keySet().stream().filter(item -> !report.rejected.contains(item)).forEach(items::add);
        ledger.write(items, report);
    }
}
