package dev.statefulstack.internal.lint.settings;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads which settings a server has from its own jars. The values are the words behind a name in the lists. */
final class ServerJars {
    private static final String CASSANDRA = "org.apache.cassandra.config.";
    private static final String ELASTICSEARCH = "org.elasticsearch.common.settings.";

    private final Map<String, String> settings = new TreeMap<>();
    private final Map<String, String> types = new TreeMap<>();
    private final ClassLoader jars;

    private ServerJars(ClassLoader jars) {
        this.jars = jars;
    }

    Map<String, String> settings() {
        return settings;
    }

    /** The {@link ValueType} of each setting that has one. */
    Map<String, String> types() {
        return types;
    }

    /** @param folder that holds the server with all that it needs */
    static ServerJars read(String system, Path folder) throws IOException, ReflectiveOperationException {
        if (system.equals("rabbitmq")) {
            ServerJars server = new ServerJars(ClassLoader.getPlatformClassLoader());
            server.rabbitMq(folder);
            return server;
        }
        List<URL> urls = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
            for (Path file : files) {
                urls.add(url(file));
            }
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
            // Loggers look for their providers there.
            thread.setContextClassLoader(loader);
            ServerJars server = new ServerJars(loader);
            switch (system) {
                case "kafka" -> server.kafka();
                case "cassandra" -> server.cassandra();
                case "elasticsearch" -> server.elasticsearch();
                default -> server.connect(system);
            }
            return server;
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static URL url(Path file) throws MalformedURLException {
        return file.toUri().toURL();
    }

    // ---- RabbitMQ: a folder for each plugin, and what is written in Erlang's terms about its settings

    private static final Pattern NAMED = Pattern.compile("\\{\\s*(?:mapping|alias),\\s*\"([^\"]+)\"");

    /** Settings that several plugins have, below a name of their own. */
    private static final Pattern INCLUDED = Pattern.compile(
            "\\{include_partial,\\s*\\{rabbit,\\s*\"([^\"]+)\"\\},\\s*\\[\\{prefix,\\s*\"([^\"]+)\"\\}");

    private void rabbitMq(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder.resolve("rabbitmq/lib"), 6)) {
            files = all.toList();
        }
        Map<String, String> partial = new TreeMap<>();
        for (Path path : files) {
            String name = path.getFileName().toString();
            if (name.endsWith(".partial")) {
                partial.put(name.replace(".partial", ""), Files.readString(path));
            }
        }
        for (Path path : files) {
            String name = path.getFileName().toString();
            if (name.startsWith("rabbitmq_") && path.getParent().endsWith("plugins")) {
                settings.put("plugin/" + name.replaceAll("-[0-9].*", ""), "");
            } else if (name.endsWith(".schema")) {
                String schema = Files.readString(path);
                names(schema).forEach(setting -> settings.put(pattern(setting), ""));
                rabbitMqTypes("", schema);
                Matcher included = INCLUDED.matcher(schema);
                while (included.find()) {
                    String prefix = included.group(2);
                    settings.put(prefix, "");
                    rabbitMqTypes(prefix + ".", partial.getOrDefault(included.group(1), ""));
                    names(partial.getOrDefault(included.group(1), ""))
                            .forEach(setting -> settings.put(pattern(prefix + "." + setting), ""));
                }
            }
        }
    }

    private void rabbitMqTypes(String prefix, String schema) {
        SchemaTypes.in(schema).forEach((name, type) -> {
            String pattern = pattern(prefix + name);
            types.merge(pattern, pattern.endsWith(".") ? JarTypes.ANY : type, SchemaTypes::agreed);
        });
    }

    private static List<String> names(String schema) {
        return NAMED.matcher(schema).results().map(found -> found.group(1)).toList();
    }

    /** A list has one star in a name; where there are more, it has all that begins so. */
    private static String pattern(String name) {
        int first = name.indexOf('$');
        return first != name.lastIndexOf('$') ? name.substring(0, first) : name.replaceAll("\\$[^.]+", "*");
    }

    // ---- Kafka

    private void kafka() throws ReflectiveOperationException {
        define(call(type("kafka.server.KafkaConfig"), null, "configDef"));
        Map<?, ?> ofTopics = (Map<?, ?>) type("org.apache.kafka.server.config.ServerTopicConfigSynonyms")
                .getField("TOPIC_CONFIG_SYNONYMS")
                .get(null);
        ofTopics.forEach((topic, server) -> settings.putIfAbsent(String.valueOf(topic), "see " + server));
    }

    /** Reads one of the lists of Kafka Connect. */
    private void connect(String list) throws ReflectiveOperationException {
        String clients = "org.apache.kafka.clients.";
        String runtime = "org.apache.kafka.connect.runtime.";
        String mirror = "org.apache.kafka.connect.mirror.";
        switch (list) {
            case "producer" -> define(call(type(clients + "producer.ProducerConfig"), null, "configDef"));
            case "consumer" -> define(call(type(clients + "consumer.ConsumerConfig"), null, "configDef"));
            case "admin" -> define(call(type(clients + "admin.AdminClientConfig"), null, "configDef"));
            case "connect" -> {
                Class<?> crypto = type(runtime + "distributed.Crypto");
                Method config = type(runtime + "distributed.DistributedConfig").getDeclaredMethod("config", crypto);
                config.setAccessible(true);
                define(config.invoke(null, crypto.getField("SYSTEM").get(null)));
            }
            case "connector" -> {
                define(call(type(runtime + "SourceConnectorConfig"), null, "configDef"));
                define(call(type(runtime + "SinkConnectorConfig"), null, "configDef"));
            }
            case "mirror" -> {
                defineConnector(mirror + "MirrorSourceConnector");
                defineConnector(mirror + "MirrorCheckpointConnector");
            }
            default -> {
                String postgres = "io.debezium.connector.postgresql.PostgresConnector";
                // Its ConfigDef lacks some settings that it reads, such as offset.mismatch.strategy.
                Class<?> setting = type("io.debezium.config.Field");
                for (Field constant : type(postgres + "Config").getFields()) {
                    if (constant.getType() == setting) {
                        settings.put((String) call(setting, constant.get(null), "name"), "");
                    }
                }
                defineConnector(postgres);
            }
        }
    }

    private void defineConnector(String name) throws ReflectiveOperationException {
        define(call(type(name), type(name).getConstructor().newInstance(), "config"));
    }

    /** @param definition a {@code ConfigDef} */
    private void define(Object definition) throws ReflectiveOperationException {
        Map<?, ?> keys = (Map<?, ?>) call(definition.getClass(), definition, "configKeys");
        for (Map.Entry<?, ?> key : keys.entrySet()) {
            Object type = key.getValue().getClass().getField("type").get(key.getValue());
            String name = String.valueOf(key.getKey());
            // Certificates have that type, too, and are no secrets.
            boolean secret = type.toString().equals("PASSWORD") && !name.contains(".certificate");
            settings.put(name, secret ? "secret" : "");
            types.put(name, JarTypes.kafka(key.getValue()));
        }
    }

    // ---- Cassandra

    private void cassandra() throws ReflectiveOperationException {
        Class<?> config = type(CASSANDRA + "Config");
        Class<?> type = type(CASSANDRA + "Loader");
        Object loader = call(type(CASSANDRA + "Properties"), null, "defaultLoader");
        for (String method : List.of("getProperties", "flatten")) {
            Map<?, ?> properties =
                    (Map<?, ?>) type.getMethod(method, Class.class).invoke(loader, config);
            for (Map.Entry<?, ?> property : properties.entrySet()) {
                Class<?> value = (Class<?>) call(property.getValue().getClass(), property.getValue(), "getType");
                cassandra(property.getKey() + (Map.class.isAssignableFrom(value) ? "." : ""));
                String name = String.valueOf(property.getKey());
                types.put(name, JarTypes.cassandra(jars, name, value));
            }
        }
        Map<?, ?> replaced = (Map<?, ?>) type(CASSANDRA + "Replacements")
                .getMethod("getNameReplacements", Class.class)
                .invoke(null, config);
        for (Map.Entry<?, ?> old : ((Map<?, ?>) replaced.get(config)).entrySet()) {
            String name = String.valueOf(old.getKey());
            cassandra(name);
            Field oldType = old.getValue().getClass().getDeclaredField("oldType");
            oldType.setAccessible(true);
            types.put(name, JarTypes.cassandra(jars, name, (Class<?>) oldType.get(old.getValue())));
        }
    }

    private void cassandra(String name) {
        settings.put(name, name.endsWith("_password") ? "secret" : "");
    }

    // ---- Elasticsearch

    private void elasticsearch() throws ReflectiveOperationException {
        call(type("org.elasticsearch.common.logging.LogConfigurator"), null, "configureESLogging");
        elasticsearch((Collection<?>) type(ELASTICSEARCH + "ClusterSettings")
                .getField("BUILT_IN_CLUSTER_SETTINGS")
                .get(null));
        Object none = type(ELASTICSEARCH + "Settings").getField("EMPTY").get(null);
        Map<?, ?> pools = (Map<?, ?>) type("org.elasticsearch.threadpool.internal.BuiltInExecutorBuilders")
                .getMethod("getBuilders", none.getClass(), int.class)
                .invoke(
                        type("org.elasticsearch.threadpool.DefaultBuiltInExecutorBuilders")
                                .getConstructor()
                                .newInstance(),
                        none,
                        2);
        for (Object pool : pools.values()) {
            elasticsearch((Collection<?>)
                    call(type("org.elasticsearch.threadpool.ExecutorBuilder"), pool, "getRegisteredSettings"));
        }
    }

    private void elasticsearch(Collection<?> registered) throws ReflectiveOperationException {
        Class<?> affix = type(ELASTICSEARCH + "Setting$AffixSetting");
        Class<?> secure = type(ELASTICSEARCH + "SecureSetting");
        for (Object setting : registered) {
            String name = (String) call(type(ELASTICSEARCH + "Setting"), setting, "getKey");
            Object concrete = affix.isInstance(setting)
                    ? affix.getMethod("getConcreteSettingForNamespace", String.class)
                            .invoke(setting, "any")
                    : setting;
            // Settings of indices are refused in the configuration of a node.
            if (!name.startsWith("index.")) {
                settings.put(name, secure.isInstance(concrete) ? "secret" : "");
                if (!secure.isInstance(concrete) && !name.endsWith(".")) {
                    types.put(name, JarTypes.elasticsearch(jars, concrete));
                }
            }
        }
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(name, true, jars);
    }

    private static Object call(Class<?> type, Object on, String method) throws ReflectiveOperationException {
        var found = type.getMethod(method);
        found.setAccessible(true);
        return found.invoke(on);
    }
}
