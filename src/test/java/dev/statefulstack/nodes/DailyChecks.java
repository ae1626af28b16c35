package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Checks {@code status}, {@code shell} and {@code port-forward} with a healthy, secure stack of any system. */
final class DailyChecks {
    /**
     * What a user types for one system. The checks write nothing that a scenario's client reads.
     *
     * @param command needs the administrator's permissions, and prints {@code prints}
     * @param failing a command that the server rejects
     * @param input is piped to {@code reader}, which prints {@code echoes}; an empty reader is the client's prompt
     * @param forwarded connects to the printed URL, and prints {@code connected}; empty where forwarding is refused
     */
    private record Typed(
            String command,
            String prints,
            String failing,
            String input,
            String reader,
            String echoes,
            String forwarded,
            String connected) {}

    /** Verifies the certificate for the name in the URL. */
    static final String HANDSHAKE = "handshake() { openssl s_client -connect 127.0.0.1:$port -CAfile \"$ca\""
            + " -verify_return_error -brief \"$@\" 2>&1; }\n";

    private static final String VERIFIED = "Verification: OK";

    private static final Map<String, Typed> BY_SYSTEM = Map.of(
            "postgresql",
            new Typed(
                    "psql -Atc 'SELECT current_user, pg_is_in_recovery()'",
                    "postgres|f",
                    "psql -c 'SELECT nothing'",
                    "SELECT 6 * 7;",
                    "",
                    "42",
                    """
                    handshake -starttls postgres -verify_hostname "$host" </dev/null
                    if has psql; then
                      [ "$(PGPASSWORD=$secret eval "$client -Atc 'SELECT pg_is_in_recovery()'")" = f ]
                      if PGPASSWORD=$secret psql "${url/$host/another-name}" -c SELECT; then exit 1; fi
                    fi""",
                    VERIFIED),
            "kafka",
            new Typed(
                    "kafka-acls.sh --list --topic unused",
                    "",
                    "kafka-topics.sh --describe --topic missing",
                    "kafka-topics.sh --create --if-not-exists --topic daily"
                            + " && echo from-input | kafka-console-producer.sh --topic daily"
                            + " && kafka-console-consumer.sh --topic daily --partition 0 --offset earliest --max-messages 1"
                            + " && kafka-cluster.sh cluster-id && kafka-topics.sh --list",
                    "",
                    "from-input\nCluster ID: ",
                    "",
                    ""),
            "valkey",
            new Typed(
                    "valkey-cli role",
                    "master",
                    "valkey-cli no-such-command",
                    "acl whoami",
                    "",
                    "default",
                    """
                    handshake -verify_hostname "$host" </dev/null
                    if has redis-cli; then echo "$secret" | eval "redis-cli ${client#* } role" | grep master; fi""",
                    VERIFIED),
            "etcd",
            new Typed(
                    "etcdctl user list",
                    "root",
                    "etcdctl user get missing",
                    "put /daily \"two words\"\netcdctl get /daily\ndel /daily",
                    "",
                    "two words",
                    """
                    handshake -verify_ip 127.0.0.1 </dev/null
                    if has etcdctl; then ETCDCTL_PASSWORD=$secret eval "$client" | grep started; fi""",
                    VERIFIED),
            "zookeeper",
            new Typed(
                    "zkCli.sh whoami",
                    "CN=admin",
                    "zkCli.sh get /missing",
                    "ls /zookeeper",
                    "",
                    "quota",
                    """
                    echo srvr | handshake -verify_hostname "$host" -cert <(echo "$secret") -key <(echo "$secret") -ign_eof || true""",
                    "Mode: "),
            "rabbitmq",
            new Typed(
                    "rabbitmqctl list_users",
                    "administrator",
                    "rabbitmqctl list_user_permissions missing",
                    "rabbitmq-diagnostics check_running",
                    "",
                    "fully booted",
                    """
                    handshake -verify_hostname "${url##*=}" </dev/null
                    web=$(field url | tail -n 1)
                    echo "user = admin:$secret" | curl -fsS -K - --cacert "$ca" --resolve "${web#*//}:127.0.0.1" "$web/api/whoami\"""",
                    "administrator"),
            "cassandra",
            new Typed(
                    "cqlsh --request-timeout=60 -e 'LIST ROLES'",
                    "admin",
                    "cqlsh -e 'SELECT * FROM missing.missing'",
                    "SELECT key FROM system.local;",
                    "",
                    "local",
                    "",
                    ""),
            "elasticsearch",
            new Typed(
                    "es /_security/_authenticate",
                    "superuser",
                    "es /missing",
                    "{\"text\": \"Two Words\"}",
                    "es /_analyze -d @-",
                    "\"token\":\"words\"",
                    // The test image lacks the module that serves the root path.
                    "echo \"user = elastic:$secret\" | eval \"${client/--user elastic/-fsS -K -}/_cluster/health\"",
                    "cluster_name"));

