package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;

/** Checks the logins, and the options that weaken a secure stack. */
public final class RabbitMqSecurityValidator extends ChecksBase {
    public static final Rule USER_TAKEN = Rule.fatal(
            "rabbitmq-login-is-administrator", "the Job changes no user that it did not create", "statefulstack");

    public RabbitMqSecurityValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        Options options = settings.options();
        refuseInSecureStack(options.setting(RabbitMqOptions.ALSO_WITHOUT_TLS), "opens ports without TLS");
        for (Setting<String> plugin : options.given(RabbitMqOptions.PLUGIN)) {
            if (plugin.get().matches("rabbitmq_web_(mqtt|stomp)_examples")) {
                refuseInSecureStack(plugin, "opens a port without TLS");
            }
        }
        options.given(RabbitMqOptions.CONFIG).forEach(this::line);
        String admin = options.find(RabbitMqOptions.ADMIN);
        for (Setting<Login> login : settings.loginSettings()) {
            String name = login.get().name();
            // The shared validator reserves the name admin.
            if (name.equals(admin) && !name.equals("admin")) {
                add(
                        USER_TAKEN,
                        login,
                        "'" + name + "' is the name of the administrator",
                        "use another, such as \"" + name + "-app\"");
            }
        }
    }

    private void line(Setting<KeyValue> line) {
        String key = line.get().key();
        boolean isOff = line.get().value().strip().matches("none|false");
        if (key.matches("(mqtt|stomp|stream)\\.listeners\\.tcp.*|web_(mqtt|stomp)\\.(port|tcp\\..*)") && !isOff) {
            refuseInSecureStack(line, "opens a port without TLS");
        } else if (key.matches("anonymous_login_user|mqtt\\.allow_anonymous|(stomp|amqp1_0)\\.default_user")
                && !isOff) {
            refuseInSecureStack(line, "accepts clients without a password");
        }
    }
}
