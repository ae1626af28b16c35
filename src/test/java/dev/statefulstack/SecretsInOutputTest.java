package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.statefulstack.change.Change;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.lint.LintResult;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackBase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants a marker in each kind of place that holds a secret, and searches every format of every command for it. */
class SecretsInOutputTest {
    /** Each marker has it at both ends, so that an abbreviated one is found too. */
    private static final String MARK = "739155";

    private static final String VALUE = "§";

    /** Fields of a container, in JSON with single quotes. */
    private static final List<String> IN_CONTAINER = List.of(
            env("DB_PASSWORD", "§"),
            env("RABBITMQ_DEFAULT_PASS", "§"),
            env("MYSQL_PWD", "§"),
            env("API_KEY", "§"),
            env("RABBITMQ_ERLANG_COOKIE", "§"),
            env("DATABASE_URL", "postgres://app:§@db.example.com/app"),
            env("JDBC", "jdbc:postgresql://db/app?user=app&password=§&ssl=true"),
            env("CONNECTION", "Server=db;User Id=app;Password=§;Database=app"),
            env("DSN", "app:§@tcp(db:3306)/app"),
            env("JAVA_OPTS", "-Xmx1g -Djavax.net.ssl.keyStorePassword=§ -Da=b"),
            env("LOGIN", "a.PlainLoginModule required username=\\'a\\' password=\\'§\\';"),
            "'env': [{'value': '§', 'name': 'AUTH_TOKEN'}]",
            "'env': [{'name': 'DB_PASSWORD', 'value': #}]",
            "'env': [{'name': 'DB_PASSWORD', 'valeu': '§'}]",
            "'env': [{'name': 'DB_PASSWORD=§'}]",
            "'env': ['DB_PASSWORD=§']",
            "'args': ['--password=§', '--port=1']",
            "'args': ['--requirepass', '§', '--port=1']",
            "'command': ['sh', '-c', 'exec server --password § --port 1']",
            "'livenessProbe': {'exec': {'command': ['redis-cli', '-a', '§', 'ping']}}",
            "'livenessProbe': {'httpGet': {'port': 80, 'httpHeaders': [{'name': 'Authorization', 'value': 'Basic §'}]}}");

    /** Other objects: their kind, then their fields. */
    private static final List<String> IN_OBJECT = List.of(
            "Secret 'data': {'a': '§!'}",
            "Secret 'data': {'a': 'a.b:§'}",
            "Secret 'data': {'a': #}",
            "Secret 'data': '§'",
            "Secret 'stringData': {'a': '§'}",
            "Secret 'stringData': {'a': #}",
            "Secret 'stringData': {'a': ['§']}",
            "Secret 'stringData': {'a': 'first\\nsecond: §\\n'}",
            file("DB_PASSWORD", "§"),
            "ConfigMap 'data': {'DB_PASSWORD': #}",
            file("url", "amqp://app:§@mq"),
            file("app.properties", "a=1\\nssl.key.password=§\\n"),
            file("app.properties", "db.password=§"),
            file("app.yaml", "db:\\n  password: §\\n"),
            file("app.json", "{\\'db\\': {\\'password\\': \\'§\\'}}"),
            file("redis.conf", "port 1\\nmasterauth §\\n"),
            file("users.acl", "user app on >§ ~* +@all"),
            file("server.pem", "-----BEGIN PRIVATE KEY-----\\n§\\n-----END PRIVATE KEY-----\\n"),
            "Database 'spec': {'admin': {'password': '§'}}");

    private static final String SET = """
            {'apiVersion': 'apps/v1', 'kind': 'StatefulSet', 'metadata': {'name': 'db', 'namespace': 'prod'%s}, 'spec': {\
            'serviceName': 'missing', 'replicas': 1, 'selector': {'matchLabels': {'app': 'db'}}, 'template': {\
            'metadata': {'labels': {'app': 'db'}}, 'spec': {'volumes': [{'name': 'files', 'configMap': {'name': 'db'}}],\
             'containers': [{'name': 'db', 'image': 'example.com/db', 'volumeMounts': [{'name': 'files', 'mountPath': '/etc/db'}]%s}]}}}%s}""";

    @TempDir
    Path folder;

    private static String env(String name, String value) {
        return "'env': [{'name': '" + name + "', 'value': '" + value + "'}]";
    }

    private static String file(String key, String text) {
        return "ConfigMap 'data': {'" + key + "': '" + text + "'}";
    }

