package dev.statefulstack.internal.text.redact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.Position;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class RedactorTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DB_PASSWORD",
                "PGPASSWORD",
                "RABBITMQ_DEFAULT_PASS",
                "MYSQL_PWD",
                "adminPassword",
                "requirepass",
                "masterauth",
                "tls-key-file-pass",
                "default_users.alice.password",
                "GITHUB_TOKEN",
                "apiKey",
                "API_KEY_2",
                "AWS_SECRET_ACCESS_KEY",
                "RABBITMQ_ERLANG_COOKIE",
                ".erlang.cookie",
                "REDISCLI_AUTH",
                "DB_PASSWORD_PROD",
                "KAFKA_CLIENT_PASSWORDS",
                "STRIPE_KEY",
                "KAFKA_SASL_JAAS_CONFIG",
                "ssl.keystore.key",
                "tls.key",
                "password.txt",
                "client-secret",
                "Authorization",
                "VAULT_SECRET_ID",
                "password.encoder.old.secret",
                "PASSWORD_B64",
                ".pgpass",
                "passphrase",
                "SECRET_KEY_BASE",
                "db.credentials",
                "HASH_SALT",
                "SLACK_WEBHOOK",
                "userlist.txt",
                "DB_PW"
            })
    void theseNamesAreSecret(String name) {
        assertThat(Redactor.isSecret(name, "x1y2z3")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DB_PASSWORD_FILE",
                "secretName",
                "secretKeyRef",
                "existingSecret",
                "imagePullSecrets",
                "passwordKey",
                "key",
                "topologyKey",
                "num_tokens",
                "initial_token",
                "allocate_tokens_for_keyspace",
                "password_encryption",
                "checksum/secret",
                "delegation.token.max.lifetime.ms",
                "TOKEN_URL",
                "POSTGRES_HOST_AUTH_METHOD",
                "proxy_pass",
                "bypass",
                "AWS_ACCESS_KEY_ID",
                "PUBLIC_KEY",
                "ssl.keystore.location",
                "statefulstack.dev/allow.env-password-as-text",
                "passive",
                "KEYSPACE"
            })
    void theseNamesOnlyPointAtASecretOrHaveAnotherMeaning(String name) {
        assertThat(Redactor.isSecret(name, "x1y2z3")).isFalse();
    }

    /** The secret stands between « and ». */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres://app:«p@ss/w»@db:5432/app?sslmode=require",
                "redis://:«x1»@a:6379,redis://:«x2»@b:6379",
                "https://«ghp_x1»@example.com/a.git",
                "jdbc:postgresql://db/app?user=app&password=«a&b»&ssl=true",
                "Server=db;Pwd=«x1»;Database=app",
                "host=db password=«x1» user=app",
                "host=db password='«a b»' user=app",
                "app:«x1»@tcp(db:3306)/app",
                "jdbc:oracle:thin:app/«x1»@db:1521/app",
                "server --password=«x1» --port=1",
                "server --password «x1» --port 1",
                "java -Djavax.net.ssl.keyStorePassword=«x1» -Xmx1g",
                "redis-cli -h a -a «x1» ping",
                "mysqladmin -uroot -p«x1» ping",
                "curl -u elastic:«x1» localhost",
                "curl -H 'Authorization: «Bearer x1»' localhost",
                "a.PlainLoginModule required username=\"a\" password=\"«x1»\" user_bob=\"«x2»\";",
                "port 1\nrequirepass «x1»\nsave 1 1",
                "user app on >«x1» ~* +@all",
                "a = 1\ndefault_pass = «a b»\nb = 2",
                "db:\n  password: «a b»\n  port: 1",
                "db:\n  password: |\n    «a\n    b»\n  port: 1",
                "{\"password\": \"«a\\\"b»\", \"port\": 1}",
                "{\\\"password\\\":\\\"«x1»\\\",\\\"port\\\":1}",
                "[{name: DB_PASSWORD, value: «x1»}, {name: MODE, value: a}]",
                "- value: «x1»\n  name: DB_PASSWORD\n- name: MODE\n  value: a",
                "- name: MODE\n  value: a\n- name: DB_PASSWORD\n  value: «x1»",
                "args:\n- --password\n- «a b»\n- --port",
                "<password>«x1»</password>",
                "{default_pass, <<\"«x1»\">>}",
                "CREATE USER a PASSWORD '«x1»';",
                "-----BEGIN EC PRIVATE KEY-----\n«abc\ndef»\n-----END EC PRIVATE KEY-----",
                ".config(\"requirepass\", \"«x1»\").replicas(3)",
                "kind: Secret\ndata:\n  a: «x1»\n  b: |\n    «c: d»\ntype: Opaque\n---\nkind: ConfigMap\ndata:\n  a: b",
                "{\"kind\": \"Secret\", \"data\": {\"a\": \"«x1»\", \"b\": «12»}, \"type\": \"Opaque\"}",
                // Nothing is secret in these.
                "postgres://app:$(DB_PASSWORD)@db/app postgres://app@db/app",
                "http://db:8080/a?mail=a@example.com example.com/db:1@sha256:abc 0@a:9093,1@b:9093",
                "--password-file=/run/a --password \"$PASSWORD\" --token=${TOKEN}",
                "ALLOW_EMPTY_PASSWORD=yes TLS_KEY=/etc/tls/tls.key",
                "secret:\n  secretName: db\npassword:\n  secretKeyRef: {name: db, key: password}",
                "- name: DB_PASSWORD\n  valueFrom: {}\n- name: MODE\n  value: a",
                "FATAL: password authentication failed for user \"app\"",
                "MountVolume.SetUp failed for volume \"db-password\" : secret \"db\" not found",
                "ALTER ROLE a PASSWORD :'password';",
                "couldn't find key password in Secret prod/db",
                "mkdir -p /data && echo on >/dev/null"
            })
    void onlyTheSecretIsLeftOut(String marked) {
        assertThat(Redactor.text(marked.replaceAll("[«»]", ""))).isEqualTo(marked.replaceAll("«[^»]*»", "***"));
    }

    @Test
    void aMessageLosesKnownValuesAlsoWhereItAbbreviatesThem() {
        Redactor redactor = of("{metadata: {name: shop}, password: correct-horse, adminPassword: shop}");

        assertThat(redactor.message("'correct-horse' or 'correct-h...', not correct-horses"))
                .startsWith("'***' or '***...', not ");
        // A mask in place of the object's name would give that password away.
        assertThat(redactor.message("StatefulSet shop")).isEqualTo("StatefulSet shop");
        assertThat(redactor.message("it is 'shop'", new Position("f", 1, 66))).isEqualTo("it is '***'");
    }

    @Test
    void commandsKeepTheHostsAndUsersThatASecretAlsoHolds() {
        Redactor redactor =
                of("{kind: Secret, stringData: {host: db-0.db, user: reporting, password: postgres, other: Zx81Zx81}}");

        assertThat(redactor.message("psql -h db-0.db -U reporting postgres Zx81Zx81"))
                .isEqualTo("psql -h db-0.db -U reporting postgres ***");
    }

    @Test
    void anyTextCanBeScanned() {
        List<String> parts = List.of(
                "password",
                "--token",
                "name",
                "value",
                "kind: Secret",
                "data",
                "stringData",
                ":",
                "=",
                " ",
                "\n",
                "\r",
                "\"",
                "'",
                "\\",
                "{",
                "}",
                "[",
                ",",
                "- ",
                "://",
                "@",
                ">",
                "<",
                "|",
                "$(",
                "x",
                "\0",
                "-u",
                "mysql",
                "-p",
                "user ",
                "-----BEGIN PRIVATE KEY",
                "\"\"\"",
                "\n---",
                "(",
                "😀",
                "Bearer ",
                ").arg(");
        Random random = new Random(1);
        for (int round = 0; round < Samples.size(3_000, 30_000); round++) {
            StringBuilder builder = new StringBuilder();
            random.ints(1 + random.nextInt(10), 0, parts.size()).forEach(part -> builder.append(parts.get(part)));
            String text = builder.toString();
            RedactedSource source = new RedactedSource(text, Redactor.ofText(text));

            assertThat(source.size()).as(text).isEqualTo(text.lines().count());
            for (int line = 0; line < source.size(); line++) {
                assertThat(source.line(line)).as(text).startsWith(source.before(line, 3));
            }
            assertThat(Redactor.text(text)).isNotNull();
            assertThat(Redactor.secrets(List.of(text, text))).hasSize(2);
        }
    }

    private static Redactor of(String yaml) {
        return Redactor.of(YamlReader.read("f", yaml).documents().stream()
                .map(YamlDocument::root)
                .toList());
    }

    @Test
    void inAGeneratedScriptOnlyAssignedValuesAreKnown() {
        Redactor redactor = of("""
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  labels: {app.kubernetes.io/managed-by: statefulstack}
                data:
                  init.sh: |
                    printf 'password=%s\\n' "$1"
                    export PGPASSWORD=hunter
                    export TOKEN='7f%Qx(91'
                """);

        assertThat(redactor.message("printf '%s\\n' hunter 7f%Qx(91")).isEqualTo("printf '%s\\n' *** ***");
    }

    /** A live object repeats its scripts in kubectl's annotation, where {@code salt: bytes} looks like a secret. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka/secure",
                "connect/every-option",
                "postgresql/secure",
                "rabbitmq/every-option",
                "valkey/secure",
                "cassandra/secure",
                "elasticsearch/secure",
                "zookeeper/secure",
                "etcd/secure"
            })
    void noWordOfTheGeneratedScriptsIsMasked(String golden) {
        String yaml = Golden.read(golden);
        String words = Pattern.compile("[$/]?\\w+\\)?")
                .matcher(yaml)
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining(", "));

        assertThat(of(yaml).message(words)).doesNotContain("***");
        assertThat(of(applied(yaml)).message(words)).doesNotContain("***");
    }

    @Test
    void aUsersPasswordInALiveObjectIsKnown() {
        String live = applied("""
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  labels: {app.kubernetes.io/managed-by: statefulstack}
                data: {password: hunter, token: Qx7f91zz}
                """);
        String edited = live.replace("\"Qx7f91zz\"}", "\"edited\"}");

        assertThat(edited).containsOnlyOnce("Qx7f91zz");
        assertThat(of(edited).message("hunter Qx7f91zz edited")).isEqualTo("*** *** ***");
    }

    /** Returns the objects with the annotation of {@code kubectl apply}. */
    private static String applied(String yaml) {
        StringBuilder live = new StringBuilder();
        for (ObjectNode object : new YAMLMapper()
                .readerFor(ObjectNode.class)
                .<ObjectNode>readValues(yaml)
                .readAll()) {
            String json = object + "\n";
            object.withObject("/metadata/annotations").put("kubectl.kubernetes.io/last-applied-configuration", json);
            live.append("---\n").append(object).append('\n');
        }
        return live.toString();
    }
}
