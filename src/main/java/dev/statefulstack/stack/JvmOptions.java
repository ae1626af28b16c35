package dev.statefulstack.stack;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;

/** The option {@code jvmOption} of the systems that run in a JVM. */
@Internal
public final class JvmOptions {

    public static final Option<String> OPTION = Option.of("jvmOption");

    private static final Rule ILLEGAL = Rule.fatal(
            "jvm-option-illegal",
            "the server's start script splits the options at spaces, keeps quotes, and sets the heap size itself",
            "statefulstack");

    private JvmOptions() {}

    /** Reports a call that is not a single option, or that sets the heap, for which {@code heapFix} names the system's way. */
    public static void check(Settings settings, Report report, String heapFix) {
        for (Setting<String> call : settings.options().given(OPTION)) {
            if (!call.get().matches("-[^\\p{Z}\\p{C}\"']+")) {
                report.add(settings.finding(
                        ILLEGAL,
                        call,
                        "the argument is not a single JVM option",
                        "pass one option per call, starting with a dash and without spaces or quotes"));
            } else if (call.get().matches("-Xm[sx].*|-XX:(Max|Min|Initial)(HeapSize|RAMPercentage)=.*")) {
                report.add(settings.finding(ILLEGAL, call, "the option sets the heap size", heapFix));
            }
        }
    }
}
