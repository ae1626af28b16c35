apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-config-dde00baf2c
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: connect-config
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
data:
  api.sh: |
    # shellcheck shell=bash
    # Calls this worker's REST API, and fails unless the status is 2xx. The image has no curl.
    set -euo pipefail
    export LC_ALL=C
    if [[ ! ${1-} =~ ^(GET|PUT|POST|PATCH|DELETE)$ || ! ${2-} =~ ^/[[:graph:]]*$ || $# -gt 3 ]]; then
      echo 'usage: connect-api GET|PUT|POST|PATCH|DELETE /PATH [JSON], such as: connect-api GET /connectors' >&2
      exit 2
    fi
    host="$POD_NAME.connect-headless.shop.svc.cluster.local" members='/etc/statefulstack/members-tls' body=${3-}

    send() {
      if [ -d "$members" ]; then
        openssl s_client -quiet -verify_quiet -verify_return_error -connect '127.0.0.1:8443' -servername "$host" \
          -CAfile "$members/ca.crt" -cert "$members/tls.crt" -key "$members/tls.key"
      else
        exec 3<>'/dev/tcp/127.0.0.1/8083' && cat >&3 && cat <&3
      fi
    }

    answer=$(printf '%s %s HTTP/1.0\r\nHost: %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s' \
      "$1" "$2" "$host" "${#body}" "$body" | send) || true
    # While the worker starts, its web server has only an error page.
    if [[ $answer != HTTP/* || $answer == *$'\nContent-Type: text/html'* ]]; then
      echo 'the REST API does not answer' >&2
      exit 1
    fi
    sed '1,/^\r$/d' <<<"$answer"
    [[ $answer == HTTP/1.?\ 2* ]]
  log4j2.yaml: |
    Configuration:
      Appenders:
        Console:
          name: STDOUT
          PatternLayout:
            pattern: "[%d] %p %X{connector.context}%m (%c)%n"
      Loggers:
        Root:
          level: INFO
          AppenderRef:
            ref: STDOUT
        Logger:
          # It logs every probe.
          - name: org.apache.kafka.connect.runtime.rest.RestServer
            level: WARN
  start.sh: |
    # shellcheck shell=bash
    # Starts a worker. The image's own entrypoint starts only a broker.
    set -euo pipefail
    trap exit TERM
    here=${0%/*} members='/etc/statefulstack/members-tls' stores='/var/run/keystores'

    # The REST server reads no PEM files. During a rotation, ca.crt has two certificates, and keytool imports one at a time.
    if [ -d "$members" ]; then
      KEYSTORE_PASSWORD=$(openssl rand -hex 16)
      export KEYSTORE_PASSWORD
      rm -f "$stores"/*
      openssl pkcs12 -export -in "$members/tls.crt" -inkey "$members/tls.key" -passout env:KEYSTORE_PASSWORD -out "$stores/key.p12"
      awk -v to="$stores" '/BEGIN CERTIFICATE/ { file = to "/" ++n ".crt" } file { print > file }' "$members/ca.crt"
      for ca in "$stores"/*.crt; do
        keytool -importcert -noprompt -alias "${ca##*/}" -file "$ca" -keystore "$stores/trust.p12" -storepass:env KEYSTORE_PASSWORD
      done
    fi

    # A worker exits if its login does not exist yet, and the kubelet would wait longer and longer between attempts.
    until answer=$(JMX_PORT='' KAFKA_OPTS='-XX:-UseBASE64Intrinsics' KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-topics.sh --list --topic none \
      --bootstrap-server 'kafka.shop.svc.cluster.local:9096' --command-config "$here/worker.properties" 2>&1); do
      echo "waiting for Kafka: $(grep -m 1 'Error while\|Exception' <<<"$answer" || true)"
      sleep 10
    done

    export KAFKA_LOG4J_OPTS=${KAFKA_LOG4J_OPTS:--Dlog4j2.configurationFile=$here/log4j2.yaml}
    exec /opt/kafka/bin/kafka-run-class.sh org.apache.kafka.connect.cli.ConnectDistributed "$here/worker.properties"
  worker.properties: |
    admin.bootstrap.servers=kafka.shop.svc.cluster.local:9096
    admin.sasl.jaas.config=${env:KAFKA_SASL_JAAS_CONFIG}
    admin.sasl.mechanism=SCRAM-SHA-512
    admin.security.protocol=SASL_SSL
    admin.ssl.truststore.location=/etc/statefulstack/servers/kafka/ca/ca.crt
    admin.ssl.truststore.type=PEM
    bootstrap.servers=kafka.shop.svc.cluster.local:9096
    config.providers=env
    config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.storage.replication.factor=-1
    config.storage.topic=connect.connect-configs
    consumer.bootstrap.servers=kafka.shop.svc.cluster.local:9096
    consumer.sasl.jaas.config=${env:KAFKA_SASL_JAAS_CONFIG}
    consumer.sasl.mechanism=SCRAM-SHA-512
    consumer.security.protocol=SASL_SSL
    consumer.ssl.truststore.location=/etc/statefulstack/servers/kafka/ca/ca.crt
    consumer.ssl.truststore.type=PEM
    group.id=connect
    key.converter=org.apache.kafka.connect.json.JsonConverter
    key.converter.schemas.enable=false
    listeners=https://:8443
    listeners.https.ssl.client.auth=required
    listeners.https.ssl.keystore.location=/var/run/keystores/key.p12
    listeners.https.ssl.keystore.password=${env:KEYSTORE_PASSWORD}
    listeners.https.ssl.keystore.type=PKCS12
    listeners.https.ssl.truststore.location=/var/run/keystores/trust.p12
    listeners.https.ssl.truststore.password=${env:KEYSTORE_PASSWORD}
    listeners.https.ssl.truststore.type=PKCS12
    offset.flush.interval.ms=10000
    offset.storage.replication.factor=-1
    offset.storage.topic=connect.connect-offsets
    plugin.path=/opt/statefulstack/plugins
    producer.bootstrap.servers=kafka.shop.svc.cluster.local:9096
    producer.compression.type=zstd
    producer.sasl.jaas.config=${env:KAFKA_SASL_JAAS_CONFIG}
    producer.sasl.mechanism=SCRAM-SHA-512
    producer.security.protocol=SASL_SSL
    producer.ssl.truststore.location=/etc/statefulstack/servers/kafka/ca/ca.crt
    producer.ssl.truststore.type=PEM
    rest.advertised.host.name=${env:POD_NAME}.connect-headless.shop.svc.cluster.local
    rest.advertised.listener=https
    rest.advertised.port=8443
    sasl.jaas.config=${env:KAFKA_SASL_JAAS_CONFIG}
    sasl.mechanism=SCRAM-SHA-512
    scheduled.rebalance.max.delay.ms=60000
    security.protocol=SASL_SSL
    ssl.truststore.location=/etc/statefulstack/servers/kafka/ca/ca.crt
    ssl.truststore.type=PEM
    status.storage.replication.factor=-1
    status.storage.topic=connect.connect-status
    value.converter=org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable=false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-metrics
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
data:
  metrics.yaml: |
    lowercaseOutputName: true
    includeObjectNames: ["kafka.connect:*", "kafka.connect.mirror:*", "debezium.postgres:*"]
    rules:
      - pattern: 'kafka.connect<type=connect-worker-metrics, connector=([^,>]+)><>connector-(running|failed|paused|unassigned)-task-count'
        name: kafka_connect_tasks
        labels: {connector: "$1", state: "$2"}
        type: GAUGE
      - pattern: 'kafka.connect<type=connector-metrics, connector=([^,>]+)><>status: (\w+)'
        name: kafka_connect_connector_state
        value: 1
        labels: {connector: "$1", state: "$2"}
        type: GAUGE
      - pattern: 'kafka.connect<type=connect-worker-rebalance-metrics><>completed-rebalances-total'
        name: kafka_connect_rebalances_total
        type: COUNTER
      - pattern: 'kafka.connect<type=(source|sink)-task-metrics, connector=([^,>]+), task=(\d+)><>\w+-record-(write|send)-total'
        name: kafka_connect_$1_records_total
        labels: {connector: "$2", task: "$3"}
        type: COUNTER
      - pattern: 'kafka.connect<type=task-error-metrics, connector=([^,>]+), task=(\d+)><>total-records?-(errors|skipped)'
        name: kafka_connect_record_$3_total
        labels: {connector: "$1", task: "$2"}
        type: COUNTER
      - pattern: 'kafka.connect.mirror<type=MirrorSourceConnector, .*topic=([^,>]+), partition=(\d+)><>replication-latency-ms-max'
        name: kafka_connect_mirror_lag_seconds
        valueFactor: 0.001
        labels: {topic: "$1", partition: "$2"}
        type: GAUGE
      - pattern: 'debezium.postgres<type=connector-metrics, context=streaming, server=([^,>]+)><>MilliSecondsBehindSource:'
        name: kafka_connect_capture_lag_seconds
        valueFactor: 0.001
        labels: {capture: "$1"}
        type: GAUGE
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-reconcile
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
data:
  Api.java: |
    import com.fasterxml.jackson.databind.*;
    import java.io.*;
    import java.net.URI;
    import java.net.http.*;
    import java.nio.file.*;
    import java.security.*;
    import java.security.cert.Certificate;
    import java.security.cert.CertificateFactory;
    import java.security.spec.PKCS8EncodedKeySpec;
    import java.time.Duration;
    import java.util.Base64;
    import javax.net.ssl.*;

    /** The REST API of one worker, which forwards requests to the others. */
    record Api(HttpClient client, String url) {
        static final ObjectMapper JSON = new ObjectMapper();

        /** An answer with a status other than 2xx. */
        static final class Refusal extends IOException {
            private static final long serialVersionUID = 1;
            final int status;

            Refusal(int status, String message) {
                super(message);
                this.status = status;
            }
        }

        /** Returns the first worker that has joined the group. */
        static Api find(HttpClient client, JsonNode urls) throws Difference, InterruptedException {
            for (JsonNode url : urls) {
                try {
                    Api api = new Api(client, url.asText());
                    api.call("GET", "/health");
                    return api;
                } catch (IOException e) {
                    Connectors.log(url.asText() + ": " + Clients.reason(e));
                }
            }
            throw Difference.pending("no worker is ready");
        }

        JsonNode call(String method, String path) throws IOException, InterruptedException {
            return call(method, path, "");
        }

        JsonNode call(String method, String path, String body) throws IOException, InterruptedException {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                    .timeout(Duration.ofSeconds(100))
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                    .build();
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            JsonNode answer = JSON.readTree(response.body().startsWith("<") ? "" : response.body());
            if (response.statusCode() / 100 != 2) {
                throw new Refusal(response.statusCode(), answer.path("message").asText("HTTP " + response.statusCode()));
            }
            return answer;
        }

        /** Returns a client with the certificate in this directory, if that exists. */
        static HttpClient client(Path tls) throws IOException, GeneralSecurityException {
            HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(5));
            if (Files.notExists(tls)) {
                return client.build();
            }
            Certificate[] chain = certificates(tls.resolve("tls.crt"));
            byte[] encoded = Base64.getMimeDecoder().decode(Files.readString(tls.resolve("tls.key")).replaceAll("-----.*-----", ""));
            Key key = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("own", key, new char[0], chain);
            for (Certificate ca : certificates(tls.resolve("ca.crt"))) {
                store.setCertificateEntry("ca-" + store.size(), ca);
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return client.sslContext(context).build();
        }

        private static Certificate[] certificates(Path file) throws IOException, GeneralSecurityException {
            try (InputStream in = Files.newInputStream(file)) {
                return CertificateFactory.getInstance("X.509").generateCertificates(in).toArray(new Certificate[0]);
            }
        }
    }
  Capture.java: |
    import java.sql.*;
    import java.util.*;

    /** Publishes a capture's tables with the functions that PostgreSQL's Job has created, and runs its connector. */
    record Capture(Connector connector, Connection database, String name) {
        private static final String NEW_SNAPSHOT = "take a new snapshot, as the page about Kafka Connect describes";

        static void run(Connector connector) throws Exception {
            Properties login = connector.resolved("database.");
            login.putAll(connector.resolved("driver."));
            String url = "jdbc:postgresql://" + login.get("hostname") + ":" + login.get("port") + "/" + login.get("dbname");
            try (Connection database = DriverManager.getConnection(url, login)) {
                new Capture(connector, database, connector.setting("slot.name")).run();
            }
        }

        private void run() throws Exception {
            if (!column("SHOW wal_level").contains("logical")) {
                throw Difference.pending("the primary has not restarted with wal_level=logical");
            }
            if (!String.join(",", tables("%")).equals(connector.setting("table.include.list").replace("[.]", "."))) {
                throw Difference.pending("PostgreSQL's Job has not declared its tables");
            }
            if (hasSlot("invalidation_reason IS NOT NULL") || (!hasSlot("true") && hasPosition())) {
                throw Difference.failure("changes are missing, because the slot " + name + " is lost", NEW_SNAPSHOT, 0);
            }
            if (!hasSlot("true")) {
                checkTables();
                publish();
            }
            connector.run();
            connector.requireTask();
            if (!tables("unpublished").isEmpty()) {
                awaitTableList();
            }
            publish();
            checkTables();
            for (String table : column("SELECT name FROM " + name + ".published WHERE has_gap")) {
                throw Difference.error(
                        "the table " + table + " was replaced. Its rows are copied again, but the changes in between are missing",
                        "check its consumers, and confirm with: statefulstack shell " + server() + " -- psql "
                                + connector.setting("database.dbname") + " -c 'UPDATE " + name + ".published SET has_gap = false'",
                        0);
            }
            // A task that cannot connect counts as running.
            if (!hasSlot("active")) {
                throw Difference.warning("it does not stream changes", "wait for the end of its snapshot, or read the workers' logs", 180);
            }
        }

        private String server() {
            String[] labels = connector.setting("database.hostname").split("[.]");
            return labels[0] + " -n " + labels[1];
        }

        private boolean hasPosition() throws Exception {
            return !connector.live().isMissingNode()
                    && !connector.api().call("GET", connector.path() + "/offsets").path("offsets").isEmpty();
        }

        /** A task with the former list would ignore the request for the new table's snapshot. */
        private void awaitTableList() throws Exception {
            String list = connector.api().call("GET", connector.path() + "/tasks").at("/0/config/table.include.list").asText();
            if (!list.equals(connector.setting("table.include.list"))) {
                throw Difference.pending("its task has the former list of tables");
            }
            if (!hasSlot("active")) {
                throw Difference.error("a new table waits until it streams changes", "wait for the end of its snapshot", 180);
            }
            connector.api().call("POST", connector.path() + "/tasks/0/restart");
        }

        /** The publication also has the tables for heartbeats and signals. */
        private void publish() throws SQLException {
            int published = column("SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = '" + name + "'").size();
            if (!tables("unpublished").isEmpty() || published != tables("published").size() + 2) {
                column("SELECT " + name + ".publish()");
                Connectors.log("published " + tables("published"));
            }
        }

        private void checkTables() throws Difference, SQLException {
            for (String table : tables("anonymous")) {
                throw Difference.failure(
                        "the table " + table + " has no usable replica identity, so publishing it would make UPDATE and DELETE fail",
                        "give it a primary key or REPLICA IDENTITY FULL, without a generated column",
                        15);
            }
            for (String table : tables("unlogged")) {
                throw Difference.failure(table + " is not a logged table", "remove it from .captures(...)", 0);
            }
            for (String table : tables("missing")) {
                throw Difference.error("the table " + table + " does not exist", "run its migration; the CronJob then starts its capture", 180);
            }
        }

        private List<String> tables(String state) throws SQLException {
            return column("SELECT name FROM " + name + ".tables() WHERE state LIKE '" + state + "' ORDER BY name COLLATE \"C\"");
        }

        private boolean hasSlot(String condition) throws SQLException {
            return !column("SELECT 1 FROM pg_replication_slots WHERE slot_name = '" + name + "' AND " + condition).isEmpty();
        }

        private List<String> column(String query) throws SQLException {
            try (Statement statement = database.createStatement(); ResultSet rows = statement.executeQuery(query)) {
                List<String> values = new ArrayList<>();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
                return values;
            }
        }
    }
  Clients.java: |
    import java.io.*;
    import java.util.*;
    import java.util.function.ToIntFunction;

    /** What all users of Kafka's clients share. */
    final class Clients {
        private Clients() {}

        /** Returns the configuration in the variables CLIENT_CONFIG and BOOTSTRAP_SERVERS. */
        static Properties config() throws IOException {
            Properties config = new Properties();
            config.load(new StringReader(System.getenv("CLIENT_CONFIG")));
            config.put("bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS"));
            config.put("enable.metrics.push", "false");
            return config;
        }

        /** Hides SLF4J's notice that it has no logger. Failures arrive as exceptions. */
        static void silenceLogging() {
            PrintStream err = System.err;
            System.setErr(new PrintStream(OutputStream.nullOutputStream()));
            try {
                org.slf4j.LoggerFactory.getILoggerFactory();
            } finally {
                System.setErr(err);
            }
        }

        /** Returns the root cause in one line. */
        static String reason(Throwable failure) {
            if (failure.getCause() != null) {
                return reason(failure.getCause());
            }
            String text = (failure.getClass().getSimpleName() + ": " + failure.getMessage()).replaceAll("\\s+", " ");
            return text.substring(0, Math.min(400, text.length()));
        }

        /** Splits items into requests of a limited weight. A heavier item gets a request of its own. */
        static <T> List<List<T>> batches(Collection<T> items, int limit, ToIntFunction<T> weight) {
            List<List<T>> batches = new ArrayList<>();
            int sum = 0;
            for (T item : items) {
                sum += weight.applyAsInt(item);
                if (batches.isEmpty() || sum > limit) {
                    batches.add(new ArrayList<>());
                    sum = weight.applyAsInt(item);
                }
                batches.get(batches.size() - 1).add(item);
            }
            return batches;
        }

        static <T> List<List<T>> batches(Collection<T> items) {
            return batches(items, 500, item -> 1);
        }
    }
  Connector.java: |
    import com.fasterxml.jackson.databind.JsonNode;
    import java.io.IOException;
    import java.util.*;
    import java.util.regex.*;

    /** A declared connector, and what the workers have of it. {@code live} is a missing node if they have nothing. */
    record Connector(Api api, String name, JsonNode config, JsonNode live) {
        private static final Pattern REFERENCE = Pattern.compile("\\$\\{env:([^}]+)}");
        private static final int RESTARTS = 3;
        private static final Map<String, Integer> restarts = new HashMap<>();

        String path() {
            return "/connectors/" + name;
        }

        String setting(String key) {
            return config.path(key).asText();
        }

        /** Returns the settings below a prefix, with the values of their variables. */
        Properties resolved(String prefix) {
            Properties found = new Properties();
            config.fieldNames().forEachRemaining(key -> {
                if (key.startsWith(prefix)) {
                    found.put(key.substring(prefix.length()), REFERENCE.matcher(setting(key))
                            .replaceAll(each -> Matcher.quoteReplacement(System.getenv().getOrDefault(each.group(1), each.group()))));
                }
            });
            return found;
        }

        /** Makes one change at most, and returns only if the connector and all its tasks run with the declared settings. */
        void run() throws Difference, IOException, InterruptedException {
            if (!config.equals(live.at("/info/config"))) {
                write();
                throw Difference.pending("it is starting");
            }
            List<JsonNode> parts = new ArrayList<>(List.of(live.at("/status/connector")));
            live.at("/status/tasks").forEach(parts::add);
            for (JsonNode part : parts) {
                switch (part.path("state").asText()) {
                    case "RUNNING" -> {}
                    case "PAUSED" -> throw Difference.warning("somebody has paused it", command("PUT", "/resume"), 0);
                    case "FAILED" -> throw restart(part.path("trace").asText());
                    case "STOPPED" -> {
                        api.call("PUT", path() + "/resume");
                        throw Difference.pending("it is resuming");
                    }
                    default -> throw Difference.pending("it waits for a worker");
                }
            }
            if (parts.size() - 1 < live.at("/info/tasks").size()) {
                throw Difference.pending("its tasks are starting");
            }
        }

        void requireTask() throws Difference {
            if (live.at("/status/tasks").isEmpty()) {
                throw Difference.warning("it has no task", "check that its settings select some data, and read the workers' logs", 90);
            }
        }

        /** Connect validates the settings first, and keeps the former ones if they are invalid. */
        private void write() throws Difference, IOException, InterruptedException {
            try {
                api.call("PUT", path() + "/config", config.toString());
                Connectors.log("configured the connector " + name);
            } catch (Api.Refusal e) {
                if (e.getMessage().contains("Failed to find any class")) {
                    throw Difference.failure(
                            "the workers have no class " + setting("connector.class"), "add its .plugin(...), or correct the name", 15);
                }
                if (e.status != 400) {
                    throw e;
                }
                throw Difference.failure(e.getMessage().replaceFirst("\\s*You can also find.*", ""), "correct its declaration", 15);
            }
        }

        /** Connect never restarts a failed task by itself. */
        private Difference restart(String trace) throws IOException, InterruptedException {
            if (restarts.merge(name, 1, Integer::sum) <= RESTARTS) {
                api.call("POST", path() + "/restart?includeTasks=true&onlyFailed=true");
                return Difference.pending("it has failed, and is restarting");
            }
            String cause = trace.lines().reduce((last, line) -> line.startsWith("Caused by: ") ? line.substring(11) : last).orElse("");
            return Difference.failure("it keeps failing: " + cause, "remove the cause, which this shows: " + command("GET", "/status"), 0);
        }

        private String command(String method, String suffix) {
            return "statefulstack shell {stack} -- connect-api " + method + " " + path() + suffix;
        }
    }
  Connectors.java: |
    import com.fasterxml.jackson.databind.JsonNode;
    import java.io.IOException;
    import java.net.http.HttpClient;
    import java.nio.file.*;
    import java.sql.SQLException;
    import java.time.Instant;
    import java.util.*;

    /**
     * Makes the connectors match connectors.json, in rounds. Each round reads all anew, so a rebalance or a kill loses nothing.
     *
     * <p>Arguments: that file, the directory with the workers' certificate, and the termination log.
     */
    final class Connectors {
        /** This setting marks a declared connector, and holds its kind. The program changes no other connector. */
        private static final String KIND = "statefulstack.kind";

        private static final long PAUSE_MILLIS = 5000;
        private static final Set<String> logged = new HashSet<>();
        private static final List<String> secrets = new ArrayList<>();

        private interface Step {
            void run() throws Exception;
        }

        private final Map<String, Difference> differences = new TreeMap<>();

        public static void main(String[] arguments) throws Exception {
            Clients.silenceLogging();
            HttpClient client = Api.client(Path.of(arguments[1]));
            String text = Files.readString(Path.of(arguments[0]));
            JsonNode declared = Api.JSON.readTree(text);
            for (JsonNode variable : declared.path("masked")) {
                secrets.add(Objects.requireNonNull(System.getenv(variable.asText()), "a newer Job has the variable " + variable).strip());
            }
            Map<String, Instant> since = new HashMap<>();
            Instant deadline = Instant.now().plusSeconds(900);
            boolean wasSettled = true;
            while (text.equals(Files.readString(Path.of(arguments[0])))) {
                Connectors round = new Connectors();
                round.attempt("Kafka Connect", () -> round.reconcile(Api.find(client, declared.path("workers")), declared.path("connectors")));
                boolean isSettled = round.isSettled(since);
                // A task that has just started may fail with its first record.
                if ((isSettled && wasSettled) || Instant.now().isAfter(deadline)) {
                    System.exit(round.report(Path.of(arguments[2])));
                }
                wasSettled = isSettled;
                Thread.sleep(PAUSE_MILLIS);
            }
            log("the declared connectors have changed; the next attempt reads them again");
            System.exit(1);
        }

        private void reconcile(Api api, JsonNode declared) throws Exception {
            JsonNode all = api.call("GET", "/connectors?expand=status&expand=info");
            for (var live : all.properties()) {
                if (!declared.has(live.getKey()) && live.getValue().at("/info/config").has(KIND)) {
                    attempt("the removed connector " + live.getKey(), () -> stop(api, live.getKey(), live.getValue(), declared));
                }
            }
            for (var each : declared.properties()) {
                Connector connector = new Connector(api, each.getKey(), each.getValue(), all.path(each.getKey()));
                attempt("the connector " + each.getKey(), () -> {
                    switch (connector.setting(KIND)) {
                        case "capture" -> Capture.run(connector);
                        case "mirror" -> Mirror.run(connector);
                        case "offsets" -> Mirror.start(connector);
                        default -> {
                            connector.run();
                            connector.requireTask();
                        }
                    }
                });
            }
        }

        /** Workers report even a stopped connector as failed once its plugin is gone. Deleting it keeps its offsets too. */
        private static void stop(Api api, String name, JsonNode live, JsonNode declared) throws Exception {
            String type = live.at("/info/config/connector.class").asText();
            if (!live.at("/status/connector/state").asText().matches("STOPPED|FAILED") || !live.at("/status/tasks").isEmpty()) {
                api.call("PUT", "/connectors/" + name + "/stop");
                throw Difference.pending("it is stopping");
            }
            boolean keepsPlugin = type.startsWith("org.apache.kafka.") || declared.findValuesAsText("connector.class").contains(type);
            if (!keepsPlugin || live.at("/status/connector/state").asText().equals("FAILED")) {
                api.call("DELETE", "/connectors/" + name);
            }
        }

        private void attempt(String subject, Step step) throws Exception {
            try {
                step.run();
            } catch (Difference e) {
                differences.put(subject, e);
            } catch (IOException | SQLException e) {
                differences.put(subject, Difference.pending(String.valueOf(e.getMessage())));
            }
        }

        /** Returns whether waiting will change nothing. */
        private boolean isSettled(Map<String, Instant> since) {
            boolean isSettled = true;
            for (var each : differences.entrySet()) {
                Difference difference = each.getValue();
                Instant first = since.computeIfAbsent(each.getKey() + difference.fix, key -> Instant.now());
                if (first.plusSeconds(difference.patienceSeconds).isAfter(Instant.now())) {
                    log("progress: " + each.getKey() + ": " + difference.getMessage());
                    isSettled = false;
                }
            }
            return isSettled;
        }

        /** Returns the exit code. */
        private int report(Path terminationLog) throws IOException {
            List<String> lines = new ArrayList<>();
            differences.forEach((subject, each) -> lines.add(each.severity + ": " + subject + ": " + line(each.getMessage()) + "; fix: " + each.fix));
            System.out.println(lines.isEmpty() ? "the connectors are as declared" : String.join("\n", lines));
            Files.write(terminationLog, lines);
            return differences.values().stream().anyMatch(each -> each.failsJob) ? 1 : 0;
        }

        static void log(String text) {
            if (logged.add(text)) {
                System.out.println(line(text));
            }
        }

        /** Connect's messages quote the values of settings. */
        private static String line(String text) {
            String masked = text;
            for (String secret : secrets) {
                masked = secret.isEmpty() ? masked : masked.replace(secret, "***");
            }
            return masked.substring(0, Math.min(700, masked.length())).replaceAll("\\s+", " ");
        }
    }
  Difference.java: |
    /** Why a connector is not as declared. The Job reports it if it lasts for its patience. */
    final class Difference extends Exception {
        private static final long serialVersionUID = 1;

        final String severity;
        final String fix;
        final int patienceSeconds;
        final boolean failsJob;

        private Difference(String severity, String what, String fix, int patienceSeconds, boolean failsJob) {
            super(what);
            this.severity = severity;
            this.fix = fix;
            this.patienceSeconds = patienceSeconds;
            this.failsJob = failsJob;
        }

        static Difference failure(String what, String fix, int patienceSeconds) {
            return new Difference("error", what, fix, patienceSeconds, true);
        }

        /** An error whose fix may wait for this Job, as a migration in a later sync wave does. */
        static Difference error(String what, String fix, int patienceSeconds) {
            return new Difference("error", what, fix, patienceSeconds, false);
        }

        static Difference warning(String what, String fix, int patienceSeconds) {
            return new Difference("warning", what, fix, patienceSeconds, false);
        }

        /** Something that passes by itself while servers start. */
        static Difference pending(String what) {
            return failure(what, "find the cause with statefulstack doctor --ask-servers", 600);
        }
    }
  Mirror.java: |
    import com.fasterxml.jackson.databind.JsonNode;
    import java.time.*;
    import java.util.*;
    import java.util.concurrent.ExecutionException;
    import org.apache.kafka.clients.admin.*;
    import org.apache.kafka.clients.consumer.*;
    import org.apache.kafka.common.*;
    import org.apache.kafka.common.serialization.ByteArrayDeserializer;

    /** Runs a mirror's connector, and logs whether clients can move to the target. */
    record Mirror(Connector connector, Admin source, Admin target) {
        /** MirrorMaker counts as running even if it cannot reach the source. */
        static void run(Connector connector) throws Exception {
            start(connector);
            try (Admin source = Admin.create(connector.resolved("source.cluster."));
                    Admin target = Admin.create(connector.resolved("target.cluster."))) {
                Connectors.log(connector.name() + " is " + new Mirror(connector, source, target).state());
            } catch (ExecutionException | KafkaException e) {
                throw Difference.error(
                        "its clusters cannot be compared: " + Clients.reason(e), "check the source's address, credentials and ACLs", 120);
            }
        }

        /** MirrorMaker tries only once to create its topics, and stalls for good if the target's Job has not added its ACLs by then. */
        static void start(Connector connector) throws Exception {
            String alias = connector.setting("source.cluster.alias");
            try (Admin target = Admin.create(connector.resolved("target.cluster."))) {
                List<NewTopic> topics = new ArrayList<>();
                for (String name : List.of("mm2-offset-syncs." + alias + ".internal", alias + ".checkpoints.internal")) {
                    topics.add(new NewTopic(name, Optional.of(1), Optional.empty()).configs(Map.of("cleanup.policy", "compact")));
                }
                Set<String> existing = target.listTopics().names().get();
                topics.removeIf(topic -> existing.contains(topic.name()));
                target.createTopics(topics).all().get();
            } catch (ExecutionException | KafkaException e) {
                throw Difference.pending("the target does not create its internal topics: " + Clients.reason(e));
            }
            connector.run();
        }

        private String state() throws Exception {
            List<String> topics = source.listTopics().names().get().stream().filter(topic -> selects("topics", topic)).toList();
            if (topics.isEmpty()) {
                return "idle: the source shows no topic to copy";
            }
            connector.requireTask();
            Set<TopicPartition> partitions = new HashSet<>();
            source.describeTopics(topics).allTopicNames().get().forEach((topic, description) ->
                    description.partitions().forEach(each -> partitions.add(new TopicPartition(topic, each.partition()))));
            Map<TopicPartition, Long> copied = new HashMap<>();
            for (JsonNode each : connector.api().call("GET", connector.path() + "/offsets").path("offsets")) {
                copied.put(new TopicPartition(each.at("/partition/topic").asText(), each.at("/partition/partition").asInt()),
                        each.at("/offset/offset").asLong());
            }
            copied.keySet().retainAll(partitions);
            Optional<TopicPartition> behind = uncopied(partitions, copied);
            if (behind.isPresent()) {
                return "behind: " + behind.get() + " has records to copy";
            }
            List<String> groups = groupsWithoutOffsets(copied.keySet());
            return groups.isEmpty() ? "ready for the cutover" : "behind: all records are copied, but not the offsets of the groups " + groups;
        }

        private boolean selects(String key, String name) {
            return matches(key, name) && !matches(key + ".exclude", name);
        }

        private boolean matches(String key, String name) {
            return name.matches(connector.setting(key).strip().replaceAll("\\s*,\\s*", "|"));
        }

        /** Reads on from the last copied record. Offsets alone prove nothing, because transactions leave gaps. */
        private Optional<TopicPartition> uncopied(Set<TopicPartition> partitions, Map<TopicPartition, Long> copied) throws Exception {
            Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
            partitions.forEach(each -> latest.put(each, OffsetSpec.latest()));
            // Unlike the consumer's end offsets, these include what waits behind an open transaction.
            var ends = source.listOffsets(latest).all().get();
            Properties config = connector.resolved("source.cluster.");
            config.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.bytes", "1000000"));
            try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.assign(partitions);
                copied.forEach((partition, offset) -> consumer.seek(partition, offset + 1));
                Instant deadline = Instant.now().plusSeconds(30);
                while (true) {
                    Optional<TopicPartition> unread = consumer.poll(Duration.ofSeconds(1)).partitions().stream().findAny();
                    if (unread.isPresent()) {
                        return unread;
                    }
                    unread = partitions.stream().filter(each -> consumer.position(each) != ends.get(each).offset()).findAny();
                    if (unread.isEmpty() || Instant.now().isAfter(deadline)) {
                        return unread;
                    }
                }
            }
        }

        /** Such a group would start where auto.offset.reset says, which by default skips all records. */
        @SuppressWarnings({"deprecation", "removal"}) // Kafka 4.0 has no listGroups.
        private List<String> groupsWithoutOffsets(Set<TopicPartition> copied) throws Exception {
            List<String> groups = new ArrayList<>();
            for (var group : source.listConsumerGroups().all().get()) {
                if (selects("groups", group.groupId())) {
                    Set<TopicPartition> read = committed(source, group.groupId());
                    read.retainAll(copied);
                    if (!read.isEmpty() && !committed(target, group.groupId()).containsAll(read)) {
                        groups.add(group.groupId());
                    }
                }
            }
            return groups;
        }

        private static Set<TopicPartition> committed(Admin cluster, String group) throws Exception {
            var offsets = new HashMap<>(cluster.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get());
            offsets.values().removeIf(Objects::isNull);
            return offsets.keySet();
        }
    }
  check-logins.sh: |
    # shellcheck shell=sh
    # Runs its arguments if the Secret of each login names a user of that login: NAME, or NAME.2 after a rotation.
    # Any other name could take over the administrator or another login. A login with a certificate has no user name.
    set -eu

    fail() {
      echo "$*" >&2
      exit 1
    }

    first_line() {
      line=
      [ ! -e "$secret/$1" ] || IFS= read -r line <"$secret/$1" || true
      printf %s "$line"
    }

    check_name() {
      user=$(first_line "$1")
      case $user in
        "$login" | "$login".[0-9] | "$login".[0-9][0-9] | "$login".[0-9][0-9][0-9]) ;;
        *) fail "the key '$1' in the Secret of the login $login must be $login, or $login.2 with any number up to 999" ;;
      esac
    }

    while read -r login; do
      secret="/etc/statefulstack/logins/$login"
      [ -d "$secret" ] || fail "the login $login was declared after this Job; a newer Job creates it"
      [ ! -e "$secret/tls.crt" ] || continue
      [ -s "$secret/password" ] || fail "the Secret of the login $login has no key 'password'; run statefulstack secrets --create"
      check_name username
      if [ -e "$secret/spare-username" ]; then
        check_name spare-username
        [ -s "$secret/spare-password" ] || fail "the Secret of the login $login has 'spare-username', but no 'spare-password'"
        [ "$user" != "$(first_line username)" ] || fail "'username' and 'spare-username' of the login $login must differ"
      fi
    done <"/etc/statefulstack/desired-state/logins"
    exec "$@"
  connectors.json: |
    {
      "kafka": "shop/kafka",
      "workers": [
        "https://connect-0.connect-headless.shop.svc.cluster.local:8443",
        "https://connect-1.connect-headless.shop.svc.cluster.local:8443"
      ],
      "masked": [
        "DB_PASSWORD",
        "KAFKA_PASSWORD",
        "OLD_PASSWORD",
        "TOKEN"
      ],
      "connectors": {
        "archive": {
          "connector.class": "com.example.Sink",
          "consumer.override.group.id": "connect.archive",
          "name": "archive",
          "statefulstack.kind": "connector",
          "token": "${env:TOKEN}",
          "topics": "connect.archive"
        },
        "capture-db-orders": {
          "connector.class": "io.debezium.connector.postgresql.PostgresConnector",
          "database.dbname": "orders",
          "database.hostname": "db.shop.svc.cluster.local",
          "database.password": "${env:DB_PASSWORD}",
          "database.port": "5432",
          "database.sslmode": "verify-full",
          "database.sslrootcert": "/etc/statefulstack/servers/db/ca/ca.crt",
          "database.user": "${env:DB_USERNAME}",
          "decimal.handling.mode": "string",
          "driver.options": "-c statement_timeout=0 -c transaction_timeout=0 -c idle_session_timeout=0 -c idle_in_transaction_session_timeout=0",
          "driver.socketTimeout": "120",
          "driver.targetServerType": "primary",
          "heartbeat.action.query": "UPDATE capture_connect_orders.heartbeat SET at = now()",
          "heartbeat.interval.ms": "10000",
          "incremental.snapshot.watermarking.strategy": "insert_delete",
          "max.queue.size.in.bytes": "33554432",
          "name": "capture-db-orders",
          "offset.mismatch.strategy": "trust_offset",
          "plugin.name": "pgoutput",
          "publication.autocreate.mode": "disabled",
          "publication.name": "capture_connect_orders",
          "signal.data.collection": "capture_connect_orders.signals",
          "slot.failover": "true",
          "slot.name": "capture_connect_orders",
          "statefulstack.kind": "capture",
          "table.include.list": "public[.]outbox",
          "topic.creation.default.partitions": "-1",
          "topic.creation.default.replication.factor": "-1",
          "topic.heartbeat.prefix": "connect.heartbeat",
          "topic.prefix": "connect.db.orders"
        },
        "mirror-old": {
          "checkpoints.topic.replication.factor": "-1",
          "connector.class": "org.apache.kafka.connect.mirror.MirrorSourceConnector",
          "emit.checkpoints.interval.seconds": "10",
          "groups": ".*",
          "groups.exclude": "console-consumer-.*,__.*",
          "header.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
          "key.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
          "name": "mirror-old",
          "offset-syncs.topic.location": "target",
          "offset-syncs.topic.replication.factor": "-1",
          "refresh.groups.interval.seconds": "30",
          "refresh.topics.interval.seconds": "30",
          "replication.factor": "-1",
          "replication.policy.class": "org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
          "source.cluster.alias": "old",
          "source.cluster.bootstrap.servers": "old.shop.svc.cluster.local:9096",
          "source.cluster.sasl.jaas.config": "${env:OLD_SASL_JAAS_CONFIG}",
          "source.cluster.sasl.mechanism": "SCRAM-SHA-512",
          "source.cluster.security.protocol": "SASL_SSL",
          "source.cluster.ssl.truststore.location": "/etc/statefulstack/servers/old/ca/ca.crt",
          "source.cluster.ssl.truststore.type": "PEM",
          "source.consumer.isolation.level": "read_committed",
          "statefulstack.kind": "mirror",
          "sync.group.offsets.enabled": "true",
          "sync.group.offsets.interval.seconds": "10",
          "sync.topic.acls.enabled": "false",
          "sync.topic.configs.enabled": "false",
          "target.cluster.alias": "connect-target",
          "target.cluster.bootstrap.servers": "kafka.shop.svc.cluster.local:9096",
          "target.cluster.sasl.jaas.config": "${env:KAFKA_SASL_JAAS_CONFIG}",
          "target.cluster.sasl.mechanism": "SCRAM-SHA-512",
          "target.cluster.security.protocol": "SASL_SSL",
          "target.cluster.ssl.truststore.location": "/etc/statefulstack/servers/kafka/ca/ca.crt",
          "target.cluster.ssl.truststore.type": "PEM",
          "tasks.max": "4",
          "topics": ".*",
          "topics.exclude": "_statefulstack,__.*,[.].*,mm2.*[.]internal,.*[.]checkpoints[.]internal,(.*[.])?connect-(configs|offsets|status)",
          "value.converter": "org.apache.kafka.connect.converters.ByteArrayConverter"
        },
        "mirror-old.offsets": {
          "checkpoints.topic.replication.factor": "-1",
          "connector.class": "org.apache.kafka.connect.mirror.MirrorCheckpointConnector",
          "emit.checkpoints.interval.seconds": "10",
          "groups": ".*",
          "groups.exclude": "console-consumer-.*,__.*",
          "header.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
          "key.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
          "name": "mirror-old.offsets",
          "offset-syncs.topic.location": "target",
          "offset-syncs.topic.replication.factor": "-1",
          "refresh.groups.interval.seconds": "30",
          "refresh.topics.interval.seconds": "30",
          "replication.factor": "-1",
          "replication.policy.class": "org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
          "source.cluster.alias": "old",
          "source.cluster.bootstrap.servers": "old.shop.svc.cluster.local:9096",
          "source.cluster.sasl.jaas.config": "${env:OLD_SASL_JAAS_CONFIG}",
          "source.cluster.sasl.mechanism": "SCRAM-SHA-512",
          "source.cluster.security.protocol": "SASL_SSL",
          "source.cluster.ssl.truststore.location": "/etc/statefulstack/servers/old/ca/ca.crt",
          "source.cluster.ssl.truststore.type": "PEM",
          "source.consumer.isolation.level": "read_committed",
          "statefulstack.kind": "offsets",
          "sync.group.offsets.enabled": "true",
          "sync.group.offsets.interval.seconds": "10",
          "sync.topic.acls.enabled": "false",
          "sync.topic.configs.enabled": "false",
          "target.cluster.alias": "connect-target",
          "target.cluster.bootstrap.servers": "kafka.shop.svc.cluster.local:9096",
          "target.cluster.sasl.jaas.config": "${env:KAFKA_SASL_JAAS_CONFIG}",
          "target.cluster.sasl.mechanism": "SCRAM-SHA-512",
          "target.cluster.security.protocol": "SASL_SSL",
          "target.cluster.ssl.truststore.location": "/etc/statefulstack/servers/kafka/ca/ca.crt",
          "target.cluster.ssl.truststore.type": "PEM",
          "tasks.max": "4",
          "topics": ".*",
          "topics.exclude": "_statefulstack,__.*,[.].*,mm2.*[.]internal,.*[.]checkpoints[.]internal,(.*[.])?connect-(configs|offsets|status)",
          "value.converter": "org.apache.kafka.connect.converters.ByteArrayConverter"
        }
      }
    }
  logins: ""
  run.sh: |
    # shellcheck shell=sh
    # Compiles the Java files beside this script, and runs one. Arguments: the directory with Kafka's client, a class, its arguments.
    set -eu
    libraries="$1/*" classes=${TMPDIR:-/tmp}/classes
    shift
    javac -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -J-Xmx96m -proc:none -nowarn -cp "$libraries" -d "$classes" "${0%/*}"/*.java
    exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -XX:-UseBASE64Intrinsics \
      -cp "$classes:$libraries" "$@"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-dashboard
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
    grafana_dashboard: "1"
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
data:
  shop.connect.json: |
    {
      "uid": "cd582fd59be2cfc2dc8646c0",
      "title": "KafkaConnect shop/connect",
      "tags": ["statefulstack"],
      "schemaVersion": 39,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {"from": "now-3h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {"title": "Pods ready","targets": [{"expr": "kube_statefulset_status_replicas_ready{namespace=\"shop\",statefulset=~\"connect\"}","legendFormat": "{{statefulset}}{{deployment}}","refId": "A"}],"id": 1,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Connectors","targets": [{"expr": "sum by (state) (kafka_connect_connector_state{namespace=\"shop\",service=~\"connect-headless\"})","legendFormat": "{{state}}","refId": "A"}],"id": 2,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Tasks","targets": [{"expr": "sum by (state) (kafka_connect_tasks{namespace=\"shop\",service=~\"connect-headless\"})","legendFormat": "{{state}}","refId": "A"}],"id": 3,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Records into Kafka","targets": [{"expr": "sum by (connector) (rate(kafka_connect_source_records_total{namespace=\"shop\",service=~\"connect-headless\"}[$__rate_interval]))","legendFormat": "{{connector}}","refId": "A"}],"id": 4,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Records out of Kafka","targets": [{"expr": "sum by (connector) (rate(kafka_connect_sink_records_total{namespace=\"shop\",service=~\"connect-headless\"}[$__rate_interval]))","legendFormat": "{{connector}}","refId": "A"}],"id": 5,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Record errors","targets": [{"expr": "sum by (connector) (rate(kafka_connect_record_errors_total{namespace=\"shop\",service=~\"connect-headless\"}[$__rate_interval]))","legendFormat": "{{connector}}","refId": "A"}],"id": 6,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Skipped records","targets": [{"expr": "sum by (connector) (rate(kafka_connect_record_skipped_total{namespace=\"shop\",service=~\"connect-headless\"}[$__rate_interval]))","legendFormat": "{{connector}}","refId": "A"}],"id": 7,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Lag of captures","targets": [{"expr": "sum by (capture) (kafka_connect_capture_lag_seconds{namespace=\"shop\",service=~\"connect-headless\"})","legendFormat": "{{capture}}","refId": "A"}],"id": 8,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Lag of mirrors","targets": [{"expr": "max by (topic) (kafka_connect_mirror_lag_seconds{namespace=\"shop\",service=~\"connect-headless\"})","legendFormat": "{{topic}}","refId": "A"}],"id": 9,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Rebalances","targets": [{"expr": "sum by (pod) (rate(kafka_connect_rebalances_total{namespace=\"shop\",service=~\"connect-headless\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 10,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Heap used","targets": [{"expr": "sum by (pod) (jvm_memory_used_bytes{namespace=\"shop\",service=~\"connect-headless\",area=\"heap\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 11,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}}
      ]
    }
---
apiVersion: v1
kind: Service
metadata:
  name: connect-headless
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: connect
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop name=connect-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/name: kafka-connect
  ports:
  - name: https
    protocol: TCP
    port: 8443
    targetPort: 8443
    appProtocol: https
  - name: metrics
    protocol: TCP
    port: 9404
    targetPort: 9404
    appProtocol: http
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: connect
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
    app.kubernetes.io/version: "4.4.0"
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop name=connect domain=cluster.local container=worker image=kafka
    statefulstack.dev/secure: "true"
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: connect
      app.kubernetes.io/name: kafka-connect
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: connect
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: kafka-connect
      annotations:
        statefulstack.dev/config-checksum: dde00baf2c421e9c52ae47b76fa520450c3af997d41b5c036355851750025e8f
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-plugin-debezium-postgres
        image: quay.io/debezium/connect:3.7.1.Final
        command:
        - cp
        - -RLf
        - /kafka/connect/debezium-connector-postgres/.
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: plugin-debezium-postgres
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-plugin-s3
        image: registry.example.com/s3-sink:1
        command:
        - cp
        - -RLf
        - /plugin/.
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: plugin-s3
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-metrics-agent
        image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
        command:
        - cp
        - "-f"
        - /opt/prometheus-jmx-exporter/jmx_prometheus_javaagent-1.6.0.jar
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: metrics-agent
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: worker
        image: apache/kafka:4.4.0
        command:
        - bash
        - /etc/kafka-connect/start.sh
        ports:
        - name: https
          protocol: TCP
          containerPort: 8443
        - name: metrics
          protocol: TCP
          containerPort: 9404
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_HEAP_OPTS
          value: -Xmx1024m
        - name: KAFKA_OPTS
          value: -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=1 -javaagent:/opt/statefulstack/metrics/jmx_prometheus_javaagent-1.6.0.jar=9404:/etc/statefulstack/metrics/metrics.yaml -XX:-UseBASE64Intrinsics -Duser.timezone=UTC
        - name: LOG_DIR
          value: /tmp
        - name: DB_ADDRESS
          value: db.shop.svc.cluster.local:5432
        - name: DB_PROTOCOL
          value: postgresql
        - name: DB_USERNAME
          valueFrom:
            secretKeyRef:
              name: db-login-connect
              key: username
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: db-login-connect
              key: password
        - name: DB_CA_FILE
          value: /etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_HOST
          value: db.shop.svc.cluster.local
        - name: DB_PORT
          value: "5432"
        - name: DB_DATABASE
          value: connect
        - name: DB_URL
          value: postgresql://db.shop.svc.cluster.local:5432/connect?target_session_attrs=read-write&connect_timeout=5&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_JDBC_URL
          value: jdbc:postgresql://db.shop.svc.cluster.local:5432/connect?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_GRANT_ORDERS_URL
          value: postgresql://db.shop.svc.cluster.local:5432/orders?target_session_attrs=read-write&connect_timeout=5&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_GRANT_ORDERS_JDBC_URL
          value: jdbc:postgresql://db.shop.svc.cluster.local:5432/orders?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: KAFKA_ADDRESS
          value: kafka.shop.svc.cluster.local:9096
        - name: KAFKA_PROTOCOL
          value: SASL_SSL
        - name: KAFKA_USERNAME
          valueFrom:
            secretKeyRef:
              name: kafka-login-connect
              key: username
        - name: KAFKA_PASSWORD
          valueFrom:
            secretKeyRef:
              name: kafka-login-connect
              key: password
        - name: KAFKA_CA_FILE
          value: /etc/statefulstack/servers/kafka/ca/ca.crt
        - name: KAFKA_GROUP_ID
          value: connect
        - name: KAFKA_SASL_MECHANISM
          value: SCRAM-SHA-512
        - name: KAFKA_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required username="$(KAFKA_USERNAME)" password="$(KAFKA_PASSWORD)";
        - name: OLD_ADDRESS
          value: old.shop.svc.cluster.local:9096
        - name: OLD_PROTOCOL
          value: SASL_SSL
        - name: OLD_USERNAME
          valueFrom:
            secretKeyRef:
              name: old-login-connect
              key: username
        - name: OLD_PASSWORD
          valueFrom:
            secretKeyRef:
              name: old-login-connect
              key: password
        - name: OLD_CA_FILE
          value: /etc/statefulstack/servers/old/ca/ca.crt
        - name: OLD_GROUP_ID
          value: connect
        - name: OLD_SASL_MECHANISM
          value: SCRAM-SHA-512
        - name: OLD_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required username="$(OLD_USERNAME)" password="$(OLD_PASSWORD)";
        - name: TOKEN
          valueFrom:
            secretKeyRef:
              name: archive
              key: token
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            ephemeral-storage: 2368Mi
            memory: 2Gi
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: keystores
          mountPath: /var/run/keystores
        - name: plugin-debezium-postgres
          readOnly: true
          mountPath: /opt/statefulstack/plugins/debezium-postgres
        - name: plugin-s3
          readOnly: true
          mountPath: /opt/statefulstack/plugins/s3
        - name: metrics-agent
          readOnly: true
          mountPath: /opt/statefulstack/metrics
        - name: config
          readOnly: true
          mountPath: /etc/kafka-connect
        - name: secret-0
          readOnly: true
          mountPath: /etc/secrets/archive-ca
        - name: db-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/db/ca
        - name: kafka-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/kafka/ca
        - name: old-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/old/ca
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
        - name: metrics
          readOnly: true
          mountPath: /etc/statefulstack/metrics
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: https
          timeoutSeconds: 5
        readinessProbe:
          exec:
            command:
            - bash
            - /etc/kafka-connect/api.sh
            - GET
            - /health
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 10
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 180
          periodSeconds: 5
          tcpSocket:
            port: https
          timeoutSeconds: 5
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: keystores
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: plugin-debezium-postgres
        emptyDir:
          sizeLimit: 1Gi
      - name: plugin-s3
        emptyDir:
          sizeLimit: 1Gi
      - name: metrics-agent
        emptyDir:
          sizeLimit: 64Mi
      - name: config
        configMap:
          name: connect-config-dde00baf2c
      - name: secret-0
        secret:
          secretName: archive-ca
      - name: db-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: db-tls
      - name: kafka-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: kafka-tls
      - name: old-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: old-tls
      - name: members-tls
        secret:
          secretName: connect-members
      - name: metrics
        configMap:
          name: connect-metrics
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: connect
            app.kubernetes.io/name: kafka-connect
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: connect
            app.kubernetes.io/name: kafka-connect
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  serviceName: connect-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: Job
metadata:
  name: connect-reconcile-180bb5a0
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop domain=cluster.local container=reconcile image=eclipse-temurin
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: connect
        app.kubernetes.io/name: kafka-connect-reconcile
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-kafka-client
        image: apache/kafka:4.4.0
        command:
        - sh
        - -c
        - cp -f /opt/kafka/libs/kafka-clients-*.jar /opt/kafka/libs/slf4j-api-*.jar /opt/kafka/libs/lz4-java-*.jar /opt/kafka/libs/snappy-java-*.jar /opt/kafka/libs/zstd-jni-*.jar /opt/kafka/libs/jackson-core-*.jar /opt/kafka/libs/jackson-databind-*.jar /opt/kafka/libs/jackson-annotations-*.jar "$1"
        - copy
        - /copy
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 100m
            memory: 384Mi
        volumeMounts:
        - name: kafka-client
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-jdbc-driver
        image: quay.io/debezium/connect:3.7.1.Final
        command:
        - sh
        - -c
        - cp -f /kafka/connect/debezium-connector-postgres/postgresql-*.jar "$1"
        - copy
        - /copy
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 100m
            memory: 384Mi
        volumeMounts:
        - name: jdbc-driver
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: reconcile
        image: eclipse-temurin:21.0.13.1_2-jdk-noble
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - sh
        - /etc/statefulstack/desired-state/run.sh
        - /opt/statefulstack/kafka-client/*:/opt/statefulstack/jdbc
        - Connectors
        - /etc/statefulstack/desired-state/connectors.json
        - /etc/statefulstack/members-tls
        - /dev/termination-log
        env:
        - name: DB_ADDRESS
          value: db.shop.svc.cluster.local:5432
        - name: DB_PROTOCOL
          value: postgresql
        - name: DB_USERNAME
          valueFrom:
            secretKeyRef:
              name: db-login-connect
              key: username
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: db-login-connect
              key: password
        - name: DB_CA_FILE
          value: /etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_HOST
          value: db.shop.svc.cluster.local
        - name: DB_PORT
          value: "5432"
        - name: DB_DATABASE
          value: connect
        - name: DB_URL
          value: postgresql://db.shop.svc.cluster.local:5432/connect?target_session_attrs=read-write&connect_timeout=5&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_JDBC_URL
          value: jdbc:postgresql://db.shop.svc.cluster.local:5432/connect?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_GRANT_ORDERS_URL
          value: postgresql://db.shop.svc.cluster.local:5432/orders?target_session_attrs=read-write&connect_timeout=5&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_GRANT_ORDERS_JDBC_URL
          value: jdbc:postgresql://db.shop.svc.cluster.local:5432/orders?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: KAFKA_ADDRESS
          value: kafka.shop.svc.cluster.local:9096
        - name: KAFKA_PROTOCOL
          value: SASL_SSL
        - name: KAFKA_USERNAME
          valueFrom:
            secretKeyRef:
              name: kafka-login-connect
              key: username
        - name: KAFKA_PASSWORD
          valueFrom:
            secretKeyRef:
              name: kafka-login-connect
              key: password
        - name: KAFKA_CA_FILE
          value: /etc/statefulstack/servers/kafka/ca/ca.crt
        - name: KAFKA_GROUP_ID
          value: connect
        - name: KAFKA_SASL_MECHANISM
          value: SCRAM-SHA-512
        - name: KAFKA_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required username="$(KAFKA_USERNAME)" password="$(KAFKA_PASSWORD)";
        - name: OLD_ADDRESS
          value: old.shop.svc.cluster.local:9096
        - name: OLD_PROTOCOL
          value: SASL_SSL
        - name: OLD_USERNAME
          valueFrom:
            secretKeyRef:
              name: old-login-connect
              key: username
        - name: OLD_PASSWORD
          valueFrom:
            secretKeyRef:
              name: old-login-connect
              key: password
        - name: OLD_CA_FILE
          value: /etc/statefulstack/servers/old/ca/ca.crt
        - name: OLD_GROUP_ID
          value: connect
        - name: OLD_SASL_MECHANISM
          value: SCRAM-SHA-512
        - name: OLD_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required username="$(OLD_USERNAME)" password="$(OLD_PASSWORD)";
        - name: TOKEN
          valueFrom:
            secretKeyRef:
              name: archive
              key: token
        - name: DESIRED_STATE_CHECKSUM
          value: "7d0275a97ee9568874c953042a4e3aba572c988a38c989097616f27c6df57595"
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 100m
            ephemeral-storage: 208Mi
            memory: 384Mi
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: kafka-client
          readOnly: true
          mountPath: /opt/statefulstack/kafka-client
        - name: jdbc-driver
          readOnly: true
          mountPath: /opt/statefulstack/jdbc
        - name: secret-0
          readOnly: true
          mountPath: /etc/secrets/archive-ca
        - name: db-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/db/ca
        - name: kafka-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/kafka/ca
        - name: old-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/old/ca
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
        - name: desired-state
          readOnly: true
          mountPath: /etc/statefulstack/desired-state
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 64Mi
      - name: kafka-client
        emptyDir:
          sizeLimit: 128Mi
      - name: jdbc-driver
        emptyDir:
          sizeLimit: 16Mi
      - name: secret-0
        secret:
          secretName: archive-ca
      - name: db-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: db-tls
      - name: kafka-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: kafka-tls
      - name: old-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: old-tls
      - name: members-tls
        secret:
          secretName: connect-members
      - name: desired-state
        configMap:
          name: connect-reconcile
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: connect-resync
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop domain=cluster.local container=resync image=eclipse-temurin
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: connect
            app.kubernetes.io/name: kafka-connect-resync
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-kafka-client
            image: apache/kafka:4.4.0
            command:
            - sh
            - -c
            - cp -f /opt/kafka/libs/kafka-clients-*.jar /opt/kafka/libs/slf4j-api-*.jar /opt/kafka/libs/lz4-java-*.jar /opt/kafka/libs/snappy-java-*.jar /opt/kafka/libs/zstd-jni-*.jar /opt/kafka/libs/jackson-core-*.jar /opt/kafka/libs/jackson-databind-*.jar /opt/kafka/libs/jackson-annotations-*.jar "$1"
            - copy
            - /copy
            resources:
              limits:
                memory: 384Mi
              requests:
                cpu: 100m
                memory: 384Mi
            volumeMounts:
            - name: kafka-client
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-jdbc-driver
            image: quay.io/debezium/connect:3.7.1.Final
            command:
            - sh
            - -c
            - cp -f /kafka/connect/debezium-connector-postgres/postgresql-*.jar "$1"
            - copy
            - /copy
            resources:
              limits:
                memory: 384Mi
              requests:
                cpu: 100m
                memory: 384Mi
            volumeMounts:
            - name: jdbc-driver
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: resync
            image: eclipse-temurin:21.0.13.1_2-jdk-noble
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - sh
            - /etc/statefulstack/desired-state/run.sh
            - /opt/statefulstack/kafka-client/*:/opt/statefulstack/jdbc
            - Connectors
            - /etc/statefulstack/desired-state/connectors.json
            - /etc/statefulstack/members-tls
            - /dev/termination-log
            env:
            - name: DB_ADDRESS
              value: db.shop.svc.cluster.local:5432
            - name: DB_PROTOCOL
              value: postgresql
            - name: DB_USERNAME
              valueFrom:
                secretKeyRef:
                  name: db-login-connect
                  key: username
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db-login-connect
                  key: password
            - name: DB_CA_FILE
              value: /etc/statefulstack/servers/db/ca/ca.crt
            - name: DB_HOST
              value: db.shop.svc.cluster.local
            - name: DB_PORT
              value: "5432"
            - name: DB_DATABASE
              value: connect
            - name: DB_URL
              value: postgresql://db.shop.svc.cluster.local:5432/connect?target_session_attrs=read-write&connect_timeout=5&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
            - name: DB_JDBC_URL
              value: jdbc:postgresql://db.shop.svc.cluster.local:5432/connect?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
            - name: DB_GRANT_ORDERS_URL
              value: postgresql://db.shop.svc.cluster.local:5432/orders?target_session_attrs=read-write&connect_timeout=5&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
            - name: DB_GRANT_ORDERS_JDBC_URL
              value: jdbc:postgresql://db.shop.svc.cluster.local:5432/orders?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
            - name: KAFKA_ADDRESS
              value: kafka.shop.svc.cluster.local:9096
            - name: KAFKA_PROTOCOL
              value: SASL_SSL
            - name: KAFKA_USERNAME
              valueFrom:
                secretKeyRef:
                  name: kafka-login-connect
                  key: username
            - name: KAFKA_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: kafka-login-connect
                  key: password
            - name: KAFKA_CA_FILE
              value: /etc/statefulstack/servers/kafka/ca/ca.crt
            - name: KAFKA_GROUP_ID
              value: connect
            - name: KAFKA_SASL_MECHANISM
              value: SCRAM-SHA-512
            - name: KAFKA_SASL_JAAS_CONFIG
              value: org.apache.kafka.common.security.scram.ScramLoginModule required username="$(KAFKA_USERNAME)" password="$(KAFKA_PASSWORD)";
            - name: OLD_ADDRESS
              value: old.shop.svc.cluster.local:9096
            - name: OLD_PROTOCOL
              value: SASL_SSL
            - name: OLD_USERNAME
              valueFrom:
                secretKeyRef:
                  name: old-login-connect
                  key: username
            - name: OLD_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: old-login-connect
                  key: password
            - name: OLD_CA_FILE
              value: /etc/statefulstack/servers/old/ca/ca.crt
            - name: OLD_GROUP_ID
              value: connect
            - name: OLD_SASL_MECHANISM
              value: SCRAM-SHA-512
            - name: OLD_SASL_JAAS_CONFIG
              value: org.apache.kafka.common.security.scram.ScramLoginModule required username="$(OLD_USERNAME)" password="$(OLD_PASSWORD)";
            - name: TOKEN
              valueFrom:
                secretKeyRef:
                  name: archive
                  key: token
            resources:
              limits:
                memory: 384Mi
              requests:
                cpu: 100m
                ephemeral-storage: 208Mi
                memory: 384Mi
            volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: kafka-client
              readOnly: true
              mountPath: /opt/statefulstack/kafka-client
            - name: jdbc-driver
              readOnly: true
              mountPath: /opt/statefulstack/jdbc
            - name: secret-0
              readOnly: true
              mountPath: /etc/secrets/archive-ca
            - name: db-ca
              readOnly: true
              mountPath: /etc/statefulstack/servers/db/ca
            - name: kafka-ca
              readOnly: true
              mountPath: /etc/statefulstack/servers/kafka/ca
            - name: old-ca
              readOnly: true
              mountPath: /etc/statefulstack/servers/old/ca
            - name: members-tls
              readOnly: true
              mountPath: /etc/statefulstack/members-tls
            - name: desired-state
              readOnly: true
              mountPath: /etc/statefulstack/desired-state
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: tmp
            emptyDir:
              sizeLimit: 64Mi
          - name: kafka-client
            emptyDir:
              sizeLimit: 128Mi
          - name: jdbc-driver
            emptyDir:
              sizeLimit: 16Mi
          - name: secret-0
            secret:
              secretName: archive-ca
          - name: db-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: db-tls
          - name: kafka-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: kafka-tls
          - name: old-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: old-tls
          - name: members-tls
            secret:
              secretName: connect-members
          - name: desired-state
            configMap:
              name: connect-reconcile
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 1-59/10 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: connect
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: connect
      app.kubernetes.io/name: kafka-connect
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: connect
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9404
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  - ports:
    - protocol: TCP
      port: 8443
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: connect
          app.kubernetes.io/name: kafka-connect
  - ports:
    - protocol: TCP
      port: 8443
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: connect
          app.kubernetes.io/name: kafka-connect-reconcile
  - ports:
    - protocol: TCP
      port: 8443
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: connect
          app.kubernetes.io/name: kafka-connect-resync
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: connect
      app.kubernetes.io/name: kafka-connect
  policyTypes:
  - Ingress
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: connect
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
    release: prometheus
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      statefulstack.dev/scrape: "true"
      statefulstack.dev/stack: connect
  endpoints:
  - port: metrics
  jobLabel: statefulstack.dev/stack
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: connect
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
    release: prometheus
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
    statefulstack.dev/secure: "true"
spec:
  groups:
  - name: shop/connect
    rules:
    - labels:
        namespace: shop
        severity: critical
        stack: connect
      annotations:
        description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
      alert: KafkaConnectDown
      expr: |-
        kube_statefulset_status_replicas_ready{namespace="shop",statefulset=~"connect"} == 0
        and kube_statefulset_replicas{namespace="shop",statefulset=~"connect"} > 0
      for: 5m
    - labels:
        namespace: shop
        severity: warning
        stack: connect
      annotations:
        description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
      alert: KafkaConnectMembersMissing
      expr: |-
        ((kube_statefulset_status_replicas_ready{namespace="shop",statefulset=~"connect"} > 0)
        < kube_statefulset_replicas{namespace="shop",statefulset=~"connect"})
        unless on () (time() - kube_pod_created{namespace="shop",pod=~"connect-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: shop
        severity: warning
        stack: connect
      annotations:
        description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: Prometheus cannot scrape a pod or kube-state-metrics."
      alert: KafkaConnectMetricsMissing
      expr: |-
        absent(up{namespace="shop",service="connect-headless"})
        or up{namespace="shop",service=~"connect-headless"} == 0
        or absent(kube_statefulset_replicas{namespace="shop",statefulset=~"connect"})
      for: 15m
    - labels:
        namespace: shop
        severity: warning
        stack: connect
      annotations:
        description: "Node drains and node upgrades are blocked until all pods are ready. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions."
      alert: KafkaConnectDrainsBlocked
      expr: |-
        (kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="shop",poddisruptionbudget=~"connect"} == 0
        and kube_poddisruptionbudget_status_expected_pods{namespace="shop",poddisruptionbudget=~"connect"} > 0)
        unless on () (time() - kube_pod_created{namespace="shop",pod=~"connect-[0-9]+"} < 15 * 60)
      for: 60m
    - labels:
        namespace: shop
        severity: warning
        stack: connect
      annotations:
        description: "With a full heap, it rejects requests or exits. Raise .memory(...), and any fixed heap size. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: More than 90% of the heap of {{ $labels.pod }} stays in use."
      alert: KafkaConnectHeapNearlyUsed
      expr: |-
        min_over_time(jvm_memory_used_bytes{namespace="shop",service=~"connect-headless",area="heap"}[10m])
        / jvm_memory_max_bytes{namespace="shop",service=~"connect-headless",area="heap"} > 0.9
      for: 10m
    - labels:
        namespace: shop
        severity: critical
        stack: connect
      annotations:
        description: "It moves no data. The CronJob restarts it every 10 minutes, and statefulstack status shows the cause. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: The connector {{ $labels.connector }} or one of its tasks has failed."
      alert: KafkaConnectConnectorFailed
      expr: |-
        sum by (connector) (kafka_connect_tasks{namespace="shop",service=~"connect-headless",state="failed"}) > 0
        or sum by (connector) (kafka_connect_connector_state{namespace="shop",service=~"connect-headless",state="failed"})
      for: 5m
    - labels:
        namespace: shop
        severity: warning
        stack: connect
      annotations:
        description: "Its slot retains WAL meanwhile. Look for a large transaction, a slow standby or a busy worker. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: Changes of {{ $labels.capture }} reach Kafka more than 5 minutes late."
      alert: KafkaConnectCaptureBehind
      expr: kafka_connect_capture_lag_seconds{namespace="shop",service=~"connect-headless"} > 300 and changes(kafka_connect_capture_lag_seconds{namespace="shop",service=~"connect-headless"}[10m]) > 0
      for: 15m
    - labels:
        namespace: shop
        severity: warning
        stack: connect
      annotations:
        description: "Losing the source would lose the newer ones. Raise tasks.max with .connectorConfig(...), or add workers. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/connect: The mirror copies records of {{ $labels.topic }} that are more than 5 minutes old."
      alert: KafkaConnectMirrorBehind
      expr: max by (topic) (kafka_connect_mirror_lag_seconds{namespace="shop",service=~"connect-headless"}) > 300
      for: 15m
