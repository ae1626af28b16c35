package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.postgresql.RoleAttribute;
import java.util.ArrayList;
import java.util.List;

/** Checks the locales of databases, and the attributes and connection limits of logins. */
public final class ContentValidator extends ChecksBase {
    public ContentValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        Options options = settings.options();
        List<String> logins =
                settings.security().logins().stream().map(Login::name).toList();
        List<String> databases = new ArrayList<>(logins);
        databases.replaceAll(PostgreSqlLogins::database);
        options.values(PostgreSqlOptions.DATABASE).forEach(database -> databases.add(database.name()));
        for (Setting<DatabaseLocale> call : options.given(DatabaseLocale.OPTION)) {
            checkDeclared(call, "database", call.get().database(), databases);
            checkLocale(call, call.get().name());
        }
        for (Setting<LoginOptions.Attribute> call : options.given(LoginOptions.ATTRIBUTE)) {
            checkDeclared(call, "login", call.get().login(), logins);
        }
        for (Setting<LoginOptions.Limit> call : options.given(LoginOptions.LIMIT)) {
            checkDeclared(call, "login", call.get().login(), logins);
            if (call.get().connections() < 1) {
                add(
                        PostgreSqlValidator.ILLEGAL,
                        call,
                        "the limit is not positive",
                        "write 1 or more, or remove the call for no limit");
            } else if (options.values(LoginOptions.ATTRIBUTE)
                    .contains(new LoginOptions.Attribute(call.get().login(), RoleAttribute.SUPERUSER))) {
                reportNoEffect(call, "PostgreSQL does not limit a superuser", "remove the call, or the attribute");
            }
        }
    }

    private void checkDeclared(Setting<?> call, String kind, String name, List<String> declared) {
        if (!declared.contains(name)) {
            String meant = Nearest.to(name, declared);
            reportNoEffect(
                    call,
                    "the stack declares no " + kind + " '" + name + "'",
                    meant.isEmpty()
                            ? "declare it with ." + kind + ", or name an application that .uses the stack"
                            : "did you mean " + meant + "?");
        }
    }

    private void checkLocale(Setting<DatabaseLocale> call, String name) {
        if (call.get().provider().equals(DatabaseLocale.ICU)) {
            if (!name.matches("[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8}){0,20}")) {
                add(
                        PostgreSqlValidator.ILLEGAL,
                        call,
                        "'" + name + "' is not a language tag",
                        "write a tag such as \"de-DE\", or call .locale for a locale of the C library");
            }
        } else if (!name.matches("C|POSIX|(C|[a-z]{2,3}(_[A-Z]{2})?)\\.(?i:utf-?8)(@[a-z]+)?")) {
            add(
                    PostgreSqlValidator.ILLEGAL,
                    call,
                    "'" + name + "' is not a UTF-8 locale of the C library",
                    "write \"C\" or a name such as \"en_US.UTF-8\", or call .icuLocale for a language tag");
        }
    }
}