    /** Starts the command, and reads what it prints into variables. */
    static final String FORWARD = """
            has() { command -v "$1" >/dev/null || { echo "not run, because it is not installed: $1"; false; }; }
            field() { sed -n "s/^$1: *//p" forward.out; }
            : >forward.out
            %sdev.statefulstack.Main port-forward %s >forward.out &
            forward=$!
            trap 'cat forward.out; kill $forward' EXIT
            until grep -qs '^ca:' forward.out; do kill -0 $forward; sleep 0.2; done
            url=$(field url | head -n 1) client=$(field client) ca=$(field ca)
            [[ $url =~ ([a-z0-9.-]+):([0-9]+) ]]
            host=${BASH_REMATCH[1]} port=${BASH_REMATCH[2]}
            secret=$(eval "$(field '\\(password\\|keystore\\)')")
            %s
            trap - EXIT
            cat forward.out
            kill $forward
            wait $forward || true
            [ ! -e "$ca" ]
            while (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do sleep 0.2; done
            """;

    /** Records the arguments of kubectl, which contain those of the program in the pod. */
    static final String RECORDED = """
            mkdir -p recorded
            printf '#!/bin/sh\\necho "$*" >>"%s/arguments.log"\\nexec %s "$@"\\n' "$PWD" "$(command -v kubectl)" >recorded/kubectl
            chmod +x recorded/kubectl
            PATH=$PWD/recorded:$PATH
            """;

    private final Function<String, Result> terminal;
    private final String namespace;
    private final String stack;
    private final MapNode status;
    private final String system;
    private final Typed typed;

    private DailyChecks(Function<String, Result> terminal, String namespace, String stack) {
        this.terminal = terminal;
        this.namespace = namespace;
        this.stack = stack;
        Await.success(
                "status has no complaint about " + stack,
                Await.LONG,
                Scenario.PAUSE,
                () -> type("statefulstack status " + stack + target() + " --format json | tee status.json"));
        MapNode json = Objects.requireNonNull(YamlReader.read("status.json", type("cat status.json"))
                .documents()
                .getFirst()
                .root());
        status = Nodes.maps(json, "stacks").getFirst();
        system = Nodes.text(status, "system");
        typed = Objects.requireNonNull(BY_SYSTEM.get(system), system);
    }

    /** All checks. */
    static void check(Scenario scenario, String stack) {
        check(scenario::run, Namespace.NAME, stack);
    }

    /** The same with any terminal that runs commands in a folder of its own. */
    static void check(Function<String, Result> terminal, String namespace, String stack) {
        DailyChecks checks = new DailyChecks(terminal, namespace, stack);
        checks.json();
        checks.text();
        checks.shell();
        checks.portForward();
    }

    /** One call of each command. */
    static void checkBriefly(Scenario scenario, String stack) {
        DailyChecks checks = new DailyChecks(scenario::run, Namespace.NAME, stack);
        checks.json();
        checks.command();
        checks.portForward();
    }

    private String target() {
        return " -n " + namespace + " --timeout=180s";
    }

    /** Each stack has its own folder for the files of the checks. */
    private Result run(String commands) {
        return terminal.apply("mkdir -p daily-" + stack + "; cd daily-" + stack + "\n" + commands);
    }