    static Stream<String> places() {
        return Stream.concat(IN_CONTAINER.stream(), IN_OBJECT.stream());
    }

    static List<String> sampleOfPlaces() {
        return Samples.of(places().toList());
    }

    private static String marker(Random random) {
        String characters = "abcXYZ019-_+!%^";
        StringBuilder marker = new StringBuilder("q" + MARK);
        random.ints(random.nextBoolean() ? 4 : 150, 0, characters.length())
                .forEach(i -> marker.append(characters.charAt(i)));
        return marker + MARK + "z";
    }

    /** The manifests in JSON, each on one line. */
    private static List<String> manifests(String place, Random random, String metadata) {
        String fields = place.replace(VALUE, marker(random)).replace("#", MARK + (10 + random.nextInt(90)));
        if (place.startsWith("'")) {
            return List.of(SET.formatted(metadata, ", " + fields, "").replace('\'', '"'));
        }
        String[] parts = fields.split(" ", 2);
        String object =
                "{'apiVersion': '%s', 'kind': '%s', 'metadata': {'name': 'db', 'namespace': 'prod'%s}, 'typo': 1, %s}"
                        .formatted(parts[0].equals("Database") ? "example.com/v1" : "v1", parts[0], metadata, parts[1]);
        return List.of(SET.formatted(metadata, "", "").replace('\'', '"'), object.replace('\'', '"'));
    }

    private static String block(List<String> manifests) {
        StringBuilder yaml = new StringBuilder();
        for (String json : manifests) {
            yaml.append(YamlWriter.SEPARATOR)
                    .append(YamlWriter.write(List.of(
                            YamlReader.read("", json).documents().getFirst().root())));
        }
        return yaml.toString();
    }

    private static String list(List<String> manifests) {
        return "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [" + String.join(", ", manifests) + "]}\n";
    }

    @ParameterizedTest
    @MethodSource("sampleOfPlaces")
    void lintImportAndDiagram(String place) throws IOException {
        List<String> manifests = manifests(place, new Random(place.hashCode()), "");
        String block = block(manifests);
        List<String> texts =
                new ArrayList<>(List.of(block, list(manifests), list(manifests).replace("]}\n", "\n")));
        // Syntax errors and a duplicate key in the marker's own line.
        texts.add(block.replaceAll("(?m)^(.*" + MARK + ".*)$", "$1: \"a"));
        texts.add(block.replaceAll("(?m)^ (.*" + MARK + ".*)$", " \t$1"));
        texts.add(block.replaceAll("(?m)^(.*: .*" + MARK + ".*)$", "$1\n$1"));
        for (String start : List.of("*", "@", "!", "\"", "&", "{")) {
            texts.add(block.replaceFirst(": \"?(q" + MARK + ")", ": " + start + "$1"));
        }
        for (String text : texts) {
            String file = write("a.yaml", text);
            LintResult result = StatefulStack.lint(file).run();
            for (String format : List.of("text", "json", "sarif", "gitlab")) {
                assertClean(result.as(format, false), text);
            }
            assertClean(
                    result.infos(false) + result.baseline() + result.findings() + result.failures() + result.diagram(),
                    text);
        }
        assertClean(run("import", write("a.yaml", block)), block);
        assertClean(run("plan", "--details", write("a.yaml", block), write("b.yaml", texts.get(3))), texts.get(3));
    }

    @ParameterizedTest
    @MethodSource("sampleOfPlaces")
    void plan(String place) throws IOException {
        Random random = new Random(place.hashCode());
        Path old = Path.of(write("old.yaml", block(manifests(place, random, ""))));
        Path now = Path.of(write("new.yaml", block(manifests(place, random, ""))));
        Path without = Path.of(write("without.yaml", block(manifests("ConfigMap 'data': {'a': 'b'}", random, ""))));
        String applied = Json.write(manifests(place, random, "").get(place.startsWith("'") ? 0 : 1))
                .strip();
        String stored = ", 'uid': '1', 'resourceVersion': '5', 'annotations': {'copy': " + applied + "}";
        Path cluster = Path.of(write("cluster.json", list(manifests(place, random, stored))));

        for (List<Path> pair : List.of(
                List.of(old, now),
                List.of(without, now),
                List.of(old, without),
                List.of(cluster, now),
                List.of(cluster, without),
                List.of(old, cluster))) {
            Change change = Changes.between(pair.get(0), pair.get(1));
            assertClean(
                    change.text()
                            + change.json()
                            + Change.markdown(Map.of("prod", change))
                            + change.steps()
                            + change.verdicts(),
                    pair);
        }
        assertThat(Changes.between(without, now).verdicts())
                .as("the change is reported")
                .isNotEmpty();
    }

