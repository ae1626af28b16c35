package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigContractTest {
    private static final Backup STORE = Backup.toS3("s3://backups", "keys");

    /** Returns a stack of the system that the first word names, with 4Gi of memory, 10Gi of storage and the other words' features. */
    private static ServerBase<?> stack(String description) {
        List<String> words = List.of(description.split(" ", -1));
        ServerBase<?> stack;
        try {
            stack = (ServerBase<?>) StatefulStack.class
                    .getMethod(words.getFirst(), String.class)
                    .invoke(null, "x");
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(description, e);
        }
        stack = stack.namespace("prod").memory("4Gi").storage("10Gi");
        for (String word : words.subList(1, words.size())) {
            stack = switch (word) {
                case "single" -> stack.replicas(1);
                case "secure" -> stack.secure();
                case "tls" -> stack.tls("x-tls");
                case "login" -> stack.login("orders");
                case "backup" -> stack.backup("backup", STORE);
                case "monitoring" -> stack.monitoring(Prometheus.operator());
                case "proxy" -> ((ValkeyStack) stack).proxy("haproxy:3.2");
                default -> config(stack, word.split("=", 2)[0], word.split("=", 2)[1]);
            };
        }
        return stack;
    }

    private static ServerBase<?> config(ServerBase<?> stack, String key, String value) {
        try {
            return (ServerBase<?>) stack.getClass()
                    .getMethod("config", String.class, String.class)
                    .invoke(stack, key, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(key, e);
        }
    }

    private static List<Finding> findings(String stack, String key, String value) {
        return config(stack(stack), key, value).findings().stream()
                .filter(finding -> finding.where().contains(".config("))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            valkey               | rename-command                    | CONFIG ""     | FLUSHALL ""   | impairs | failover
            valkey               | rename-command                    | "slaveof" x   | KEYS ""       | impairs | failover
            valkey               | rename-command                    | INFO ""       | DEBUG ""      | breaks  | probes
            valkey single        | rename-command                    | PING ""       | CONFIG ""     | breaks  | probes
            valkey backup        | rename-command                    | SYNC ""       | SAVE ""       | impairs | backups
            redis single secure  | rename-command                    | CONFIG ""     | CLIENT ""     | impairs | certificate
            valkey               | user                              | default off   | defaults off  | impairs | password
            valkey               | replica-priority                  | "0"           | 10            | impairs | no failover
            valkey               | min-replicas-to-write             | 3             | 1             | impairs | all writes
            valkey               | min-replicas-to-write             | 2             | 1             | impairs | restarts
            valkey proxy         | min-replicas-max-lag              | 0             | 10            | breaks  | proxy
            valkey tls           | tls-auth-clients                  | YES           | optional      | breaks  | certificate
            valkey               | maxmemory                         | 1750mb        | 1750m         | exceeds | OOM-killed
            postgresql           | password_encryption               | md5           | scram-sha-256 | impairs | SCRAM
            postgresql max_connections=30 | superuser_reserved_connections    | 30            | 29            | breaks  | does not start
            postgresql           | shared_buffers                    | 500000        | 2GB           | memory  | 3906Mi
            postgresql maintenance_work_mem=1GB | shared_buffers                    | 3GB           | 1GB           | memory  | work_mem +
            postgresql           | max_wal_size                      | 16384         | 4 GB          | exceeds | volume
            rabbitmq             | disk_free_limit.absolute          | 8500MiB       | 8500MB        | exceeds | publishers
            rabbitmq             | vm_memory_high_watermark.absolute | 4GB           | 2GB           | exceeds | OOM-killed
            rabbitmq login       | auth_backends.1                   | ldap          | internal      | impairs | internal
            rabbitmq login       | auth_mechanisms.1                 | EXTERNAL      | PLAIN         | impairs | PLAIN
            kafka                | metadata.log.dir                  | /tmp/m        | $(POD_NAME)   | impairs | volume
            kafka                | broker.session.timeout.ms         | 2000          | 6000          | impairs | fences
            kafka                | log.retention.bytes               | 10737418240   | -1            | exceeds | partition
            kafka                | log.cleaner.dedupe.buffer.size    | 2147483648    | 268435456     | exceeds | heap of 2048Mi
            cassandra            | start_native_transport            | false         | true          | breaks  | CQL
            cassandra secure     | native_transport_allow_older_protocols | false         | true          | impairs | version 4
            cassandra            | memtable_heap_space               | 2GiB          | 1GiB          | exceeds | heap
            cassandra            | commitlog_total_space_in_mb       | 8192          | 2048          | exceeds | volume
            elasticsearch secure | cluster.routing.allocation.enable | primaries     | all           | impairs | unassigned
            elasticsearch secure node.attr.a=1 | cluster.routing.allocation.awareness.attributes | a,b           | a             | impairs | node.attr
            elasticsearch secure | cluster.routing.allocation.disk.watermark.low | 100gb         | 85%           | exceeds | free space
            elasticsearch secure | indices.fielddata.cache.size      | 95%           | 20%           | exceeds | heap
            etcd                 | heartbeat-interval                | 250           | 200           | breaks  | 5 times
            etcd heartbeat-interval=50 | election-timeout                  | 60000         | 250           | breaks  | 50000
            etcd tls             | client-cert-auth                  | true          | false         | impairs | backups
            etcd                 | max-wals                          | 100           | 10            | exceeds | volume
            zookeeper            | db.autocreate                     | false         | true          | impairs | bootstrap
            zookeeper            | preAllocSize                      | 67108864      | 65536         | exceeds | kilobytes
            """)
    void aHarmfulValueIsReportedAndAHarmlessOneIsNot(
            String stack, String key, String harmful, String harmless, String rule, String words) {
        assertThat(findings(stack, key, harmful)).singleElement().satisfies(finding -> {
            assertThat(finding.id()).contains(rule);
            assertThat(finding.what()).contains(words);
        });
        assertThat(findings(stack, key, harmless)).isEmpty();
    }

    @Test
    void aDevelopmentEnvironmentGetsAFixThatWorksThere() {
        assertThat(Environment.only(stack("etcd max-wals=60"))
                        .development()
                        .manifests()
                        .findings()
                        .toString())
                .contains(".withoutConfig(\"max-wals\")");
    }

    /** A misspelled key in a contract would never match. */
    @ParameterizedTest
    @ValueSource(
            strings = {"valkey", "postgresql", "rabbitmq", "kafka", "cassandra", "elasticsearch", "etcd", "zookeeper"})
    void everyDeclaredKeyIsASettingOfTheServer(String system) throws IOException {
        ServerBase<?> stack = stack(system + " secure login backup monitoring");
        ConfigContract contract = stack.configContract(new Settings(stack.options()));
        List<String> known = Files.readAllLines(Path.of("src/main/texts/settings", system + ".txt")).stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
        List<String> keys = new ArrayList<>();
        contract.dependencies.forEach(dependency -> keys.add(dependency.keys()));
        contract.budgets.forEach(budget -> budget.sizes().forEach(size -> keys.add(size.keys())));
        // The lists lack the settings of modules and plugins, and have some only as a prefix.
        keys.removeIf(key -> key.matches("(xpack|\\(s3|prometheus|metrics\\\\.jmx).*")
                || known.stream()
                        .anyMatch(name -> name.matches(key)
                                || (name.endsWith(".") && key.replace("\\", "").startsWith(name))));

        assertThat(contract.dependencies).isNotEmpty();
        assertThat(contract.budgets).isNotEmpty();
        assertThat(keys).isEmpty();
    }

    @Test
    void everyCommandThatValkeysScriptsSendIsDeclared() throws IOException {
        Pattern sent = Pattern.compile("(?:ask \\S+ 6379 |\\bhere |ca\\.crt\" |printf '|\\\\n)([a-z]+)");
        Set<String> commands = new TreeSet<>();
        try (Stream<Path> files = Files.list(Path.of("templates/valkey"))) {
            for (Path file : files.toList()) {
                sent.matcher(Files.readString(file).replaceAll("(?m)^ *#.*", ""))
                        .results()
                        .forEach(found -> commands.add(found.group(1)));
            }
        }

        assertThat(commands)
                .contains("config", "exec", "bgrewriteaof")
                .allSatisfy(command -> assertThat(findings("valkey", "rename-command", command + " \"\""))
                        .as(command)
                        .hasSize(1));
    }

    @Test
    void aRelativeDiskLimitMustFitTheVolume() {
        assertThat(findings("rabbitmq", "disk_free_limit.relative", "4.0"))
                .singleElement()
                .asString()
                .contains("blocks all publishers");
        assertThat(findings("rabbitmq", "disk_free_limit.relative", "1.0")).isEmpty();
    }
}
