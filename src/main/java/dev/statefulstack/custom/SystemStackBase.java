package dev.statefulstack.custom;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ImageVersions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.QuorumRules;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The base class of systems that are implemented with the options of {@code StatefulStack.of(name)}: the subclass sets them for the
 * user. A {@link SystemSpec} holds the facts about the system's servers.
 *
 * @param <S> the subclass
 */
@CheckReturnValue
@Internal
public abstract class SystemStackBase<S extends SystemStackBase<S>> extends ServerBase<S> {
    private static final Rule IMAGE = Rule.fatal(
            "image-not-of-system",
            "the generated environment variables, paths, commands and user ID depend on the image",
            "statefulstack");

    private static final Rule VERSION = Rule.error(
            "image-version-unfit",
            "the generated settings depend on the version, and a server exits on an unknown setting",
            "statefulstack");

    private static final Rule UNTESTED = Rule.warning(
            "image-version-untested",
            "the generated settings and the steps that plan prints are not verified for this version",
            "statefulstack");

    private final SystemSpec system;

    protected SystemStackBase(SystemLint lint, Options options) {
        super(lint, options);
        this.system = lint.spec();
    }

    /**
     * Configures the system's pods. The user's environment variables are added after these.
     *
     * @param members already has the name, image, replicas and resources
     */
    protected abstract CustomStack members(CustomStack members, Settings settings);

    @Override
    protected final StackModel model(Settings settings) {
        CustomStack members = new CustomStack(withoutEnv(), system.name(), role(settings), List.of());
        return complete(planOf(members(members, settings)), settings);
    }

    /** Returns the oldest version that accepts the generated configuration, or null if it is unknown. */
    protected @Nullable Version oldestVersion() {
        return null;
    }

    /** Returns the fix for an unsupported image. {@code last} is the last path segment of the supported one. */
    protected String unsupportedImageFix(String last) {
        return "use an image whose name ends in /" + last
                + ", or configure another image yourself with StatefulStack.of(name)";
    }

    /** Returns whether the members form a majority quorum. Default: true. */
    protected boolean hasQuorum() {
        return true;
    }

    /** Adds the system's other objects to the model of its members. */
    protected abstract StackModel complete(StackModel members, Settings settings);

    /** Returns a stack named {@code <stack>-<component>} for additional pods. It inherits this stack's image and resources. */
    protected final CustomStack componentStack(Settings settings, String component) {
        Options options = withoutEnv().called(settings.name() + "-" + component);
        return new CustomStack(options, system.name(), PodRole.component(component), List.of());
    }

    @Override
    protected final @Nullable String helperName(Settings settings, Group group) {
        String name = group.identity().group();
        return name.equals(settings.name())
                ? null
                : name.substring(settings.name().length() + 1);
    }

    /** Returns the labels that distinguish the members from other pods. Bitnami's charts use the system's name as the component. */
    protected PodRole role(Settings settings) {
        return settings.release() == null ? PodRole.ALL : PodRole.component(system.name());
    }

    @Override
    protected List<Rule> rules() {
        return Rule.in(getClass(), SystemStackBase.class, QuorumRules.class);
    }

    @Override
    protected void check(Settings settings, Report report) {
        ImageReference image = settings.imageReference();
        if (image != null) {
            image(settings, image, report);
        }
        if (hasQuorum()) {
            CustomValidator.majority(settings, report);
        }
    }

    private void image(Settings settings, ImageReference image, Report report) {
        String last = image.lastSegment();
        boolean isOfSystem = system.images().contains(last);
        Version version = image.version();
        Version oldest = oldestVersion();
        if (image.isBitnami() || !isOfSystem) {
            report.add(settings.finding(
                    IMAGE,
                    settings.imageSetting(),
                    "'" + settings.imageText() + "' is not an official image of " + system.name(),
                    unsupportedImageFix(isOfSystem ? last : system.images().getFirst())));
        } else if (oldest != null && (version == null || !version.isAtLeast(oldest))) {
            report.add(settings.finding(
                    VERSION,
                    settings.imageSetting(),
                    version == null
                            ? "the tag of '" + settings.imageText() + "' contains no version"
                            : last + " " + version + " is older than " + oldest,
                    "use a tag with version " + oldest + " or later"));
        } else if (version != null) {
            Releases known = system.releases(last);
            if (known != null) {
                new ImageVersions(last, new ImageVersions.Rules(IMAGE, UNTESTED, UNTESTED), known)
                        .check(settings, report, version, known.first());
            }
            if (!system.releases().isEmpty()) {
                // An image with another name, such as patroni, has the same server as the default one.
                new Advisories(known == null ? system.releases().getFirst() : known, version)
                        .check(last, settings, report);
            }
        }
    }
}
