package dev.statefulstack.rabbitmq;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.analysis.rules.ServerSettings;
import dev.statefulstack.internal.analysis.rules.SettingRules;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.internal.text.yaml.StrictJson;
import dev.statefulstack.stack.ChecksBase;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;

/** Validates the options of a RabbitMQ stack. */
final class RabbitMqValidator extends ChecksBase {
    static final Rule LINE = Rule.fatal(
            "rabbitmq-config-illegal",
            "RabbitMQ does not start with a configuration that it cannot parse",
            "RabbitMQ documentation: configuration, the new style format");

    static final Rule UNKNOWN = Rule.warning(
            "rabbitmq-name-unknown",
            "the server does not start with an unknown setting, and cannot run an unknown plugin",
            "the schemas and plugins in Debian's packages of RabbitMQ; tested with 4.3.6");
    /** The prefix of plugin names in the list of known settings. */
    private static final String PLUGIN = "plugin/";

    /** Loaded when the first custom setting is validated. */
    private static final class Known {
        static final ServerSettings ALL = new ServerSettings("RabbitMQ", Severity.WARNING, "rabbitmq");

        private Known() {}
    }

    RabbitMqValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        Options options = settings.options();
        for (Setting<String> plugin : options.given(RabbitMqStack.PLUGIN)) {
            if (!plugin.get().matches("[a-z][a-z0-9_]*")) {
                String what = "'" + plugin.get() + "' is not a valid plugin name";
                add(LINE, plugin, what, "use a name such as \"rabbitmq_shovel\"");
            } else {
                known(plugin, PLUGIN + plugin.get(), plugin.get());
            }
        }
        for (Setting<String> user : options.given(RabbitMqStack.ADMIN)) {
            if (!user.get().matches("\\P{Cntrl}+")) {
                add(LINE, user, "the user name is empty or contains a control character", "use a name such as admin");
            }
        }
        for (Setting<String> json : options.given(RabbitMqStack.DEFINITIONS)) {
            definitions(json);
            reportNoEffect(
                    settings.explicitAdminPassword(),
                    "with .definitions, the users come from its Secret",
                    "remove it, and add the user to the Secret of .definitions");
        }
        if (settings.tlsSetting() == null
                && !RabbitMqSecurityMode.of(settings.security()).clientTls().acceptsTls()) {
            reportNoEffect(
                    options.explicit(RabbitMqStack.ALSO_WITHOUT_TLS),
                    "without .tls, no port has TLS",
                    "call .tls(secret), or remove the call");
        }
        options.given(RabbitMqStack.CONFIG).forEach(this::line);
    }

    private void definitions(Setting<String> json) {
        StrictJson.Scan scan = StrictJson.scan(json.get());
        if (!json.get().strip().startsWith("{")) {
            add(LINE, json, "the definitions are not JSON", "pass the JSON itself, not a file name");
        } else if (!scan.problem().isEmpty()) {
            add(
                    LINE,
                    json,
                    "the definitions are not JSON: " + scan.problem(),
                    scan.fix() + ": RabbitMQ reads strict JSON");
        } else if (scan.keys().contains("password") || scan.keys().contains("password_hash")) {
            add(
                    LINE,
                    json,
                    "the definitions contain passwords, and would be stored in a ConfigMap",
                    "move the users into the Secret");
        }
    }

    /** Reports an unknown setting or plugin. A plugin's {@code key} starts with {@link #PLUGIN}. */
    private void known(Setting<?> about, String key, String written) {
        ImageReference image = settings.imageReference();
        Version version = image == null ? null : image.version();
        ServerSettings.Remark remark =
                Known.ALL.remark(key.startsWith(PLUGIN) ? "plugin" : "setting", key, written, version);
        if (remark == null) {
            return;
        }
        String what = remark.what();
        if (remark.meant().isEmpty()) {
            String others = key.startsWith(PLUGIN) ? ", unless the image has it" : ", unless a plugin reads it";
            boolean isUnknown = remark.rule().id().equals(SettingRules.UNKNOWN.id());
            add(UNKNOWN, about, what, isUnknown ? "check the name" + others : remark.fix());
        } else {
            add(
                    UNKNOWN,
                    about,
                    what,
                    remark.meaning(remark.meant().replace(PLUGIN, "")).fix());
        }
    }

    private void line(Setting<KeyValue> line) {
        String key = line.get().key();
        if (key.matches("(listeners|management|prometheus)\\.(tcp|ssl).*")) {
            String what = "Services, the NetworkPolicy and probes would still use the computed port";
            add(LINE, line, what, "remove the call; .tls(secret) changes the ports");
        }
        if (!Names.containsOnly(key, "._-/$") || line.get().value().indexOf('\n') >= 0) {
            add(
                    LINE,
                    line,
                    "the key is invalid, or the value is not on one line",
                    "use a setting such as \"heartbeat\", \"30\"");
        } else {
            known(line, key, key);
            ImageReference image = settings.imageReference();
            // Cuttlefish removes a comment and single quotes before it parses a value.
            String value = line.get().value().replaceFirst("#.*", "").strip().replaceFirst("^'(.*)'$", "$1");
            add(line, Known.ALL.value(key, key, value, image == null ? null : image.version()));
        }
    }
}