    @Test
    void planShowsWhatIsNoSecret() throws IOException {
        String url = env("URL", "postgres://app:§@db/app");
        String old = block(manifests(url, new Random(1), ""));
        String rotated = block(manifests(url, new Random(2), ""));

        assertThat(run("plan", "--details", write("a.yaml", old), write("b.yaml", rotated)))
                .contains("env[URL].value: secret changed in postgres://app:***@db/app");
        assertThat(run("plan", "--details", write("a.yaml", old), write("b.yaml", old.replace("@db/", "@other/"))))
                .contains("postgres://app:***@db/app -> postgres://app:***@other/app\n");
        assertThat(run("plan", "--details", write("a.yaml", old), write("b.yaml", rotated.replace("@db/", "@other/"))))
                .contains("@other/app, secret changed");
    }

    @Test
    void doctor() throws IOException {
        Random random = new Random(1);
        for (String said : List.of(
                "cannot connect to postgres://app:§@db/app",
                "fatal: bad line: requirepass §",
                "{\\'level\\': \\'error\\', \\'msg\\': \\'dial host=db password=§ failed\\'}",
                "bad key\\n-----BEGIN PRIVATE KEY-----\\n§",
                "the server refuses KNOWN")) {
            String known = marker(random);
            String message = said.replace(VALUE, marker(random)).replace("KNOWN", known);
            for (String state : List.of(
                    "'state': {'waiting': {'reason': 'CrashLoopBackOff'}}, 'lastState': {'terminated': {'exitCode': 1, 'message': '%s'}}",
                    "'state': {'waiting': {'reason': 'CreateContainerError', 'message': '%s'}}",
                    "'state': {'running': {}}")) {
                String pod = """
                        {'apiVersion': 'v1', 'kind': 'Pod', 'metadata': {'name': 'db-0', 'namespace': 'prod', 'labels': {'app': 'db'},\
                         'ownerReferences': [{'kind': 'StatefulSet', 'name': 'db'}]}, 'spec': {'nodeName': 'a', 'containers': [{'name': 'db'}]},\
                         'status': {'phase': 'Running', 'containerStatuses': [{'name': 'db', 'ready': false, 'restartCount': 3, %s}]}}""".formatted(state.replace("%s", message));
                String event = """
                        {'apiVersion': 'v1', 'kind': 'Event', 'metadata': {'name': 'e', 'namespace': 'prod'}, 'type': 'Warning', 'reason': 'Unhealthy',\
                         'involvedObject': {'kind': 'Pod', 'name': 'db-0', 'namespace': 'prod'}, 'message': 'Readiness probe failed: %s'}""".formatted(message);
                String set = SET.formatted("", ", " + env("DB_PASSWORD", known), ", 'status': {'replicas': 1}");
                String report = run(
                        "doctor", write("a.json", list(List.of(set, pod, event)).replace('\'', '"')));

                assertClean(report, message);
                assertThat(report).contains("db-0").contains("***");
            }
        }
    }

