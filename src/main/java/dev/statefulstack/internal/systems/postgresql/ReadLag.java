package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.Objects;

/** The replay lag above which a standby is unready, and so leaves the read Service. */
public final class ReadLag {
    public static final Option<String> OPTION = Option.of("maxReadLag");

    private static final String DEFAULT = "64Mi";
    private static final long MEBIBYTE = 1 << 20;

    private ReadLag() {}

    /** Rejects less than 1Mi, which a healthy standby exceeds under load. A number without a unit is probably meant as seconds. */
    static boolean isValid(String size) {
        Long bytes = Quantities.parseBytes(size);
        return bytes != null && bytes >= MEBIBYTE;
    }

    /** Returns the limit in Patroni's notation. */
    static String of(Options options) {
        String size = Objects.requireNonNullElse(options.find(OPTION), DEFAULT);
        long bytes = Objects.requireNonNull(Quantities.parseBytes(size));
        return bytes % MEBIBYTE == 0 ? bytes / MEBIBYTE + "MB" : Long.toString(bytes);
    }
}
