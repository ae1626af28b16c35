import java.util.*;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.resource.*;

/** The baseline of kafka-job.sh: creates the same topics, ACLs and users in three requests, and reads nothing. */
class BareAdmin {
    public static void main(String[] arguments) throws Exception {
        List<AclBinding> acls = new ArrayList<>();
        List<UserScramCredentialAlteration> users = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            String login = "login-" + i;
            users.add(new UserScramCredentialUpsertion(login, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "secret"));
            var all = new AccessControlEntry("User:" + login, "*", AclOperation.ALL, AclPermissionType.ALLOW);
            for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
                acls.add(new AclBinding(new ResourcePattern(type, login, PatternType.LITERAL), all));
                acls.add(new AclBinding(new ResourcePattern(type, login + ".", PatternType.PREFIXED), all));
            }
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS")))) {
            admin.createTopics(IntStream.rangeClosed(1, 1000).mapToObj(i -> new NewTopic("topic-" + i, 1, (short) 1)).toList()).all().get();
            admin.createAcls(acls).all().get();
            admin.alterUserScramCredentials(users).all().get();
        }
    }
}
