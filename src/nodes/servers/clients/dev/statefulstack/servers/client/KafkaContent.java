package dev.statefulstack.servers.client;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.*;

/** Lists what Kafka's Job maintains, and changes it as an administrator might. The second argument is a topic. */
final class KafkaContent {
    private KafkaContent() {}

    static String run(Properties properties, String command, List<String> arguments) throws Exception {
        String name = arguments.size() > 1 ? arguments.get(1) : "";
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try (Admin admin = Admin.create(properties)) {
            Stream<String> lines = switch (command) {
                case "settings" -> Stream.concat(
                        Stream.of("partitions=" + admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions().size()),
                        admin.describeConfigs(List.of(topic)).all().get().get(topic).entries().stream()
                                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                                .map(entry -> entry.name() + "=" + entry.value()));
                case "acls" -> admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                        .map(acl -> acl.entry().principal() + " " + acl.entry().operation() + " " + acl.pattern().resourceType() + " "
                                + acl.pattern().name() + (acl.pattern().patternType() == PatternType.PREFIXED ? "*" : ""));
                case "quotas" -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().entrySet().stream()
                        .map(quota -> quota.getKey().entries() + "" + quota.getValue());
                case "users" -> admin.describeUserScramCredentials().users().get().stream();
                case "truncate" -> {
                    var offset = RecordsToDelete.beforeOffset(Long.parseLong(arguments.get(2)));
                    admin.deleteRecords(Map.of(new TopicPartition(name, 0), offset)).all().get();
                    yield Stream.empty();
                }
                default -> meddle(admin, topic);
            };
            return lines.sorted().toList().toString();
        }
    }

    /** Adds the user "manual", an ACL for it, and a setting. */
    private static Stream<String> meddle(Admin admin, ConfigResource topic) throws Exception {
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("manual", scram, "manual"))).all().get();
        var resource = new ResourcePattern(ResourceType.TOPIC, topic.name(), PatternType.LITERAL);
        var entry = new AccessControlEntry("User:manual", "*", AclOperation.READ, AclPermissionType.ALLOW);
        admin.createAcls(List.of(new AclBinding(resource, entry))).all().get();
        var setting = new AlterConfigOp(new ConfigEntry("segment.ms", "600000"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(setting))).all().get();
        return Stream.empty();
    }
}
