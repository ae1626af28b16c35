package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.redact.Span;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.DeclaredBackup;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.DeclaredLogin;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.UsedServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Computes what the getters of a stack return. The options may be invalid, and nothing is generated, so a getter never throws. */
public final class DeclaredValues {
    private DeclaredValues() {}

    public static List<DeclaredLogin> logins(Settings settings) {
        return settings.security().logins().stream().map(DeclaredValues::login).toList();
    }

    private static DeclaredLogin login(Login login) {
        return new DeclaredLogin(login.name(), login.grants());
    }

    /**
     * Returns the databases of the logins and of the system's own options, sorted by name.
     *
     * @param ofLogin returns the name of the database that a login owns
     * @param others an owner in them replaces the login
     */
    public static List<DeclaredDatabase> databases(
            Settings settings, UnaryOperator<String> ofLogin, List<DeclaredDatabase> others) {
        Map<String, DeclaredDatabase> all = new TreeMap<>();
        for (Login login : settings.security().logins()) {
            String name = ofLogin.apply(login.name());
            all.put(name, new DeclaredDatabase(name, login.name()));
        }
        for (DeclaredDatabase other : others) {
            all.merge(other.name(), other, (first, second) -> second.owner().isEmpty() ? first : second);
        }
        return List.copyOf(all.values());
    }

    /** Returns nothing for an invalid store, whose URL can contain a credential. */
    public static Optional<DeclaredBackup> backup(Settings settings, String namespace, @Nullable BackupGap gap) {
        BackupSettings backup = settings.backup();
        if (backup == null
                || (gap != null && gap.isTotal())
                || backup.store().check().stream().anyMatch(BackupStore.Remark::isError)) {
            return Optional.empty();
        }
        return Optional.of(new DeclaredBackup(
                backup.store().url(namespace, settings.name()),
                backup.store().endpointUrl(),
                backup.schedule().period().hours,
                backup.retention().count(),
                backup.retention().days(),
                gap == null));
    }

    public static Map<String, Env.Source> variables(Settings settings) {
        Map<String, Env.Source> all = new LinkedHashMap<>();
        for (Env variable : new Connections(settings).env()) {
            all.putIfAbsent(variable.name(), inPod(variable.source()));
        }
        for (Env variable : settings.options().values(CommonOptions.ENV)) {
            all.putIfAbsent(
                    variable.name(),
                    variable.source() instanceof Env.Text value
                            ? masked(variable.name(), value.text())
                            : inPod(variable.source()));
        }
        return Collections.unmodifiableMap(all);
    }

    /** A pod reads a Secret in its own namespace, whichever stack the reference came from. */
    private static Env.Source inPod(Env.Source source) {
        return switch (source) {
            case Env.SecretKey key -> new Env.SecretKey(key.secret(), key.key());
            case ClientView view -> new Env.Text(view.address());
            default -> source;
        };
    }

    /** Leaves doubtful parts as they are, because callers compare the values and pass them on. */
    private static Env.Text masked(String name, String value) {
        return new Env.Text(Redactor.masked(
                value,
                Redactor.secrets(name, value).stream().filter(Span::isCertain).toList()));
    }

    public static List<UsedServer> servers(Options options, String namespace) {
        String login = Objects.requireNonNullElse(options.find(ApplicationOptions.LOGIN), options.stack());
        Map<String, UsedServer> all = new TreeMap<>();
        for (Use use : options.values(ApplicationOptions.USES)) {
            String where = Objects.requireNonNullElse(use.namespace(), namespace);
            String id = where + "/" + use.name();
            UsedServer earlier = all.get(id);
            List<Grant> grants = new ArrayList<>(use.grants());
            if (earlier != null) {
                grants.addAll(earlier.grants());
            }
            all.put(id, new UsedServer(use.system(), where, use.name(), login(new Login(login, grants)), ""));
        }
        for (RemoteServer remote : options.values(RemoteServer.OPTION)) {
            UsedServer server = remote.used(new Settings(options));
            all.put(server.namespace() + "/" + server.name() + " " + server.environment(), server);
        }
        return List.copyOf(all.values());
    }
}
