package dev.statefulstack.custom;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Check;
import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Releases;
import dev.statefulstack.plan.Role;
import dev.statefulstack.plan.Version;
import dev.statefulstack.rules.QuorumRules;
import dev.statefulstack.stack.ImageVersions;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.system.SystemSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A system that is described in the words which {@code StatefulStack.of(name)} has for any system: its class fills them in
 * for its users. What is true of its servers stands in a {@link SystemSpec}.
 *
 * @param <S> the subclass
 */
@CheckReturnValue
public abstract class SystemStackBase<S extends SystemStackBase<S>> extends StackBase<S> {
    private static final Rule IMAGE = Rule.fatal(
            "image-not-of-system", "variables, directories, programs and user depend on the image", "statefulstack");

    private static final Rule VERSION = Rule.error(
            "image-version-unfit",
            "settings depend on the version, and a server stops at one that it does not know",
            "statefulstack");

    private static final Rule UNTESTED = Rule.warning(
            "image-version-untested",
            "nobody has looked whether the settings, and the steps that plan names, are right for this version",
            "statefulstack");

    private final SystemSpec system;

    protected SystemStackBase(SystemSpec system, Options options) {
        super(options);
        this.system = system;
    }

    /**
     * Says what each member needs. The user's variables come after these.
     *
     * @param members has the name, image, number and size of the members already
     */
    protected abstract CustomStack members(CustomStack members, Settings settings);

    @Override
    protected final Plan plan(Settings settings) {
        CustomStack members = new CustomStack(withoutEnv(), system.name(), role(settings), List.of());
        return complete(planOf(members(members, settings)), settings);
    }

    /** The first version that reads what the stack writes, where that is known. */
    protected @Nullable Version oldest() {
        return null;
    }

    /** What to write instead of an image that is not the system's, whose name has this last part. */
    protected String otherImage(String last) {
        return "name one that ends in /" + last
                + ", or describe the members of another image with StatefulStack.of(name)";
    }

    /** Whether members decide by majority. Default: yes. */
    protected boolean votes() {
        return true;
    }

    /** Adds what the system has besides its members. */
    protected Plan complete(Plan members, Settings settings) {
        return members;
    }

    /** Other pods of the stack: the stack's name with this component behind it, and its image and size if they say no other. */
    protected final CustomStack besides(Settings settings, String component) {
        Options options = withoutEnv().called(settings.name() + "-" + component);
        return new CustomStack(options, system.name(), Role.component(component), List.of());
    }

    /** What the members are called among the stack's pods. Those of Bitnami's charts are called like the system. */
    protected Role role(Settings settings) {
        return settings.release() == null ? Role.ALL : Role.component(system.name());
    }

    @Override
    protected List<Rule> rules() {
        return Rule.in(getClass(), SystemStackBase.class, QuorumRules.class);
    }

    @Override
    protected final List<Rule> changeRules() {
        return system.changes().rules();
    }

    @Override
    protected final List<Check> checks() {
        return List.of(system.check());
    }

    @Override
    protected void check(Settings settings, Report report) {
        ImageReference image = settings.imageReference();
        if (image != null) {
            image(settings, image, report);
        }
        if (votes()) {
            CustomChecks.majority(settings, report);
        }
    }

    private void image(Settings settings, ImageReference image, Report report) {
        String last = image.lastSegment();
        boolean isOfSystem = system.images().contains(last);
        Version version = image.version();
        Version oldest = oldest();
        if (image.isBitnami() || !isOfSystem) {
            report.add(settings.finding(
                    IMAGE,
                    settings.imageSetting(),
                    "'" + settings.imageText() + "' is not an official image of " + system.name(),
                    otherImage(isOfSystem ? last : system.images().get(0))));
        } else if (oldest != null && (version == null || !version.isAtLeast(oldest))) {
            report.add(settings.finding(
                    VERSION,
                    settings.imageSetting(),
                    version == null
                            ? "'" + settings.imageText() + "' does not say which version it is"
                            : last + " " + version + " is older than " + oldest,
                    "name a tag with a version from " + oldest + " on"));
        } else if (version != null) {
            Releases known = system.releases(last);
            if (known != null) {
                new ImageVersions(last, new ImageVersions.Rules(IMAGE, UNTESTED, UNTESTED), known)
                        .check(settings, report, version, known.first());
            }
        }
    }
}
