package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.internal.text.yaml.StrictJson;
import java.util.regex.Pattern;

/** Validates the options of a RabbitMQ stack. */
public final class RabbitMqValidator extends ChecksBase {
    public static final Rule LINE = Rule.fatal(
            "rabbitmq-config-illegal",
            "RabbitMQ does not start with a configuration that it cannot parse",
            "RabbitMQ documentation: configuration, the new style format");

    public static final Rule UNKNOWN = Rule.warning(
            "rabbitmq-name-unknown",
            "the server does not start with an unknown setting, and cannot run an unknown plugin",
            "the schemas and plugins in Debian's packages of RabbitMQ; tested with 4.3.6");
    public static final Rule MISREAD = Rule.warning(
            "rabbitmq-value-misread",
            "the server would get a different value, or would not start",
            "Kyorai/cuttlefish cuttlefish_generator.erl, cuttlefish_datatypes.erl");

    /** The settings whose characters the server converts to one byte each. Source: rabbit.schema, rabbit_nodes.erl. */
    private static final Pattern AS_BYTES = Pattern.compile("cluster_name|(cluster|node)_tags\\..*|anonymous_login_.*");

    /** Cuttlefish replaces it with a setting or a variable, and has no escape. With {@code <}, it reads a file. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^<)][^)]*)\\)");

    /** The prefix of plugin names in the list of known settings. */
    private static final String PLUGIN = "plugin/";

    /** Loaded when the first custom setting is validated. */
    private static final class Known {
        static final ServerSettings ALL = new ServerSettings("RabbitMQ", Severity.WARNING, "rabbitmq");

        private Known() {}
    }

    public RabbitMqValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        Options options = settings.options();
        for (Setting<String> plugin : options.given(RabbitMqOptions.PLUGIN)) {
            if (!plugin.get().matches("[a-z][a-z0-9_]*")) {
                String what = "'" + plugin.get() + "' is not a valid plugin name";
                add(LINE, plugin, what, "use a name such as \"rabbitmq_shovel\"");
            } else {
                known(plugin, PLUGIN + plugin.get(), plugin.get());
            }
        }
        for (Setting<String> user : options.given(RabbitMqOptions.ADMIN)) {
            if (!user.get().matches("\\P{Cntrl}+")) {
                add(LINE, user, "the user name is empty or contains a control character", "use a name such as admin");
            }
        }
        for (Setting<String> json : options.given(RabbitMqOptions.DEFINITIONS)) {
            definitions(json);
            reportNoEffect(
                    settings.explicitAdminPassword(),
                    "with .definitions, the users come from its Secret",
                    "remove it, and add the user to the Secret of .definitions");
        }
        if (settings.tlsSetting() == null
                && !RabbitMqSecurityMode.of(settings.security()).clientTls().acceptsTls()) {
            reportNoEffect(
                    options.explicit(RabbitMqOptions.ALSO_WITHOUT_TLS),
                    "without .tls, no port has TLS",
                    "call .tls(secret), or remove the call");
        }
        options.given(RabbitMqOptions.CONFIG).forEach(this::line);
    }

    private void definitions(Setting<String> json) {
        StrictJson.Scan scan = StrictJson.scan(json.get());
        if (!json.get().strip().startsWith("{")) {
            add(LINE, json, "the definitions are not JSON", "pass the JSON itself, not a file name");
        } else if (!scan.problem().isEmpty()) {
            add(LINE, json, "the definitions are not JSON: " + scan.problem(), scan.fix());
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
        Version version = settings.imageVersion();
        Violation remark = Known.ALL.remark(key.startsWith(PLUGIN) ? "plugin" : "setting", key, written, version);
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
        if (!Names.containsOnly(key, "._-/$") || line.get().value().matches("(?s).*[\\r\\n].*")) {
            add(
                    LINE,
                    line,
                    "the key is invalid, or the value is not on one line",
                    "use a setting such as \"heartbeat\", \"30\"");
        } else {
            known(line, key, key);
            checkValue(line, key, line.get().value());
            checkHasEffect(line, key);
        }
    }

    private void checkValue(Setting<KeyValue> line, String key, String value) {
        Version version = settings.imageVersion();
        ConfValue.Obstacle obstacle = ConfValue.obstacle(value, version);
        if (obstacle != null) {
            add(LINE, line, obstacle.what(), obstacle.fix());
            return;
        }
        boolean isQuoted = ConfValue.isQuoted(value);
        if (isQuoted) {
            add(
                    MISREAD,
                    line,
                    "the quotes are not part of the value",
                    "remove them: the stack adds quotes where they are needed");
        }
        add(line, Known.ALL.value(key, key, isQuoted ? ConfValue.decode(value) : value, version));
        if (!value.matches("\\p{ASCII}*")) {
            boolean isCertain = AS_BYTES.matcher(key).matches();
            add(
                    isCertain ? MISREAD.as(Severity.ERROR) : MISREAD,
                    line,
                    "the value has a character outside ASCII, and RabbitMQ converts "
                            + (isCertain ? key : "many settings") + " to Latin-1",
                    "use only ASCII");
        }
        REFERENCE
                .matcher(value)
                .results()
                .map(found -> found.group(1))
                .filter(name -> !isDefined(name))
                .forEach(name -> add(
                        MISREAD,
                        line,
                        "RabbitMQ replaces $(" + name + "), and the stack has no such setting or variable",
                        "define it with .env or .envFromSecret. RabbitMQ has no escape for the literal text"));
    }

    private boolean isDefined(String name) {
        return name.matches("HOSTNAME|HOME|POD_NAME|RABBITMQ_.*")
                || settings.hasEnv(name)
                || settings.options().sorted(RabbitMqOptions.CONFIG).containsKey(name)
                || name.equals("cluster_name");
    }

    private void checkHasEffect(Setting<KeyValue> line, String key) {
        String read = key.replace("raft.", new RabbitMqSizing(settings).walPrefix());
        if (key.matches("raft\\.wal_max_(size_bytes|entries|batch_size)") && !read.equals(key)) {
            reportNoEffect(line, "since RabbitMQ 4.3, quorum queues ignore " + key, "use the key " + read);
        }
    }
}
