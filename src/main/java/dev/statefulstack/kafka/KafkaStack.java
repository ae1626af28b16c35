package dev.statefulstack.kafka;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.SizeRules;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.kafka.BitnamiChart;
import dev.statefulstack.internal.systems.kafka.CertificateLoginValidator;
import dev.statefulstack.internal.systems.kafka.ClusterId;
import dev.statefulstack.internal.systems.kafka.Declarations;
import dev.statefulstack.internal.systems.kafka.ExternalAddresses;
import dev.statefulstack.internal.systems.kafka.ExternalSettings;
import dev.statefulstack.internal.systems.kafka.ExternalValidator;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.KafkaConfigValidator;
import dev.statefulstack.internal.systems.kafka.KafkaConnection;
import dev.statefulstack.internal.systems.kafka.KafkaContract;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaEnvironment;
import dev.statefulstack.internal.systems.kafka.KafkaModeler;
import dev.statefulstack.internal.systems.kafka.KafkaOptions;
import dev.statefulstack.internal.systems.kafka.KafkaPermission;
import dev.statefulstack.internal.systems.kafka.KafkaSecurityMode;
import dev.statefulstack.internal.systems.kafka.KafkaSecurityValidator;
import dev.statefulstack.internal.systems.kafka.KafkaSignals;
import dev.statefulstack.internal.systems.kafka.KafkaSizing;
import dev.statefulstack.internal.systems.kafka.KafkaState;
import dev.statefulstack.internal.systems.kafka.KafkaValidator;
import dev.statefulstack.internal.systems.kafka.Listener;
import dev.statefulstack.internal.systems.kafka.MetricsValidator;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import dev.statefulstack.internal.systems.kafka.QuotaValidator;
import dev.statefulstack.internal.systems.kafka.ReplicationValidator;
import dev.statefulstack.internal.systems.kafka.RetentionValidator;
import dev.statefulstack.internal.systems.kafka.TopicOwners;
import dev.statefulstack.internal.systems.kafka.TopicValidator;
import dev.statefulstack.internal.systems.kafka.lint.KafkaLint;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.NodePool;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An Apache Kafka cluster in KRaft mode, without ZooKeeper. By default every Kafka node is both broker and controller;
 * {@link #dedicatedControllers} separates the roles.
 *
 * <p>The stack computes node ids, roles, listeners, quorum voters, replication factors, the cluster id and the log
 * directories. It has these listeners:
 *
 * <ul>
 *   <li>{@code CLIENT}, for clients in the Kubernetes cluster. Secure it with {@link #clientTls},
 *       {@link #clientCertificates}, {@link #scram} or {@link #plain}.
 *   <li>{@code EXTERNAL}, if you call {@link #external}. By default, it has the same TLS and authentication as {@code CLIENT}.
 *   <li>{@code INTERNAL}, for inter-broker traffic. Secure it with {@link #internalTls} or {@link #memberPasswords}.
 *   <li>{@code CONTROLLER}, for traffic between controllers and from brokers to controllers. It is never encrypted;
 *       {@link #memberPasswords} adds authentication.
 *   <li>Any that you add with {@link #listener}. They do not authenticate clients.
 * </ul>
 *
 * <p>By default all listeners are plaintext without authentication, and ACLs are off. With {@link #secure}, ACLs are on, and
 * {@code SECURE} (TLS and SCRAM), {@code MEMBERS} and {@code QUORUM} (both mTLS) replace {@code CLIENT}, {@code INTERNAL} and
 * {@code CONTROLLER}.
 */
@CheckReturnValue
public final class KafkaStack extends ServerBase<KafkaStack> {
    /** Gives a heap of 1 GiB, the default of Kafka's start script. */
    static final String DEFAULT_MEMORY = "2Gi";

    private KafkaStack(Options options) {
        super(
                new KafkaLint(Kafka.SPEC),
                withPorts(options)
                        .orElse(KafkaOptions.EXTERNAL_PORT, KafkaModeler.EXTERNAL_PORT)
                        .orElse(KafkaOptions.CONTROLLER_SIZE, new KafkaOptions.Size("500m", DEFAULT_MEMORY, "10Gi")));
    }

    /** During the phases of {@code secure}, the options have the ports of the former listeners. */
    private static Options withPorts(Options options) {
        Options usual =
                withPorts(options, KafkaModeler.CLIENT_PORT, KafkaModeler.INTERNAL_PORT, KafkaModeler.CONTROLLER_PORT);
        Options former = isTakenOver(options) ? BitnamiChart.defaults(usual) : usual;
        return KafkaSecurityMode.of(secureState(options)).hasBasicListeners()
                ? former
                : withPorts(former, KafkaModeler.SECURE_PORT, KafkaModeler.MEMBERS_PORT, KafkaModeler.QUORUM_PORT);
    }

    private static Options withPorts(Options options, int client, int internal, int controller) {
        return options.withDefault(KafkaOptions.CLIENT_PORT, client)
                .withDefault(KafkaOptions.INTERNAL_PORT, internal)
                .withDefault(KafkaOptions.CONTROLLER_PORT, controller);
    }

    /** Creates a Kafka stack. Its client Service and StatefulSet are also called {@code name}. */
    public static KafkaStack named(String name) {
        return new KafkaStack(options(name, KafkaDistribution.RELEASES.defaultImage(), "10Gi", "500m", DEFAULT_MEMORY));
    }

    /**
     * Sets a custom image, and declares which official image and version it is compatible with.
     *
     * @param contract such as {@code KafkaImage.apache("4.4.0")}
     */
    public KafkaStack image(String image, KafkaImage contract) {
        return image(KafkaOptions.IMAGE, image, contract == null ? null : contract.value);
    }

    /**
     * Sets a property in {@code server.properties}, or replaces an earlier value. A property that the stack computes is an
     * error, and the message names the option to use instead.
     *
     * @param key such as {@code log.retention.hours}
     * @param value as Kafka should get it, without the escapes of a properties file. It must not be empty: the images would write
     *     {@code key=}, which stops the server for many keys
     */
    public KafkaStack config(String key, String value) {
        return put(KafkaOptions.CONFIG, entry(key, value), key, value);
    }

    /** Removes a property that an earlier {@link #config} set. Reports a finding if there is none. */
    public KafkaStack withoutConfig(String key) {
        return unset(KafkaOptions.CONFIG, key, "withoutConfig");
    }

    /**
     * Sets the brokers' initial and maximum JVM heap size. Default: half of the memory. The rest serves as page cache.
     *
     * @param size a Kubernetes quantity such as {@code 4Gi}, less than the memory
     */
    public KafkaStack heap(String size) {
        return set(KafkaOptions.HEAP, size);
    }

    /** Undoes {@link #heap}, so that the heap follows the memory again. */
    public KafkaStack withoutHeap() {
        return unset(KafkaOptions.HEAP);
    }

    /**
     * Adds one option to the servers' JVM, such as {@code -XX:MaxGCPauseMillis=50}. It follows the generated options. Calls add up.
     */
    public KafkaStack jvmOption(String option) {
        return put(JvmOptions.OPTION, option, option);
    }

    /** Removes an option that {@link #jvmOption} added. */
    public KafkaStack withoutJvmOption(String option) {
        return unset(JvmOptions.OPTION, option, "withoutJvmOption");
    }

    /**
     * Sets the KRaft cluster id. Default: derived from namespace and name, so it is the same in every Kubernetes cluster.
     * Never change it: a Kafka node does not start if its volume has a different id.
     *
     * @param id 22 characters of URL-safe Base64, as printed by {@code kafka-storage.sh random-uuid}
     */
    public KafkaStack clusterId(String id) {
        return record(KafkaOptions.CLUSTER_ID, id == null ? null : new Env.Text(id), id);
    }

    /** Reads the cluster id from a Secret. See {@link #clusterId}. */
    public KafkaStack clusterIdFrom(String secret, String key) {
        return record(KafkaOptions.CLUSTER_ID_FROM, Env.SecretKey.of(secret, key, ClusterId.DESCRIPTION), secret, key);
    }

    /**
     * Migrates a release of Bitnami's Helm chart in place: reuses its PVCs and replaces its pods in a rolling update. Name
     * the stack after the release's client Service, and set {@link #image} to the version that is running.
     *
     * <p>The stack keeps the chart's selectors, labels, user id, directories, node ids and ports. It also uses the chart's
     * defaults: the cluster id comes from the Secret {@code <name>-kraft}, and the listeners require SASL with the
     * passwords in the Secret {@code <name>-user-passwords}. If your chart values differ, call {@link #clusterId},
     * {@link #plain}, {@link #withoutPlain} or {@link #withoutMemberPasswords}.
     */
    public KafkaStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * Runs the KRaft controllers in their own StatefulSet {@code <name>-controller}, with node ids from 0. The brokers run
     * in {@code <name>-broker} with node ids from 100, and {@link #replicas} sets their number.
     *
     * <p>Default: combined mode, in which every node is broker and controller. It suits three or five nodes, and
     * {@link #moreBrokers} adds brokers. The quorum is static, so the number of controllers cannot change later.
     *
     * @param count 3 or 5; 1 for development
     */
    public KafkaStack dedicatedControllers(int count) {
        return set(KafkaOptions.CONTROLLERS, count);
    }

    /**
     * Sets the CPU request, memory and volume size of each dedicated controller. Default: 500m, 2Gi and 10Gi. Metadata is
     * small, so controllers rarely need to grow with the brokers.
     */
    public KafkaStack controllerSize(String cpu, String memory, String storage) {
        return record(
                KafkaOptions.CONTROLLER_SIZE,
                cpu == null || memory == null || storage == null ? null : new KafkaOptions.Size(cpu, memory, storage),
                cpu,
                memory,
                storage);
    }

    /** Runs the dedicated controllers on these Kubernetes nodes. The pool replaces all node selectors and tolerations for them. */
    public KafkaStack controllerNodes(NodePool pool) {
        return record(KafkaOptions.CONTROLLER_NODES, OptionValues.constraints(pool), pool);
    }

    /** Sets the StorageClass of the dedicated controllers. Default: that of the brokers. */
    public KafkaStack controllerStorageClass(String storageClass) {
        return set(KafkaOptions.CONTROLLER_STORAGE_CLASS, storageClass);
    }

    /** Undoes {@link #dedicatedControllers} and the controllers' options: every node is broker and controller. */
    public KafkaStack withoutDedicatedControllers() {
        return unset(KafkaOptions.CONTROLLERS)
                .unset(KafkaOptions.CONTROLLER_SIZE)
                .unset(KafkaOptions.CONTROLLER_NODES)
                .unset(KafkaOptions.CONTROLLER_STORAGE_CLASS);
    }

    /**
     * Scales out a combined-mode cluster with broker-only nodes, in a StatefulSet {@code <name>-broker} with node ids from
     * 100. Unlike the number of controllers, their number can change after the first apply. Running pods do not restart,
     * unless the stack had only one. {@code apply} then reassigns partitions to the new brokers.
     *
     * <p>The default replication factor is still derived from {@link #replicas}.
     */
    public KafkaStack moreBrokers(int count) {
        return count == 0 ? withoutMoreBrokers() : set(KafkaOptions.MORE_BROKERS, count);
    }

    /** Undoes {@link #moreBrokers}. {@code apply} first moves their partitions to the other brokers. */
    public KafkaStack withoutMoreBrokers() {
        return unset(KafkaOptions.MORE_BROKERS);
    }

    /** Sets the port of the {@code CLIENT} listener. Default: 9092, or 9096 in a secure stack. */
    public KafkaStack clientPort(int port) {
        return set(KafkaOptions.CLIENT_PORT, port);
    }

    /** Sets the port of the inter-broker listener {@code INTERNAL}. Default: 9091, or 9097 in a secure stack. */
    public KafkaStack internalPort(int port) {
        return set(KafkaOptions.INTERNAL_PORT, port);
    }

    /** Sets the port of the {@code CONTROLLER} listener. Default: 9093, or 9098 in a secure stack. It is part of the voter list, so it cannot change later. */
    public KafkaStack controllerPort(int port) {
        return set(KafkaOptions.CONTROLLER_PORT, port);
    }

    /**
     * Exposes the brokers to clients outside the Kubernetes cluster, through load balancers, node ports or a Gateway. The listener
     * {@code EXTERNAL} has the same TLS and authentication as {@code CLIENT}. Default: no external access.
     */
    public KafkaStack external(ExternalAccess access) {
        return set(KafkaOptions.EXTERNAL, access == null ? null : access.value);
    }

    /** Undoes {@link #external} and {@link #externalPort}. */
    public KafkaStack withoutExternal() {
        return unset(KafkaOptions.EXTERNAL).unset(KafkaOptions.EXTERNAL_PORT);
    }

    /**
     * Sets the port of the {@code EXTERNAL} listener and of its load balancers. Default: 9094. It has no effect without
     * {@link #external}.
     */
    public KafkaStack externalPort(int port) {
        return set(KafkaOptions.EXTERNAL_PORT, port);
    }

    /**
     * Sets the first node port of {@link #moreBrokers}, which must end in 100. Default: the one in the same thousand as the other
     * brokers' ports, or in a neighboring thousand if they are in its way.
     */
    public KafkaStack moreBrokersNodePort(int firstPort) {
        return set(KafkaOptions.MORE_NODE_PORT, firstPort);
    }

    /** Undoes {@link #moreBrokersNodePort}. */
    public KafkaStack withoutMoreBrokersNodePort() {
        return unset(KafkaOptions.MORE_NODE_PORT);
    }

    /**
     * Enables rack awareness, with each broker's availability zone as its {@code broker.rack}. Kafka spreads replicas
     * across zones, and consumers that set {@code client.rack} fetch from a replica in their zone. Needs Kubernetes 1.35
     * and the label {@code topology.kubernetes.io/zone} on Kubernetes nodes. Default: no racks.
     */
    public KafkaStack racksFromZones() {
        return record(KafkaOptions.RACKS, true);
    }

    /** Undoes {@link #racksFromZones}. */
    public KafkaStack withoutRacksFromZones() {
        return unset(KafkaOptions.RACKS);
    }

    /**
     * Exposes Prometheus metrics of brokers and controllers through the JMX exporter, on a port of the headless Services.
     * Default: no metrics.
     *
     * @param metrics such as {@code KafkaMetrics.agent(image, jar).serviceMonitor()}
     */
    public KafkaStack metrics(KafkaMetrics metrics) {
        return set(KafkaOptions.METRICS, metrics == null ? null : metrics.value);
    }

    /** Undoes {@link #metrics}. */
    public KafkaStack withoutMetrics() {
        return unset(KafkaOptions.METRICS);
    }

    /**
     * Exports the lag of consumer groups from the Deployment {@code <name>-lag}, with the metric names of kafka_exporter. With
     * {@code monitoring}, it also adds a panel and alerts. No broker restarts.
     */
    public KafkaStack consumerLag() {
        return record(KafkaOptions.CONSUMER_LAG, true);
    }

    /** Undoes {@link #consumerLag}. */
    public KafkaStack withoutConsumerLag() {
        return unset(KafkaOptions.CONSUMER_LAG);
    }

    /**
     * Adds a plaintext client listener without authentication, or replaces the listener of that name. The client Service
     * exposes its port.
     *
     * @param name at least two upper-case letters or digits; the port gets the same name in lower case
     */
    public KafkaStack listener(String name, int port) {
        return put(
                KafkaOptions.LISTENER,
                name == null ? null : new KafkaOptions.ExtraListener(name, port, null),
                name,
                port);
    }

    /**
     * Adds a TLS client listener without authentication, or replaces the listener of that name.
     *
     * @param secret a TLS Secret, as for {@link #clientTls}
     */
    public KafkaStack listener(String name, int port, String secret) {
        return put(
                KafkaOptions.LISTENER,
                name == null || secret == null ? null : new KafkaOptions.ExtraListener(name, port, secret),
                name,
                port,
                secret);
    }

    /** Removes the {@link #listener} of that name. Reports a finding if there is none. */
    public KafkaStack withoutListener(String name) {
        return unset(KafkaOptions.LISTENER, name, "withoutListener");
    }

    /**
     * Enables TLS on the listeners {@code CLIENT} and {@code EXTERNAL}, with the certificate in a Secret.
     * {@link #certificateNames} lists the DNS names that it needs. All clients must switch at once; to migrate them one by
     * one, first add a TLS {@link #listener}.
     *
     * <p>The private key must be unencrypted PKCS#8 ({@code BEGIN PRIVATE KEY}; in cert-manager,
     * {@code privateKey.encoding: PKCS8}). With any other PEM format the broker does not start.
     *
     * <p>The CronJob {@code <name>-certificates} makes the brokers reload renewed certificates daily, without a restart. To
     * rotate the CA, update the Secret in three steps and run that job after each: add the new CA to {@code ca.crt},
     * replace the certificate, and remove the old CA from {@code ca.crt}.
     *
     * @param secret an existing Secret of type {@code kubernetes.io/tls}, with the keys {@code tls.crt} and
     *     {@code tls.key}
     */
    public KafkaStack clientTls(String secret) {
        return tls("clientTls", secret);
    }

    /**
     * Requires mutual TLS (mTLS) on {@code CLIENT} and {@code EXTERNAL}: clients must present a certificate signed by the
     * CA in {@code ca.crt}, which the Secret of {@link #clientTls} must contain.
     */
    public KafkaStack clientCertificates() {
        return record(KafkaOptions.CLIENT_CERTIFICATES, true);
    }

    /** Undoes {@link #clientCertificates}. */
    public KafkaStack withoutClientCertificates() {
        return unset(KafkaOptions.CLIENT_CERTIFICATES);
    }

    /**
     * Enables mutual TLS (mTLS) between brokers, on the listener {@code INTERNAL}. Traffic between controllers and from
     * brokers to controllers stays unencrypted; the NetworkPolicy admits only the stack's pods to that port.
     *
     * <p>Brokers use the same certificate as servers and as clients, so its extended key usages, if it has any, must
     * include both. See {@link #clientTls} for the key format and for renewal.
     *
     * <p>Decide before the first apply: during a rolling restart that changes the protocol, old and new brokers cannot
     * connect. To enable it later, apply the change and delete all broker pods at once, which causes downtime.
     *
     * @param secret an existing Secret of type {@code kubernetes.io/tls}, with the keys {@code tls.crt}, {@code tls.key}
     *     and {@code ca.crt}, as cert-manager creates it
     */
    public KafkaStack internalTls(String secret) {
        return set(KafkaOptions.INTERNAL_TLS, secret);
    }

    /**
     * Enables TLS for client and inter-broker traffic with one certificate: calls {@link #clientTls} and
     * {@link #internalTls}. Traffic to and between controllers stays unencrypted. In a secure stack, it only names the
     * Secret of the certificate that clients see.
     */
    @Override
    public KafkaStack tls(String secret) {
        return clientTls(secret).internalTls(secret);
    }

    /**
     * Has cert-manager issue and renew the certificates for {@link #clientTls}, {@link #internalTls} and each TLS
     * {@link #listener}, with the DNS names, key format and usages that brokers need. cert-manager overwrites the Secrets.
     *
     * @param issuer an issuer for a private CA, because public CAs do not sign cluster-internal names
     */
    @Override
    public KafkaStack certificateFrom(Issuer issuer) {
        return super.certificateFrom(issuer);
    }

    /**
     * Undoes {@link #clientTls}, {@link #clientCertificates}, {@link #internalTls} and {@link #certificateFrom}.
     */
    @Override
    public KafkaStack withoutTls() {
        return super.withoutTls().unset(KafkaOptions.CLIENT_CERTIFICATES).unset(KafkaOptions.INTERNAL_TLS);
    }

    /**
     * Requires SASL/SCRAM-SHA-512 authentication on the listeners {@code CLIENT} and {@code EXTERNAL}, but not on those
     * added with {@link #listener}. A Job creates the users in Kafka, and retries until it succeeds.
     *
     * <p>The Job's name ends with a checksum, so it runs again when the users, the image or the inter-broker listener
     * change. The checksum does not cover passwords: to rotate one, update the Secret, delete the Job and apply again. A
     * user that you remove here stays in Kafka until you run {@code kafka-configs.sh --delete-config SCRAM-SHA-512}.
     *
     * @param secret an existing Secret with one key per user name, whose value is the password in ASCII
     * @param users at least one user name
     */
    public KafkaStack scram(String secret, String... users) {
        List<@Nullable Object> arguments = arguments(secret, users);
        return record(
                KafkaOptions.SCRAM,
                arguments.contains(null) ? null : new KafkaOptions.Scram(secret, List.of(users)),
                arguments.toArray());
    }

    /** Undoes {@link #scram}. Existing SCRAM users are not deleted from Kafka. */
    public KafkaStack withoutScram() {
        return unset(KafkaOptions.SCRAM);
    }

    /**
     * Enables SASL/PLAIN authentication on {@code CLIENT} and {@code EXTERNAL}, alone or together with {@link #scram}.
     * Clients send the password in clear text, so also enable {@link #clientTls}. Brokers read the passwords at startup.
     *
     * @param secret an existing Secret with one key per user name, whose value is the password in ASCII
     * @param users at least one user name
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

    /** Undoes {@link #plain}, including the default that {@link #takesOver} sets. */
    public KafkaStack withoutPlain() {
        return record(KafkaOptions.PLAIN.called("withoutPlain"), KafkaOptions.Plain.NONE);
    }

    /**
     * Requires SASL/PLAIN authentication between Kafka nodes, on the listeners {@code INTERNAL} and {@code CONTROLLER}.
     * With {@link #internalTls}, brokers need both a certificate and the password.
     *
     * <p>Decide before the first apply: during a rolling restart that changes the protocol, old and new nodes cannot
     * connect. The {@code CONTROLLER} listener is never encrypted, so its password is sent in clear text.
     *
     * @param secret an existing Secret with the keys {@code inter-broker-password} and {@code controller-password}; the
     *     passwords may contain only letters and digits
     */
    public KafkaStack memberPasswords(String secret) {
        return record(
                KafkaOptions.MEMBER_PASSWORDS,
                secret == null ? null : new KafkaOptions.MemberPasswords(secret),
                secret);
    }

    /** Undoes {@link #memberPasswords}, including the default that {@link #takesOver} sets. */
    public KafkaStack withoutMemberPasswords() {
        return record(
                KafkaOptions.MEMBER_PASSWORDS.called("withoutMemberPasswords"), KafkaOptions.MemberPasswords.NONE);
    }

    /**
     * Declares a login of a secure stack that authenticates with a client certificate instead of SCRAM. {@link #login} and {@code uses}
     * add its grants. The first one opens the listener {@code MTLS}, which restarts the brokers.
     */
    public KafkaStack certificateLogin(String name) {
        return addCertificateLogin(name, 1, name);
    }

    /**
     * Gives the login a new key and certificate, and revokes those of all other generations. The first generation is 1.
     *
     * @param generation only ever raise it; of several calls, the highest counts
     */
    public KafkaStack certificateLogin(String name, int generation) {
        return addCertificateLogin(name, generation, name, generation);
    }

    /** Undoes {@link #certificateLogin}. If another call declares the login, it gets a password. */
    public KafkaStack withoutCertificateLogin(String name) {
        return removeCertificateLogin(name);
    }

    /**
     * Declares the login of a mirror in another environment. It can read all topics and their settings, and the offsets of all groups.
     *
     * @param name that of the Kafka Connect stack with {@code -mirror}, such as {@code connect-mirror}
     */
    public KafkaStack mirrorLogin(String name) {
        return add(MirrorAccess.LOGIN, name == null ? null : new Login(name, List.of()), name);
    }

    /** Removes a {@link #mirrorLogin}. If another call declares the login, it keeps only that call's grants. */
    public KafkaStack withoutMirrorLogin(String name) {
        return unsetCallsOf(MirrorAccess.LOGIN, name, "withoutMirrorLogin");
    }

    /** Makes the listener {@code EXTERNAL} accept the logins of {@link #certificateLogin}, instead of those with a password. */
    public KafkaStack externalCertificateLogins() {
        return record(KafkaOptions.EXTERNAL_CERTIFICATES, true);
    }

    /** Undoes {@link #externalCertificateLogins}. */
    public KafkaStack withoutExternalCertificateLogins() {
        return unset(KafkaOptions.EXTERNAL_CERTIFICATES);
    }

    /** Sets the replication factor of new topics that have none of their own. Default: 3, or {@link #replicas} if that is lower. */
    public KafkaStack defaultReplicationFactor(int replicationFactor) {
        return set(KafkaOptions.FACTOR, replicationFactor);
    }

    /** Undoes {@link #defaultReplicationFactor}. */
    public KafkaStack withoutDefaultReplicationFactor() {
        return unset(KafkaOptions.FACTOR);
    }

    /** Sets {@code min.insync.replicas} for all topics that have none of their own. Default: 2, or 1 if the default factor is below 3. */
    public KafkaStack minInSyncReplicas(int count) {
        return set(KafkaOptions.MIN_IN_SYNC, count);
    }

    /** Undoes {@link #minInSyncReplicas}. */
    public KafkaStack withoutMinInSyncReplicas() {
        return unset(KafkaOptions.MIN_IN_SYNC);
    }

    /**
     * Declares a topic with the cluster's default replication factor, or replaces an earlier declaration. A Job creates it, and adds
     * partitions when their number grows. It never deletes a topic.
     */
    public KafkaStack topic(String name, int partitions) {
        return put(
                KafkaOptions.TOPIC,
                name == null ? null : new KafkaOptions.Topic(name, partitions, null),
                name,
                partitions);
    }

    /** Declares a topic with its own replication factor, to which {@code apply} reassigns the topic when you change it. */
    public KafkaStack topic(String name, int partitions, int replicationFactor) {
        return put(
                KafkaOptions.TOPIC,
                name == null ? null : new KafkaOptions.Topic(name, partitions, replicationFactor),
                name,
                partitions,
                replicationFactor);
    }

    /**
     * Sets a property of a declared topic, or replaces an earlier value. When you remove the call, the topic returns to the brokers'
     * default.
     *
     * @param key such as {@code retention.ms} or {@code cleanup.policy}
     */
    public KafkaStack topicConfig(String topic, String key, String value) {
        boolean hasNull = topic == null || key == null || value == null;
        return add(
                KafkaOptions.TOPIC_CONFIG,
                hasNull ? null : new KafkaOptions.TopicConfig(topic, key, value),
                topic,
                key,
                value);
    }

    /** Removes a setting that {@link #topicConfig} added. */
    public KafkaStack withoutTopicConfig(String topic, String key) {
        return unsetMatching(
                KafkaOptions.TOPIC_CONFIG,
                config -> config.topic().equals(topic) && config.key().equals(key),
                "withoutTopicConfig",
                topic,
                key);
    }

    /** Undoes {@link #topic} and {@link #topicConfig} for one topic. An existing topic stays in Kafka, with its settings. */
    public KafkaStack withoutTopic(String name) {
        return discard(KafkaOptions.TOPIC_CONFIG, name).unset(KafkaOptions.TOPIC, name, "withoutTopic");
    }

    /**
     * Sets the image of the Job that maintains topics and logins, and of {@link #consumerLag}.
     * It needs {@code sh}, and {@code java} and {@code javac} of version 17
     * to 21. Default: Eclipse Temurin 21.
     */
    public KafkaStack jdkImage(String image) {
        return set(KafkaOptions.JDK_IMAGE, image);
    }

    /** Undoes {@link #jdkImage}. */
    public KafkaStack withoutJdkImage() {
        return unset(KafkaOptions.JDK_IMAGE);
    }

    /**
     * Limits a user on each broker, or replaces an earlier value.
     *
     * @param user a login or another user; {@code "*"} for each user without a quota of its own
     * @param key {@code producer_byte_rate}, {@code consumer_byte_rate}, {@code request_percentage} or {@code controller_mutation_rate}
     * @param value a whole number, or a quantity such as {@code 10Mi}
     */
    public KafkaStack userQuota(String user, String key, String value) {
        return quota(KafkaOptions.QUOTA, KafkaOptions.Quota.USERS, user, key, value);
    }

    /** Removes a quota that {@link #userQuota} added. */
    public KafkaStack withoutUserQuota(String user, String key) {
        return withoutQuota("withoutUserQuota", KafkaOptions.Quota.USERS, user, key);
    }

    /**
     * Like {@link #userQuota}, for the clients with this {@code client.id}. It needs no authentication, but clients choose their id.
     *
     * @param clientId {@code "*"} for each client id without a quota of its own
     */
    public KafkaStack clientQuota(String clientId, String key, String value) {
        return quota(KafkaOptions.CLIENT_QUOTA, KafkaOptions.Quota.CLIENTS, clientId, key, value);
    }

    /** Removes a quota that {@link #clientQuota} added. */
    public KafkaStack withoutClientQuota(String clientId, String key) {
        return withoutQuota("withoutClientQuota", KafkaOptions.Quota.CLIENTS, clientId, key);
    }

    private KafkaStack quota(
            Option<KafkaOptions.Quota> option,
            String type,
            @Nullable String name,
            @Nullable String key,
            @Nullable String value) {
        KafkaOptions.Quota quota =
                name == null || key == null || value == null ? null : new KafkaOptions.Quota(type, name, key, value);
        return add(option, quota, name, key, value);
    }

    private KafkaStack withoutQuota(String call, String type, String name, String key) {
        return unsetMatching(
                KafkaOptions.QUOTA,
                quota -> quota.type().equals(type)
                        && quota.name().equals(name)
                        && quota.key().equals(key),
                call,
                name,
                key);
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
     * Returns the DNS names (SANs) that the brokers' certificate needs: a wildcard for all brokers, and the client Service.
     * The certificate stays valid when you scale the brokers.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    @Override
    public List<String> certificateNames() {
        return super.certificateNames();
    }

    /** Returns the declared topics with their partitions, replication factors and settings, sorted by name. */
    public List<DeclaredTopic> topics() {
        return Declarations.topicsOf(new Settings(StackValues.options(this)));
    }

    /**
     * Returns {@code bootstrap.servers} for clients in the Kubernetes cluster:
     * {@code kafka.production.svc.cluster.local:9092}.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public String bootstrapServers() {
        Settings settings = settings();
        return settings.dns().service(settings.name()) + ":"
                + settings.options().get(KafkaOptions.CLIENT_PORT);
    }

    /**
     * Returns {@code bootstrap.servers} for clients outside the Kubernetes cluster:
     * {@code broker-bootstrap.kafka.example.com:9094}. External names are not in the cluster DNS, so {@link #dns()} does not list
     * them.
     *
     * @throws InvalidStackException if there is a finding of severity error, or the stack has no external access
     */
    public String externalBootstrapServers() {
        Settings settings = settings();
        ExternalAddresses external = ExternalAddresses.of(settings);
        if (external == null) {
            throw new InvalidStackException(List.of(settings.finding(
                    ExternalValidator.MISSING,
                    null,
                    "the stack has no external access",
                    "call .external(ExternalAccess.loadBalancers(\"broker-{id}.kafka.example.com\"))")));
        }
        return external.bootstrap();
    }

    /** Adds an environment variable. A value for {@code EXTRA_ARGS} is appended to the JVM arguments that the stack sets. */
    @Override
    public KafkaStack env(String name, String value) {
        return KafkaEnvironment.SERVER_ARGUMENTS.equals(name)
                ? add(KafkaOptions.ARGUMENTS, value, name, value)
                : super.env(name, value);
    }

    @Override
    public KafkaStack withoutEnv(String name) {
        return KafkaEnvironment.SERVER_ARGUMENTS.equals(name)
                ? unset(KafkaOptions.ARGUMENTS, name, "withoutEnv")
                : super.withoutEnv(name);
    }

    @Override
    protected BackupGap backupGap(Settings settings) {
        return new BackupGap(
                true,
                "Kafka has no backups: copied records would get new offsets",
                "declare topics and users in code, and mirror the records into a second cluster with MirrorMaker 2; .withoutBackup() silences this");
    }

    @Override
    protected PermissionBase permission(String text) {
        return new KafkaPermission(text);
    }

    @Override
    protected boolean hasGrant(GrantKind kind) {
        return kind != GrantKind.ALL_KEYS && kind != GrantKind.LIST_KEYS;
    }

    @Override
    protected GrantTargets grantTargets(Settings settings, Set<String> logins) {
        return TopicValidator.grantTargets(settings, logins);
    }

    @Override
    protected KafkaStack copy(Options options) {
        return new KafkaStack(options);
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new KafkaSizing(settings);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        DevelopmentShape small = shape.size("1Gi")
                .reset(
                        KafkaOptions.CONTROLLERS,
                        KafkaOptions.CONTROLLER_SIZE,
                        KafkaOptions.CONTROLLER_NODES,
                        KafkaOptions.CONTROLLER_STORAGE_CLASS,
                        KafkaOptions.MORE_BROKERS,
                        KafkaOptions.MORE_NODE_PORT,
                        KafkaOptions.RACKS,
                        KafkaOptions.FACTOR,
                        KafkaOptions.MIN_IN_SYNC,
                        KafkaOptions.HEAP)
                .resetKeys(
                        KafkaOptions.CONFIG,
                        ".*\\.(replication\\.factor|min\\.isr)|log\\.retention\\.bytes|log\\.cleaner\\.dedupe\\.buffer\\.size")
                .resetLocally(
                        KafkaOptions.EXTERNAL,
                        KafkaOptions.EXTERNAL_PORT,
                        KafkaOptions.EXTERNAL_CERTIFICATES,
                        KafkaOptions.METRICS,
                        KafkaOptions.CONSUMER_LAG)
                .set(KafkaOptions.SMALL_TOPICS, true)
                .allow("kafka-single-node");
        ExternalSettings external = small.options().find(KafkaOptions.EXTERNAL);
        // A client on the host reaches the only broker through a forwarded port.
        return external != null && "localhost".equals(external.host())
                ? small.allow("kafka-advertised-not-own")
                : small;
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
    protected ConfigContract configContract(Settings settings) {
        return KafkaContract.of(settings);
    }

    @Override
    protected Encryption encryption(Settings settings) {
        return new Encryption(new KafkaModeler(settings).certificateNames(), EnumSet.of(Certificate.Need.PKCS8), true);
    }

    @Override
    protected boolean authenticates(Settings settings) {
        return KafkaState.authenticates(settings);
    }

    @Override
    protected boolean enforcesGrants(Settings settings) {
        return KafkaState.authenticates(settings) && KafkaState.hasAuthorizer(settings);
    }

    @Override
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        return KafkaState.of(settings);
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return KafkaConnection.of(settings, common);
    }

    @Override
    protected List<Rule> rules() {
        return Rule.in(
                KafkaValidator.class,
                KafkaConfigValidator.class,
                KafkaSecurityValidator.class,
                TopicValidator.class,
                TopicOwners.class,
                RetentionValidator.class,
                CertificateLoginValidator.class,
                QuotaValidator.class,
                ReplicationValidator.class,
                ExternalValidator.class,
                MetricsValidator.class,
                SizeRules.class);
    }

    @Override
    protected List<ManifestCheck> checks() {
        return KafkaLint.all();
    }

    @Override
    protected void check(Settings settings, Report report) {
        JvmOptions.check(settings, report, "call .heap(size) or .memory(size)");
        new KafkaValidator(settings, report).run();
    }

    @Override
    protected StackModel model(Settings settings) {
        StackModel model = new KafkaModeler(settings).model();
        return settings.options().find(KafkaOptions.CONTROLLERS) == null
                ? model
                : model.withFirstGroupOn(settings.options().find(KafkaOptions.CONTROLLER_NODES));
    }

    @Override
    protected Signals signals(Settings settings) {
        return KafkaSignals.of(settings);
    }
}
