package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import dev.statefulstack.stack.DevelopmentShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The two MirrorMaker connectors of {@code mirrors}: one for records, and one for consumer offsets. They share their settings. */
public record Mirror() implements ServerUse {
    public static final String KIND = "mirror";
    public static final String OFFSETS = "offsets";

    /** Matches the settings that the Job and the cutover depend on. */
    public static final String FIXED =
            "target\\.cluster\\..*|source\\.cluster\\.(alias|bootstrap\\.servers)|(topic|group)\\.filter\\.class|replication\\.policy\\..*|sync\\.topic\\.acls\\.enabled";

    /** The topics that the Job does not compare with the source. */
    public static final String PARTIAL = "statefulstack.partial.topics";

    private static final String PACKAGE = "org.apache.kafka.connect.mirror.";
    private static final String EXCLUDE = "topics.exclude";
    private static final String INTERNAL = MirrorAccess.LEDGER
            + ",__.*,[.].*,mm2.*[.]internal,.*[.]checkpoints[.]internal,(.*[.])?connect-(configs|offsets|status)";

    /** MirrorMaker's own list of topic settings, and those of tiered storage: a target without it would refuse the topic. */
    private static final String NOT_COPIED =
            ".*throttled[.]replicas,message[.]timestamp[.](type|difference.*),unclean.*,"
                    + "min[.]insync[.]replicas,remote[.].*";

    static final String OTHER_ENVIRONMENT =
            ". If the source runs in another Kubernetes cluster, pass its environment: .mirrors(environment, source)";

    /**
     * A Kafka stack that the workers mirror.
     *
     * @param alias its name in the connectors
     * @param environment null for that of the workers
     */
    record Source(
            String alias,
            @Nullable String environment,
            @Nullable Setting<?> call,
            Connection connection,
            Settings server) {}

    /** Removes all mirrors from workers that run in Compose, also those that the user has declared as plain connectors. */
    public static DevelopmentShape neverLocally(DevelopmentShape shape) {
        Map<String, Boolean> isMirror = new HashMap<>();
        shape.options()
                .values(ConnectOptions.CONNECTOR)
                .forEach(each -> isMirror.put(
                        each.name(), each.setting(Connector.CLASS).matches("(" + PACKAGE + ")?Mirror\\w+")));
        Predicate<Connector> ofMirror =
                each -> isMirror.getOrDefault(each.name(), each.name().startsWith(KIND + "-"));
        return shape.neverLocally(ApplicationOptions.USES, use -> use.purpose() instanceof Mirror)
                .neverLocally(ConnectOptions.OUTSIDE_MIRROR, _ -> true)
                .neverLocally(ConnectOptions.CONNECTOR, ofMirror)
                .neverLocally(ConnectOptions.CONNECTOR_CONFIG, ofMirror);
    }

    @Override
    public String fixIfElsewhere() {
        return OTHER_ENVIRONMENT;
    }

    @Override
    public List<Demand<?>> demands(Settings worker) {
        return List.of(new Demand<>(MirrorAccess.OPTION, new MirrorAccess(worker.name(), false)));
    }

    public static boolean isIn(Settings settings) {
        return settings.options().setting(ConnectOptions.OUTSIDE_MIRROR) != null
                || settings.options().setting(RemoteMirror.OPTION) != null
                || !new Connections(settings).purposes(Mirror.class).isEmpty();
    }

    /** Returns the sources that are stacks, except those that are missing or have errors. */
    static List<Source> sources(Settings settings) {
        List<Source> all = new ArrayList<>();
        for (Wired<Mirror> each : new Connections(settings).wired(Mirror.class)) {
            all.add(new Source(each.server().name(), null, each.call(), each.connection(), each.server()));
        }
        for (RemoteSource each : RemoteMirror.sources(settings)) {
            Connection connection = each.connection();
            if (connection != null) {
                all.add(new Source(
                        each.mirror.alias(), each.mirror.environment(), each.call, connection, each.server()));
            }
        }
        return all;
    }

    static List<Connector> connectors(Settings settings) {
        Set<Connector> sources = new LinkedHashSet<>(settings.options().values(ConnectOptions.OUTSIDE_MIRROR));
        sources(settings)
                .forEach(each -> sources.add(new Connector(each.alias(), WorkerConfig.client(each.connection()))));
        List<Connector> all = new ArrayList<>();
        for (Connector source : sources) {
            Connector records =
                    new Connector(KIND + "-" + source.name(), defaults(source, settings)).configured(settings);
            String excluded = records.settings().getOrDefault(EXCLUDE, "");
            records = records.with(EXCLUDE, excluded.isBlank() ? INTERNAL : INTERNAL + "," + excluded);
            all.add(records.with(Connector.KIND, KIND).with(Connector.CLASS, PACKAGE + "MirrorSourceConnector"));
            all.add(new Connector(records.name() + "." + OFFSETS, records.settings())
                    .with(Connector.KIND, OFFSETS)
                    .with(Connector.CLASS, PACKAGE + "MirrorCheckpointConnector"));
        }
        return all;
    }

    private static Map<String, String> defaults(Connector source, Settings settings) {
        Map<String, String> all = new RecordSizes(settings).ofMirror();
        source.settings().forEach((key, value) -> all.put("source.cluster." + key, value));
        WorkerConfig.client(ConnectOptions.kafka(settings).getFirst().connection())
                .forEach((key, value) -> all.put("target.cluster." + key, value));
        all.put("source.cluster.alias", source.name());
        all.put("target.cluster.alias", settings.name() + "-target");
        all.put("topics", ".*");
        all.put("groups", ".*");
        all.put("groups.exclude", "console-consumer-.*,__.*");
        all.put("replication.policy.class", PACKAGE + "IdentityReplicationPolicy");
        all.put("source.consumer.isolation.level", "read_committed");
        // The source may be read-only, or lost.
        all.put("offset-syncs.topic.location", "target");
        all.put("sync.group.offsets.enabled", "true");
        // The target's Job maintains both. Connect's Job gives a new topic the source's settings.
        all.put("sync.topic.acls.enabled", "false");
        all.put("sync.topic.configs.enabled", "false");
        all.put("config.properties.exclude", NOT_COPIED);
        for (String part : List.of("key", "value", "header")) {
            all.put(part + ".converter", "org.apache.kafka.connect.converters.ByteArrayConverter");
        }
        for (String topic : List.of("", "offset-syncs.topic.", "checkpoints.topic.")) {
            all.put(topic + "replication.factor", "-1");
        }
        for (String step : List.of("refresh.topics", "refresh.groups", "emit.checkpoints", "sync.group.offsets")) {
            all.put(step + ".interval.seconds", step.startsWith("refresh") ? "30" : "10");
        }
        return all;
    }
}
