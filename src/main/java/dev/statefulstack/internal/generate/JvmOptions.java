package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.ArrayList;
import java.util.List;

/** The option {@code jvmOption} of the systems that run in a JVM. */
public final class JvmOptions {

    public static final Option<String> OPTION = Option.of("jvmOption", Option.Order.MATTERS);

    private static final Rule ILLEGAL = Rule.fatal(
            "jvm-option-illegal",
            "the server's start script splits the options at spaces, keeps quotes, and sets the heap size itself",
            "statefulstack");

    private static final Rule COLLECTORS = Rule.error(
            "jvm-several-collectors",
            "the JVM exits with 'Multiple garbage collectors selected'",
            "tested on Java 17 and 25");

    private static final List<String> COLLECTOR_FLAGS = List.of(
            ServerJvm.G1, ServerJvm.CMS, "UseSerialGC", "UseParallelGC", "UseZGC", "UseShenandoahGC", "UseEpsilonGC");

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
        checkOneCollector(settings, report);
    }

    /** Reports each call that selects a garbage collector after another call has selected one. */
    public static void checkOneCollector(Settings settings, Report report) {
        List<String> selected = collectors(String.join(" ", settings.options().values(OPTION)));
        String first = null;
        for (Setting<String> call : settings.options().given(OPTION)) {
            if (!selected.contains(call.get())) {
                continue;
            }
            if (first == null) {
                first = call.get();
            } else {
                report.add(settings.finding(
                        COLLECTORS,
                        call,
                        first + " already selects a garbage collector",
                        "keep one of the calls; to replace the collector of a base stack, call .withoutJvmOption(\""
                                + first + "\") first"));
            }
        }
    }

    /** Returns the options that select a garbage collector, unless a later option disables it. */
    static List<String> collectors(String options) {
        List<String> selected = new ArrayList<>();
        for (String flag : COLLECTOR_FLAGS) {
            if (options.lastIndexOf("-XX:+" + flag) > options.lastIndexOf("-XX:-" + flag)) {
                selected.add("-XX:+" + flag);
            }
        }
        return selected;
    }
}
