package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ImageVersions;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.systems.cassandra.lint.NodeCheck;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Validates the image, configuration and memory options of a Cassandra stack. */
public final class CassandraValidator extends ChecksBase {
    public static final String ENTRYPOINT = "docker-library/cassandra docker-entrypoint.sh";
    public static final String START_SCRIPT = "apache/cassandra conf/cassandra-env.sh";

    private static final Rule IMAGE_UNKNOWN = Rule.fatal(
            "cassandra-image-unknown",
            "environment variables, directories and user depend on the image",
            ENTRYPOINT + "; bitnami/charts bitnami/cassandra/values.yaml");
    private static final Rule VERSION_OLD = Rule.fatal(
            "cassandra-version-too-old",
            "settings reach the server as system properties, which older versions do not read",
            "tested with 5.0.6");
    private static final Rule VERSION_UNTESTED = Rule.warning(
            "cassandra-version-untested",
            "versions after 5.0 replace the snitch by other settings, for which the image has no variables yet",
            "apache/cassandra trunk; " + ENTRYPOINT);

    public static final Rule COMPUTED = Rule.fatal(
            "cassandra-config-computed",
            "it must match names, addresses and sizes elsewhere in the manifests",
            ENTRYPOINT + "; " + START_SCRIPT + "; apache/cassandra conf/cassandra.yaml");
    private static final Rule CONFIG_KEY = Rule.fatal(
            "cassandra-config-key-illegal",
            "the key becomes part of the name of a system property",
            "tested with 5.0.6");
    private static final Rule ONE_WORD = Rule.fatal(
            "cassandra-config-value-illegal",
            "the image's start script splits options at spaces and does not remove quotes, and its JVM reads them as ASCII",
            START_SCRIPT + ", JVM_EXTRA_OPTS");
    private static final Rule NO_BOOTSTRAP = Rule.warning(
            "cassandra-auto-bootstrap-off",
            "new and replaced pods start without data until they are rebuilt; only the first rollout of an"
                    + " additional datacenter needs this",
            "jetstack/navigator issue 224");
    private static final Rule TOKENS = Rule.fatal(
            "cassandra-num-tokens-illegal",
            "Cassandra rejects this value",
            "apache/cassandra config/DatabaseDescriptor.java");
    private static final Rule REPAIR_INTERVAL = Rule.fatal(
            "cassandra-repair-interval-illegal",
            "Cassandra rejects this value",
            "apache/cassandra config/DurationSpec.java");
    private static final Rule REPAIR_UNKNOWN = Rule.fatal(
            "cassandra-repair-unsupported",
            "automated repair needs Cassandra 5.0.8 or later",
            "apache/cassandra NEWS.txt, 5.0.8; CEP-37");
    private static final Rule REPAIR_RARE = Rule.warning(
            "cassandra-repair-too-rare",
            "tombstones are purged after gc_grace_seconds, 10 days by default; a node that missed a delete then"
                    + " resurrects the row",
            "apache/cassandra schema/TableParams.java, gc_grace_seconds");
    private static final Rule HEAP_LARGE = Rule.warning(
            "cassandra-heap-above-31744",
            "a larger heap disables the JVM's compressed pointers, so it holds fewer objects",
            START_SCRIPT);
    static final Rule MEMORY_SMALL = Rule.warning(
            "cassandra-memory-small", "compactions and repairs run out of memory below 2Gi", "statefulstack");
    static final Rule MEMORY_TOO_SMALL = Rule.fatal(
            "cassandra-memory-too-small",
            "the server does not start",
            "statefulstack; kubernetes/examples cassandra/cassandra-statefulset.yaml has 1Gi");
    private static final Rule ENV_UNKNOWN = Rule.warning(
            "cassandra-env-unknown",
            "the official image ignores the variable silently",
            ENTRYPOINT + "; docker-library/cassandra issue 289");

    private static final ImageVersions VERSIONS = new ImageVersions(
            "Cassandra",
            new ImageVersions.Rules(IMAGE_UNKNOWN, VERSION_OLD, VERSION_UNTESTED),
            CassandraDistribution.RELEASES);

    private static final int MAX_TOKENS = 1536;

    /** The default {@code gc_grace_seconds}. */
    private static final long DEFAULT_GC_GRACE_SECONDS = 10 * 24 * 3600;

    /** The memory of the smallest published manifest, which is meant for experiments. */
    private static final long MIN_MEMORY = 1024 * Memory.MIB;

    private static final long RECOMMENDED_MEMORY = 2048 * Memory.MIB;

