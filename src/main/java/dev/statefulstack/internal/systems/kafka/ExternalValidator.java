package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.LoadBalancerRules;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.lint.checks.PortRules;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.PeerExpression;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.Port;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the options for external access. */
public final class ExternalValidator extends ChecksBase {
    private static final Rule HOST = Rule.fatal(
            "kafka-external-host-illegal",
            "clients resolve the host name that a broker advertises, and must reach exactly that broker",
            "Apache Kafka documentation: advertised.listeners");
    private static final Rule ORDINAL = Rule.fatal(
            "kafka-external-without-ordinal",
            "Kubernetes expands only the container's environment variables, not those that a script sets later",
            "kubernetes/enhancements KEP-4017; kubernetes/kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables");
    private static final Rule DIGITS = Rule.fatal(
            "kafka-external-port-digits",
            "the advertised port is a prefix followed by the broker's node id, because Kubernetes can expand variables"
                    + " but cannot add numbers",
            "kubernetes/kubernetes third_party/forked/golang/expansion/expand.go");
    private static final Rule NODE_PORTS = Rule.warning(
            "kafka-external-port-unusual",
            "the API server rejects node ports outside its configured range",
            "kube-apiserver --service-node-port-range, by default 30000-32767");
    private static final Rule LOCAL = Rule.error(
            "kafka-external-local-node-ports",
            "Kubernetes nodes that do not run the broker drop its traffic, and the host name resolves to all nodes",
            "Kubernetes documentation: externalTrafficPolicy");
    private static final Rule ANNOTATION = Rule.fatal(
            "kafka-external-annotation-illegal",
            "the API server rejects invalid annotation keys, and an unknown placeholder has no value",
            "apimachinery pkg/util/validation/validation.go");
    private static final Rule CLASS =
            Rule.fatal("kafka-external-class-illegal", "the API server rejects the Service", "statefulstack");
    private static final Rule NO_AUTHENTICATION = Rule.error(
            "kafka-external-plaintext",
            "anyone who can reach the address can read and write every topic",
            "Apache Kafka documentation: Security");
    private static final Rule UNENCRYPTED = Rule.warning(
            "kafka-external-unencrypted",
            "anyone on the network path can read the traffic",
            "Apache Kafka documentation: Security");

    private static final Rule GATEWAY = Rule.fatal(
            "kafka-external-gateway-unusable",
            "a TLSRoute names a port of a Gateway, which picks the broker by the host name in the TLS handshake",
            "kubernetes-sigs/gateway-api 1.5.1, TLSRoute");

    public static final Rule MISSING = Rule.fatal(
            "kafka-external-missing",
            "clients outside the Kubernetes cluster have no address to connect to",
            "statefulstack");

    private static final int LOWEST_NODE_PORT = 30000;
    static final int HIGHEST_NODE_PORT = 32767;

    private final Setting<ExternalSettings> setting;
    private final ExternalSettings access;
    private final boolean dedicated;
    private final int firstId;
    private final int count;

    private ExternalValidator(
            Settings settings, Report report, Setting<ExternalSettings> setting, ExternalSettings access) {
        super(settings, report);
        this.setting = setting;
        this.access = access;
        this.dedicated = settings.options().setting(KafkaOptions.CONTROLLERS) != null;
        this.firstId = dedicated ? KafkaModeler.FIRST_BROKER : valueOf(settings.firstOrdinalSetting());
        this.count = valueOf(settings.replicasSetting());
    }

    private static int valueOf(@Nullable Setting<Integer> setting) {
        return setting == null || setting.value() == null ? -1 : setting.value();
    }

    static void check(Settings settings, Report report) {
        Setting<ExternalSettings> setting = settings.options().setting(KafkaOptions.EXTERNAL);
        if (setting != null && setting.value() != null) {
            new ExternalValidator(settings, report, setting, setting.value()).run();
        }
    }

    private void add(Rule rule, String what, String fix) {
        add(rule, setting, what, fix);
    }

    private void run() {
        security();
        name();
        annotations();
        loadBalancerClass();
        ServiceModel.Gateway gateway = access.parent();
        if (gateway != null) {
            gateway(gateway);
        }
        if (access.firstPort() == null) {
            loadBalancers();
        } else {
            nodePorts(access.firstPort());
        }
    }

