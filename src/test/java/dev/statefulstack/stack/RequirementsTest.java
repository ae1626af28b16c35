package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.KafkaMetrics;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.stack.Requirement.Kind;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RequirementsTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("production").insecure();
    private static final ElasticsearchStack SEARCH =
            StatefulStack.elasticsearch("search").namespace("production").insecure();

    private static Stream<Requirement> all(AnyStack stack, Kind kind) {
        return stack.requirements().stream().filter(requirement -> requirement.kind() == kind);
    }

    private static Requirement only(AnyStack stack, Kind kind) {
        List<Requirement> found = all(stack, kind).toList();
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private static List<String> names(AnyStack stack, Kind kind) {
        return all(stack, kind).map(Requirement::name).toList();
    }

    @Test
    void aPlainStackNeedsLittle() {
        assertThat(KAFKA.requirements())
                .extracting(Requirement::kind)
                .containsExactly(
                        Kind.KUBERNETES,
                        Kind.NETWORK_POLICIES,
                        Kind.STORAGE_CLASS,
                        Kind.NAMESPACE,
                        Kind.QUOTA,
                        Kind.EGRESS);
        assertThat(KAFKA.namespace("default").bare().requirements())
                .extracting(Requirement::kind)
                .containsExactly(Kind.KUBERNETES, Kind.STORAGE_CLASS, Kind.QUOTA, Kind.EGRESS);
    }

    /** One is a variable of a Job, the other a file of a folder that all keys are mounted to. */
    @Test
    void aSecretThatIsUsedTwiceIsOneWithAllKeys() {
        Requirement secret = only(
                KAFKA.scram("kafka-users", "orders")
                        .plain("kafka-users", "legacy")
                        .memberPasswords("kafka-users"),
                Kind.SECRET);

        assertThat(secret.namespace()).isEqualTo("production");
        assertThat(secret.value()).isEmpty();
        assertThat(secret.keys())
                .containsExactly(
                        Map.entry("controller-password", "the password of controllers: letters and digits"),
                        Map.entry("inter-broker-password", "the password of brokers: letters and digits"),
                        Map.entry("legacy", "the password of the user legacy, in ASCII"),
                        Map.entry("orders", "the password of the user orders, in ASCII"));
    }

    /** Who reads the list makes one certificate, or copies one password. */
    @Test
    void aSecretOfTwoStacksHasWhatBothNeed() {
        KafkaStack kafka = KAFKA.tls("tls").scram("users", "orders");
        List<Requirement> all = Manifests.of(
                        kafka,
                        SEARCH.tls("tls"),
                        StatefulStack.of("orders")
                                .namespace("shop")
                                .image("registry.example.com/orders:1.4.2")
                                .port("http", 8080)
                                .envFromSecret("KAFKA_PASSWORD", "users", "orders"))
                .requirements();

        assertThat(all)
                .filteredOn(requirement -> requirement.name().equals("tls"))
                .singleElement()
                .satisfies(tls -> assertThat(tls.keys().get("tls.crt"))
                        .contains(kafka.certificateNames())
                        .contains(SEARCH.certificateNames()))
                .satisfies(tls -> assertThat(tls.keys().get("tls.key")).contains("PKCS#8"));
        assertThat(all)
                .filteredOn(requirement -> requirement.namespace().equals("shop")
                        && requirement.name().equals("users"))
                .singleElement()
                .satisfies(
                        copy -> assertThat(copy.keys())
                                .containsEntry(
                                        "orders",
                                        "the same as in the Secret production/users: the password of the user orders, in ASCII"));
    }

    @Test
    void aCertificateListsItsNamesAndRequiredKeys() {
        Requirement secret = only(KAFKA.tls("kafka-tls"), Kind.SECRET);

        assertThat(secret.value()).isEqualTo("kubernetes.io/tls");
        assertThat(secret.keys().get("tls.crt"))
                .endsWith(String.join(", ", KAFKA.certificateNames()))
                .contains("client authentication");
        assertThat(secret.keys().get("tls.key")).contains("PKCS#8");
        assertThat(secret.keys()).containsKey("ca.crt");
        assertThat(only(KAFKA.clientTls("kafka-tls"), Kind.SECRET).keys()).containsOnlyKeys("tls.crt", "tls.key");
    }

    /** Else a reader would fill in a Secret that the issuer then replaces. */
    @Test
    void whatCertManagerFillsIsNoRequirementButTheIssuerIs() {
        KafkaStack kafka = KAFKA.tls("kafka-tls").certificateFrom(Issuer.named("ca"));

        assertThat(names(kafka, Kind.SECRET)).isEmpty();
        assertThat(only(kafka, Kind.ISSUER))
                .extracting(Requirement::namespace, Requirement::name)
                .containsExactly("production", "ca");
        assertThat(only(kafka, Kind.CUSTOM_RESOURCE).value()).isEqualTo("cert-manager.io/v1");
        assertThat(only(kafka.certificateFrom(Issuer.ofCluster("ca")), Kind.CLUSTER_ISSUER)
                        .namespace())
                .isEmpty();
    }

    @Test
    void nodesForElasticsearchNeedMemoryMaps() {
        Requirement setting = only(SEARCH, Kind.NODE_SETTING);

        assertThat(setting.name()).isEqualTo("vm.max_map_count");
        assertThat(setting.value()).isEqualTo("262144");
        assertThat(names(SEARCH.withoutMemoryMap(), Kind.NODE_SETTING)).isEmpty();
        assertThat(names(SEARCH.replicas(1), Kind.NODE_SETTING)).isEmpty();
    }

    @Test
    void placementAndDisksNeedWhatTheyName() {
        KafkaStack kafka = KAFKA.storage("10Gi", "fast")
                .serviceAccount("events")
                .priorityClass("high")
                .nodeSelector("disktype", "ssd")
                .requireZoneSpread()
                .pullSecret("registry");

        assertThat(names(kafka, Kind.STORAGE_CLASS)).containsExactly("fast");
        assertThat(names(KAFKA, Kind.STORAGE_CLASS)).containsExactly("");
        assertThat(names(KAFKA.storage("10Gi", ""), Kind.STORAGE_CLASS)).isEmpty();
        assertThat(only(KAFKA.storage("10Gi", ""), Kind.PERSISTENT_VOLUMES).value())
                .isEqualTo("10Gi");
        assertThat(names(kafka, Kind.SERVICE_ACCOUNT)).containsExactly("events");
        assertThat(names(kafka, Kind.PRIORITY_CLASS)).containsExactly("high");
        assertThat(names(kafka, Kind.NODE_LABEL)).containsExactly("disktype", "topology.kubernetes.io/zone");
        assertThat(only(kafka, Kind.SECRET).value()).isEqualTo("kubernetes.io/dockerconfigjson");
    }

    @Test
    void editsCount() {
        KafkaStack edited = KAFKA.edit(StatefulSet.class, "kafka", set -> {
            SecretKeySelector key = new SecretKeySelector("token", "vault", null);
            EnvVarSource source = new EnvVarSource();
            source.setSecretKeyRef(key);
            set.getSpec()
                    .getTemplate()
                    .getSpec()
                    .getContainers()
                    .getFirst()
                    .getEnv()
                    .add(new EnvVar("TOKEN", null, source));
            set.getSpec().getVolumeClaimTemplates().getFirst().getSpec().setStorageClassName("slow");
        });

        assertThat(only(edited, Kind.SECRET).keys()).containsExactly(Map.entry("token", "the variable TOKEN"));
        assertThat(names(edited, Kind.STORAGE_CLASS)).containsExactly("slow");
    }

    @Test
    void optionalConfigMapsAndThoseOfTheStackAreNone() {
        assertThat(names(SEARCH, Kind.CONFIG_MAP)).isEmpty();
        assertThat(only(SEARCH.envFromConfigMap("REGION", "site", "region"), Kind.CONFIG_MAP)
                        .keys())
                .containsOnlyKeys("region");
    }

    @Test
    void mountedKeysShowTheirPaths() {
        AnyStack mongo = StatefulStack.of("mongo")
                .namespace("production")
                .image("mongo:8.0")
                .user(999)
                .port("mongo", 27017)
                .secretFile("/etc/mongo/key", "mongo", "keyfile")
                .secretFolder("/certificates", "mongo-tls");

        assertThat(all(mongo, Kind.SECRET).map(Requirement::keys))
                .containsExactly(Map.of("keyfile", "the file /etc/mongo/key"), Map.of());
    }

    /** The stack is made for an older cluster than its neighbour. */
    @Test
    void anEnvironmentNeedsTheNewestKubernetesOfItsStacks() {
        Environment environment =
                Environment.of("production", KAFKA.kubernetesVersion("1.30"), SEARCH.kubernetesVersion("1.29"));

        assertThat(environment.requirements())
                .filteredOn(requirement -> requirement.kind() == Kind.KUBERNETES)
                .extracting(Requirement::value)
                .containsExactly("1.30");
        assertThat(environment.requirements())
                .filteredOn(requirement -> requirement.kind() == Kind.STORAGE_CLASS)
                .extracting(Requirement::stacks)
                .containsExactly(Set.of("kafka", "search"));
    }

    /** Whoever adds a Secret to a system says which keys it has, or the list is of no use. */
    @Test
    @Tag("exhaustive")
    void theSecretsOfEverySystemHaveKeys() {
        Set<String> without = new TreeSet<>();
        int secrets = 0;
        for (Map.Entry<String, StackBase<?>> golden : Golden.all().entrySet()) {
            for (Requirement secret : all(golden.getValue(), Kind.SECRET).toList()) {
                secrets++;
                // Only the user knows the keys of a Secret that a custom stack or a connector mounts whole.
                if (secret.keys().isEmpty()
                        && !golden.getKey().startsWith("custom/")
                        && !secret.name().equals("archive-ca")) {
                    without.add(golden.getKey() + " " + secret.name());
                }
            }
        }
        assertThat(without).isEmpty();
        assertThat(secrets).isGreaterThan(50);
    }

    @Test
    void aSharedRequirementIsListedOnce() {
        Map<String, List<Requirement>> environments = new LinkedHashMap<>();
        for (String name : List.of("dev", "staging", "production")) {
            KafkaStack kafka = KAFKA.namespace(name).scram("kafka-users", "orders");
            environments.put(name, (name.equals("production") ? kafka.storage("1Ti", "fast") : kafka).requirements());
        }

        assertThat(Checklist.text(environments)).isEqualTo("""
                Prerequisites for the first apply. Each command creates the item, or checks that it exists.
                Replace each <...> with your value, in single quotes.
                You can skip the servers' passwords and certificates: statefulstack apply and secrets --create generate them.

                == dev, staging, production

                [ ] Kubernetes 1.28 or later
                    kubectl version

                [ ] a network plugin that enforces NetworkPolicies, such as Calico or Cilium, for kafka
                    kubectl get daemonsets --all-namespaces

                == dev, staging

                [ ] a default StorageClass, for kafka
                    kubectl get storageclass

                == dev

                [ ] the namespace dev
                    kubectl create namespace dev

                [ ] if the namespace dev has a ResourceQuota: this room, which includes Jobs and restore tests
                    requests.cpu=2.1,requests.memory=8704Mi,limits.memory=8704Mi,requests.ephemeral-storage=1408Mi,requests.storage=30Gi,persistentvolumeclaims=3,pods=5
                    kubectl -n dev describe resourcequotas

                [ ] if the namespace dev restricts egress: access to DNS and its own pods, for kafka
                    kubectl -n dev describe networkpolicies

                [ ] the Secret kafka-users, for kafka
                    orders: the password of the user orders, in ASCII
                    kubectl -n dev create secret generic kafka-users --from-literal=orders=<value>

                == staging

                [ ] the namespace staging
                    kubectl create namespace staging

                [ ] if the namespace staging has a ResourceQuota: this room, which includes Jobs and restore tests
                    requests.cpu=2.1,requests.memory=8704Mi,limits.memory=8704Mi,requests.ephemeral-storage=1408Mi,requests.storage=30Gi,persistentvolumeclaims=3,pods=5
                    kubectl -n staging describe resourcequotas

                [ ] if the namespace staging restricts egress: access to DNS and its own pods, for kafka
                    kubectl -n staging describe networkpolicies

                [ ] the Secret kafka-users, for kafka
                    orders: the password of the user orders, in ASCII
                    kubectl -n staging create secret generic kafka-users --from-literal=orders=<value>

                == production

                [ ] the StorageClass fast, for kafka
                    kubectl get storageclass fast

                [ ] the namespace production
                    kubectl create namespace production

                [ ] if the namespace production has a ResourceQuota: this room, which includes Jobs and restore tests
                    requests.cpu=2.1,requests.memory=8704Mi,limits.memory=8704Mi,requests.ephemeral-storage=1408Mi,requests.storage=3072Gi,persistentvolumeclaims=3,pods=5
                    kubectl -n production describe resourcequotas

                [ ] if the namespace production restricts egress: access to DNS and its own pods, for kafka
                    kubectl -n production describe networkpolicies

                [ ] the Secret kafka-users, for kafka
                    orders: the password of the user orders, in ASCII
                    kubectl -n production create secret generic kafka-users --from-literal=orders=<value>
                """);
    }

    @Test
    void eachKindHasACommand() {
        AnyStack stack = KAFKA.tls("kafka-tls")
                .pullSecret("registry")
                .metrics(KafkaMetrics.agent("example.com/agent:1", "/agent.jar").serviceMonitor());

        assertThat(stack.requirements().stream().map(Requirement::toString))
                .anySatisfy(entry -> assertThat(entry)
                        .contains("kubectl -n production create secret generic kafka-tls --type=kubernetes.io/tls"
                                + " --from-file=ca.crt --from-file=tls.crt --from-file=tls.key"))
                .anySatisfy(entry -> assertThat(entry)
                        .contains("kubectl -n production create secret docker-registry registry --docker-server="))
                .anySatisfy(entry -> assertThat(entry)
                        .startsWith("the Prometheus Operator, which installs the ServiceMonitor CRD, for kafka")
                        .contains("--api-group=monitoring.coreos.com"));
    }

    @Test
    void anIssuerNeedsTls() {
        KafkaStack plain = KAFKA.certificateFrom(Issuer.named("ca"));

        assertThat(plain.findings())
                .extracting(Finding::id, Finding::what)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("issuer-without-tls", "the stack does not use TLS"));
        assertThat(KAFKA.tls("kafka-tls").certificateFrom(Issuer.named("")).findings())
                .extracting(Finding::id)
                .contains("name-illegal");
        assertThat(KAFKA.tls("kafka-tls")
                        .certificateFrom(Issuer.named("ca"))
                        .withoutTls()
                        .findings())
                .isEmpty();
    }
}