    public CassandraValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        image();
        clusterName();
        tokens();
        repairs();
        config();
        env();
        memory();
    }

    // ---- image

    private void image() {
        CassandraDistribution image = CassandraModeler.image(settings);
        ImageReference reference = settings.imageReference();
        String text = settings.imageText();
        boolean bitnami = reference != null && reference.isBitnami();
        String what = image == null
                ? "'" + text + "' is not recognised: its path does not end in /cassandra, or it has no tag"
                : "no version of Cassandra can be read from " + image;
        Version version = image == null ? null : image.version();
        if (version != null) {
            new Advisories(CassandraDistribution.RELEASES, version).check("Cassandra", settings, report);
        }
        VERSIONS.check(
                settings,
                report,
                version,
                CassandraDistribution.FIRST_WITH_SETTINGS,
                bitnami
                        ? "'" + text + "' is a Bitnami image, which has a different user, directories and variables"
                        : what,
                bitnami
                        ? "use " + CassandraDistribution.RELEASES.defaultImage()
                        : "call .image(\"" + text + "\", CassandraImage.official(\""
                                + CassandraDistribution.RELEASES.newest()
                                + "\")) with the image's"
                                + " version, if it is compatible with the Docker official image");
    }

    // ---- name

    private void clusterName() {
        Setting<String> setting = settings.options().setting(CassandraOptions.CLUSTER_NAME);
        if (setting != null && setting.value() != null) {
            add(setting, SedSafety.checkClusterName(setting.get()));
        }
    }

    // ---- settings

    private void tokens() {
        Setting<Integer> setting = settings.options().setting(CassandraOptions.NUM_TOKENS);
        Integer tokens = setting == null ? null : setting.value();
        if (tokens != null && (tokens < 1 || tokens > MAX_TOKENS)) {
            add(
                    TOKENS,
                    setting,
                    Counts.of(tokens, "token"),
                    "use a number from 1 to " + MAX_TOKENS + "; 16 fits most clusters");
        }
    }

    private void repairs() {
        Setting<String> setting = settings.options().explicit(CassandraOptions.REPAIR_INTERVAL);
        CassandraDistribution image = CassandraModeler.image(settings);
        Version version = image == null ? null : image.version();
        if (setting == null || setting.value() == null) {
            return;
        }
        String interval = setting.get();
        long seconds = CassandraConfig.seconds(interval);
        if (version != null && !version.isAtLeast(CassandraDistribution.FIRST_WITH_AUTO_REPAIR)) {
            add(
                    REPAIR_UNKNOWN,
                    setting,
                    "the version is " + version,
                    "use " + CassandraDistribution.RELEASES.defaultImage()
                            + ", or remove the call and run nodetool repair on every node at least every 10 days");
        } else if (seconds == 0) {
            add(
                    REPAIR_INTERVAL,
                    setting,
                    "'" + interval + "' is not an interval",
                    "write days or hours, such as \"5d\" or \"36h\"");
        } else if (seconds >= DEFAULT_GC_GRACE_SECONDS) {
            add(
                    REPAIR_RARE,
                    setting,
                    "the interval is " + interval,
                    "use .repairInterval(\"" + CassandraOptions.DEFAULT_REPAIR_INTERVAL + "\")");
        }
    }

    private void config() {
        for (Setting<KeyValue> setting : settings.options().given(CassandraOptions.CONFIG)) {
            config(setting, setting.get());
        }
        for (Setting<String> setting : settings.options().given(JvmOptions.OPTION)) {
            jvmOption(setting, setting.get());
        }
        JvmOptions.checkOneCollector(settings, report);
    }

    private void config(Setting<KeyValue> setting, KeyValue line) {
        String instead = CassandraConfig.fixForComputedKey(line.key());
        if (!CassandraConfig.isKey(line.key())) {
            add(
                    CONFIG_KEY,
                    setting,
                    "'" + line.key() + "' is not a valid key",
                    "use a key of cassandra.yaml, with dots for nested ones, such as"
                            + " client_encryption_options.enabled");
        } else if (instead != null) {
            add(COMPUTED, setting, line.key() + " is computed", instead);
        } else if (line.key().equals("auto_bootstrap") && line.value().equals("false")) {
            add(
                    NO_BOOTSTRAP,
                    setting,
                    "auto_bootstrap is false",
                    "remove the setting once nodetool rebuild has run on every pod of the new datacenter");
        }
        if (CassandraConfig.isKey(line.key()) && instead == null) {
            known(setting, line);
        }
        if (!CassandraConfig.isOneWord(line.value())) {
            add(
                    ONE_WORD,
                    setting,
                    line.value().isEmpty() ? "the value is empty" : "the value contains spaces, quotes or backslashes",
                    line.value().isEmpty()
                            ? "remove the call to keep Cassandra's default"
                            : "set its nested keys one by one, joined with dots");
        }
        checkAscii(setting, line.value());
    }

    private void known(Setting<KeyValue> setting, KeyValue line) {
        CassandraDistribution image = CassandraModeler.image(settings);
        String key = line.key();
        add(setting, CassandraConfig.known().remark(key, key, image == null ? null : image.version()));
        if (CassandraConfig.isOneWord(line.value())) {
            add(setting, CassandraConfig.known().value(key, key, line.value(), image == null ? null : image.version()));
        }
        String variable = key.substring(key.lastIndexOf('.') + 1).toUpperCase(Locale.ROOT);
        add(
                setting,
                CassandraConfig.known()
                        .secret(
                                key,
                                key,
                                line.value(),
                                "call .envFromSecret(\"" + variable + "\", \"my-secret\", \"my-key\"), and .config(\""
                                        + key + "\", \"$(" + variable + ")\")"));
    }

    private void jvmOption(Setting<String> setting, String option) {
        String instead = null;
        if (option.startsWith("-Xmx") || option.startsWith("-Xms")) {
            instead = "call .heap(size)";
        } else if (option.startsWith(CassandraConfig.SETTING)) {
            instead = "call .config(key, value)";
        } else if (option.startsWith("-Dcassandra.config=")) {
            instead = "a different file would lack the computed seeds and names; call .config(key, value)";
        }
        if (instead != null) {
            add(COMPUTED, setting, option + " is computed", instead);
        } else if (!CassandraConfig.isOneWord(option) || !option.startsWith("-")) {
            add(
                    ONE_WORD,
                    setting,
                    "'" + option + "' is not a single option",
                    "pass one option per call, starting with a dash and without spaces or quotes");
        }
        checkAscii(setting, option);
    }

    /** The image sets no locale. Source: docker-library/cassandra 5.0/Dockerfile. */
    private void checkAscii(Setting<?> setting, String value) {
        if (!value.matches("\\p{ASCII}*")) {
            add(ONE_WORD, setting, "the value has a character outside ASCII", "use only ASCII");
        }
    }

    private void env() {
        for (Setting<Env> setting : settings.envSettings()) {
            Env env = setting.get();
            String instead = CassandraConfig.fixForComputedVariable(env.name());
            String unknown = CassandraConfig.fixForUnknownVariable(env.name());
            if (instead != null) {
                add(COMPUTED, setting, env.name() + " is computed", instead);
            } else if (unknown != null) {
                add(ENV_UNKNOWN, setting, "the image has no variable " + env.name(), unknown);
            }
        }
    }

    // ---- memory

    private void memory() {
        Setting<String> memorySetting = settings.memorySetting();
        String memoryText = memorySetting == null ? null : memorySetting.value();
        Long memory = memoryText == null ? null : Quantities.parseBytes(memoryText);
        if (memory != null && memory < MIN_MEMORY) {
            add(MEMORY_TOO_SMALL, memorySetting, "the memory is " + memoryText, "use .memory(\"2Gi\") or more");
        } else if (memory != null && memory < RECOMMENDED_MEMORY) {
            add(
                    MEMORY_SMALL,
                    memorySetting,
                    "the memory is " + memoryText,
                    "use .memory(\"2Gi\") or more, and 8Gi in production");
        }
        Setting<String> setting = settings.options().setting(CassandraOptions.HEAP);
        String text = setting == null ? null : setting.value();
        if (text != null) {
            heap(setting, text, memoryText, memory);
        }
    }

    private void heap(@Nullable Setting<?> setting, String text, @Nullable String memoryText, @Nullable Long memory) {
        Long bytes = Quantities.parseBytes(text);
        Violation invalid = AmountRules.checkMebibytes(text, "4Gi");
        if (bytes == null || invalid != null) {
            add(setting, invalid);
            return;
        }
        if (memory != null) {
            Memory shares = Memory.of(memory, bytes);
            long both = (shares.heap() + shares.direct()) * Memory.MIB;
            Violation over =
                    NodeCheck.checkHeap(both, text, shares.direct() + "Mi", memory, String.valueOf(memoryText));
            if (over != null) {
                add(
                        setting,
                        over.fixedInCall(
                                "use .heap(\"" + Memory.maxHeap(memory) + "Mi\") or less, or raise .memory(size)"));
                return;
            }
        }
        if (bytes / Memory.MIB > Memory.LARGEST_HEAP) {
            add(
                    HEAP_LARGE,
                    setting,
                    "the heap is " + text,
                    "use .heap(\"" + Memory.LARGEST_HEAP + "Mi\") and leave the rest to the page cache");
        }
    }
}
