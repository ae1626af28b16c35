package dev.statefulstack.internal.systems.spec;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.ServerContainer;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.CredentialSource;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a system's servers, in generated and third-party manifests alike. Every job starts from it: generation, {@link SystemLint},
 * {@code SystemPlan} and {@code SystemOps}. Only {@link #name} is required.
 */
public interface SystemSpec extends ServerFacts, CredentialSource {
    /** Returns the name in its objects' labels. */
    String name();

    @Override
    default List<String> images() {
        return List.of(name());
    }

    /** Returns a pattern for the last path segments of other common images; empty for none. See {@link #recognizes}. */
    default String otherImages() {
        return "";
    }

    /** Returns how upstream spells the system's name, and then the names of forks that have an image of that name. */
    default List<String> titles() {
        return List.of();
    }

    /** Returns the known releases, one list for each image. */
    default List<Releases> releases() {
        return List.of();
    }

    /** Returns the releases of an image, by its last path segment; null if they are unknown. */
    default @Nullable Releases releases(String image) {
        for (Releases each : releases()) {
            if (each.name().equals(image)) {
                return each;
            }
        }
        return null;
    }

    default String defaultImage() {
        return releases().getFirst().defaultImage();
    }

    /** Returns null unless the servers run standalone until clustering is configured. */
    default @Nullable Standalone standalone() {
        return null;
    }

    @Override
    default @Nullable Pattern joined() {
        Standalone standalone = standalone();
        return standalone == null ? null : Pattern.compile(standalone.clusteringSetting());
    }

    /**
     * Returns what to change in a StatefulSet after its cluster has bootstrapped; empty for nothing. {@code plan --live} and {@code doctor}
     * print it as a note, which changes no exit code.
     */
    default String onceRunning(Workload set) {
        return "";
    }

    /** Returns the passwords, keys and certificates that a server may have, and how to rotate them. */
    default List<Credential> credentials(MapNode container) {
        return List.of();
    }

    /** A stack's server or Job reads the credentials, whatever its image is. */
    @Override
    default List<Credential> credentials(Workload workload, MapNode container) {
        boolean reads = imageOf(workload, container) != null
                || ((isStackMember(workload) || (workload.isJob() && isOfStack(workload)))
                        && workload.isMain(container));
        return reads ? credentials(container) : List.of();
    }

    @Override
    default boolean owns(Workload set) {
        return !officialName(set).isEmpty();
    }

    @Override
    default boolean runs(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && images().contains(image.lastSegment());
    }

    @Override
    default boolean recognizes(MapNode container) {
        ImageReference image = Workload.image(container);
        return runs(container)
                || (image != null
                        && !otherImages().isEmpty()
                        && image.lastSegment().matches(otherImages()));
    }

    /** Whether a stack with the system's name has generated the workload. A custom stack may run the same image, under its own name. */
    default boolean isOfStack(Workload set) {
        String system = set.document().system();
        return set.document().isGenerated() && (system.equals(name()) || images().contains(system));
    }

    /** Whether the system's stack has generated this StatefulSet of servers. Their image may have any name. */
    default boolean isStackMember(Workload set) {
        return false;
    }

    /** Returns the container's image if it is one of this system's; otherwise null. An image that was renamed gets its recorded name. */
    default @Nullable ImageReference imageOf(Workload workload, MapNode container) {
        ImageReference image = Workload.image(container);
        if (image == null || images().contains(image.lastSegment())) {
            return image;
        }
        String recorded = workload.document().description().pods().image();
        return images().contains(recorded) && image.equals(Workload.image(workload.mainContainer()))
                ? new ImageReference(image.repository() + "/" + recorded, image.tag(), image.digest())
                : null;
    }

    /** The StatefulSet's servers of this system, in any image. */
    default List<Server> servers(Workload set) {
        List<Server> recognized = Server.in(
                List.of(set.document()),
                each -> imageOf(set, each) != null && set.serverCandidates().contains(each));
        return recognized.isEmpty() && isStackMember(set) ? List.of(Server.of(set)) : recognized;
    }

    /** Returns which of the {@link #images} the workload runs, or its custom image stands for; empty for none. */
    default String officialName(Workload workload) {
        for (MapNode container : workload.serverCandidates()) {
            ImageReference image = imageOf(workload, container);
            if (image != null) {
                return image.lastSegment();
            }
        }
        if (!isStackMember(workload)) {
            return "";
        }
        return images().contains(workload.document().system())
                ? workload.document().system()
                : images().getFirst();
    }

    /** Returns the {@linkplain ServerVersion version of the servers}; null where the manifest does not show it. */
    default @Nullable Version version(Workload set) {
        ServerVersion version = ServerVersion.of(this, set);
        return version == null ? null : version.number();
    }

    /** Returns the {@link #version} for rules that need its minor number, and the official image's layout; otherwise null. */
    default @Nullable Version exactVersion(ServerContainer server) {
        ImageReference image = Workload.image(server.container());
        Version version = image != null && image.isBitnami() ? null : version(server.set());
        return version == null || ServerVersion.isFloating(version) ? null : version;
    }
}