    /** The phases of {@code secure} keep the former listener. */
    private void security() {
        Settings weakest = KafkaSecurityMode.of(settings).standby() == null ? settings : settings.withoutSecure();
        boolean encrypts = weakest.security().tlsSecret() != null;
        if (!KafkaState.authenticates(weakest)) {
            add(
                    NO_AUTHENTICATION,
                    "the listener EXTERNAL "
                            + (encrypts ? "does not authenticate clients" : "neither encrypts nor authenticates"),
                    "call .secure(), or use .clientTls(secret) with .clientCertificates() or .scram(secret, users...); or restrict access with"
                            + " a firewall, and call .allow(\"kafka-external-plaintext\", reason)");
        } else if (!encrypts) {
            add(UNENCRYPTED, "the listener EXTERNAL does not encrypt", "call .secure() or .clientTls(secret)");
        }
    }

    private void gateway(ServiceModel.Gateway gateway) {
        if (settings.security().tlsSecret() == null) {
            add(GATEWAY, "the listener EXTERNAL has no TLS", "call .secure() or .clientTls(secret)");
        }
        if (!isHost(gateway.namespace()) || gateway.namespace().contains(".") || !Names.isSubdomain(gateway.name())) {
            add(
                    GATEWAY,
                    "'" + gateway.namespace() + "' and '" + gateway.name() + "' are not a namespace and a name",
                    "write them as kubectl get gateways -A shows them");
        }
        if (gateway.port() < 1 || gateway.port() > Port.HIGHEST) {
            add(
                    PortRules.RANGE,
                    "the Gateway's port is " + gateway.port(),
                    "use the port of its TLS listener, such as 443");
        }
        if (access.keepsClientAddress()) {
            add(GATEWAY, "the brokers see the Gateway's address, not the client's", "remove .keepClientAddress()");
        }
    }

    private void name() {
        int tooMany = ExternalAddresses.service(settings.name(), ExternalAddresses.BOOTSTRAP)
                        .length()
                - Names.LABEL;
        if (tooMany > 0) {
            add(
                    NameRules.ILLEGAL,
                    "'" + ExternalAddresses.service(settings.name(), ExternalAddresses.BOOTSTRAP)
                            + "' is too long for a Service",
                    "use a name of at most " + (settings.name().length() - tooMany) + " characters for the stack");
        }
    }

    private void loadBalancerClass() {
        String name = access.className();
        if (name != null && (access.firstPort() != null || access.parent() != null)) {
            add(CLASS, "only load balancers have a class", "remove .loadBalancerClass(name)");
        } else if (name != null && !Names.isQualifiedName(name)) {
            add(CLASS, "'" + name + "' is not a load balancer class", "write a name such as \"service.k8s.aws/nlb\"");
        }
    }

    private void annotations() {
        for (Map.Entry<String, String> entry : access.annotations().entrySet()) {
            String problem = PeerExpression.of(entry.getValue()).problem(List.of(), true);
            if (entry.getKey().isEmpty()) {
                add(ANNOTATION, "an annotation has no key or no value", "set both, or remove the call");
            } else if (!Names.isAnnotationKey(entry.getKey())) {
                add(ANNOTATION, "'" + entry.getKey() + "' is not a valid key", "use a key such as example.com/team");
            } else if (!Names.isUnicode(entry.getValue())) {
                add(ANNOTATION, "an annotation value contains half of a surrogate pair", "remove the broken character");
            } else if (problem != null) {
                add(ANNOTATION, problem, "use {host}, {id} and {name}, and {{ for a brace");
            } else if (entry.getKey().equals(LoadBalancerRules.PROXY_PROTOCOL)) {
                add(
                        LoadBalancerRules.UNFIT,
                        "Kafka cannot read the header of the PROXY protocol",
                        "remove the annotation");
            }
        }
    }

    private void loadBalancers() {
        String hosts = access.host();
        boolean byId = hosts.contains("{id}");
        String problem = PeerExpression.of(hosts).problem(List.of(), true);
        String fix = "use a pattern such as \"broker-{id}.kafka.example.com\"";
        if (problem != null) {
            add(HOST, problem, fix);
        } else if (!byId && !hosts.contains("{name}")) {
            add(HOST, "'" + hosts + "' is the same for every broker", fix);
        } else if (hosts.contains("{host}")
                || !isHost(ExternalAddresses.host(access, ExternalAddresses.bootstrapMember(settings.name())))
                || !isHost(ExternalAddresses.host(access, last()))) {
            add(HOST, "'" + hosts + "' does not result in valid host names", fix);
        } else if (byId) {
            ordinal("use {name} instead of {id}");
        }
    }

