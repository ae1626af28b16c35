package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;

/** The system description of Apache Cassandra, for the Docker official image. */
public final class Cassandra implements StackSpec {
    private static final Credential PASSWORD = Credential.initialPassword(
            "CASSANDRA_PASSWORD",
            "At its prompt, type ALTER ROLE cassandra WITH PASSWORD = 'the new password';",
            "cqlsh",
            "-u",
            "cassandra");

    public static final Cassandra SPEC = new Cassandra();

    private Cassandra() {}

    @Override
    public String name() {
        return "cassandra";
    }

    @Override
    public List<String> titles() {
        return List.of("Cassandra");
    }

    @Override
    public List<Releases> releases() {
        return List.of(CassandraDistribution.RELEASES);
    }

    @Override
    public Data data() {
        return new Data(CassandraDistribution.DATA, List.of("data_file_directories", "cassandra.storagedir"));
    }

    @Override
    public boolean isMember(Workload set) {
        return !CassandraNode.in(List.of(set.document())).isEmpty();
    }

    @Override
    public boolean owns(Workload set) {
        return isMember(set);
    }

    /** The official image has no variable for a password. */
    @Override
    public List<Credential> credentials(Workload workload, MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && image.isBitnami() && image.lastSegment().equals("cassandra")
                ? List.of(PASSWORD)
                : Nodes.text(container, "name").equals(CassandraModeler.CONTAINER)
                        ? CassandraSecurity.credentials(container)
                        : List.of();
    }

    public static boolean isNode(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null
                && CassandraDistribution.recognise(image) != null
                && (image.repository().equals("cassandra") || image.hasSegment("library"));
    }
}
