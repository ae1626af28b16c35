import java.lang.reflect.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Reads groups of all types. Only clients from 4.1 on know streams and share groups, so those calls use reflection. */
record Groups(Admin admin) {
    static final String CONSUMER = "Consumer";

    /** Returns the type of each group: Consumer, Streams or Share. */
    @SuppressWarnings({"deprecation", "removal"})
    Map<String, String> list() throws Exception {
        Map<String, String> types = new TreeMap<>();
        admin.listConsumerGroups().all().get().forEach(group -> types.put(group.groupId(), CONSUMER));
        if (knowsAllTypes()) {
            for (Object group : (Collection<?>) all(call(admin, "listGroups")).get()) {
                String type = ((Optional<?>) call(group, "type")).map(Object::toString).orElse("");
                if (type.matches("Streams|Share")) {
                    types.put((String) call(group, "groupId"), type);
                }
            }
        }
        return types;
    }

    static boolean knowsAllTypes() {
        return Arrays.stream(Admin.class.getMethods()).anyMatch(method -> method.getName().equals("listGroups"));
    }

    /** Returns the pending answers about the positions of these groups, for {@link #offsets}. */
    Map<String, Future<?>> askOffsets(List<String> groups, Map<String, String> types) throws Exception {
        Map<String, Future<?>> answers = new TreeMap<>();
        Map<String, ListConsumerGroupOffsetsSpec> committing = new HashMap<>();
        for (String group : groups) {
            if (types.get(group).equals("Share")) {
                Object spec = Class.forName(Admin.class.getPackageName() + ".ListShareGroupOffsetsSpec").getConstructor().newInstance();
                var answer = (org.apache.kafka.common.KafkaFuture<?>) all(call(admin, "listShareGroupOffsets", Map.of(group, spec)));
                answers.put(group, answer.thenApply(byGroup -> ((Map<?, ?>) byGroup).get(group)));
            } else {
                committing.put(group, new ListConsumerGroupOffsetsSpec());
            }
        }
        if (!committing.isEmpty()) {
            var result = admin.listConsumerGroupOffsets(committing);
            committing.keySet().forEach(group -> answers.put(group, result.partitionsToOffsetAndMetadata(group)));
        }
        return answers;
    }

    /** Returns the offset of the first record that a group has not finished, in each partition that it reads. */
    static Map<TopicPartition, Long> offsets(Object answer) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var each : ((Map<?, ?>) answer).entrySet()) {
            Object position = each.getValue();
            long offset = position == null ? -1 : position instanceof OffsetAndMetadata commit ? commit.offset() : (Long) call(position, "startOffset");
            if (offset >= 0) {
                offsets.put((TopicPartition) each.getKey(), offset);
            }
        }
        return offsets;
    }

    /** Returns the pending descriptions of these groups, for {@link #members}. */
    Map<String, Future<?>> askMembers(List<String> groups, Map<String, String> types) throws Exception {
        Map<String, Future<?>> answers = new TreeMap<>();
        for (String type : new TreeSet<>(types.values())) {
            List<String> own = groups.stream().filter(group -> types.get(group).equals(type)).toList();
            if (!own.isEmpty()) {
                ((Map<?, ?>) call(call(admin, "describe" + type + "Groups", own), "describedGroups"))
                        .forEach((group, answer) -> answers.put((String) group, (Future<?>) answer));
            }
        }
        return answers;
    }

    static int members(Object description) throws Exception {
        return ((Collection<?>) call(description, "members")).size();
    }

    private static Future<?> all(Object result) throws Exception {
        return (Future<?>) call(result, "all");
    }

    private static Object call(Object target, String name, Object... arguments) throws Exception {
        for (Method method : target.getClass().getMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
                return method.invoke(target, arguments);
            }
        }
        throw new NoSuchMethodException(name);
    }
}
