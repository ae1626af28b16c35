package dev.statefulstack.internal.ops.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** From the servers' logs to the lines of {@code doctor}. {@code ValkeyUsersTest} reads the ACL LOG of a real server. */
class DenialsTest {
    private static final String SHOP = Environment.only(
                    StatefulStack.kafka("kafka").namespace("shop"),
                    StatefulStack.postgresql("db").namespace("shop"),
                    StatefulStack.rabbitmq("mq").namespace("shop"),
                    StatefulStack.etcd("etcd").namespace("shop"),
                    StatefulStack.valkey("cache").namespace("shop"))
            .secure()
            .yaml();
    private static final List<LiveStack> STACKS = Shop.stacks(Shop.running(SHOP));

    private final List<String> problems = new ArrayList<>();

    private List<String> diagnose(String stack, Kube.Result answer) {
        return Denials.diagnose(
                (timeout, input, arguments) -> answer,
                Kube.QUICK,
                List.of(LiveStacks.named(stack, STACKS, "shop")),
                problems);
    }

    private static String kafka(String user, String operation, String resource) {
        return "INFO Principal = User:" + user + " is Denied operation = " + operation
                + " from host = 192.0.2.1 on resource = " + resource.replaceFirst(":", ":LITERAL:")
                + " for request = Metadata with resourceRefCount = 1 based on rule DefaultDeny\n";
    }

    static Stream<Arguments> records() {
        String etcd =
                "\"request\":\"header:<ID:1 username:\\\"app\\\" auth_revision:7 > put:<key:\\\"KEY\\\" value_size:1 >\",\"error\":\"auth: permission denied\"";
        return Stream.of(
                Arguments.of("kafka", kafka("app.2", "DESCRIBE", "Topic:a-b-retry-1000"), Grant.retryTopics("a-b")),
                Arguments.of(
                        "kafka",
                        kafka("_certificate.app.1", "READ", "Group:audit"),
                        Grant.permission("--operation Read --group audit")),
                Arguments.of("kafka", kafka("app", "CREATE", "Topic:counter-a-changelog"), Grant.ownPrefix("counter-")),
                Arguments.of("kafka", kafka("app", "DESCRIBE_CONFIGS", "Cluster:kafka-cluster"), Grant.observer()),
                Arguments.of(
                        "kafka",
                        kafka("app", "CREATE", "Topic:_schemas"),
                        Grant.permission("--operation CREATE --topic _schemas")),
                Arguments.of(
                        "mq",
                        "configure access to exchange 'a.b' in vhost 'orders' refused for user 'app'",
                        Grant.permission("vhost=orders configure=^a\\.b$")),
                Arguments.of(
                        "mq",
                        "write access to queue 'amq.gen-s3cr3t' in vhost '/' refused for user 'app'",
                        Grant.permission("vhost=/ write=^amq\\.gen-")),
                Arguments.of("mq", "access to vhost 'orders' refused for user 'app'", Grant.read("orders")),
                Arguments.of(
                        "mq",
                        "HTTP access denied: user 'app' - Not management user",
                        Grant.permission("tags=management")),
                Arguments.of(
                        "db",
                        "UTC [7] app.2@orders ERROR:  permission denied for table a\r\nSTATEMENT: s3cr3t",
                        Grant.write("orders")),
                Arguments.of(
                        "db",
                        "UTC [7] app@app ERROR:  permission denied to create extension \"vector\"",
                        ".extension(\"app\", \"vector\")"),
                Arguments.of("etcd", etcd.replace("KEY", "/orders/s3cr3t"), Grant.write("orders")),
                Arguments.of("etcd", etcd.replace("KEY", "/s3cr3t/a"), "begin its keys with /app/"));
    }

    @ParameterizedTest
    @MethodSource("records")
    void aDenialOfAllMembersIsPrintedOnceWithItsCall(String stack, String log, Object call) {
        List<String> lines = diagnose(stack, new Kube.Result(0, log, ""));

        assertThat(lines).hasSize(2).noneMatch(line -> line.contains("s3cr3t"));
        assertThat(lines.get(0)).startsWith("info [client-denied] " + stack + ": app was not allowed to ");
        assertThat(lines.get(1)).contains(call.toString());
    }

    @Test
    void oneLoginDoesNotHideTheOthers() {
        String log = IntStream.range(0, 25)
                        .mapToObj(i -> kafka("app", "READ", "Group:g" + i))
                        .collect(Collectors.joining())
                + kafka("monitoring", "READ", "Group:a")
                + kafka("other", "READ", "Group:a");

        assertThat(diagnose("kafka", new Kube.Result(0, log, ""))).hasSize(43).contains("  and 5 more");
    }

    @Test
    void anUnreadableMemberIsNamedWithoutItsOutput() {
        assertThat(diagnose("cache", new Kube.Result(1, "s3cr3t", "connection reset")))
                .isEmpty();
        assertThat(problems).hasSize(3).contains("the denied requests of cache-0: connection reset");
    }
}
