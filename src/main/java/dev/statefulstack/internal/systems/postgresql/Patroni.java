package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The system spec of PostgreSQL in images that include Patroni. */
public final class Patroni implements StackSpec {
    public static final int SQL_PORT = 5432;
    public static final int API_PORT = 8008;
    public static final String VOLUME = "/home/postgres/pgdata";
    public static final String FOLDER = "/etc/patroni/";
    static final String SCRIPT = FOLDER + "member.py";
    public static final String SCOPE = "PATRONI_SCOPE";
    public static final String ETCD = "PATRONI_ETCD3_HOST";

    /** The names of Zalando's images, which have their own variables. */
    public static final String SPILO = "spilo(-cdp)?(-[0-9]+)?";

    /** The label by which Patroni finds its pods and ConfigMaps. */
    public static final String SCOPE_LABEL = Labels.PREFIX + "patroni";

    /**
     * Upstream publishes only pairs of PostgreSQL and TimescaleDB that were current together, so change both at once. Source:
     * timescale/timescaledb-docker-ha Makefile and .github/workflows/publish_images.yaml.
     */
    public static final Releases RELEASES = Releases.of(
                    "timescale/timescaledb-ha:pg%s-ts2.32.1-oss", "postgresql", "15.0")
            // TimescaleDB 2.29 has dropped PostgreSQL 15.
            .series("15.20", "2027-11-11", "timescale/timescaledb-ha:pg%s-ts2.28.3-oss")
            .series("16.16", "2028-11-09")
            .series("17.12", "2029-11-08")
            .series("18.7", "2030-11-14")
            // CVEProject/cvelistV5 02c5faef.
            .advisory(Advisory.of("CVE-2026-116331", "a login that creates objects can run code on the server")
                    .fixedIn("15.20", "16.16", "17.12", "18.7"));

    public static final Patroni SPEC = new Patroni();

    private Patroni() {}

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public List<String> images() {
        return List.of("timescaledb-ha", "patroni");
    }

    @Override
    public List<String> titles() {
        return List.of("PostgreSQL");
    }

    @Override
    public List<Releases> releases() {
        return List.of(RELEASES);
    }

    @Override
    public List<Integer> ports() {
        return List.of(API_PORT);
    }

    @Override
    public List<String> identities() {
        return List.of("PATRONI_NAME");
    }

    @Override
    public Standalone standalone() {
        return new Standalone(
                "(?i)patroni|replic|standby|basebackup",
                "keep one pod: the image does not start Patroni by default. For standbys, use StatefulStack.postgresql(name)");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return PatroniCredentials.of(container);
    }

    @Override
    public String otherImages() {
        return SPILO;
    }

    @Override
    public boolean isMember(Workload set) {
        return Server.of(set).variable(SCOPE) != null;
    }

    /** Not the stack's name: Patroni stores its state in the ConfigMap {@code <scope>-config}, which would collide with the stack's. */
    public static String scope(String stack) {
        return stack + "-patroni";
    }

    /** Whether the container starts Patroni, in any image. Sidecars often have its variables, but not its port. */
    public static boolean runsIn(MapNode container) {
        ImageReference image = Workload.image(container);
        if (image != null && image.lastSegment().matches("patroni|" + SPILO)) {
            return true;
        }
        for (String text : Nodes.commandLine(container)) {
            if (text.equals(SCRIPT)
                    || (text.contains("patroni") && text.matches("(?s)(.*exec )?(\\S*bin/)?patroni(\\s.*)?"))) {
                return true;
            }
        }
        return Nodes.maps(container, "env").stream()
                        .anyMatch(variable -> Nodes.text(variable, "name").startsWith("PATRONI_"))
                && Nodes.maps(container, "ports").stream()
                        .anyMatch(port -> Nodes.integer(port, 0, "containerPort") == API_PORT);
    }

    /** The server if a stack generated the StatefulSet, so that its files and variables are known; otherwise null. */
    public static @Nullable Server ofStack(Workload set) {
        for (Server server : SPEC.servers(set)) {
            if (server.command("command").endsWith(SCRIPT)) {
                return server;
            }
        }
        return null;
    }

    /** The file that {@link PostgreSqlConfig} wrote for the StatefulSet; null if it is not among the manifests. */
    public static @Nullable MapNode file(Workload set, List<Document> manifests) {
        // A live cluster also has earlier revisions of the ConfigMap.
        Set<String> mounted = ConfigNames.in(set.template());
        for (Document document : manifests) {
            if (document.kind().equals("ConfigMap")
                    && ConfigNames.baseName(document).equals(set.name() + "-config")
                    && (mounted.isEmpty() || mounted.contains(document.name()))) {
                return json(Nodes.text(document.root(), "data", Storage.Files.flat(FOLDER + PostgreSqlConfig.FILE)));
            }
        }
        return null;
    }

    /** The same, by the index of one version. */
    public static @Nullable MapNode file(Workload set, Documents manifests) {
        List<Document> mounted = manifests.configMapsOf(set);
        return file(set, mounted.isEmpty() ? manifests.in(set.namespace()) : mounted);
    }

    public static @Nullable MapNode json(String text) {
        return EmbeddedJson.object(PostgreSqlConfig.FILE, text);
    }

    /** The Secret key in the password volume with this number; empty strings if there is none. */
    public static Env.SecretKey password(Workload set, int number) {
        Node secret = Nodes.find(Nodes.named(set.volumes(), PostgreSqlConfig.PASSWORD + number), "secret");
        List<MapNode> items = Nodes.maps(secret, "items");
        return new Env.SecretKey(
                Nodes.text(secret, "secretName"), items.isEmpty() ? "" : Nodes.text(items.getFirst(), "key"));
    }
}
