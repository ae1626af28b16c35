package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the last options of a server's JVM: the mitigations, what the user's garbage collector needs, and the user's options.
 *
 * @param collector the flag of the garbage collector that the image or the stack selects earlier on the command line; null if none
 * @param variables the environment variables through which a user's options also reach the server
 */
public record ServerJvm(Advisories advisories, @Nullable String collector, List<String> variables) {
    public static final String G1 = "UseG1GC";
    public static final String CMS = "UseConcMarkSweepGC";

    /** Returns the options, which end with those of {@code jvmOption}. */
    public List<String> options(Settings settings) {
        return options(settings, List.of());
    }

    /** Returns the same with further strings of the user, each of which can have several options. */
    public List<String> options(Settings settings, List<String> more) {
        List<String> custom = new ArrayList<>(more);
        custom.addAll(settings.options().values(JvmOptions.OPTION));
        String typed = String.join(" ", custom);
        List<String> options = new ArrayList<>();
        for (Advisory.DisabledJvmFlag flag : advisories.jvmFlags()) {
            if (!sets(typed, flag.name()) && !isSetByVariable(settings, flag.name())) {
                options.add(flag.toString());
            }
        }
        // A later collector does not replace an earlier one: the JVM exits with "Multiple garbage collectors selected".
        if (collector != null
                && !sets(typed, collector)
                && !JvmOptions.collectors(typed).isEmpty()) {
            options.add("-XX:-" + collector);
        }
        options.addAll(custom);
        return options;
    }

    private boolean isSetByVariable(Settings settings, String flag) {
        for (Env variable : settings.options().values(CommonOptions.ENV)) {
            if (variables.contains(variable.name())
                    && variable.source() instanceof Env.Text value
                    && sets(value.text(), flag)) {
                return true;
            }
        }
        return false;
    }

    private static boolean sets(String options, String flag) {
        return options.contains("-XX:+" + flag) || options.contains("-XX:-" + flag);
    }
}