    private void nodePorts(int first) {
        if (!isHost(access.host())) {
            add(
                    HOST,
                    "'" + access.host() + "' is not a valid host name",
                    "use one host name that resolves to the Kubernetes nodes, such as \"kafka.example.com\"");
        }
        ordinal("use ExternalAccess.loadBalancers(\"{name}.example.com\")");
        if (access.keepsClientAddress()) {
            add(
                    LOCAL,
                    "each broker runs on only one of the Kubernetes nodes behind " + access.host(),
                    "remove .keepClientAddress(), or use load balancers");
        }
        // Other checks report invalid counts.
        if (firstId >= 0 && count > 0) {
            ports(first);
            checkPortsOfMoreBrokers(first);
        }
    }

    /** The broker with the highest id, and so the longest host name. */
    private Member last() {
        long id = (long) firstId + count - 1;
        return new Member(Long.toString(id), settings.name() + (dedicated ? "-broker-" : "-") + id, "");
    }

    private void ports(int first) {
        long last = (long) first + count - 1;
        long lastId = (long) firstId + count - 1;
        String digits = Integer.toString(firstId);
        if (first < 2 || last > Port.HIGHEST) {
            add(
                    PortRules.RANGE,
                    "the ports are " + ((long) first - 1) + " to " + last,
                    "use a first port from 2 to " + Port.HIGHEST + ", small enough that all ports are valid");

        } else if (Long.toString(lastId).length() != digits.length()) {
            add(
                    DIGITS,
                    "the ids are " + firstId + " to " + lastId + ", which differ in length, so the ports would too",
                    (dedicated
                                    ? "use fewer brokers"
                                    : "use .dedicatedControllers(3), which numbers brokers from "
                                            + KafkaModeler.FIRST_BROKER)
                            + ", or load balancers");
        } else if (!Integer.toString(first).endsWith(digits)) {
            add(
                    DIGITS,
                    "the first port " + first + " does not end in " + digits + ", the id of the first broker",
                    portSuffixFix(first, digits));
        } else if (first - 1 < LOWEST_NODE_PORT || last > HIGHEST_NODE_PORT) {
            add(
                    NODE_PORTS,
                    "the ports are " + (first - 1) + " to " + last,
                    "use ports from " + LOWEST_NODE_PORT + " to " + HIGHEST_NODE_PORT
                            + ", or .allow(\"kafka-external-port-unusual\", reason) if your cluster has a different range");
        }
    }

    private void checkPortsOfMoreBrokers(int firstOfOthers) {
        Integer more = settings.options().find(KafkaOptions.MORE_BROKERS);
        if (dedicated || more == null || more < 1) {
            return;
        }
        Setting<?> given = settings.options().setting(KafkaOptions.MORE_NODE_PORT);
        Setting<?> call = given == null ? setting : given;
        int first = ExternalAddresses.firstPortOfMoreBrokers(settings, firstOfOthers);
        long last = (long) first + more - 1;
        String ports = "the node ports of .moreBrokers(n) are " + first + " to " + last;
        String fix = "call .moreBrokersNodePort(port) with a free one of 30100, 31100 and 32100";
        if (first % 1000 != KafkaModeler.FIRST_BROKER || last > Port.HIGHEST) {
            add(DIGITS, call, ports + ", but must be valid ports that end in the node ids, which start at 100", fix);
        } else if (first < (long) firstOfOthers + count && last >= firstOfOthers - 1L) {
            add(DIGITS, call, ports + ", which overlap those of the other brokers", fix);
        } else if (first < LOWEST_NODE_PORT || last > HIGHEST_NODE_PORT) {
            add(NODE_PORTS, call, ports, fix);
        }
    }

    /** The fix, which suggests a nearby valid port if there is one. */
    private static String portSuffixFix(int port, String digits) {
        String typed = Integer.toString(port);
        int kept = typed.length() - digits.length();
        return kept < 1
                ? "use load balancers: the node id has too many digits for a port"
                : "use a first port that does, such as " + typed.substring(0, kept) + digits;
    }

    /** Kubernetes allows longer labels in a subdomain name than DNS does. */
    private static boolean isHost(String text) {
        for (String label : text.split("\\.", -1)) {
            if (label.length() > Names.LABEL) {
                return false;
            }
        }
        return Names.isSubdomain(text);
    }

    private void ordinal(String instead) {
        KubernetesVersion version = settings.kubernetesVersion();
        if (dedicated && settings.release() != null) {
            add(ORDINAL, "a script computes the ids of the release's brokers", instead);
            return;
        }
        if (version != null && !version.isAtLeast(KubernetesVersion.POD_INDEX_LABEL)) {
            add(
                    ORDINAL,
                    "Kubernetes " + version + " cannot expose a pod's ordinal as an environment variable",
                    "call .kubernetesVersion(\"" + KubernetesVersion.POD_INDEX_LABEL
                            + "\") if the cluster runs that version or later, or " + instead);
        }
    }
}
