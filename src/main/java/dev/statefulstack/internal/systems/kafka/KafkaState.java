package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The topics, users, ACLs and quotas that the Job maintains with the {@link AdminProgram}. */
public final class KafkaState {
    /** The topic in which the Job lists what it has set. No login can own this name. */
    static final String LEDGER = "_statefulstack";

    private KafkaState() {}

    /** Whether clients of the standard listeners need a password or a certificate. */
    public static boolean authenticates(Settings settings) {
        return Passwords.ofClients(settings) != null
                || settings.options().find(KafkaOptions.CLIENT_CERTIFICATES) != null;
    }

    public static boolean hasAuthorizer(Settings settings) {
        return KafkaSecurityMode.of(settings).managesAcls()
                || settings.options().values(KafkaOptions.CONFIG).stream()
                        .anyMatch(line -> line.key().equals(ConfigKey.AUTHORIZER.name()))
                || settings.envSettings().stream()
                        .anyMatch(variable -> variable.get().name().equals(ConfigKey.AUTHORIZER.variable()));
    }

    /** Null if nothing is declared. */
    public static @Nullable DesiredState of(Settings settings) {
        Security security = settings.security();
        boolean hasLogins = authenticates(settings) && !security.logins().isEmpty();
        boolean hasAdministrator = KafkaSecurityMode.of(settings).managesAcls();
        if (!hasAdministrator
                && !hasLogins
                && !KafkaReplication.isCustom(settings)
                && TopicOwners.topics(settings.options()).isEmpty()
                && settings.options().setting(KafkaOptions.QUOTA) == null) {
            return null;
        }
        AdminJobs jobs = new KafkaModeler(settings).adminJobs();
        Map<String, String> files = AdminProgram.files(
                "Reconcile", "Declared", "Ledger", "Topics", "Users", "Acls", "Quotas", "Report", "Clients");
        files.put(Declarations.FILE, Declarations.of(settings).text());
        List<Storage.Files> passwords = new ArrayList<>();
        if (hasAdministrator) {
            passwords.add(Security.adminPasswordFile(security.adminPassword()));
        }
        if (LagExporter.hasUser(settings)) {
            passwords.add(security.monitoringFiles());
        }
        return new DesiredState(
                jobs.program(passwords),
                files,
                AdminProgram.command(SecurePaths.DESIRED_STATE, "Reconcile", SecurePaths.ROOT, "/dev/termination-log"));
    }
}
