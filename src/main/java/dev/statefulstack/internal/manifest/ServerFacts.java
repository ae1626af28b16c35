package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Facts about one system that the system-independent checks need. They get those of all systems from {@link Inventory#facts}.
 */
public interface ServerFacts {
    /** The last path segments of its image names. */
    List<String> images();

    /** Whether the container runs one of its servers. */
    boolean runs(MapNode container);

    /** Like {@link #runs}, but also for other common images of the system, whose versions and paths are unknown. */
    boolean recognizes(MapNode container);

    /** Ports that its servers open by default, and that manifests seldom declare. */
    default List<Integer> ports() {
        return List.of();
    }

    default Voters voters() {
        return Voters.NONE;
    }

    default Readiness readiness() {
        return Readiness.OF_ITSELF;
    }

    /** Its data directory; null if unknown. */
    default @Nullable Data data() {
        return null;
    }

    /** Matches its replication or peer discovery settings in what {@link PodConfiguration} searches; null if unknown. */
    @Nullable
    Pattern joined();

    /** Variables and flags with the identity that a member's data is tied to. */
    default List<String> identities() {
        return List.of();
    }

    default Variables variables() {
        return Variables.PLAIN;
    }

    /**
     * The members that form the quorum.
     *
     * @param lists the settings that list them, in any image
     * @param images last segments of the names of images in which every member votes, even without a list
     * @param haveRules whether the system's own checks compare the list with the pods
     */
    record Voters(List<ListedIn> lists, List<String> images, boolean haveRules) {
        public static final Voters NONE = new Voters(List.of(), List.of(), false);

        public Voters {
            lists = List.copyOf(lists);
            images = List.copyOf(images);
        }
    }

    /**
     * A variable, or an argument that begins with two dashes, that lists members.
     *
     * @param separators between them
     * @param syntax null if any entry counts as a member
     */
    record ListedIn(
            String name, String separators, @Nullable ListSyntax syntax) {
        public static ListedIn of(String name) {
            return new ListedIn(name, ", \n\t", null);
        }
    }

    /**
     * The syntax that one image requires of a member list. Other images may use the same variable differently.
     *
     * @param image the last segment of its repository
     * @param entry a regular expression for one member
     * @param example of a whole list
     */
    record ListSyntax(String image, String entry, String example) {}

    /**
     * Readiness probes that succeed only if the cluster has a quorum.
     *
     * @param probeSubstrings substrings of such probes, in any image
     * @param path of such an HTTP probe, which counts only if the image or voter list identifies the system; empty for none
     */
    record Readiness(List<String> probeSubstrings, String path) {
        public static final Readiness OF_ITSELF = new Readiness(List.of(), "");

        public Readiness {
            probeSubstrings = List.copyOf(probeSubstrings);
        }
    }

    /**
     * Where the official images keep data.
     *
     * @param directory the default data directory
     * @param settings variables, flags and configuration keys that override it
     * @param move null if all versions use the same directory
     */
    record Data(
            String directory,
            List<String> settings,
            @Nullable Move move) {
        public Data {
            settings = List.copyOf(settings);
        }

        public Data(String directory, List<String> settings) {
            this(directory, settings, null);
        }

        /** From this version on, the images write to another directory. */
        public record Move(Version since, String directory) {}

        /** The directory of this version; both if the version is not known. */
        public List<String> directories(@Nullable Version version) {
            if (move == null) {
                return List.of(directory);
            }
            return version == null
                    ? List.of(directory, move.directory())
                    : List.of(version.isAtLeast(move.since()) ? move.directory() : directory);
        }
    }

    /**
     * How its images treat environment variables.
     *
     * @param allRead matches images that read every variable with the server's prefix as a setting
     * @param hasBraces whether the server itself expands references such as <code>${HOSTNAME}</code>
     */
    record Variables(Pattern allRead, boolean hasBraces) {
        public static final Variables PLAIN = of("", false);

        public static Variables of(String allRead, boolean hasBraces) {
            return new Variables(Pattern.compile(allRead), hasBraces);
        }
    }
}
