package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.EnvFiles;
import dev.statefulstack.internal.text.values.Names;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The variables that a deployed application has for one server, and their values on a machine that forwards a port to it. */
final class ApplicationVariables {
    private final LiveStack server;

    /** Null for a server that admits everyone. */
    private final @Nullable Account account;

    /** In order, and as a pod template has them: with references, and with {@code $$} for a dollar sign. */
    private final Map<String, String> texts = new LinkedHashMap<>();

    /** The variables from the login's Secret. No other Secret is read. */
    private final Map<String, String> credentials = new LinkedHashMap<>();

    /** The start of the names of the server's plain variables. */
    private final String prefix;

    private ApplicationVariables(LiveStack server, @Nullable Account account, Workload application) {
        this.server = server;
        this.account = account;
        Nodes.strings(application.document().root(), "data")
                .forEach((name, value) -> texts.put(name, value.replace("$", "$$")));
        for (MapNode variable : Nodes.maps(application.mainContainer(), "env")) {
            Node secret = Nodes.find(variable, "valueFrom", "secretKeyRef");
            String key = Nodes.text(secret, "key");
            if (variable.get("valueFrom") == null) {
                texts.put(Nodes.text(variable, "name"), Nodes.text(variable, "value"));
            } else if (account != null
                    && Nodes.text(secret, "name").equals(account.key().secret())
                    && List.of(SecurePaths.USERNAME, account.key().key()).contains(key)) {
                credentials.put(
                        Nodes.text(variable, "name"),
                        key.equals(SecurePaths.USERNAME) ? account.user() : account.proof());
            }
        }
        prefix = findPrefix();
    }

    /** The application may use the server under another name. The login's password shows which, or else the address. */
    private String findPrefix() {
        String usual = Connection.variable(server.name(), "");
        return prefixes()
                .filter(each -> hosts().matcher(texts.getOrDefault(each + Connection.ADDRESS, ""))
                        .matches())
                .min(Comparator.comparing((String each) -> !credentials.containsKey(each + Connection.PASSWORD))
                        .thenComparing(each -> !each.equals(usual)))
                .orElse(usual);
    }

    private Stream<String> prefixes() {
        return texts.keySet().stream()
                .filter(each -> each.endsWith("_" + Connection.ADDRESS))
                .map(each -> each.substring(0, each.length() - Connection.ADDRESS.length()));
    }

    /**
     * Reads them from the application's workload, or from the ConfigMap of an external one.
     *
     * @param application {@code [NAMESPACE/]NAME}
     */
    static ApplicationVariables read(Kube kube, LiveStack server, @Nullable Account account, String application) {
        int slash = application.indexOf('/');
        String namespace = slash < 0 ? server.namespace() : application.substring(0, slash);
        String name = application.substring(slash + 1);
        if (!Names.isLabel(namespace) || !Names.isLabel(name)) {
            throw new UnusableInputException(
                    "--application: '" + application + "' is not a stack's name\n  fix: use NAME or NAMESPACE/NAME");
        }
        List<Document> objects =
                kube.get(namespace, "deployments,cronjobs,jobs,configmaps", "--selector=" + Labels.MANAGED_BY);
        return ExternalPods.andWorkloadsIn(objects).stream()
                .filter(each -> each.document().isGenerated()
                        && each.document().stack().equals(name)
                        && (account == null
                                || each.secrets().contains(account.key().secret())))
                .map(each -> new ApplicationVariables(server, account, each))
                .filter(each ->
                        each.hosts().matcher(each.plain(Connection.ADDRESS)).matches())
                .findFirst()
                .orElseThrow(() -> new UnusableInputException(
                        "--env-file: the cluster has no application " + namespace + "/" + name + " that uses " + server
                                + (account == null ? "" : " as " + account.login())
                                + "\n  fix: name it with --application [NAMESPACE/]NAME, or declare it with"
                                + " StatefulStack.externalApplication(name).uses(...), and run statefulstack apply"));
    }

    /**
     * Returns the values for a local client, sorted by name. Those of the application's other servers are left out.
     *
     * @param ca the path of the CA's certificate
     * @param save writes the login's certificate to a file, and returns its path
     */
    Map<String, String> at(String host, String port, String ca, UnaryOperator<String> save) {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(plain(Connection.CA_FILE), ca);
        if (account != null && !plain(Connection.CERTIFICATE_FILE).isEmpty()) {
            files.put(plain(Connection.CERTIFICATE_FILE), save.apply(account.proof()));
        }
        files.remove("");
        Map<String, String> values = new TreeMap<>(credentials);
        Destination.system(server).withoutDiscovery(texts).forEach((name, text) -> {
            List<String> references = EnvReferences.in(text);
            if (references.isEmpty() ? isOfServer(name) : values.keySet().containsAll(references)) {
                String local = name.endsWith("_" + Connection.PORT) && text.equals(plain(Connection.PORT))
                        ? port
                        : hosts().matcher(text)
                                .replaceAll(found -> found.group().contains(":") ? host + ":" + port : host);
                values.put(name, EnvFiles.withPaths(EnvReferences.expand(local, values), files));
            }
        });
        return values;
    }

    private String plain(String suffix) {
        return texts.getOrDefault(prefix + suffix, "");
    }

    /** The prefix of the server {@code db} is also the start of that of {@code db-archive}, so the longest one decides. */
    private boolean isOfServer(String name) {
        return prefixes()
                .filter(name::startsWith)
                .max(Comparator.comparingInt(String::length))
                .map(prefix::equals)
                .orElseGet(() -> name.matches(Destination.system(server).frameworkVariables()));
    }

    /** Matches a list of the server's Services or pods, with or without ports. */
    private Pattern hosts() {
        String one = "(?:[a-z0-9-]+\\.)?" + Pattern.quote(server.name()) + "(?:-[a-z0-9-]+)?\\."
                + Pattern.quote(server.namespace()) + "\\.svc[a-z0-9.-]*(?::\\d+)?";
        return Pattern.compile("(?<![a-z0-9.-])" + one + "(?:," + one + ")*");
    }
}
