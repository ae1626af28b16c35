package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** One ACL that allows an operation. The operation and the type have the names of Kafka's enums. */
public record Acl(boolean isPrefix, String operation, String type, String name) {
    static final String TOPIC = "TOPIC";
    static final String GROUP = "GROUP";
    static final String TRANSACTIONAL_ID = "TRANSACTIONAL_ID";
    static final String CLUSTER = "CLUSTER";
    static final String CLUSTER_NAME = "kafka-cluster";

    /** Returns the ACLs of a login's grants. The Job adds those for its own names. */
    static List<Acl> of(Login login) {
        List<String> groups = Stream.concat(
                        Stream.of(login.name()),
                        login.grants().stream()
                                .filter(grant -> OptionValues.kind(grant) == GrantKind.GROUP)
                                .map(Grant::name))
                .toList();
        return Stream.concat(
                        login.grants().stream().flatMap(grant -> ofGrant(grant, groups)),
                        login.permissions().stream().flatMap(text -> new KafkaPermission(text).acls().stream()))
                .distinct()
                .toList();
    }

    /** Returns whether the login's grants allow consuming a topic. */
    public static boolean mayRead(Login login, String topic) {
        return of(login).stream().anyMatch(acl -> acl.operation.matches("READ|ALL") && acl.coversTopic(topic));
    }

    /** Returns the ACLs of a grant that allow more than describing. */
    public static List<Acl> onData(Grant grant) {
        Stream<Acl> acls = OptionValues.kind(grant) == GrantKind.PERMISSION
                ? new KafkaPermission(Objects.requireNonNullElse(OptionValues.argument(grant), "")).acls().stream()
                : ofGrant(grant, List.of());
        return acls.filter(acl -> !acl.operation.startsWith("DESCRIBE")).toList();
    }

    /** Returns the names that a login owns: its own, and those of its grants. */
    public static List<Acl> ownedBy(String login, List<Grant> grants) {
        List<Acl> owned = new ArrayList<>();
        for (String type : List.of(TOPIC, GROUP, TRANSACTIONAL_ID)) {
            owned.add(new Acl(false, "ALL", type, login));
            owned.add(new Acl(true, "ALL", type, login + "."));
        }
        for (Grant grant : grants) {
            if (OptionValues.kind(grant) == GrantKind.OWN_TOPIC || OptionValues.kind(grant) == GrantKind.OWN_PREFIX) {
                owned.addAll(onData(grant));
            }
        }
        return owned;
    }

    /** Returns an ACL that stands for one topic. */
    public static Acl onTopic(String topic) {
        return new Acl(false, "ALL", TOPIC, topic);
    }

    /** Returns whether both cover some name. */
    public boolean overlaps(Acl other) {
        return type.equals(other.type) && (covers(other.name) || other.covers(name));
    }

    /** @param groups the consumer groups of the login */
    static Stream<Acl> ofGrant(Grant grant, List<String> groups) {
        String name = grant.name();
        boolean isPrefix = grant.isPrefix();
        return switch (OptionValues.kind(grant)) {
            case READ, READ_PREFIX -> on(isPrefix, TOPIC, name, "READ", "DESCRIBE_CONFIGS");
            case WRITE, WRITE_PREFIX -> on(isPrefix, TOPIC, name, "WRITE", "DESCRIBE_CONFIGS");
            case OWN_TOPIC -> on(false, TOPIC, name, "READ", "WRITE", "DESCRIBE_CONFIGS");
            case GROUP, GROUP_PREFIX -> on(isPrefix, GROUP, name, "READ");
            case TRANSACTIONAL_ID, TRANSACTIONAL_ID_PREFIX -> on(isPrefix, TRANSACTIONAL_ID, name, "WRITE");
            case OWN_PREFIX -> Stream.of(TOPIC, GROUP, TRANSACTIONAL_ID).flatMap(type -> on(true, type, name, "ALL"));
            case RETRY_TOPICS -> ofRetries(name, groups);
            case OBSERVER ->
                Stream.concat(
                        Stream.of(CLUSTER, TOPIC, GROUP)
                                .flatMap(type -> on(
                                        false,
                                        type,
                                        type.equals(CLUSTER) ? CLUSTER_NAME : "*",
                                        "DESCRIBE",
                                        "DESCRIBE_CONFIGS")),
                        on(false, TRANSACTIONAL_ID, "*", "DESCRIBE"));
            case ALL_KEYS, LIST_KEYS, PERMISSION -> Stream.empty();
        };
    }

    /**
     * Spring appends the same suffixes to the topic and to the listener's group. Older versions name the dead-letter topic with ".DLT".
     * Source: Spring for Apache Kafka 4.2.0 RetryTopicConstants and SuffixingRetryTopicNamesProviderFactory.
     */
    private static Stream<Acl> ofRetries(String topic, List<String> groups) {
        return Stream.concat(
                Stream.of("-retry", "-dlt", ".DLT")
                        .flatMap(suffix -> on(
                                suffix.equals("-retry"),
                                TOPIC,
                                topic + suffix,
                                "CREATE",
                                "READ",
                                "WRITE",
                                "DESCRIBE_CONFIGS")),
                groups.stream()
                        .flatMap(group -> Stream.of(
                                new Acl(true, "READ", GROUP, group + "-retry"),
                                new Acl(false, "READ", GROUP, group + "-dlt"))));
    }

    private static Stream<Acl> on(boolean isPrefix, String type, String name, String... operations) {
        return Stream.of(operations).map(operation -> new Acl(isPrefix, operation, type, name));
    }

    boolean coversTopic(String topic) {
        return type.equals(TOPIC) && covers(topic);
    }

    private boolean covers(String other) {
        return isPrefix ? other.startsWith(name) : name.equals("*") || name.equals(other);
    }

    /** Returns its line in the {@link Declarations}. */
    String line(String login) {
        // The Job of an older version may still run, and would remove the ACL of a grant in another format.
        return type.equals(TOPIC) && !isPrefix && operation.matches("READ|WRITE")
                ? String.join(" ", "grant", login, operation, name)
                : String.join(" ", "acl", login, isPrefix ? "PREFIXED" : "LITERAL", operation, type, name);
    }
}
