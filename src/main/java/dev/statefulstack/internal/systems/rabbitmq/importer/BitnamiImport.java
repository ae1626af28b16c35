package dev.statefulstack.internal.systems.rabbitmq.importer;

import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.importer.Input;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.rabbitmq.ConfValue;
import dev.statefulstack.internal.text.tree.MapNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Imports the settings of a Bitnami RabbitMQ release that differ from the chart's defaults. */
final class BitnamiImport {
    private static final Pattern LINE = Pattern.compile("(?m)^\\s*([^#\\s=]+)\\s*=\\s*(.*?)\\s*$");

    /** Settings that the stack computes, whatever their value, and the chart's defaults. */
    private static final Pattern CHART_DEFAULTS = Pattern.compile(
            "(default_user|default_pass|queue_(master|leader)_locator|cluster_name|load_definitions"
                    + "|(cluster_formation|loopback_users|listeners|(management|prometheus)\\.(tcp|ssl|load_definitions))(\\..+)?"
                    + "|ssl_options\\.((ca)?certfile|keyfile))=.*"
                    // Source of the values: bitnami/charts rabbitmq/values.yaml.
                    + "|cluster_partition_handling=(autoheal|pause_minority)"
                    + "|tcp_listen_options\\.(backlog=128|nodelay=true|linger\\.on=true|linger\\.timeout=0|keepalive=false)");

    private static final String PLUGINS = "|rabbitmq_(management|prometheus|peer_discovery_k8s|auth_backend_ldap)";

    private final ImportedMember member;
    private final Calls calls;

    BitnamiImport(ImportedMember member, Calls calls) {
        this.member = member;
        this.calls = calls;
    }

    void add(Input input) {
        secrets();
        Set<String> plugins = new LinkedHashSet<>();
        for (String plugin : member.env("RABBITMQ_PLUGINS").split("[,\\s]+", -1)) {
            if (!plugin.matches(PLUGINS) && plugins.add(plugin)) {
                calls.add("plugin", plugin);
            }
        }
        String name = member.set().name() + "-config";
        Document file = input.inNamespaceOf(member.set(), "Secret", name);
        if (file == null) {
            calls.note("the settings in rabbitmq.conf: also pass the Secret " + name + " to import");
            return;
        }
        Matcher line = LINE.matcher(text(file));
        while (line.find()) {
            if (!CHART_DEFAULTS.matcher(line.group(1) + "=" + line.group(2)).matches()) {
                calls.add("config", line.group(1), ConfValue.decode(line.group(2)));
            }
        }
    }

    private static String text(Document secret) {
        String text = Nodes.text(secret.root(), "data", "rabbitmq.conf").replaceAll("\\s", "");
        try {
            return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return "";
        }
    }

    private void secrets() {
        String user = member.env("RABBITMQ_USERNAME");
        for (MapNode volume : member.set().volumes()) {
            String kind = Nodes.text(volume, "name");
            String password = "";
            String cookie = "";
            for (MapNode source : Nodes.maps(volume, "projected", "sources")) {
                String secret = Nodes.text(source, "secret", "name");
                if (kind.equals("certs")) {
                    calls.add("tls", secret);
                    calls.add("alsoWithoutTls");
                }
                // The password's Secret comes first. If the chart generates both, they are in the same Secret.
                password = password.isEmpty() ? secret : password;
                cookie = secret;
            }
            boolean own = !password.equals(member.set().name()) || !cookie.equals(password);
            if (kind.equals("rabbitmq-secrets") && (own || !user.equals("user"))) {
                calls.add("admin", user, password, key(volume, "rabbitmq-password"));
                calls.add("cookie", cookie, key(volume, "rabbitmq-erlang-cookie"));
            }
        }
    }

    /** The Secret key that is mounted as this file. */
    private static String key(MapNode volume, String file) {
        for (MapNode source : Nodes.maps(volume, "projected", "sources")) {
            for (MapNode item : Nodes.maps(source, "secret", "items")) {
                if (Nodes.text(item, "path").equals(file)) {
                    return Nodes.text(item, "key");
                }
            }
        }
        return file;
    }
}
