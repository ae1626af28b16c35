package dev.statefulstack.kafka;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Check;
import dev.statefulstack.monitoring.Signals;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.ClientNeeds;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Port;
import dev.statefulstack.rules.SizeRules;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.stack.StackBase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An Apache Kafka cluster without ZooKeeper (KRaft). Its nodes are brokers and controllers at once, or controllers are
 * nodes of their own.
 *
 * <p>The listener {@code CLIENT} is for clients, {@code INTERNAL} for traffic between brokers, {@code CONTROLLER} for
 * the quorum, and on request {@code EXTERNAL} for clients outside of the Kubernetes cluster; {@link #listener} adds
 * more for clients. All are plaintext unless TLS is asked for. Node ids, roles, listeners, voters, replication factors,
 * cluster id and directories are computed.
 */
@CheckReturnValue
public final class KafkaStack extends StackBase<KafkaStack> {

    /** Half of the default memory is heap: 1 GiB, what Kafka's own start script takes. */
    static final String DEFAULT_MEMORY = "2Gi";

    private KafkaStack(Options options) {
        super((isTakenOver(options) ? BitnamiChart.defaults(options) : options)
                .orElse(KafkaOptions.CLIENT_PORT, KafkaPlanner.CLIENT_PORT)
                .orElse(KafkaOptions.INTERNAL_PORT, KafkaPlanner.INTERNAL_PORT)
                .orElse(KafkaOptions.CONTROLLER_PORT, KafkaPlanner.CONTROLLER_PORT)
                .orElse(KafkaOptions.EXTERNAL_PORT, KafkaPlanner.EXTERNAL_PORT)
                .orElse(KafkaOptions.CONTROLLER_SIZE, new KafkaOptions.Size("500m", DEFAULT_MEMORY, "10Gi")));
    }

    /** A cluster called {@code name}, which is also the name of its client Service and StatefulSet. */
    public static KafkaStack named(String name) {
        return new KafkaStack(options(name, KafkaImage.RELEASES.defaultImage(), "10Gi", "500m", DEFAULT_MEMORY));
    }

    /**
     * Sets an image of your own, with the official image that it behaves like.
     *
     * @param contract such as {@code KafkaImage.apache("4.4.0")}
     */
    public KafkaStack image(String image, KafkaImage contract) {
        return image(KafkaOptions.IMAGE, image, contract);
    }

    /**
     * Sets a line of {@code server.properties}, or replaces an earlier value. Computed keys are refused, and the
     * message names the option to use instead.
     *
     * @param key such as {@code log.retention.hours}
     * @param value not empty: the images would write {@code key=}, which stops the server for many keys
     */
    public KafkaStack config(String key, String value) {
        return put(KafkaOptions.CONFIG, entry(key, value), key, value);
    }

    /** Removes a line that an earlier {@link #config} set. If there is none, you get a finding. */
    public KafkaStack withoutConfig(String key) {
        return forget(KafkaOptions.CONFIG, key, "withoutConfig");
    }

    /**
     * Sets the initial and maximum size of the heap. Default: half of the memory. Kafka uses the rest as page cache.
     *
     * @param size a Kubernetes quantity such as {@code 4Gi}, below the memory
     */
    public KafkaStack heap(String size) {
        return set(KafkaOptions.HEAP, size);
    }

    /**
     * Sets the cluster id. Default: derived from namespace and name, so a second cluster of the same namespace and name
     * elsewhere has the same id. Never change it: nodes refuse to start with disks that have another id.
     *
     * @param id 22 characters of URL-safe Base64, as {@code kafka-storage.sh random-uuid} prints them
     */
    public KafkaStack clusterId(String id) {
        return record(KafkaOptions.CLUSTER_ID, id == null ? null : new Env.Text(id), id);
    }

    /** Takes the cluster id from a Secret. See {@link #clusterId}. */
    public KafkaStack clusterIdFrom(String secret, String key) {
        return record(KafkaOptions.CLUSTER_ID_FROM, Env.SecretKey.of(secret, key, ClusterId.HOLDS), secret, key);
    }

    /**
     * Goes on with the volumes of a release of Bitnami's chart, online and one pod after the other. The stack is called
     * like the release's client Service, and the {@link #image} has the version that runs now.
     *
     * <p>Selectors, labels, user, directories, ids and ports are those of the chart then, and so are its defaults: the
     * cluster id comes from the Secret {@code <name>-kraft}, and all listeners ask for users, with the passwords of the
     * Secret {@code <name>-user-passwords}. Where the chart's values say something else, call {@link #clusterId},
     * {@link #plain}, {@link #withoutPlain} or {@link #withoutMemberPasswords}.
     */
    public KafkaStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * Runs controllers in a separate StatefulSet {@code <name>-controller} with ids from 0. The other nodes are only
     * brokers, in {@code <name>-broker} with ids from 100, and {@link #replicas} is their number.
     *
     * <p>Default: every node is both, which suits three or five nodes, and {@link #moreBrokers} adds others. The number of
     * controllers cannot change later.
     *
     * @param count 3 or 5; 1 for development
     */
    public KafkaStack dedicatedControllers(int count) {
        return set(KafkaOptions.CONTROLLERS, count);
    }

    /**
     * Sets the CPU, memory and volume of each dedicated controller. Default: 500m, 2Gi and 10Gi. Metadata is small, so
     * this rarely has to grow with the brokers.
     */
    public KafkaStack controllerSize(String cpu, String memory, String storage) {
        return record(
                KafkaOptions.CONTROLLER_SIZE,
                cpu == null || memory == null || storage == null ? null : new KafkaOptions.Size(cpu, memory, storage),
                cpu,
                memory,
                storage);
    }

    /** Undoes {@link #dedicatedControllers} and {@link #controllerSize}: every node is broker and controller. */
    public KafkaStack withoutDedicatedControllers() {
        return forget(KafkaOptions.CONTROLLERS).forget(KafkaOptions.CONTROLLER_SIZE);
    }

    /**
     * Adds nodes that are only brokers to a cluster whose nodes are both: a StatefulSet {@code <name>-broker} with ids from
     * 100. The number of nodes that vote is fixed at the first apply, and this one is not. Running pods do not restart.
     * Afterwards move partitions to the new brokers: they get only new ones by themselves.
     *
     * <p>The number of replicas of new topics still follows from {@link #replicas}.
     */
    public KafkaStack moreBrokers(int count) {
        return count == 0 ? withoutMoreBrokers() : set(KafkaOptions.MORE_BROKERS, count);
    }

    /** Undoes {@link #moreBrokers}. Move all partitions away from these brokers first. */
    public KafkaStack withoutMoreBrokers() {
        return forget(KafkaOptions.MORE_BROKERS);
    }

    /** Sets the port that clients connect to. Default: 9092. */
    public KafkaStack clientPort(int port) {
        return set(KafkaOptions.CLIENT_PORT, port);
    }

    /** Sets the port for traffic between brokers. Default: 9091. */
    public KafkaStack internalPort(int port) {
        return set(KafkaOptions.INTERNAL_PORT, port);
    }

    /** Sets the port of the controller quorum. Default: 9093. It is part of the voters, so it cannot change later. */
    public KafkaStack controllerPort(int port) {
        return set(KafkaOptions.CONTROLLER_PORT, port);
    }

    /** Gives clients outside of the Kubernetes cluster access to each broker. Default: no access. */
    public KafkaStack external(ExternalAccess access) {
        return set(KafkaOptions.EXTERNAL, access);
    }

    /** Undoes {@link #external} and {@link #externalPort}. */
    public KafkaStack withoutExternal() {
        return forget(KafkaOptions.EXTERNAL).forget(KafkaOptions.EXTERNAL_PORT);
    }

    /**
     * Sets the port that brokers open for clients outside, and at which load balancers listen. Default: 9094. It has no
     * effect without {@link #external}.
     */
    public KafkaStack externalPort(int port) {
        return set(KafkaOptions.EXTERNAL_PORT, port);
    }

    /**
     * Uses the zone of a broker's node as its rack: replicas are spread over zones, and consumers that set
     * {@code client.rack} read from a replica in their zone. Needs Kubernetes 1.35 and nodes with the label
     * {@code topology.kubernetes.io/zone}. Default: brokers have no rack.
     */
    public KafkaStack racksFromZones() {
        return record(KafkaOptions.RACKS, true);
    }

    /** Undoes {@link #racksFromZones}. */
    public KafkaStack withoutRacksFromZones() {
        return forget(KafkaOptions.RACKS);
    }

    /**
     * Exports metrics of brokers and controllers for Prometheus, on a port of the headless Services. Default: no
     * metrics.
     *
     * @param metrics such as {@code KafkaMetrics.agent(image, jar).serviceMonitor()}
     */
    public KafkaStack metrics(KafkaMetrics metrics) {
        return set(KafkaOptions.METRICS, metrics);
    }

    /** Undoes {@link #metrics}. */
    public KafkaStack withoutMetrics() {
        return forget(KafkaOptions.METRICS);
    }

    /**
     * Adds a plaintext listener for clients, or replaces one of the same name. The client Service has its port.
     *
     * @param name capital letters and digits, two at least; the port is called the same in small letters
     */
    public KafkaStack listener(String name, int port) {
        return put(KafkaOptions.LISTENER, name == null ? null : new KafkaOptions.Extra(name, port, null), name, port);
    }

    /**
     * Adds a listener for clients that speaks TLS, or replaces one of the same name.
     *
     * @param secret as {@link #clientTls} takes it
     */
    public KafkaStack listener(String name, int port, String secret) {
        return put(
                KafkaOptions.LISTENER,
                name == null || secret == null ? null : new KafkaOptions.Extra(name, port, secret),
                name,
                port,
                secret);
    }

    /** Removes the {@link #listener} of that name. If there is none, you get a finding. */
    public KafkaStack withoutListener(String name) {
        return forget(KafkaOptions.LISTENER, name, "withoutListener");
    }

    /**
     * Encrypts the traffic of clients on {@code CLIENT} with the certificate in a Secret. {@link #certificateNames}
     * lists the names that it needs. This changes the protocol for all clients at once; to move clients one by one, add
     * a {@link #listener} first.
     *
     * <p>The key has to be PKCS#8 without a password ({@code BEGIN PRIVATE KEY}; in cert-manager
     * {@code privateKey.encoding: PKCS8}): Kafka reads no other PEM, and the broker stops.
     *
     * <p>A CronJob {@code <name>-certificates} makes brokers read renewed certificates each day, without a restart. Exchange
     * the issuer in three steps, with a run of it after each: {@code ca.crt} with both issuers, the new certificate,
     * {@code ca.crt} with the new issuer.
     *
     * @param secret an existing one of type {@code kubernetes.io/tls}, with the keys {@code tls.crt} and
     *     {@code tls.key}
     */
    public KafkaStack clientTls(String secret) {
        return set(KafkaOptions.CLIENT_TLS, secret);
    }

    /**
     * Requires clients on {@code CLIENT} to show a certificate of the issuer in {@code ca.crt}, which the Secret of
     * {@link #clientTls} must contain.
     */
    public KafkaStack clientCertificates() {
        return record(KafkaOptions.CLIENT_CERTIFICATES, true);
    }

    /**
     * Encrypts the traffic between brokers, and requires them to show a certificate of the issuer in {@code ca.crt}.
     * The traffic of the quorum stays unencrypted; the network policy admits only members.
     *
     * <p>Brokers show the same certificate to each other as servers and as clients, so its extended key usages, if it
     * has any, name both. Key and renewal are as {@link #clientTls} says.
     *
     * <p>Decide before the first apply: while a rolling restart changes the protocol, old and new brokers cannot reach
     * each other. Later, delete all broker pods at once after the change was applied; the cluster is away meanwhile.
     *
     * @param secret an existing one of type {@code kubernetes.io/tls}, with the keys {@code tls.crt}, {@code tls.key}
     *     and {@code ca.crt}, as cert-manager makes them
     */
    public KafkaStack internalTls(String secret) {
        return set(KafkaOptions.INTERNAL_TLS, secret);
    }

    /**
     * Encrypts the traffic of clients and between brokers with one certificate: {@link #clientTls} and
     * {@link #internalTls}.
     */
    public KafkaStack tls(String secret) {
        return clientTls(secret).internalTls(secret);
    }

    /**
     * Lets cert-manager make the certificates of {@link #clientTls}, {@link #internalTls} and each {@link #listener} with TLS,
     * with the names, the key and the usages that brokers need, and renew them. It fills the Secrets, and replaces what they
     * hold.
     *
     * @param issuer of an authority of your own, since public ones sign no names of a cluster
     */
    public KafkaStack certificateFrom(Issuer issuer) {
        return issuer(issuer);
    }

    /**
     * Undoes {@link #clientTls}, {@link #clientCertificates}, {@link #internalTls} and {@link #certificateFrom}.
     */
    public KafkaStack withoutTls() {
        return withoutIssuer()
                .forget(KafkaOptions.CLIENT_TLS)
                .forget(KafkaOptions.CLIENT_CERTIFICATES)
                .forget(KafkaOptions.INTERNAL_TLS);
    }

    /**
     * Requires a user and a password on {@code CLIENT}, by SASL/SCRAM-SHA-512; other listeners require none. A Job
     * writes the users into the cluster, and is retried until it succeeds.
     *
     * <p>Its name ends with a checksum, so it runs again when the users, the image or the brokers' listener change. It
     * does not see the passwords: after you changed one in the Secret, delete the Job and apply again. A user that is left out here stays in the cluster until
     * {@code kafka-configs.sh --delete-config SCRAM-SHA-512} takes it away.
     *
     * @param secret an existing one; the keys are the names of the users, the values their passwords, in ASCII
     * @param users at least one
     */
    public KafkaStack scram(String secret, String... users) {
        List<@Nullable Object> arguments = arguments(secret, users);
        return record(
                KafkaOptions.SCRAM,
                arguments.contains(null) ? null : new KafkaOptions.Scram(secret, List.of(users)),
                arguments.toArray());
    }

    /** Undoes {@link #scram}. Users that the cluster already has stay there. */
    public KafkaStack withoutScram() {
        return forget(KafkaOptions.SCRAM);
    }

    /**
     * Lets clients on {@code CLIENT} log in by SASL/PLAIN, beside {@link #scram} or alone. Clients send the password
     * itself, so encrypt the listener too. Brokers read the passwords when they start.
     *
     * @param secret an existing one; the keys are the names of the users, the values their passwords, in ASCII
     * @param users at least one
     */
    public KafkaStack plain(String secret, String... users) {
        List<@Nullable Object> arguments = arguments(secret, users);
        KafkaOptions.Plain plain = null;
        if (!arguments.contains(null)) {
            Map<String, String> keys = new TreeMap<>();
            for (String user : users) {
                keys.put(user, user);
            }
            plain = new KafkaOptions.Plain(secret, keys);
        }
        return record(KafkaOptions.PLAIN, plain, arguments.toArray());
    }

    /** Undoes {@link #plain}, and what {@link #takesOver} says of it. */
    public KafkaStack withoutPlain() {
        return record(KafkaOptions.PLAIN.called("withoutPlain"), KafkaOptions.Plain.NONE);
    }

    /**
     * Requires a user and a password between nodes, by SASL/PLAIN: from brokers on {@code INTERNAL}, and from all nodes
     * on {@code CONTROLLER}. With {@link #internalTls}, brokers need both a certificate and the password.
     *
     * <p>Decide before the first apply: while a rolling restart changes the protocol, old and new nodes cannot reach each
     * other.
     *
     * @param secret an existing one, with the keys {@code inter-broker-password} and {@code controller-password}; letters
     *     and digits only
     */
    public KafkaStack memberPasswords(String secret) {
        return record(
                KafkaOptions.MEMBER_PASSWORDS,
                secret == null ? null : new KafkaOptions.MemberPasswords(secret),
                secret);
    }

    /** Undoes {@link #memberPasswords}, and what {@link #takesOver} says of it. */
    public KafkaStack withoutMemberPasswords() {
        return record(
                KafkaOptions.MEMBER_PASSWORDS.called("withoutMemberPasswords"), KafkaOptions.MemberPasswords.NONE);
    }

    private static List<@Nullable Object> arguments(@Nullable String secret, @Nullable String... users) {
        List<@Nullable Object> arguments = new ArrayList<>();
        arguments.add(secret);
        if (users == null) {
            arguments.add(null);
        } else {
            arguments.addAll(Arrays.asList(users));
        }
        return arguments;
    }

    /**
     * The DNS names that the certificate of the brokers needs: a wildcard for all brokers, and the client Service. The
     * certificate stays valid when the number of brokers changes.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public List<String> certificateNames() {
        return new KafkaPlanner(settings()).certificateNames();
    }

    /**
     * The address that clients in the cluster connect to: {@code kafka.production.svc.cluster.local:9092}.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public String bootstrapServers() {
        Settings settings = settings();
        return settings.dns().service(settings.name()) + ":"
                + settings.options().get(KafkaOptions.CLIENT_PORT);
    }

    /**
     * The address that clients outside of the Kubernetes cluster connect to first:
     * {@code kafka-bootstrap.example.com:9094}. These names are not in the cluster's DNS, so {@link #dns()} does not list
     * them.
     *
     * @throws InvalidStackException if there is a finding of severity error, or no way in from outside
     */
    public String externalBootstrapServers() {
        Settings settings = settings();
        External external = External.of(settings);
        if (external == null) {
            throw new InvalidStackException(List.of(settings.finding(
                    ExternalChecks.MISSING,
                    null,
                    "nothing lets clients outside reach the brokers",
                    "call .external(ExternalAccess.loadBalancers(\"kafka-{id}.example.com\"))")));
        }
        return external.bootstrap();
    }

    /** Adds an environment variable. The text of {@code EXTRA_ARGS} comes behind the server's own arguments for its JVM. */
    @Override
    public KafkaStack env(String name, String value) {
        return KafkaEnvironment.SERVER_ARGUMENTS.equals(name)
                ? add(KafkaOptions.ARGUMENTS, value, name, value)
                : super.env(name, value);
    }

    @Override
    public KafkaStack withoutEnv(String name) {
        return KafkaEnvironment.SERVER_ARGUMENTS.equals(name)
                ? forget(KafkaOptions.ARGUMENTS, name, "withoutEnv")
                : super.withoutEnv(name);
    }

    @Override
    protected KafkaStack copy(Options options) {
        return new KafkaStack(options);
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        for (Listener listener : Listener.all(settings)) {
            if (listener.port().name().equals(port.name())) {
                return listener.clientNeeds(settings);
            }
        }
        return ClientNeeds.UNKNOWN;
    }

    @Override
    protected List<Rule> rules() {
        return Rule.in(
                KafkaChecks.class,
                ConfigChecks.class,
                ProtectionChecks.class,
                ExternalChecks.class,
                MetricsChecks.class,
                SizeRules.class);
    }

    @Override
    protected List<Rule> changeRules() {
        return Rule.in(KafkaChange.class, BrokerChange.class);
    }

    @Override
    protected List<Check> checks() {
        return Kafka.rules();
    }

    @Override
    protected List<Check> systems() {
        return List.of(Kafka.SPEC.check());
    }

    @Override
    protected void check(Settings settings, Report report) {
        new KafkaChecks(settings, report).run();
    }

    @Override
    protected Plan plan(Settings settings) {
        return new KafkaPlanner(settings).plan();
    }

    @Override
    protected Signals signals(Settings settings) {
        return KafkaSignals.ALL;
    }
}
