apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-config-programs-1dd41f1fb8
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: connect-config-programs
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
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
          # These log all settings whenever the Job reads a connector's offsets.
          - name: org.apache.kafka.connect.runtime.SourceConnectorConfig
            level: WARN
          - name: org.apache.kafka.connect.runtime.SourceConnectorConfig$EnrichedSourceConnectorConfig
            level: WARN
          - name: org.apache.kafka.connect.runtime.ConnectorConfig$EnrichedConnectorConfig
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
      --bootstrap-server 'kafka.shop.svc.cluster.local:9092' --command-config "$here/worker.properties" 2>&1); do
      echo "waiting for Kafka: $(grep -m 1 'Error while\|Exception' <<<"$answer" || true)"
      sleep 10
    done

    export KAFKA_LOG4J_OPTS=${KAFKA_LOG4J_OPTS:--Dlog4j2.configurationFile=$here/log4j2.yaml}
    exec /opt/kafka/bin/kafka-run-class.sh org.apache.kafka.connect.cli.ConnectDistributed "$here/worker.properties"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-config-b2e64bd825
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
data:
  worker.properties: |
    admin.bootstrap.servers=kafka.shop.svc.cluster.local:9092
    admin.security.protocol=PLAINTEXT
    bootstrap.servers=kafka.shop.svc.cluster.local:9092
    config.providers=env
    config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
    config.storage.replication.factor=-1
    config.storage.topic=connect.connect-configs
    consumer.bootstrap.servers=kafka.shop.svc.cluster.local:9092
    consumer.security.protocol=PLAINTEXT
    group.id=connect
    key.converter=org.apache.kafka.connect.json.JsonConverter
    key.converter.schemas.enable=false
    listeners=http://:8083
    offset.flush.interval.ms=10000
    offset.storage.replication.factor=-1
    offset.storage.topic=connect.connect-offsets
    plugin.discovery=service_load
    producer.bootstrap.servers=kafka.shop.svc.cluster.local:9092
    producer.security.protocol=PLAINTEXT
    rest.advertised.host.name=${env:POD_NAME}.connect-headless.shop.svc.cluster.local
    rest.advertised.listener=http
    rest.advertised.port=8083
    scheduled.rebalance.max.delay.ms=60000
    security.protocol=PLAINTEXT
    status.storage.replication.factor=-1
    status.storage.topic=connect.connect-status
    value.converter=org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable=false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-reconcile-programs
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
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
    import com.fasterxml.jackson.databind.JsonNode;
    import java.sql.SQLException;
    import java.util.*;

    /** Publishes a capture's tables with the functions that PostgreSQL's Job has created, runs its connector, and confirms the result. */
    record Capture(Connector connector, Database database, Records kafka) {
        private static final String NEW_SNAPSHOT = "take a new snapshot, as the page about Kafka Connect describes";

        /** The end of the WAL, and the bytes that the slot has decoded. */
        private record Mark(long position, long decoded) {}

        static void run(Connector connector) throws Exception {
            try (Database database = Database.open(connector); Records kafka = connector.kafka()) {
                new Capture(connector, database, kafka).run();
            }
        }

        private void run() throws Exception {
            if (!database.column("SHOW wal_level").contains("logical")) {
                throw Difference.pending("the primary has not restarted with wal_level=logical");
            }
            if (!String.join(",", database.tables("%")).equals(connector.setting("table.include.list").replace("[.]", "."))
                    || database.column("SELECT 1 WHERE to_regproc('{schema}.set_full_identity') IS NOT NULL").isEmpty()) {
                throw Difference.pending("PostgreSQL's Job has not declared its tables");
            }
            if (database.hasSlot("invalidation_reason IS NOT NULL") || (!database.hasSlot("true") && !connector.offsets().isEmpty())) {
                throw Difference.failure("changes are missing, because the slot " + database.name() + " is lost", NEW_SNAPSHOT, 0);
            }
            Tables tables = new Tables(database);
            Snapshots snapshots = new Snapshots(database, kafka);
            snapshots.createTopic();
            if (!database.hasSlot("true")) {
                tables.check();
                tables.setIdentities();
                publish();
            }
            tables.watch();
            connector.run();
            connector.requireTask();
            // An earlier notification must not confirm the request that follows.
            snapshots.read();
            if (!database.tables("unpublished").isEmpty()) {
                tables.checkKinds("unpublished");
                awaitTableList();
            }
            tables.setIdentities();
            publish();
            tables.watch();
            tables.reportPlaceholders();
            tables.reportGaps();
            tables.checkColumns();
            tables.check();
            confirm(snapshots);
        }

        /** A task with the former list would ignore the request for the new table's snapshot. */
        private void awaitTableList() throws Exception {
            String list = connector.api().call("GET", connector.path() + "/tasks").at("/0/config/table.include.list").asText();
            if (!list.equals(connector.setting("table.include.list"))) {
                throw Difference.pending("its task has the former list of tables");
            }
            if (!database.hasSlot("active")) {
                throw Difference.error("a new table waits until it streams changes", "wait for the end of its snapshot", 180);
            }
            connector.api().call("POST", connector.path() + "/tasks/0/restart");
            connector.forgetProgress();
        }

        /** The publication also has the tables for heartbeats and signals. */
        private void publish() throws SQLException {
            int published = database.column("SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = ?", database.name()).size();
            if (!database.tables("unpublished").isEmpty() || published != database.tables("published").size() + 2) {
                database.column("SELECT {schema}.publish()");
                Connectors.log("published " + database.tables("published"));
            }
        }

        /** Connect stores an offset when Kafka has all records before it. The heartbeats move it also in a quiet database. */
        private void confirm(Snapshots snapshots) throws Exception {
            Snapshots.State state = snapshots.read();
            Progress progress = connector.progress();
            Mark mark = progress.mark(() -> new Mark(Long.parseLong(database.column("SELECT pg_current_wal_lsn() - '0/0'").get(0)), decoded()));
            JsonNode offset = connector.offsets().path(0).path("offset");
            if (state.isRunning() || offset.has("incremental_snapshot_collections")) {
                progress.require(written(), "its snapshot is not complete");
                connector.add(Difference.warning("its snapshot is still running", "wait; the CronJob confirms its end", 0));
                return;
            }
            if (!hasHeartbeats()) {
                // A task that cannot connect counts as running.
                if (!database.hasSlot("active")) {
                    throw Difference.error("it does not stream changes", "read the workers' logs", 180);
                }
            } else if (offset.path("lsn").asLong() < mark.position() || isOfFirstSnapshot(offset)) {
                requireProgress(offset, mark);
                if (!state.awaited().isEmpty()) {
                    connector.add(Difference.warning("the snapshot of " + state.awaited() + " waits behind other changes", "wait; the CronJob confirms its end", 0));
                }
                return;
            }
            for (String table : state.awaited()) {
                connector.add(Difference.error("Debezium has not confirmed the snapshot of " + table + ", so its existing rows may be missing",
                        "find the cause in the workers' logs, and request it again: " + database.command("SELECT {schema}.snapshot('" + table + "')"), 90));
            }
        }

        private static boolean isOfFirstSnapshot(JsonNode offset) {
            return offset.path("snapshot").asText().equals("INITIAL") && !offset.path("snapshot_completed").asBoolean();
        }

        /** PostgreSQL sends nothing while it decodes a large transaction, even one of other tables. A blocked task would stop it sooner. */
        private void requireProgress(JsonNode offset, Mark mark) throws Exception {
            try {
                connector.progress().require(offset, "it has changes to send");
            } catch (Difference e) {
                throw e.patienceSeconds == 0 && decoded() - mark.decoded() > 100_000_000
                        ? Difference.warning("it waits while PostgreSQL decodes large transactions", "wait; the CronJob checks it again", 0)
                        : e;
            }
        }

        private long decoded() throws SQLException {
            return Long.parseLong(database.column("SELECT coalesce(sum(total_bytes + spill_bytes), 0) FROM pg_stat_replication_slots WHERE slot_name = ?", database.name()).get(0));
        }

        private boolean hasHeartbeats() {
            return connector.setting("heartbeat.interval.ms").strip().matches("[1-9]\\d{0,4}");
        }

        /** The offset stands still during a snapshot, but the tables' topics grow. */
        private Object written() throws Exception {
            List<String> topics = new ArrayList<>();
            connector.api().call("GET", connector.path() + "/topics").path(connector.name()).path("topics").forEach(each -> topics.add(each.asText()));
            topics.removeIf(topic -> topic.equals(connector.setting("topic.heartbeat.prefix") + "." + connector.setting("topic.prefix")));
            return kafka.ranges(kafka.partitions(topics)).values().stream().mapToLong(Records.Range::to).sum();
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

    /**
     * A declared connector in one round.
     *
     * @param stack all of connectors.json
     * @param live what the workers have of it; a missing node if they have nothing
     */
    record Connector(Api api, JsonNode stack, String name, JsonNode live, List<Difference> differences, List<String> notes) {
        private static final Pattern REFERENCE = Pattern.compile("\\$\\{env:([^}]+)}");
        private static final int RESTARTS = 3;
        private static final Map<String, Integer> restarts = new HashMap<>();
        private static final Map<String, Progress> progresses = new HashMap<>();
        private static final Set<String> failed = new HashSet<>();

        JsonNode config() {
            return stack.path("connectors").path(name);
        }

        String path() {
            return "/connectors/" + name;
        }

        String setting(String key) {
            return config().path(key).asText();
        }

        /** Returns the settings below a prefix, with the values of their variables. */
        Properties resolved(String prefix) {
            return resolved(config(), prefix);
        }

        private static Properties resolved(JsonNode settings, String prefix) {
            Properties found = new Properties();
            settings.fieldNames().forEachRemaining(key -> {
                if (key.startsWith(prefix)) {
                    found.put(key.substring(prefix.length()), REFERENCE.matcher(settings.path(key).asText())
                            .replaceAll(each -> Matcher.quoteReplacement(System.getenv().getOrDefault(each.group(1), each.group()))));
                }
            });
            return found;
        }

        /** Connects to the workers' Kafka. */
        Records kafka() {
            return new Records(resolved(stack.path("client"), ""));
        }

        JsonNode offsets() throws IOException, InterruptedException {
            return live.isMissingNode() ? live : api.call("GET", path() + "/offsets").path("offsets");
        }

        Progress progress() {
            return progresses.computeIfAbsent(name, key -> new Progress());
        }

        void forgetProgress() {
            progresses.remove(name);
        }

        /** Whether this run has seen it fail. */
        boolean hasFailed() {
            return failed.contains(name);
        }

        boolean isAsDeclared() {
            return config().equals(live.at("/info/config"));
        }

        /** Adds a difference after which the checks can continue. */
        void add(Difference difference) {
            differences.add(difference);
        }

        boolean hasDifferences() {
            return !differences.isEmpty();
        }

        /** Adds a line to the log, if this round is the last. */
        void note(String line) {
            notes.add(line);
        }

        /** Makes one change at most, and returns only if the connector and all its tasks run with the declared settings. */
        void run() throws Difference, IOException, InterruptedException {
            if (live.path("status").findValuesAsText("state").contains("FAILED")) {
                failed.add(name);
            }
            try {
                requireRunning();
            } catch (Difference e) {
                forgetProgress();
                throw e;
            }
        }

        private void requireRunning() throws Difference, IOException, InterruptedException {
            if (!isAsDeclared()) {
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
                api.call("PUT", path() + "/config", config().toString());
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
            return Difference.failure("it keeps failing: " + cause, fix(trace), 0);
        }

        private String fix(String trace) {
            String kafka = stack.path("kafka").asText().replaceFirst(".*/", "");
            if (trace.contains("RecordTooLargeException")) {
                Matcher size = Pattern.compile("message is (\\d{1,9}) bytes").matcher(trace);
                String limit = size.find() ? "\"" + 2 * Long.highestOneBit(Long.parseLong(size.group(1)) + 1024) + "\"" : "bytes";
                String ofTopic = ".topicConfig(topic, \"max.message.bytes\", " + limit + ")";
                // A mirror's topics have their own limits.
                return setting(Connectors.KIND).equals("mirror")
                        ? "declare the topic on " + kafka + ", with " + ofTopic + ". The workers' logs name it"
                        : "call .config(\"message.max.bytes\", " + limit + ") on " + kafka + ", or declare the topic with " + ofTopic;
            }
            if (trace.contains("TopicAuthorizationException") || trace.contains("Task failed to create new topic")) {
                return "declare the topic on " + kafka + " with .topic(...), and grant it to the workers with .uses(...)";
            }
            return "remove the cause, which this shows: " + command("GET", "/status");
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
    import java.util.concurrent.ExecutionException;
    import java.util.regex.PatternSyntaxException;
    import org.apache.kafka.common.KafkaException;

    /**
     * Makes the connectors match connectors.json, in rounds. Each round reads all anew, so a rebalance or a kill loses nothing.
     *
     * <p>Arguments: that file, the directory with the workers' certificate, and the termination log.
     */
    final class Connectors {
        /** This setting marks a declared connector, and holds its kind. The program changes no other connector. */
        static final String KIND = "statefulstack.kind";

        private static final long PAUSE_MILLIS = 5000;
        private static final Set<String> logged = new HashSet<>();
        private static final List<String> secrets = new ArrayList<>();

        private interface Step {
            void run() throws Exception;
        }

        private final Map<String, List<Difference>> differences = new TreeMap<>();
        private final List<String> notes = new ArrayList<>();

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
                round.attempt("Kafka Connect", () -> round.reconcile(Api.find(client, declared.path("workers")), declared));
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

        private void reconcile(Api api, JsonNode stack) throws Exception {
            JsonNode declared = stack.path("connectors");
            JsonNode all = api.call("GET", "/connectors?expand=status&expand=info");
            for (var live : all.properties()) {
                if (!declared.has(live.getKey()) && live.getValue().at("/info/config").has(KIND)) {
                    attempt("the removed connector " + live.getKey(), () -> stop(api, live.getKey(), live.getValue(), declared));
                }
            }
            for (var each : declared.properties()) {
                String subject = "the connector " + each.getKey();
                Connector connector = new Connector(api, stack, each.getKey(), all.path(each.getKey()), of(subject), notes);
                attempt(subject, () -> {
                    switch (connector.setting(KIND)) {
                        case "capture" -> Capture.run(connector);
                        case "mirror" -> Mirror.run(connector);
                        case "offsets" -> Mirror.runOffsets(connector);
                        default -> new Plugin(connector).run();
                    }
                });
            }
        }

        private List<Difference> of(String subject) {
            return differences.computeIfAbsent(subject, key -> new ArrayList<>());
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
                of(subject).add(e);
            } catch (IOException | SQLException e) {
                of(subject).add(Difference.pending(String.valueOf(e.getMessage())));
            } catch (ExecutionException | KafkaException e) {
                of(subject).add(Difference.pending("Kafka does not answer: " + Clients.reason(e)));
            } catch (PatternSyntaxException e) {
                of(subject).add(Difference.failure("'" + e.getPattern() + "' is not a regular expression", "correct its declaration", 0));
            }
        }

        /** Returns whether waiting will change nothing. */
        private boolean isSettled(Map<String, Instant> since) {
            boolean isSettled = true;
            for (var each : differences.entrySet()) {
                for (Difference difference : each.getValue()) {
                    Instant first = since.computeIfAbsent(each.getKey() + difference.fix, key -> Instant.now());
                    if (difference.patienceSeconds > 0 && first.plusSeconds(difference.patienceSeconds).isAfter(Instant.now())) {
                        log("progress: " + each.getKey() + ": " + difference.getMessage());
                        isSettled = false;
                    }
                }
            }
            return isSettled;
        }

        /** Returns the exit code. */
        private int report(Path terminationLog) throws IOException {
            notes.forEach(Connectors::log);
            List<String> lines = new ArrayList<>();
            differences.forEach((subject, all) -> all.forEach(each -> lines.add(each.severity + ": " + subject + ": " + line(each.getMessage()) + "; fix: " + each.fix)));
            System.out.println(lines.isEmpty() ? "the connectors are as declared" : String.join("\n", lines));
            Files.write(terminationLog, lines);
            return differences.values().stream().flatMap(List::stream).anyMatch(each -> each.failsJob) ? 1 : 0;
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
  Copies.java: |
    import java.util.*;
    import java.util.function.*;
    import org.apache.kafka.common.TopicPartition;

    /** Looks for records of a mirror's source on its target. Its methods take and return the source's partitions. */
    final class Copies {
        /** How far a record may lie behind newer ones at the start of a partition. It keeps the search for a deleted record short. */
        private static final long DISORDER = 100_000;

        private static final int EARLY = 1000;

        private final Mirror mirror;
        private final Map<String, TopicSettings> sources;
        private final Map<String, TopicSettings> copies;
        private final Map<TopicPartition, Records.Range> ranges;

        /** Both maps of settings have the source's names. */
        Copies(Mirror mirror, Map<String, TopicSettings> sources, Map<String, TopicSettings> copies, Set<TopicPartition> onTarget) {
            this.mirror = mirror;
            this.sources = sources;
            this.copies = copies;
            ranges = mirror.target().ranges(onTarget);
        }

        /** Returns the number of the target's offsets from this one on. */
        long size(TopicPartition partition, long from) {
            Records.Range range = range(partition);
            return range.to() - Math.max(range.from(), from);
        }

        Set<TopicPartition> lackOldest(Map<TopicPartition, Digest> wanted) {
            Map<TopicPartition, Digest> first = mirror.target().first(onTarget(wanted.keySet(), Map.of()), Digest::of);
            Map<TopicPartition, Records.Range> places = onTarget(wanted.keySet(), Map.of());
            wanted.forEach((partition, record) -> {
                Digest head = first.get(mirror.copyOf(partition));
                if (head != null && keepsTimestamps(partition) && head.timestamp() > record.timestamp() && record.timestamp() >= 0) {
                    places.put(mirror.copyOf(partition), new Records.Range(head.offset(), Math.min(range(partition).to(), head.offset() + DISORDER)));
                }
            });
            Map<TopicPartition, Digest> others = others(wanted, first);
            others.keySet().removeIf(this::hasCompactedStart);
            return lack(others, places, Map.of());
        }

        /** Following one key through a large compacted partition could take hours. If nothing was deleted, both sides share another early record. */
        private boolean hasCompactedStart(TopicPartition partition) {
            if (!isCompacted(partition) || range(partition).from() > 0 || range(partition).to() < DISORDER) {
                return false;
            }
            List<Digest> early = new ArrayList<>();
            mirror.source().scan(mirror.source().ranges(Set.of(partition)), (key, record) -> early.add(Digest.of(record)) && early.size() >= EARLY);
            List<Digest> copied = new ArrayList<>();
            mirror.target().scan(onTarget(Set.of(partition), Map.of()), (key, record) -> copied.add(Digest.of(record)) && copied.size() >= EARLY);
            return early.stream().anyMatch(record -> copied.stream().anyMatch(copy -> record.isSame(copy, keepsTimestamps(partition))));
        }

        private boolean isCompacted(TopicPartition partition) {
            return sources.get(partition.topic()).compacts() && copies.get(partition.topic()).compacts();
        }

        Set<TopicPartition> lackNewest(Map<TopicPartition, Digest> wanted) {
            Map<TopicPartition, Records.Range> places = onTarget(wanted.keySet(), Map.of());
            return lack(others(wanted, mirror.target().last(places, Digest::of)), places, Map.of());
        }

        /** Returns the partitions that lack the record at or after a position. */
        Set<TopicPartition> lackFrom(Map<TopicPartition, Digest> wanted, Map<TopicPartition, Long> positions) {
            return lack(new HashMap<>(wanted), onTarget(wanted.keySet(), positions), positions);
        }

        private Map<TopicPartition, Digest> others(Map<TopicPartition, Digest> wanted, Map<TopicPartition, Digest> found) {
            Map<TopicPartition, Digest> others = new HashMap<>(wanted);
            others.entrySet().removeIf(each -> found.containsKey(mirror.copyOf(each.getKey()))
                    && each.getValue().isSame(found.get(mirror.copyOf(each.getKey())), keepsTimestamps(each.getKey())));
            return others;
        }

        private Set<TopicPartition> lack(Map<TopicPartition, Digest> wanted, Map<TopicPartition, Records.Range> places, Map<TopicPartition, Long> positions) {
            // The source may delete an expired record at any moment, and so may the target.
            wanted.entrySet().removeIf(each -> each.getValue().timestamp() >= 0 && each.getValue().timestamp() < sources.get(each.getKey().topic()).expiry());
            Map<TopicPartition, Long> timestamps = new HashMap<>();
            wanted.forEach((partition, record) -> {
                if (keepsTimestamps(partition) && record.timestamp() >= 0 && ranges.containsKey(mirror.copyOf(partition))) {
                    timestamps.put(mirror.copyOf(partition), record.timestamp());
                }
            });
            removeFound(wanted, wanted.keySet(), mirror.target().since(places, timestamps), (partition, found) -> wanted.get(partition).isSame(found, keepsTimestamps(partition)));

            // The clusters compact at different times. A record may go once its key has a later one, and a key once it has a tombstone.
            Set<TopicPartition> superseded = followedBy(wanted, record -> true);
            removeFound(wanted, superseded, onTarget(superseded, positions), (partition, found) -> wanted.get(partition).key().equals(found.key()));
            wanted.entrySet().removeIf(each -> isCompacted(each.getKey()) && each.getValue().isTombstone());
            wanted.keySet().removeAll(followedBy(wanted, Digest::isTombstone));
            return wanted.keySet();
        }

        /** Returns the compacted partitions in which the source has a later record of this kind for the same key. */
        private Set<TopicPartition> followedBy(Map<TopicPartition, Digest> records, Predicate<Digest> kind) {
            Set<TopicPartition> compacted = new HashSet<>(records.keySet());
            compacted.removeIf(each -> !isCompacted(each));
            Map<TopicPartition, Records.Range> later = mirror.source().ranges(compacted);
            later.replaceAll((partition, range) -> new Records.Range(records.get(partition).offset() + 1, range.to()));
            return mirror.source().scan(later, (partition, record) -> {
                Digest digest = Digest.of(record);
                return digest.key().equals(records.get(partition).key()) && kind.test(digest);
            });
        }

        private void removeFound(Map<TopicPartition, Digest> wanted, Set<TopicPartition> searched, Map<TopicPartition, Records.Range> places,
                BiPredicate<TopicPartition, Digest> matches) {
            Map<TopicPartition, TopicPartition> origins = new HashMap<>();
            searched.stream().filter(wanted::containsKey).forEach(each -> origins.put(mirror.copyOf(each), each));
            Map<TopicPartition, Records.Range> own = new HashMap<>(places);
            own.keySet().retainAll(origins.keySet());
            mirror.target().scan(own, (copy, record) -> matches.test(origins.get(copy), Digest.of(record))).forEach(copy -> wanted.remove(origins.get(copy)));
        }

        /** Returns the ranges by the target's partitions. */
        private Map<TopicPartition, Records.Range> onTarget(Set<TopicPartition> partitions, Map<TopicPartition, Long> positions) {
            Map<TopicPartition, Records.Range> own = new HashMap<>();
            for (TopicPartition each : partitions) {
                own.put(mirror.copyOf(each), new Records.Range(Math.max(range(each).from(), positions.getOrDefault(each, 0L)), range(each).to()));
            }
            return own;
        }

        private Records.Range range(TopicPartition partition) {
            return ranges.getOrDefault(mirror.copyOf(partition), new Records.Range(0, 0));
        }

        private boolean keepsTimestamps(TopicPartition partition) {
            return copies.get(partition.topic()).keepsTimestamps();
        }
    }
  Cutover.java: |
    import java.util.*;
    import java.util.function.Predicate;
    import org.apache.kafka.clients.admin.OffsetSpec;
    import org.apache.kafka.common.TopicPartition;

    /**
     * Says whether clients can move to a mirror's target. They can if:
     *
     * <ol>
     *   <li>each topic has the source's partitions, and keeps at least as much;
     *   <li>each partition has the source's oldest and newest record;
     *   <li>each group would continue at or before the record that it would read next on the source.
     * </ol>
     */
    final class Cutover {
        /** The topics whose differences the user accepts. */
        static final String PARTIAL = "statefulstack.partial.topics";

        private static final String ACCEPT = ". If that is intended, add it to the mirror's " + PARTIAL;

        private final Mirror mirror;
        private final Connector connector;
        private final Set<TopicPartition> partitions;
        private final Map<String, TopicSettings> sources;
        private final Map<String, TopicSettings> copies = new HashMap<>();
        private final Set<TopicPartition> onTarget = new HashSet<>();
        private boolean hasExceptions;

        Cutover(Mirror mirror, Set<TopicPartition> partitions, Map<String, TopicSettings> sources) {
            this.mirror = mirror;
            this.connector = mirror.connector();
            this.partitions = partitions;
            this.sources = new TreeMap<>(sources);
        }

        /** @param all the source's topics */
        void compareTopics(Set<String> all) throws Exception {
            for (String pattern : connector.setting("topics").strip().split("\\s*,\\s*", -1)) {
                if (!pattern.matches("([.][*])?") && all.stream().noneMatch(topic -> Mirror.matches(pattern, topic))) {
                    warn("'" + pattern + "' in its topics matches no topic of the source", "write a regular expression for whole names, such as orders-.*");
                }
            }
            except("leaves out the topics", all, topic -> !sources.containsKey(topic) && !topic.equals("_statefulstack"));
            except("does not compare the topics", sources.keySet(), this::isPartial);
            onTarget.addAll(mirror.target().partitions(sources.keySet().stream().map(mirror::copyOf).toList()));
            Map<String, Long> counts = count(partitions);
            Map<String, Long> copyCounts = count(onTarget);
            Map<String, TopicSettings> found = TopicSettings.of(mirror.target().admin, copyCounts.keySet());
            for (String topic : sources.keySet()) {
                String copy = mirror.copyOf(topic);
                if (!found.containsKey(copy)) {
                    throw Difference.pending("the target does not have the topic " + copy + " yet");
                }
                copies.put(topic, found.get(copy));
                if (isPartial(topic)) {
                    continue;
                }
                if (!copy.equals(topic)) {
                    warn("MirrorMaker renames the topic " + topic + " to " + copy, "let its clients use that name, and add it to the mirror's " + PARTIAL);
                }
                if (copyCounts.get(copy) > counts.getOrDefault(topic, 0L)) {
                    warn("the topic " + topic + " has " + copyCounts.get(copy) + " partitions on the target, and " + counts.get(topic)
                            + " on the source, so new records of a key would go to another partition", "create it with as many" + ACCEPT);
                }
                compareSettings(topic, sources.get(topic), found.get(copy));
            }
        }

        private void compareSettings(String topic, TopicSettings source, TopicSettings copy) {
            List<String> less = copy.lessThan(source);
            for (String key : copy.otherThan(source)) {
                String what = "the topic " + topic + " has " + key + "=" + copy.get(key) + " on the target, and " + source.get(key) + " on the source";
                if (less.contains(key)) {
                    warn(what, "declare it on the target, with .topicConfig(\"" + mirror.copyOf(topic) + "\", \"" + key + "\", \"" + source.get(key) + "\")" + ACCEPT);
                } else {
                    connector.note(what);
                }
            }
        }

        /** @param copied the source's offset of the last record that Connect has confirmed */
        void compareRecords(Map<TopicPartition, Long> copied) throws Exception {
            Records source = mirror.source();
            Map<TopicPartition, Records.Range> ranges = source.ranges(partitions);
            Map<TopicPartition, Digest> newest = source.last(ranges, Digest::of);
            Predicate<Map.Entry<TopicPartition, Digest>> isUncopied = each -> each.getValue().offset() > copied.getOrDefault(each.getKey(), -1L);
            Progress progress = connector.progress();
            // Only these count, because a busy partition would hide one whose task hangs.
            Map<TopicPartition, Long> unfinished = new HashMap<>();
            progress.mark(() -> newest).entrySet().stream()
                    .filter(mark -> isUncopied.test(mark) && !isPartial(mark.getKey().topic()) && newest.containsKey(mark.getKey()))
                    .forEach(mark -> unfinished.put(mark.getKey(), copied.getOrDefault(mark.getKey(), -1L)));
            if (!unfinished.isEmpty()) {
                progress.require(unfinished, unfinished.keySet().iterator().next() + " has records to copy");
            }
            String behind = newest.entrySet().stream().filter(isUncopied).map(each -> each.getKey() + " has records to copy").findAny().orElse("");
            if (behind.isEmpty()) {
                behind = openTransaction(ranges);
            }
            if (!connector.setting("transforms").isBlank()) {
                connector.note(connector.name() + (behind.isEmpty() ? " has caught up, but its transforms prevent a comparison" : " is behind: " + behind));
                return;
            }
            Copies target = new Copies(mirror, sources, copies, onTarget);
            Map<TopicPartition, Long> expiries = new HashMap<>();
            partitions.forEach(each -> expiries.put(each, sources.get(each.topic()).expiry()));
            expiries.values().removeIf(expiry -> expiry == 0);
            Map<TopicPartition, Digest> oldest = source.first(source.since(ranges, expiries), Digest::of);
            Map<TopicPartition, Digest> arrived = new HashMap<>(newest);
            for (var records : List.of(oldest, arrived)) {
                records.entrySet().removeIf(isUncopied.or(each -> isPartial(each.getKey().topic())));
            }
            Set<TopicPartition> lost = target.lackOldest(oldest);
            reportMissing("oldest", lost);
            arrived.keySet().removeAll(lost);
            reportMissing("newest", target.lackNewest(arrived));
            if (behind.isEmpty()) {
                behind = compareGroups(target, ranges);
            }
            connector.note(connector.name() + " is " + (!behind.isEmpty() ? "behind: " + behind
                    : connector.hasDifferences() ? "not ready: its target differs from the source"
                    : "ready for the cutover" + (hasExceptions ? ", except for what is named above" : "")));
        }

        private void reportMissing(String end, Set<TopicPartition> missing) {
            Map<String, Set<Integer>> byTopic = new TreeMap<>();
            missing.forEach(each -> byTopic.computeIfAbsent(each.topic(), topic -> new TreeSet<>()).add(each.partition()));
            byTopic.forEach((topic, numbers) -> {
                String what = "the target lacks the " + end + " records of the topic " + topic + ", in the partitions " + numbers;
                // Each cluster has its own segments, so the same limit in bytes does not delete the same records.
                if (end.equals("oldest") && sources.get(topic).limit("retention.bytes") != Long.MAX_VALUE && copies.get(topic).lessThan(sources.get(topic)).isEmpty()) {
                    warn(what + ", and retention.bytes limits it on both clusters", "raise that on the target, and copy the topic again" + ACCEPT);
                } else {
                    connector.add(Difference.error(what, "keep the source, and copy the topic again, as the page about Kafka Connect describes" + ACCEPT, 0));
                }
            });
        }

        /** Committed records can wait behind an open transaction, where no consumer sees them. */
        private String openTransaction(Map<TopicPartition, Records.Range> ranges) throws Exception {
            Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
            partitions.forEach(each -> latest.put(each, OffsetSpec.latest()));
            return mirror.source().admin.listOffsets(latest).all().get().entrySet().stream()
                    .filter(each -> each.getValue().offset() > ranges.get(each.getKey()).to())
                    .map(each -> each.getKey() + " has new records or an open transaction")
                    .findAny()
                    .orElse("");
        }

        /** Returns what MirrorMaker has yet to copy; empty for nothing. */
        private String compareGroups(Copies target, Map<TopicPartition, Records.Range> ranges) throws Exception {
            Groups groups = new Groups(mirror.source().admin);
            Map<String, String> types = groups.list();
            if (!Groups.knowsAllTypes()) {
                except("cannot list groups of these types with Kafka 4.0's client:", Set.of("streams and share"), type -> true);
            }
            except("leaves out the groups", types.keySet(), group -> !mirror.selects("groups", group));
            types.keySet().removeIf(group -> !mirror.selects("groups", group));
            List<String> behind = new ArrayList<>();
            for (var batch : Clients.batches(types.keySet())) {
                var copiedOffsets = new Groups(mirror.target().admin).askOffsets(batch.stream().filter(group -> types.get(group).equals(Groups.CONSUMER)).toList(), types);
                for (var answer : groups.askOffsets(batch, types).entrySet()) {
                    String group = answer.getKey();
                    Map<TopicPartition, Records.Range> unread = new HashMap<>();
                    Groups.offsets(answer.getValue().get()).forEach((partition, offset) -> {
                        if (ranges.containsKey(partition) && !isPartial(partition.topic())) {
                            unread.put(partition, new Records.Range(Math.max(offset, ranges.get(partition).from()), ranges.get(partition).to()));
                        }
                    });
                    if (unread.isEmpty()) {
                        continue;
                    }
                    if (!copiedOffsets.containsKey(group)) {
                        warn("MirrorMaker cannot copy the offsets of the " + types.get(group).toLowerCase(Locale.ROOT) + " group " + group,
                                "set its offsets on the target yourself, and add it to the mirror's groups.exclude");
                    } else if (!compareGroup(group, unread, Groups.offsets(copiedOffsets.get(group).get()), target)) {
                        behind.add(group);
                    }
                }
            }
            return behind.isEmpty() ? "" : "all records are copied, but not the offsets of the groups " + behind;
        }

        /** Returns whether the group has its offsets. Without one, it would start where auto.offset.reset says, which by default skips all. */
        private boolean compareGroup(String group, Map<TopicPartition, Records.Range> unread, Map<TopicPartition, Long> offsets, Copies target) {
            Map<TopicPartition, Digest> next = mirror.source().first(unread, Digest::of);
            Map<TopicPartition, Long> positions = new HashMap<>();
            long repeated = 0;
            boolean isComplete = true;
            for (var each : unread.entrySet()) {
                Long position = offsets.get(mirror.copyOf(each.getKey()));
                if (position == null) {
                    isComplete &= !next.containsKey(each.getKey()) && target.size(each.getKey(), 0) == 0;
                    next.remove(each.getKey());
                } else {
                    positions.put(each.getKey(), position);
                    repeated += Math.max(0, target.size(each.getKey(), position) - Math.max(0, each.getValue().to() - each.getValue().from()));
                }
            }
            Set<TopicPartition> skipping = target.lackFrom(next, positions);
            if (!skipping.isEmpty()) {
                warn("the group " + group + " would skip records of " + skipping + " on the target",
                        "stop its consumers there, and set it back with kafka-consumer-groups --reset-offsets");
            } else if (repeated > 0) {
                connector.note("the group " + group + " would read about " + repeated + " records again");
            }
            return isComplete;
        }

        private boolean isPartial(String topic) {
            return Mirror.matches(connector.setting(PARTIAL), topic);
        }

        private void warn(String what, String fix) {
            connector.add(Difference.warning(what, fix, 0));
        }

        private void except(String what, Set<String> names, Predicate<String> applies) {
            for (var line : Clients.batches(names.stream().filter(applies).sorted().toList(), 400, name -> name.length() + 2)) {
                hasExceptions = true;
                connector.note(connector.name() + " " + what + " " + String.join(", ", line));
            }
        }

        private static Map<String, Long> count(Set<TopicPartition> partitions) {
            Map<String, Long> counts = new HashMap<>();
            partitions.forEach(each -> counts.merge(each.topic(), 1L, Long::sum));
            return counts;
        }
    }
  Database.java: |
    import java.sql.*;
    import java.util.*;

    /** The database of a capture. In a statement, {schema} stands for the capture's schema, which has the name of its slot. */
    record Database(Connection connection, Connector connector) implements AutoCloseable {
        static Database open(Connector connector) throws SQLException {
            Properties login = connector.resolved("database.");
            login.putAll(connector.resolved("driver."));
            return new Database(
                    DriverManager.getConnection("jdbc:postgresql://" + login.get("hostname") + ":" + login.get("port") + "/" + login.get("dbname"), login),
                    connector);
        }

        String name() {
            return connector.setting("slot.name");
        }

        List<List<String>> rows(String sql, String... arguments) throws SQLException {
            try (PreparedStatement statement = connection.prepareStatement(sql.replace("{schema}", name()))) {
                for (int i = 0; i < arguments.length; i++) {
                    statement.setString(i + 1, arguments[i]);
                }
                List<List<String>> rows = new ArrayList<>();
                ResultSet result = statement.execute() ? statement.getResultSet() : null;
                while (result != null && result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(result.getString(i));
                    }
                    rows.add(row);
                }
                return rows;
            }
        }

        List<String> column(String sql, String... arguments) throws SQLException {
            return rows(sql, arguments).stream().map(row -> row.get(0)).toList();
        }

        /** Returns the declared tables whose state in capture.sql matches a pattern of LIKE. */
        List<String> tables(String state) throws SQLException {
            return column("SELECT name FROM {schema}.tables() WHERE state LIKE ? ORDER BY name COLLATE \"C\"", state);
        }

        boolean hasSlot(String condition) throws SQLException {
            return !column("SELECT 1 FROM pg_replication_slots WHERE slot_name = ? AND " + condition, name()).isEmpty();
        }

        /** Returns the command with which a person runs a statement. */
        String command(String sql) {
            String[] labels = connector.setting("database.hostname").split("[.]");
            return "statefulstack shell " + labels[0] + " -n " + labels[1] + " -- psql " + connector.setting("database.dbname")
                    + " -c \"" + sql.replace("{schema}", name()) + "\"";
        }

        @Override
        public void close() throws SQLException {
            connection.close();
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
  Digest.java: |
    import java.nio.ByteBuffer;
    import java.nio.charset.StandardCharsets;
    import java.util.zip.CRC32C;
    import org.apache.kafka.clients.consumer.ConsumerRecord;

    /** Identifies a record in another cluster, where it has another offset. Records can be too large to keep. */
    record Digest(long offset, long timestamp, String key, String content, boolean isTombstone) {
        static Digest of(ConsumerRecord<byte[], byte[]> record) {
            StringBuilder content = new StringBuilder(hash(record.value()));
            record.headers().forEach(header -> content.append(hash(header.key().getBytes(StandardCharsets.UTF_8))).append(hash(header.value())));
            return new Digest(record.offset(), record.timestamp(), hash(record.key()), content.toString(), record.value() == null);
        }

        private static String hash(byte[] bytes) {
            if (bytes == null) {
                return "-";
            }
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            return bytes.length + "," + crc.getValue() + "," + ByteBuffer.wrap(bytes).hashCode() + ";";
        }

        /** @param hasTimestamp whether the other cluster keeps the producer's timestamps */
        boolean isSame(Digest other, boolean hasTimestamp) {
            return key.equals(other.key) && content.equals(other.content) && (!hasTimestamp || timestamp < 0 || timestamp == other.timestamp);
        }
    }
  Groups.java: |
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
  Mirror.java: |
    import com.fasterxml.jackson.databind.JsonNode;
    import java.util.*;
    import java.util.concurrent.ExecutionException;
    import java.util.regex.Pattern;
    import org.apache.kafka.clients.admin.Admin;
    import org.apache.kafka.common.*;

    /** Runs a mirror: creates its topics, starts its connector, and lets {@link Cutover} judge the target. */
    record Mirror(Connector connector, Records source, Records target) {
        private static final Map<String, Pattern> patterns = new HashMap<>();

        /** MirrorMaker counts as running even if it cannot reach the source. */
        static void run(Connector connector) throws Exception {
            try (Records source = new Records(connector.resolved("source.cluster."));
                    Records target = new Records(connector.resolved("target.cluster."))) {
                MirrorTopics.createInternal(connector, target.admin);
                new Mirror(connector, source, target).run();
            } catch (ExecutionException | KafkaException e) {
                throw Difference.error(
                        "its clusters cannot be compared: " + Clients.reason(e), "check the source's address, credentials and ACLs. If one topic takes too long, add it to the mirror's " + Cutover.PARTIAL, 120);
            }
        }

        /** Runs the connector that copies the offsets. It has no task while the source has no group. */
        static void runOffsets(Connector connector) throws Exception {
            try (Admin target = Admin.create(connector.resolved("target.cluster."))) {
                MirrorTopics.createInternal(connector, target);
            } catch (KafkaException e) {
                throw Difference.pending("the target does not answer: " + Clients.reason(e));
            }
            connector.run();
        }

        private void run() throws Exception {
            Set<String> all = new TreeSet<>(source.admin.listTopics().names().get());
            List<String> topics = all.stream().filter(topic -> selects("topics", topic)).toList();
            Set<TopicPartition> partitions = source.partitions(topics);
            Map<String, TopicSettings> settings = TopicSettings.of(source.admin, topics);
            new MirrorTopics(this, settings).prepare(partitions);
            Cutover cutover = new Cutover(this, partitions, settings);
            // A limit that is too low may be the reason for a failed task, so this comes first.
            cutover.compareTopics(all);
            connector.run();
            if (topics.isEmpty()) {
                connector.note(connector.name() + " is idle: the source shows no topic to copy");
                return;
            }
            connector.requireTask();
            cutover.compareRecords(copied());
        }

        /** Returns the source's offset of the last record that the target has acknowledged. */
        private Map<TopicPartition, Long> copied() throws Exception {
            Map<TopicPartition, Long> copied = new HashMap<>();
            for (JsonNode each : connector.offsets()) {
                copied.put(new TopicPartition(each.at("/partition/topic").asText(), each.at("/partition/partition").asInt()),
                        each.at("/offset/offset").asLong());
            }
            return copied;
        }

        /** IdentityReplicationPolicy takes these names for its own heartbeats. */
        String copyOf(String topic) {
            return topic.endsWith("heartbeats") ? connector.setting("source.cluster.alias") + "." + topic : topic;
        }

        TopicPartition copyOf(TopicPartition partition) {
            return new TopicPartition(copyOf(partition.topic()), partition.partition());
        }

        boolean selects(String key, String name) {
            return matches(connector.setting(key), name) && !matches(connector.setting(key + ".exclude"), name);
        }

        /** Whether one of the regular expressions in a list matches the whole name. */
        static boolean matches(String list, String name) {
            return patterns.computeIfAbsent(list, key -> Pattern.compile(list.strip().replaceAll("\\s*,\\s*", "|"))).matcher(name).matches();
        }
    }
  MirrorTopics.java: |
    import java.util.*;
    import java.util.concurrent.ExecutionException;
    import org.apache.kafka.clients.admin.*;
    import org.apache.kafka.clients.producer.*;
    import org.apache.kafka.common.TopicPartition;
    import org.apache.kafka.common.config.ConfigResource;
    import org.apache.kafka.common.errors.TopicExistsException;
    import org.apache.kafka.common.serialization.StringSerializer;

    /**
     * Gives a mirror's new topics the source's effective settings. MirrorMaker leaves out those that a topic inherits from the brokers' file
     * (MirrorSourceConnector.targetConfig), so this class creates the topics before the connector starts.
     *
     * <p>A running MirrorMaker creates later topics itself, and the next run completes their settings. To tell those from topics that it must
     * not change, each run stores the target's list of topics, and reads the first records of new ones.
     */
    record MirrorTopics(Mirror mirror, Map<String, TopicSettings> sources) {
        /** This limit would refuse records because they are copied late. */
        private static final String AGE = "message.timestamp.before.max.ms";

        private static final String DECOMPRESSED = "max.decompressed.message.bytes";

        /** MirrorMaker tries only once to create its topics, and stalls for good if the target's Job has not added its ACLs by then. */
        static void createInternal(Connector connector, Admin target) throws Difference, InterruptedException {
            String alias = connector.setting("source.cluster.alias");
            try {
                Set<String> existing = target.listTopics().names().get();
                List<NewTopic> topics = new ArrayList<>();
                for (String name : List.of("mm2-offset-syncs." + alias + ".internal", alias + ".checkpoints.internal", list(connector))) {
                    topics.add(new NewTopic(name, Optional.of(1), Optional.empty()).configs(Map.of(TopicSettings.POLICY, "compact")));
                }
                topics.removeIf(topic -> existing.contains(topic.name()));
                target.createTopics(topics).all().get();
            } catch (ExecutionException e) {
                throw Difference.pending("the target does not create its internal topics: " + Clients.reason(e));
            }
        }

        private static String list(Connector connector) {
            return "mm2-statefulstack." + connector.setting("source.cluster.alias") + ".internal";
        }

        void prepare(Set<TopicPartition> partitions) throws Exception {
            Records target = mirror.target();
            String list = list(mirror.connector());
            Set<String> existing = new TreeSet<>(target.admin.listTopics().names().get());
            String stored = String.join("", target.last(target.ranges(Set.of(new TopicPartition(list, 0))), Records::text).values());
            Set<String> known = new HashSet<>(stored.lines().toList());
            mirror.connector().stack().path("declaredTopics").forEach(topic -> known.add(topic.asText()));
            TopicSettings supported = TopicSettings.of(target.admin, List.of(list)).get(list);
            Map<String, Integer> counts = new TreeMap<>();
            partitions.forEach(each -> counts.merge(each.topic(), 1, Integer::sum));
            if (!stored.isEmpty() && mirror.connector().isAsDeclared()) {
                Set<TopicPartition> added = new HashSet<>(partitions);
                added.removeIf(each -> !existing.contains(mirror.copyOf(each.topic())) || known.contains(mirror.copyOf(each.topic())));
                complete(withOnlyCopies(added), supported);
            }
            counts.keySet().removeIf(topic -> existing.contains(mirror.copyOf(topic)));
            create(counts, supported);
            if (!stored.equals(String.join("\n", existing))) {
                Properties config = new Properties();
                config.putAll(target.config);
                config.putAll(Map.of("compression.type", "gzip", "max.request.size", "16000000"));
                try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                    producer.send(new ProducerRecord<>(list, "topics", String.join("\n", existing))).get();
                }
            }
        }

        private void create(Map<String, Integer> counts, TopicSettings supported) throws Exception {
            Optional<Short> factor = Optional.of(Short.valueOf(mirror.connector().setting("replication.factor").strip())).filter(each -> each > 0);
            // A controller refuses a request that needs more than 10,000 metadata records.
            for (var batch : Clients.batches(counts.keySet(), 2000, topic -> 20 + counts.get(topic))) {
                var results = mirror.target().admin.createTopics(batch.stream()
                        .map(topic -> new NewTopic(mirror.copyOf(topic), Optional.of(counts.get(topic)), factor).configs(settings(topic, supported)))
                        .toList()).values();
                for (var result : results.entrySet()) {
                    try {
                        result.getValue().get();
                        Connectors.log("created the topic " + result.getKey());
                    } catch (ExecutionException e) {
                        if (!(e.getCause() instanceof TopicExistsException)) {
                            throw Difference.failure("the target does not create the topic " + result.getKey() + ": " + Clients.reason(e),
                                    "declare it on the target with .topic(...), or add it to the mirror's topics.exclude", 60);
                        }
                    }
                }
            }
        }

        /** Somebody may have created the same topic on the target. Then it begins with other records, which the source's settings could delete. */
        private List<String> withOnlyCopies(Set<TopicPartition> partitions) throws Exception {
            Map<String, String> origins = new HashMap<>();
            partitions.forEach(each -> origins.put(mirror.copyOf(each.topic()), each.topic()));
            Map<TopicPartition, Digest> first = mirror.source().first(mirror.source().ranges(partitions), Digest::of);
            Set<String> topics = new TreeSet<>(origins.values());
            Records target = mirror.target();
            target.first(target.ranges(target.partitions(origins.keySet())), Digest::of).forEach((copy, record) -> {
                Digest original = first.get(new TopicPartition(origins.get(copy.topic()), copy.partition()));
                if (original == null || !original.isSame(record, false)) {
                    topics.remove(origins.get(copy.topic()));
                }
            });
            return List.copyOf(topics);
        }

        private void complete(List<String> topics, TopicSettings supported) throws Exception {
            Admin target = mirror.target().admin;
            Map<String, TopicSettings> copies = TopicSettings.of(target, topics.stream().map(mirror::copyOf).toList());
            for (var batch : Clients.batches(topics)) {
                Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
                for (String topic : batch) {
                    changes.put(TopicSettings.resource(mirror.copyOf(topic)), settings(topic, supported).entrySet().stream()
                            .filter(each -> !copies.get(mirror.copyOf(topic)).isOwn(each.getKey()))
                            .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                            .toList());
                }
                changes.values().removeIf(Collection::isEmpty);
                target.incrementalAlterConfigs(changes).all().get();
            }
        }

        /** @param supported the settings of any topic on the target, which may run another version */
        private Map<String, String> settings(String topic, TopicSettings supported) {
            TopicSettings source = sources.get(topic);
            String excluded = mirror.connector().setting("config.properties.exclude");
            Map<String, String> settings = new TreeMap<>();
            for (ConfigEntry entry : source.config().entries()) {
                String key = entry.name();
                boolean isWanted = source.isOwn(key) || TopicSettings.LIMITS.contains(key) || key.equals(TopicSettings.POLICY);
                if (isWanted && entry.value() != null && supported.config().get(key) != null && !key.equals(AGE)
                        && !Mirror.matches(excluded, key)) {
                    settings.put(key, entry.value());
                }
            }
            // The mirror compresses, so this limit applies to records that the source has stored uncompressed.
            if (supported.limit(DECOMPRESSED) < source.limit(TopicSettings.SIZE)) {
                settings.putIfAbsent(DECOMPRESSED, Long.toString(Math.min(source.limit(TopicSettings.SIZE), Integer.MAX_VALUE - 8)));
            }
            return settings;
        }
    }
  Plugin.java: |
    import com.fasterxml.jackson.databind.JsonNode;
    import java.util.*;
    import org.apache.kafka.common.TopicPartition;

    /** Runs a connector of any plugin. Its destination is unknown, so its offsets are the only evidence that a restart has helped. */
    record Plugin(Connector connector) {
        void run() throws Exception {
            connector.run();
            connector.requireTask();
            if (connector.hasFailed()) {
                JsonNode offsets = connector.offsets();
                if (!connector.live().at("/status/type").asText().equals("sink") || hasUnreadRecords(offsets)) {
                    connector.progress().expect(offsets);
                }
            }
        }

        private boolean hasUnreadRecords(JsonNode offsets) throws Exception {
            try (Records kafka = connector.kafka()) {
                List<String> named = List.of(connector.setting("topics").strip().split("\\s*,\\s*", -1));
                List<String> topics = kafka.admin.listTopics().names().get().stream()
                        .filter(topic -> named.contains(topic) || topic.matches(connector.setting("topics.regex")))
                        .toList();
                Map<TopicPartition, Records.Range> unread = new HashMap<>(connector.progress().mark(() -> kafka.ranges(kafka.partitions(topics))));
                for (JsonNode each : offsets) {
                    unread.computeIfPresent(new TopicPartition(each.at("/partition/kafka_topic").asText(), each.at("/partition/kafka_partition").asInt()),
                            (partition, range) -> new Records.Range(Math.max(range.from(), each.at("/offset/kafka_offset").asLong()), range.to()));
                }
                return !kafka.scan(unread, (partition, record) -> true).isEmpty();
            }
        }
    }
  Progress.java: |
    import java.time.Instant;
    import java.util.concurrent.Callable;

    /**
     * What this run has seen of a connector since it last started. A task that fails on one record is RUNNING for some seconds after each
     * restart. So a connector is healthy only when it has reached a mark, or keeps advancing towards it.
     */
    final class Progress {
        /** Offsets are flushed every 10 seconds, and a task may flush once more before it fails again. */
        private static final int ADVANCES = 3;
        private static final int WATCHED_SECONDS = 30;
        private static final int STALLED_SECONDS = 180;
        private static final String FIX = "read the workers' logs: statefulstack doctor --ask-servers names them";

        private final Instant began = Instant.now();
        private Instant advanced = began;
        private Object mark;
        private Object position;
        private int advances;

        /** Returns what there was to do when this method was first called. Writes that come later do not move it. */
        @SuppressWarnings("unchecked")
        <T> T mark(Callable<T> present) throws Exception {
            if (mark == null) {
                mark = present.call();
            }
            return (T) mark;
        }

        /** Returns only if a connector that has work to do keeps advancing. */
        void require(Object now, String work) throws Difference {
            if (isStalled(now)) {
                throw Difference.error("it does not advance, although " + work, FIX, 0);
            }
            await(work);
        }

        /** The same for a plugin, which may be idle, or commit only once in hours. */
        void expect(Object now) throws Difference {
            if (isStalled(now)) {
                throw Difference.warning("it has restarted after a failure, and has not advanced since", "check that its data arrives", 0);
            }
            await("it has restarted after a failure");
        }

        private boolean isStalled(Object now) {
            if (position == null || !position.equals(now)) {
                advances += position == null ? 0 : 1;
                advanced = Instant.now();
            }
            position = now;
            return advanced.plusSeconds(STALLED_SECONDS).isBefore(Instant.now());
        }

        private void await(String work) throws Difference {
            if (advances < ADVANCES || began.plusSeconds(WATCHED_SECONDS).isAfter(Instant.now())) {
                throw Difference.error(work, FIX, (ADVANCES + 1) * STALLED_SECONDS);
            }
        }
    }
  Records.java: |
    import java.nio.ByteBuffer;
    import java.time.*;
    import java.util.*;
    import java.util.concurrent.ExecutionException;
    import java.util.function.*;
    import org.apache.kafka.clients.admin.Admin;
    import org.apache.kafka.clients.consumer.*;
    import org.apache.kafka.common.TopicPartition;
    import org.apache.kafka.common.errors.*;
    import org.apache.kafka.common.serialization.ByteArrayDeserializer;

    /** Reads the committed records of one Kafka cluster, in many partitions at once. */
    final class Records implements AutoCloseable {
        private static final Duration LONGEST_SCAN = Duration.ofMinutes(5);

        /** The offsets from the first up to before the last. */
        record Range(long from, long to) {}

        final Admin admin;
        final Properties config;
        private final KafkaConsumer<byte[], byte[]> consumer;

        Records(Properties config) {
            this.config = config;
            Properties own = new Properties();
            own.putAll(config);
            own.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "allow.auto.create.topics", "false",
                    "fetch.max.bytes", "2000000", "max.partition.fetch.bytes", "200000", "fetch.max.wait.ms", "20", "max.poll.records", "50"));
            consumer = new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            admin = Admin.create(config);
        }

        /** Returns the partitions of those topics that exist. */
        Set<TopicPartition> partitions(Collection<String> topics) throws ExecutionException, InterruptedException {
            Set<TopicPartition> partitions = new HashSet<>();
            for (var batch : Clients.batches(topics)) {
                for (var topic : admin.describeTopics(batch).topicNameValues().entrySet()) {
                    try {
                        topic.getValue().get().partitions().forEach(each -> partitions.add(new TopicPartition(topic.getKey(), each.partition())));
                    } catch (ExecutionException e) {
                        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                            throw e;
                        }
                    }
                }
            }
            return partitions;
        }

        /** A range ends before the first open transaction. */
        Map<TopicPartition, Range> ranges(Set<TopicPartition> partitions) {
            Map<TopicPartition, Range> ranges = new HashMap<>();
            Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
            consumer.endOffsets(partitions).forEach((partition, end) -> ranges.put(partition, new Range(starts.get(partition), end)));
            return ranges;
        }

        /** Returns the rest of each range from the first record that has at least the given timestamp. */
        Map<TopicPartition, Range> since(Map<TopicPartition, Range> ranges, Map<TopicPartition, Long> timestamps) {
            Map<TopicPartition, Range> rest = new HashMap<>(ranges);
            consumer.offsetsForTimes(timestamps).forEach((partition, found) -> rest.computeIfPresent(partition,
                    (key, range) -> new Range(found == null ? range.to() : Math.max(range.from(), found.offset()), range.to())));
            return rest;
        }

        /** Shows the records of each range to the visitor, until it returns true. Returns the partitions in which it did. */
        Set<TopicPartition> scan(Map<TopicPartition, Range> ranges, BiPredicate<TopicPartition, ConsumerRecord<byte[], byte[]>> visitor) {
            Set<TopicPartition> open = new HashSet<>(ranges.keySet());
            open.removeIf(each -> ranges.get(each).from() >= ranges.get(each).to());
            consumer.assign(open);
            open.forEach(each -> consumer.seek(each, ranges.get(each).from()));
            Set<TopicPartition> found = new HashSet<>();
            Instant deadline = Instant.now().plus(LONGEST_SCAN);
            while (!open.isEmpty()) {
                if (Instant.now().isAfter(deadline)) {
                    throw new TimeoutException("reading " + open.iterator().next() + " takes more than " + LONGEST_SCAN.toMinutes() + " minutes");
                }
                var records = consumer.poll(Duration.ofMillis(50));
                for (TopicPartition partition : records.partitions()) {
                    if (records.records(partition).stream().anyMatch(each -> each.offset() < ranges.get(partition).to() && visitor.test(partition, each))) {
                        found.add(partition);
                    }
                }
                // Transactions and compaction leave gaps, so a range can end without a record.
                List<TopicPartition> done = (records.isEmpty() ? open : records.partitions()).stream()
                        .filter(each -> found.contains(each) || consumer.position(each) >= ranges.get(each).to())
                        .toList();
                done.forEach(open::remove);
                // A paused partition would keep its fetched records in memory.
                if (!done.isEmpty()) {
                    consumer.assign(open);
                }
            }
            return found;
        }

        /** Returns the first record of each range that has one. */
        <T> Map<TopicPartition, T> first(Map<TopicPartition, Range> ranges, Function<ConsumerRecord<byte[], byte[]>, T> kept) {
            Map<TopicPartition, T> first = new HashMap<>();
            scan(ranges, (partition, record) -> first.put(partition, kept.apply(record)) == null);
            return first;
        }

        /** Returns the last record of each range that has one. It reads backwards in growing windows. */
        <T> Map<TopicPartition, T> last(Map<TopicPartition, Range> ranges, Function<ConsumerRecord<byte[], byte[]>, T> kept) {
            Map<TopicPartition, T> last = new HashMap<>();
            Map<TopicPartition, Range> unread = new HashMap<>(ranges);
            for (long size = 2; !unread.isEmpty(); size *= 8) {
                Map<TopicPartition, Range> windows = new HashMap<>();
                for (var each : unread.entrySet()) {
                    Range range = each.getValue();
                    long from = Math.max(range.from(), range.to() - size);
                    windows.put(each.getKey(), new Range(from, range.to()));
                    each.setValue(new Range(range.from(), from));
                }
                scan(windows, (partition, record) -> {
                    last.put(partition, kept.apply(record));
                    return false;
                });
                unread.entrySet().removeIf(each -> last.containsKey(each.getKey()) || each.getValue().from() >= each.getValue().to());
            }
            return last;
        }

        /** Returns the value as text, in which the ASCII parts of any binary format stay readable. */
        static String text(ConsumerRecord<byte[], byte[]> record) {
            return record.value() == null ? "" : java.nio.charset.StandardCharsets.ISO_8859_1.decode(ByteBuffer.wrap(record.value())).toString();
        }

        @Override
        public void close() {
            consumer.close();
            admin.close(Duration.ZERO);
        }
    }
  Snapshots.java: |
    import java.sql.SQLException;
    import java.util.*;
    import java.util.concurrent.ExecutionException;
    import java.util.regex.Pattern;
    import org.apache.kafka.clients.admin.NewTopic;
    import org.apache.kafka.common.TopicPartition;

    /**
     * Confirms snapshots by Debezium's notifications, which follow the rows through the same queue. Debezium only logs a request that it cannot
     * serve. After a restart, it does not continue a blocking snapshot, or a first one that had not reached a table.
     */
    record Snapshots(Database database, Records kafka) {
        /** @param awaited the tables whose requested snapshot has not finished */
        record State(List<String> awaited, boolean isRunning) {}

        private record Notification(long time, String text) {}

        private String topic() {
            return database.connector().setting("notification.sink.topic.name");
        }

        /** One partition keeps the notifications in order, and the workers may be unable to create a topic. */
        void createTopic() throws Difference, InterruptedException {
            try {
                if (kafka.partitions(List.of(topic())).isEmpty()) {
                    kafka.admin.createTopics(List.of(new NewTopic(topic(), Optional.of(1), Optional.empty()))).all().get();
                }
            } catch (ExecutionException e) {
                throw Difference.pending("Kafka does not create the topic " + topic() + ": " + Clients.reason(e));
            }
        }

        /** Reads the new notifications, and requests again what a restart has cut short. */
        State read() throws Exception {
            Map<TopicPartition, Records.Range> ranges = kafka.ranges(kafka.partitions(List.of(topic())));
            Set<String> awaited = new TreeSet<>(database.column("SELECT name FROM {schema}.published WHERE awaits_snapshot"));
            boolean isRunning = false;
            boolean isUnfinished = false;
            boolean isAbandoned = false;
            for (String text : unread(ranges)) {
                if (text.contains("TABLE_SCAN_COMPLETED")) {
                    for (String table : List.copyOf(awaited)) {
                        if (names(text, table) && (text.contains("SUCCEEDED") || text.contains("EMPTY"))) {
                            database.rows("UPDATE {schema}.published SET awaits_snapshot = false WHERE name = ?", table);
                            Connectors.log("copied the rows of " + table);
                            awaited.remove(table);
                        }
                    }
                } else {
                    isAbandoned |= isUnfinished && text.contains("SKIPPED");
                    isRunning = text.contains("STARTED");
                    isUnfinished = isRunning || text.contains("ABORTED");
                }
            }
            if (isAbandoned && !isUnfinished) {
                // With an awaited table, it was that table's blocking snapshot.
                boolean isFirst = awaited.isEmpty() && !database.connector().setting("snapshot.mode").equals("no_data");
                awaited.addAll(isFirst ? database.tables("published") : List.of());
                database.rows("SELECT {schema}.snapshot(name) FROM unnest(string_to_array(?, ',')) name", String.join(",", awaited));
                Connectors.log("a restart has cut a snapshot short, so these tables are copied again: " + awaited);
                database.connector().forgetProgress();
            }
            // The next run must see the start of an unfinished snapshot too.
            if (!isUnfinished) {
                long[] ends = new long[ranges.size()];
                ranges.forEach((partition, range) -> ends[partition.partition()] = range.to());
                database.rows("UPDATE {schema}.published SET notified = ? WHERE notified IS DISTINCT FROM ?", Arrays.toString(ends), Arrays.toString(ends));
            }
            return new State(List.copyOf(awaited), isRunning);
        }

        /** Returns the ends of tables, and the starts and ends of first and blocking snapshots, which Debezium both calls initial. */
        private List<String> unread(Map<TopicPartition, Records.Range> ranges) throws SQLException {
            Map<TopicPartition, Records.Range> unread = new HashMap<>(ranges);
            for (String stored : database.column("SELECT notified FROM {schema}.published WHERE notified IS NOT NULL LIMIT 1")) {
                List<Long> read = Pattern.compile("\\d+").matcher(stored).results().map(each -> Long.valueOf(each.group())).toList();
                // An offset beyond the end belongs to a former topic.
                unread.replaceAll((partition, range) -> partition.partition() < read.size() && read.get(partition.partition()) <= range.to()
                        ? new Records.Range(Math.max(range.from(), read.get(partition.partition())), range.to())
                        : range);
            }
            List<Notification> found = new ArrayList<>();
            kafka.scan(unread, (partition, record) -> {
                String text = Records.text(record);
                if (text.contains("TABLE_SCAN_COMPLETED") || (text.contains("Initial Snapshot") && !text.contains("IN_PROGRESS") && !text.contains("TABLE_CHUNK"))) {
                    // Each has the list of all tables, which would make the memory grow with its square.
                    found.add(new Notification(record.timestamp(), text.replaceAll("data_collections\\W{1,4}(?:[\\w-]+[.][\\w-]+,)++", "")));
                }
                return false;
            });
            found.sort(Comparator.comparingLong(each -> ranges.size() > 1 ? each.time() : 0));
            return found.stream().map(Notification::text).toList();
        }

        /** The record has the format of the user's converter: JSON, a struct as text, or Avro and Protobuf, which put a string's length first. */
        private static boolean names(String text, String table) {
            int start = text.indexOf("scanned_collection") + "scanned_collection".length();
            int at = text.indexOf(table, start);
            if (at < 0 || at > start + 3) {
                return false;
            }
            char before = text.charAt(at - 1);
            String after = text.substring(at + table.length());
            return before == '"' && after.startsWith("\"") || before == '=' && (after.startsWith(",") || after.startsWith("}"))
                    || before == table.length() || before == 2 * table.length() || (table.length() > 63 && before == 1);
        }
    }
  Tables.java: |
    import java.sql.SQLException;
    import java.util.*;
    import java.util.regex.Pattern;

    /** Checks that a capture's tables stream, and notices the changes for which PostgreSQL or Debezium sends no event. */
    record Tables(Database database) {
        /** A table and its partitions. */
        private static final String PARTS = "(SELECT t.id::oid UNION SELECT relid::oid FROM pg_partition_tree(t.id))";

        /** A rewrite keeps the order of the rows, so old ones are among the first. */
        private static final String SAMPLE = "(SELECT xmin, cmin FROM ONLY %s LIMIT 10000) r";

        /** With an explicit value, the user has chosen to get this placeholder for unchanged long values. */
        private static final String PLACEHOLDER = "unavailable.value.placeholder";

        private static final String LOCK_NOT_AVAILABLE = "55P03";

        /** Throws unless each table exists and streams. */
        void check() throws Difference, SQLException {
            for (String table : database.tables("anonymous")) {
                throw Difference.failure(
                        "the table " + table + " has no usable replica identity, so publishing it would make UPDATE and DELETE fail",
                        "give it a primary key or REPLICA IDENTITY FULL, without a generated column",
                        15);
            }
            for (String table : database.tables("unlogged")) {
                throw Difference.failure(table + " is not a logged table", "remove it from .captures(...)", 0);
            }
            checkKinds("%");
            for (String table : database.tables("missing")) {
                throw Difference.error("the table " + table + " does not exist", "run its migration; the CronJob then starts its capture", 180);
            }
        }

        /** Only two kinds are known to stream: a logged heap table without children, and a partitioned table that consists of such. */
        void checkKinds(String state) throws Difference, SQLException {
            String hypertables = database.column("SELECT 1 WHERE to_regclass('_timescaledb_catalog.hypertable') IS NOT NULL").isEmpty()
                    ? "false"
                    : "t.name IN (SELECT schema_name || '.' || table_name FROM _timescaledb_catalog.hypertable)";
            List<String> refused = database.column("""
                    WITH declared AS MATERIALIZED (SELECT * FROM {schema}.tables())
                    SELECT name || ' ' || reason FROM (SELECT t.name, CASE
                      WHEN %s THEN 'is a hypertable, whose rows are in chunks'
                      WHEN c.relkind = 'r' AND EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid) THEN 'has inheritance children'
                      WHEN c.relispartition AND EXISTS (SELECT FROM pg_partition_ancestors(t.id) WHERE relid <> t.id AND relid IN (SELECT id FROM declared))
                        THEN 'is a partition of another captured table, whose topic gets its changes'
                      WHEN EXISTS (SELECT FROM %s parts (id) JOIN pg_class part ON part.oid = parts.id LEFT JOIN pg_am ON pg_am.oid = part.relam
                        WHERE part.relkind <> 'p' AND NOT (part.relkind = 'r' AND part.relpersistence = 'p' AND amname = 'heap'))
                        THEN 'has rows outside logged heap tables, such as in a foreign or unlogged partition'
                      END reason FROM declared t JOIN pg_class c ON c.oid = t.id WHERE t.state LIKE ?) kinds
                    WHERE reason IS NOT NULL ORDER BY 1""".formatted(hypertables, PARTS), state);
            if (!refused.isEmpty()) {
                throw Difference.failure("changes would be missing, because the table " + String.join(", and the table ", refused),
                        "remove it from .captures(...), or name the plain tables that have its rows", 0);
            }
        }

        private boolean wantsLongValues() {
            return database.connector().setting(PLACEHOLDER).isBlank();
        }

        /** Sets REPLICA IDENTITY FULL where events need it for long values, and takes it back elsewhere. Each table is a transaction. */
        void setIdentities() throws SQLException {
            String wanted = "SELECT id FROM {schema}.toasted() WHERE " + wantsLongValues();
            try {
                for (String part : database.column(
                        "SELECT id::oid FROM (" + wanted + " AND kind = 'd' AND {schema}.obstacle(id) IS NULL) parts ORDER BY 1")) {
                    database.column("SELECT {schema}.set_full_identity(?::oid)", part);
                }
                for (String part : database.column("SELECT id::oid FROM {schema}.full_identities WHERE id NOT IN (" + wanted + ")")) {
                    database.column("SELECT {schema}.reset_identity(?::oid)", part);
                }
            } catch (SQLException e) {
                // A busy table must not hold up the capture. reportPlaceholders names it, and the next run tries again.
                if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }

        /** Adds a difference for each table whose UPDATE events can lack a long value. */
        void reportPlaceholders() throws SQLException {
            String accept = "set the connector's " + PLACEHOLDER + " to a string that its consumers recognize";
            for (List<String> row : database.rows("""
                    SELECT DISTINCT name, coalesce({schema}.obstacle(id), CASE WHEN kind = 'i' THEN 'has an index as its replica identity' END)
                    FROM {schema}.toasted() WHERE kind <> 'f' AND %s ORDER BY 1""".formatted(wantsLongValues()))) {
                String what = "UPDATE events of the table " + row.get(0) + " lack unchanged long values, because ";
                database.connector().add(row.get(1) == null
                        ? Difference.error(what + "other transactions keep the Job from setting REPLICA IDENTITY FULL",
                                "end the long transactions on captured tables; the CronJob tries again", 30)
                        : Difference.warning(what + "it " + row.get(1), "change the table, or " + accept, 0));
            }
        }

        /** A misspelt column would stay in the events, or be missing there. */
        void checkColumns() throws SQLException {
            for (String key : List.of("column.include.list", "column.exclude.list")) {
                String list = database.connector().setting(key);
                List<String> columns = list.isBlank() || list.contains("${") ? List.of() : database.column(
                        "SELECT name || '.' || attname FROM {schema}.tables() JOIN pg_attribute ON attrelid = id WHERE attnum > 0 AND NOT attisdropped");
                for (String item : columns.isEmpty() ? new String[0] : list.strip().split("\\s*(?<!\\\\),\\s*")) {
                    if (!item.contains(database.name()) && columns.stream().noneMatch(Pattern.compile(item, Pattern.CASE_INSENSITIVE).asMatchPredicate())) {
                        database.connector().add(Difference.warning("'" + item + "' in its " + key + " matches no column", "write schema.table.column", 0));
                    }
                }
            }
        }

        /** Compares each table's files with those of the last run, and records a gap until a person confirms it. */
        void watch() throws SQLException {
            // Rows that are older than this were in the files that are read next.
            String horizon = database.column("SELECT pg_snapshot_xmin(pg_current_snapshot())").get(0);
            // A major upgrade writes the catalog again, and changes this ID.
            String cluster = database.column("SELECT system_identifier FROM pg_control_system()").get(0) + ":";
            for (List<String> row : database.rows("""
                    SELECT * FROM (SELECT p.name, p.files, p.horizon, ? || (
                      SELECT coalesce(string_agg(concat_ws('=', ' ' || part.oid, pg_relation_filenode(part.oid),
                        (SELECT max(xmin::text) FROM pg_inherits WHERE inhrelid = part.oid AND inhrelid <> t.id)), '' ORDER BY part.oid), '')
                      FROM %s parts (id) JOIN pg_class part ON part.oid = parts.id WHERE part.relkind = 'r') present, t.id::oid
                    FROM {schema}.published p JOIN {schema}.tables() t USING (name) WHERE t.state = 'published') tables
                    WHERE files IS DISTINCT FROM present""".formatted(PARTS), cluster)) {
                boolean isComparable = row.get(1) != null && row.get(1).startsWith(cluster);
                String gaps = isComparable ? String.join(" ", gaps(row.get(4), files(row.get(1)), files(row.get(3)), row.get(2))) : "";
                database.rows("""
                        UPDATE {schema}.published SET files = ?, horizon = ?::xid8, has_gap = has_gap OR ? <> '',
                          gap = concat_ws(' ', CASE WHEN has_gap THEN coalesce(gap, 'replaced') END, ?) WHERE name = ?""",
                        row.get(3), horizon, gaps, gaps, row.get(0));
            }
            database.rows("UPDATE {schema}.published SET horizon = ?::xid8", horizon);
        }

        /** The file of a table or partition, and the transaction that has attached it. */
        private record Part(String file, String attached) {}

        private static Map<String, Part> files(String list) {
            Map<String, Part> parts = new HashMap<>();
            Arrays.stream(list.split(" ")).skip(1).map(each -> (each + "=").split("=", -1)).forEach(each -> parts.put(each[0], new Part(each[1], each[2])));
            return parts;
        }

        private Set<String> gaps(String table, Map<String, Part> before, Map<String, Part> now, String horizon) throws SQLException {
            Set<String> gaps = new TreeSet<>();
            if (!now.keySet().containsAll(before.keySet())) {
                gaps.add("detached");
            }
            for (String part : now.keySet()) {
                Part former = before.get(part);
                if ((former == null || !former.attached().equals(now.get(part).attached())) && hadRows(part, table)) {
                    gaps.add("attached");
                }
                // VACUUM FULL and CLUSTER write a new file too, but their rows keep their transaction IDs.
                if (former != null && !former.file().equals(now.get(part).file())
                        && database.column("SELECT 1 FROM " + sample(part) + " WHERE age(r.xmin) > age(?::xid8::xid) LIMIT 1", horizon).isEmpty()) {
                    gaps.add("truncated");
                }
            }
            // With an explicit value, the user has chosen to publish or to ignore TRUNCATE.
            if (!database.connector().setting("skipped.operations").isBlank()) {
                gaps.retainAll(Set.of("attached"));
            }
            return gaps;
        }

        /** Whether a new partition has rows from before it was attached. No other transaction sees a table before its own has committed. */
        private boolean hadRows(String part, String table) throws SQLException {
            return !database.column("SELECT 1 FROM " + sample(part) + """
                    , pg_inherits i, pg_attribute created
                    WHERE i.inhrelid IN (SELECT relid FROM pg_partition_ancestors(created.attrelid)) AND i.inhrelid <> ?::oid
                      AND created.attrelid = ?::oid AND created.attname = 'ctid'
                      AND (r.xmin = i.xmin AND r.cmin::text::bigint < i.cmin::text::bigint OR age(r.xmin) > age(i.xmin) AND NOT created.xmin = i.xmin)
                    LIMIT 1""", table, part).isEmpty();
        }

        private String sample(String part) throws SQLException {
            return SAMPLE.formatted(database.column("SELECT ?::oid::regclass", part).get(0));
        }

        /** Adds a difference for each gap that nobody has confirmed. */
        void reportGaps() throws SQLException {
            for (List<String> row : database.rows("SELECT name, coalesce(gap, 'replaced') FROM {schema}.published WHERE has_gap ORDER BY 1")) {
                Set<String> gaps = new TreeSet<>(List.of(row.get(1).strip().split(" +")));
                String confirm = "UPDATE {schema}.published SET has_gap = false WHERE name = '" + row.get(0) + "'";
                String fix = gaps.contains("attached")
                        ? "check its consumers, and copy its rows again: " + database.command("SELECT {schema}.snapshot('" + row.get(0) + "'); " + confirm)
                        : "check its consumers, and confirm with: " + database.command(confirm);
                for (String gap : gaps) {
                    database.connector().add(Difference.error("the table " + row.get(0) + switch (gap) {
                        case "truncated" -> " was truncated or rewritten, and its topic has no event for that";
                        case "detached" -> " has lost a partition, and its topic has no event for those rows";
                        case "attached" -> " has got a partition with rows, which are missing in its topic";
                        default -> " was replaced. Its rows are copied again, but the changes in between are missing";
                    }, gap.matches("truncated|detached") ? "if that is routine, set the connector's skipped.operations to t. Then " + fix : fix, 0));
                }
            }
        }
    }
  TopicSettings.java: |
    import java.util.*;
    import java.util.concurrent.ExecutionException;
    import org.apache.kafka.clients.admin.*;
    import org.apache.kafka.common.config.ConfigResource;

    /** The effective settings of a topic: its own, and those that it inherits from the brokers. */
    record TopicSettings(Config config) {
        static final String SIZE = "max.message.bytes";

        /** Decide which records a topic accepts, and how long it keeps them. A higher number never keeps less. */
        static final List<String> LIMITS = List.of(
                "retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms", SIZE, "message.timestamp.after.max.ms");

        static final String POLICY = "cleanup.policy";

        static Map<String, TopicSettings> of(Admin cluster, Collection<String> topics) throws ExecutionException, InterruptedException {
            Map<String, TopicSettings> all = new HashMap<>();
            for (var batch : Clients.batches(topics)) {
                cluster.describeConfigs(batch.stream().map(TopicSettings::resource).toList()).all().get()
                        .forEach((topic, config) -> all.put(topic.name(), new TopicSettings(config)));
            }
            return all;
        }

        static ConfigResource resource(String topic) {
            return new ConfigResource(ConfigResource.Type.TOPIC, topic);
        }

        /** Returns an empty string if the brokers do not have the setting. */
        String get(String key) {
            return config.get(key) == null ? "" : Objects.requireNonNullElse(config.get(key).value(), "");
        }

        boolean isOwn(String key) {
            return config.get(key) != null && config.get(key).source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
        }

        long limit(String key) {
            long limit = get(key).isEmpty() ? -1 : Long.parseLong(get(key));
            return limit < 0 || (key.startsWith("retention.") && !deletes()) ? Long.MAX_VALUE : limit;
        }

        boolean deletes() {
            return get(POLICY).contains("delete");
        }

        boolean compacts() {
            return get(POLICY).contains("compact");
        }

        boolean keepsTimestamps() {
            return !get("message.timestamp.type").equals("LogAppendTime");
        }

        /** Returns the timestamp before which the brokers may delete records at any moment; 0 if they never do. */
        long expiry() {
            long retention = limit("retention.ms");
            return Math.max(0, System.currentTimeMillis() - retention + Math.min(retention / 10, 300_000));
        }

        /** Returns the keys with which this topic keeps or accepts less than the source. */
        List<String> lessThan(TopicSettings source) {
            List<String> keys = new ArrayList<>();
            if ((deletes() && !source.deletes()) || (compacts() && !source.compacts())) {
                keys.add(POLICY);
            }
            for (String key : LIMITS) {
                boolean applies = key.startsWith("retention.") ? source.deletes() : !key.matches("delete.*|.*compaction.*") || compacts();
                if (applies && !source.get(key).isEmpty() && limit(key) < source.limit(key)) {
                    keys.add(key);
                }
            }
            return keys;
        }

        /** Returns all keys of the policy and the limits that have another value in the source. */
        List<String> otherThan(TopicSettings source) {
            List<String> keys = new ArrayList<>(LIMITS);
            keys.removeIf(key -> source.get(key).isEmpty() || get(key).isEmpty() || source.get(key).equals(get(key)));
            if (deletes() != source.deletes() || compacts() != source.compacts()) {
                keys.add(0, POLICY);
            }
            return keys;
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
  name: connect-reconcile
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
data:
  connectors.json: |
    {
      "kafka": "shop/kafka",
      "workers": [
        "http://connect-0.connect-headless.shop.svc.cluster.local:8083",
        "http://connect-1.connect-headless.shop.svc.cluster.local:8083"
      ],
      "masked": [],
      "client": {
        "bootstrap.servers": "kafka.shop.svc.cluster.local:9092",
        "security.protocol": "PLAINTEXT"
      },
      "declaredTopics": [],
      "connectors": {}
    }
  logins: ""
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
  annotations:
    statefulstack.dev/calls: |
      format=1
      .uses(kafka)
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop name=connect-headless
spec:
  selector:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/name: kafka-connect
  ports:
  - name: http
    protocol: TCP
    port: 8083
    targetPort: 8083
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
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop name=connect domain=cluster.local container=worker image=kafka probe=busybox:1.37.0-musl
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
        statefulstack.dev/config-checksum: "11435fffe8240a8db2744a1134e6c13763f1660af6d5d992e11fc900c87a5141"
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: worker
        image: apache/kafka:4.4.0
        command:
        - bash
        - /etc/kafka-connect/start.sh
        ports:
        - name: http
          protocol: TCP
          containerPort: 8083
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_HEAP_OPTS
          value: -Xmx1024m
        - name: KAFKA_OPTS
          value: -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=1 -XX:-UseBASE64Intrinsics
        - name: LOG_DIR
          value: /tmp
        - name: KAFKA_ADDRESS
          value: kafka.shop.svc.cluster.local:9092
        - name: KAFKA_PROTOCOL
          value: PLAINTEXT
        - name: KAFKA_GROUP_ID
          value: connect
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            ephemeral-storage: 256Mi
            memory: 2Gi
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: keystores
          mountPath: /var/run/keystores
        - name: config
          readOnly: true
          mountPath: /etc/kafka-connect
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: http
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
            port: http
          timeoutSeconds: 5
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: keystores
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: config
        projected:
          sources:
          - configMap:
              name: connect-config-b2e64bd825
          - configMap:
              name: connect-config-programs-1dd41f1fb8
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: connect
                  app.kubernetes.io/name: kafka-connect
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: connect
                  app.kubernetes.io/name: kafka-connect
              topologyKey: topology.kubernetes.io/zone
            weight: 100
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
  name: connect-reconcile-0d9e66d5
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop domain=cluster.local container=reconcile image=eclipse-temurin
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
      containers:
      - name: reconcile
        image: eclipse-temurin:21.0.13.1_2-jdk-noble
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - sh
        - /etc/statefulstack/desired-state/run.sh
        - /opt/statefulstack/kafka-client
        - Connectors
        - /etc/statefulstack/desired-state/connectors.json
        - /etc/statefulstack/members-tls
        - /dev/termination-log
        env:
        - name: KAFKA_ADDRESS
          value: kafka.shop.svc.cluster.local:9092
        - name: KAFKA_PROTOCOL
          value: PLAINTEXT
        - name: KAFKA_GROUP_ID
          value: connect
        - name: DESIRED_STATE_CHECKSUM
          value: "8f3d624479cc42c54b6d62e2dcbc6d7df28d9658cf90b81b7748c09d7ec33102"
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 100m
            ephemeral-storage: 192Mi
            memory: 384Mi
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: kafka-client
          readOnly: true
          mountPath: /opt/statefulstack/kafka-client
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
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: connect-reconcile
          - configMap:
              name: connect-reconcile-programs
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
          containers:
          - name: resync
            image: eclipse-temurin:21.0.13.1_2-jdk-noble
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - sh
            - /etc/statefulstack/desired-state/run.sh
            - /opt/statefulstack/kafka-client
            - Connectors
            - /etc/statefulstack/desired-state/connectors.json
            - /etc/statefulstack/members-tls
            - /dev/termination-log
            env:
            - name: KAFKA_ADDRESS
              value: kafka.shop.svc.cluster.local:9092
            - name: KAFKA_PROTOCOL
              value: PLAINTEXT
            - name: KAFKA_GROUP_ID
              value: connect
            resources:
              limits:
                memory: 384Mi
              requests:
                cpu: 100m
                ephemeral-storage: 192Mi
                memory: 384Mi
            volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: kafka-client
              readOnly: true
              mountPath: /opt/statefulstack/kafka-client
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
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: connect-reconcile
              - configMap:
                  name: connect-reconcile-programs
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
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 8083
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: connect
          app.kubernetes.io/name: kafka-connect
  - ports:
    - protocol: TCP
      port: 8083
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: connect
          app.kubernetes.io/name: kafka-connect-reconcile
  - ports:
    - protocol: TCP
      port: 8083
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: connect.jobs
  namespace: shop
  labels:
    app.kubernetes.io/instance: connect
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka-connect
  annotations:
    statefulstack.dev/description: format=1 stack=connect system=kafka-connect namespace=shop
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - kafka-connect-reconcile
      - kafka-connect-resync
    matchLabels:
      app.kubernetes.io/instance: connect
  policyTypes:
  - Ingress