    @Test
    void findingsAndExceptionsOfStacks() {
        List<Function<String, StackBase<?>>> stacks = List.of(
                secret -> StatefulStack.valkey("a").config("requirepass", secret),
                secret -> StatefulStack.valkey("a").config("masterauth", secret),
                secret -> StatefulStack.valkey("a").config("user", "app on >" + secret + " ~* +@all\n"),
                secret -> StatefulStack.valkey("a").adminPassword(secret, "password"),
                secret -> StatefulStack.rabbitmq("a").config("default_pass", secret + "\n"),
                secret -> StatefulStack.kafka("a").config("ssl.key.password", secret),
                secret -> StatefulStack.kafka("a")
                        .config("sasl.jaas.config", "a.B required password=\"" + secret + "\";"),
                secret -> StatefulStack.cassandra("a").config("server_encryption_options.keystore_password", secret),
                secret -> StatefulStack.elasticsearch("a").insecure().config("s3.client.a.secret_key", "*" + secret),
                secret -> StatefulStack.postgresql("a").config("primary_conninfo", "host=a password=" + secret),
                secret -> StatefulStack.postgresql("a").hba("hots all all all ldap ldapbindpasswd=" + secret),
                secret -> StatefulStack.etcd("a").env("ROOT_PASS", secret),
                secret -> StatefulStack.etcd("a").env("A URL", "https://app:" + secret + "@a"),
                secret -> StatefulStack.of("a").image("a:1").command("run", "--password", secret, "\0"));
        Random random = new Random(1);
        for (Function<String, StackBase<?>> make : stacks) {
            StackBase<?> stack = make.apply(marker(random)).namespace("prod");

            assertThat(stack.findings()).isNotEmpty();
            assertClean(stack.findings() + " " + catchThrowable(stack::manifests), "");
        }
        places().forEach(place -> {
            String yaml = block(manifests(place, random, ""));
            for (String text : List.of(yaml, yaml.replaceFirst(": \"?q" + MARK, ": *q" + MARK))) {
                Environment own = Environment.only(StatefulStack.etcd("etcd").namespace("prod"))
                        .with(text);
                Throwable refusal = catchThrowable(own::manifests);
                assertClean(String.valueOf(refusal == null ? own.manifests().findings() : refusal), text);
            }
        });
    }

    @Test
    void aPasswordInAConfigMapIsAWarningAtTheCallAndFromLint() {
        for (StackBase<?> each : List.<StackBase<?>>of(
                StatefulStack.valkey("a").config("user", "app on >q739155 ~* +@all"),
                StatefulStack.valkey("a").config("tls-key-file-pass", "q739155"),
                StatefulStack.rabbitmq("a").config("default_pass", "q739155"),
                StatefulStack.rabbitmq("a").config("default_users.alice.password", "q739155"))) {
            StackBase<?> stack = each.namespace("prod");
            List<Finding> linted = StatefulStack.lint()
                    .text("a.yaml", stack.manifests().yaml())
                    .run()
                    .findings();

            assertThat(stack.findings().toString())
                    .contains("warning  setting-secret-as-text  a: .config(")
                    .doesNotContain(MARK);
            assertThat(linted.toString())
                    .contains("warning  setting-secret-as-text  a.yaml:")
                    .doesNotContain(MARK);
        }
    }

    @Test
    @Tag("exhaustive")
    void checkAndRequirements() throws IOException {
        String out = folder.resolve("out").toString();
        Random random = new Random(1);
        String script =
                "emit(Environment.only(StatefulStack.etcd(\"etcd\").namespace(\"prod\").env(\"ROOT_PASS\", \"%s\"))"
                        + ".with(\"{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {a: %s}}\"));";
        String file = write("a.jsh", script.formatted(marker(random), marker(random)));
        assertClean(run("generate", "--no-cache", "--scripts", file, "--output", out), "");
        write("a.jsh", script.formatted(marker(random), marker(random)));

        String report = run("check", "--no-cache", "--scripts", file, "--output", out);
        assertClean(report + run("requirements", "--no-cache", "--scripts", file), "");
        assertThat(report).contains("+   a: ***").contains("value: ***");
    }

    @Test
    void compileErrors() throws IOException {
        String script = """
                emit(StatefulStack.valkey("a").confg("requirepass", "§").evn("URL", "redis://:§@a").env("DB_PASSWORD",
                        "§").replicas(3) 4);
                """.replace(VALUE, marker(new Random(1)));

        String report = run("print", "--no-cache", "--scripts", write("a.jsh", script));
        assertClean(report, "");
        assertThat(report).contains("\"***\").replicas(3) 4);");
    }

    @Test
    void importReadsSecretsFromASecret() throws IOException {
        String container = ", " + env("URL", "postgres://app:q739155@db/app") + ", 'args': ['--password', 'q739155']";

        assertThat(run(
                        "import",
                        write("a.json", SET.formatted("", container, "").replace('\'', '"'))))
                .contains(".envFromSecret(\"URL_SECRET\", \"db-imported\", \"URL_SECRET\")")
                .contains(".env(\"URL\", \"postgres://app:$(URL_SECRET)@db/app\")")
                .contains(".arg(\"$(ARGUMENT_SECRET)\")");
    }

    private void assertClean(String output, Object input) {
        assertThat(output.replace(folder.getFileName().toString(), "").lines().filter(line -> line.contains(MARK)))
                .as("output for %s", input)
                .isEmpty();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static String run(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Main.run(stream, stream, arguments);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