    private String type(String commands) {
        Result result = run(commands);
        assertThat(result.exitCode())
                .as("%s%n%s%s", commands, result.out(), result.err())
                .isZero();
        return result.out();
    }

    private void json() {
        List<MapNode> members = Nodes.maps(status, "members");
        assertThat(Nodes.text(status, "state")).isEqualTo("healthy");
        assertThat(Nodes.text(status, "ready")).isEqualTo(Integer.toString(members.size()));
        assertThat(Nodes.text(status, "version")).matches("[0-9.]+");
        assertThat(Nodes.text(status, "certificateExpiry")).matches("2\\d{3}-.*Z");
        assertThat(Nodes.text(status, "diskPercent").matches("\\d+")).isEqualTo(!system.equals("etcd"));
        assertThat(members.stream()
                        .filter(member -> Nodes.text(member, "role").matches("primary|leader|master|standalone"))
                        .map(member -> Nodes.text(member, "name")))
                .containsExactlyElementsOf(
                        system.matches("cassandra|rabbitmq") ? List.of() : List.of(Nodes.text(status, "leader")));
        assertThat(Nodes.text(status, "lag").matches("\\d+"))
                .isEqualTo(members.size() > 1 && !system.matches("cassandra|rabbitmq|elasticsearch"));
    }

    private void text() {
        String text = type("statefulstack status " + stack + target());
        System.out.println("status\n" + text);
        assertThat(text).containsPattern("(?m)^" + stack + " +" + system + " [0-9.]+ +(\\d)/\\1 ");
        Nodes.maps(status, "members")
                .forEach(member -> assertThat(text).containsPattern("(?m)^" + Nodes.text(member, "name") + " +ready "));
    }

    private void command() {
        assertThat(type(RECORDED + shell(typed.command()))).contains(typed.prints());
    }

    private void shell() {
        type("kubectl -n " + namespace + " get secrets -o jsonpath='{range .items[*]}{.data.password}{\"\\n\"}{end}'"
                + " | grep . | while read -r value; do echo $value | base64 -d; echo; done >passwords || true");
        String before = filesWithPasswords();
        command();
        Result failed = run(RECORDED + shell(typed.failing()));
        assertThat(failed.exitCode()).as(failed.out() + failed.err()).isPositive();
        assertThat(failed.err()).contains("command terminated with exit code " + failed.exitCode());
        assertThat(type(RECORDED + shell(typed.reader()) + " <<'END'\n" + typed.input() + "\nEND"))
                .contains(typed.echoes());
        if (system.equals("kafka")) {
            assertThat(type(shell("kafka-topics.sh --list")).lines()).contains("daily");
        }
        assertThat(type("cat arguments.log")).contains("exec ");
        assertThat(run("grep -cFf passwords arguments.log").exitCode())
                .as("grep finds no password in the arguments")
                .isOne();
        assertThat(filesWithPasswords()).isEqualTo(before);
    }

    private String shell(String command) {
        return "statefulstack shell " + stack + target() + (command.isEmpty() ? "" : " -- " + command);
    }

    /** etcd's image has no grep, and no directory for temporary files. ZooKeeper has no passwords. */
    private String filesWithPasswords() {
        return system.matches("etcd|zookeeper")
                ? ""
                : type(shell("sh -c 'grep -rlsFf - /tmp \"$HOME\"/.[a-z]* | sort'") + " <passwords");
    }

    private void portForward() {
        if (typed.forwarded().isEmpty()) {
            Result refused = run("statefulstack port-forward " + stack + target());
            assertThat(refused.err()).contains("connects to every", "statefulstack shell " + stack);
            assertThat(refused.exitCode()).isEqualTo(2);
            return;
        }
        String printed = type(HANDSHAKE + FORWARD.formatted(NamespaceAdmin.JAVA, stack + target(), typed.forwarded()));
        System.out.println("port-forward\n" + printed);
        assertThat(printed).contains(typed.connected());
        if (system.matches("postgresql|valkey")) {
            assertThat(printed).contains("Forwarding to " + Nodes.text(status, "leader") + ".");
        }
    }
}
