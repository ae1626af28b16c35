package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.PermissionBase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/** ACLs in the flags of {@code kafka-acls.sh}. As there, each operation applies to each resource. */
public final class KafkaPermission extends PermissionBase {
    private record Resource(String type, String name) {}

    private final List<Resource> resources = new ArrayList<>();
    private final List<String> operations = new ArrayList<>();
    private final List<Acl> acls = new ArrayList<>();
    private boolean isPrefix;

    public KafkaPermission(String text) {
        super("write flags of kafka-acls.sh, as in \"--operation Create --topic _schemas\". The others are --group,"
                + " --transactional-id, --cluster and --resource-pattern-type prefixed");
        Deque<String> rest = new ArrayDeque<>();
        words(text).forEach(word -> rest.addAll(word.startsWith("--") ? List.of(word.split("=", 2)) : List.of(word)));
        while (!rest.isEmpty()) {
            readFlag(rest.remove(), rest);
        }
        if (operations.isEmpty() || resources.isEmpty()) {
            refuse("it names no " + (operations.isEmpty() ? "operation" : "resource"));
        }
        resources.forEach(resource -> operations.stream().distinct().forEach(operation -> addAcl(resource, operation)));
    }

    List<Acl> acls() {
        return acls;
    }

    private void readFlag(String flag, Deque<String> rest) {
        switch (flag) {
            case "--operation" -> operations.add(value(flag, rest));
            case "--topic" -> resources.add(new Resource(Acl.TOPIC, value(flag, rest)));
            case "--group" -> resources.add(new Resource(Acl.GROUP, value(flag, rest)));
            case "--transactional-id" -> resources.add(new Resource(Acl.TRANSACTIONAL_ID, value(flag, rest)));
            case "--cluster" -> resources.add(new Resource(Acl.CLUSTER, Acl.CLUSTER_NAME));
            case "--resource-pattern-type" -> {
                String type = value(flag, rest);
                isPrefix = type.equalsIgnoreCase("prefixed");
                if (!isPrefix && !type.equalsIgnoreCase("literal")) {
                    refuse("the pattern type '" + type + "' is neither literal nor prefixed");
                }
            }
            default -> refuse("'" + flag + "' is not one of the supported flags");
        }
    }

    /** Takes a flag's value, without the quotes that a shell needs. */
    private String value(String flag, Deque<String> rest) {
        if (rest.isEmpty() || rest.element().startsWith("--")) {
            refuse(flag + " has no value");
            return "";
        }
        return rest.remove().replaceFirst("^(['\"])(.*)\\1$", "$2");
    }

    private void addAcl(Resource resource, String written) {
        List<String> known = operationsOn(resource.type());
        String operation = known.stream()
                .filter(written.replace("_", "")::equalsIgnoreCase)
                .findFirst()
                .orElse("");
        boolean isCluster = resource.type().equals(Acl.CLUSTER);
        String name = resource.name();
        if (operation.isEmpty()) {
            refuse("'" + written + "' is no operation on " + resource.type() + ", which has "
                    + String.join(", ", known));
        } else if (name.contains("*") && (isPrefix || name.length() > 1)) {
            refuse("Kafka takes the * in '" + name
                    + "' literally; a prefix has no *, and needs --resource-pattern-type prefixed");
        } else if (!name.matches(resource.type().equals(Acl.TOPIC) ? "[\\w.*-]{1,249}" : "[^|'\"]{1,249}")) {
            refuse("'" + name + "' is not a valid name for " + resource.type());
        }
        checkIsOne(name);
        Acl acl = new Acl(
                isPrefix && !isCluster,
                operation.replaceAll("(?<=.)(?=[A-Z])", "_").toUpperCase(Locale.ROOT),
                resource.type(),
                name);
        acls.add(acl);
        if (isCluster && operation.matches("All|Alter.*|ClusterAction")) {
            escalates(operation + " on the cluster");
        } else if (acl.coversTopic(KafkaState.LEDGER) && operation.matches("All|Write")) {
            escalates(operation + " on the Job's topic " + KafkaState.LEDGER);
        }
    }

    /** A broker accepts any pair, although the others have no effect. */
    private static List<String> operationsOn(String type) {
        return switch (type) {
            case Acl.TOPIC ->
                List.of(
                        "Read",
                        "Write",
                        "Create",
                        "Delete",
                        "Alter",
                        "Describe",
                        "DescribeConfigs",
                        "AlterConfigs",
                        "All");
            case Acl.GROUP -> List.of("Read", "Delete", "Describe", "DescribeConfigs", "AlterConfigs", "All");
            case Acl.CLUSTER ->
                List.of(
                        "Create",
                        "Alter",
                        "Describe",
                        "DescribeConfigs",
                        "AlterConfigs",
                        "ClusterAction",
                        "IdempotentWrite",
                        "All");
            default -> List.of("Write", "Describe", "All");
        };
    }

    @Override
    public String listFix() {
        return "repeat the flag for each name, as in \"--group a --group b\"";
    }
}
