package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage.Files;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds to a system's model its load balancer, the certificates of its {@link Encryption}, the Jobs of its {@link DesiredState}, and its backups. */
final class ServerModeler {
    private static final String CHECK = "check-logins.sh";

    private ServerModeler() {}

    static StackModel complete(ServerBase<?> stack, StackModel model, Settings settings) {
        StackModel encrypted = withCertificates(LoadBalancerModeler.addTo(model, stack, settings), stack, settings);
        DesiredState state = stack.desiredState(settings, model);
        return BackupModeler.addTo(
                state == null
                        ? encrypted
                        : withJobs(
                                encrypted,
                                state,
                                stack.authenticates(settings),
                                settings,
                                Integer.toString(settings.minute())),
                stack,
                settings);
    }

    private static StackModel withCertificates(StackModel model, ServerBase<?> stack, Settings settings) {
        Encryption encryption = stack.encryption(settings);
        Security security = settings.security();
        List<Certificate> all = new ArrayList<>(model.parts().certificates());
        Set<Certificate.Need> needs = EnumSet.noneOf(Certificate.Need.class);
        needs.addAll(encryption.needs());
        if (security.hasSecureCredentials()) {
            // Jobs and exporters verify the servers.
            needs.add(Certificate.Need.ISSUER);
        }
        String secret = security.tlsSecret();
        if (secret != null && all.stream().noneMatch(other -> other.secret().equals(secret))) {
            all.add(settings.certificate(secret, stack.namesForClients(settings), needs));
        }
        if (security.hasSecureCredentials()
                && encryption.hasMembersCertificate()
                && all.stream().noneMatch(other -> other.secret().equals(security.membersSecret()))) {
            Set<Certificate.Need> mutual = EnumSet.of(Certificate.Need.CLIENT, Certificate.Need.OWN_CA);
            mutual.addAll(needs);
            all.add(new Certificate(security.membersSecret(), encryption.names(), mutual, null));
        }
        return model.withCertificates(all);
    }

    /**
     * The Job is named by its content, so each change runs it. After a revert, the completed Job of that name may still exist, and then
     * the CronJob does the work. Both read one ConfigMap that changes in place, so a late retry of an old Job cannot restore old content.
     */
    static StackModel withJobs(
            StackModel model, DesiredState state, boolean hasLogins, Settings settings, String minutes) {
        Security security = settings.security();

        StringBuilder logins = new StringBuilder();
        for (Login login : hasLogins ? security.ordinaryLogins() : List.<Login>of()) {
            logins.append(login.name()).append('\n');
        }
        Map<String, String> data = new TreeMap<>(state.files());
        data.put(DesiredState.LOGINS, logins.toString());
        data.put(
                CHECK,
                Template.load("security/" + CHECK)
                        .fill("secrets", SecurePaths.LOGINS, "logins", DesiredState.path(DesiredState.LOGINS)));
        ConfigData config = new ConfigData(Task.name(settings.name(), DesiredState.JOB), data).inPlace();

        List<Files> files = new ArrayList<>();
        files.add(new Files("desired-state", SecurePaths.DESIRED_STATE, Files.Source.CONFIG_MAP, config.name()));
        files.addAll(hasLogins ? security.loginFiles() : List.of());
        List<String> program = new ArrayList<>(state.client().shell());
        program.add(DesiredState.path(CHECK));
        Container.Command command = new Container.Command(program, state.command());

        List<Task> tasks = new ArrayList<>(model.parts().tasks());
        List<Env> checksum = List.of(Env.of("DESIRED_STATE_CHECKSUM", config.checksum()));
        tasks.add(state.client().task(DesiredState.JOB, command, checksum, files, null));
        tasks.add(state.client().task(DesiredState.CRON_JOB, command, List.of(), files, minutes + " * * * *"));
        return model.withConfig(config).withTasks(tasks);
    }
}
