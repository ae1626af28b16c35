package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.ops.health.HealthCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size and free space of one file system according to {@code df}, in KiB. */
public record DiskSpace(long size, long free) {
    /** Servers fail earlier than at zero: PostgreSQL and etcd allocate log segments of 16 and 64 MB at once. */
    private static final long MIN_FREE = 64 * 1024;

    private static final Pattern LINE =
            Pattern.compile("(?m)\\s(\\d{1,15})\\s+\\d+\\s+(-?\\d{1,15})\\s+\\d+%\\s+(/.*)$");

    /** Requests the POSIX format, which BusyBox supports too. */
    public static HealthCheck question(String container, List<String> paths) {
        List<String> program = new ArrayList<>(List.of("df", "-Pk"));
        program.addAll(paths);
        return HealthCheck.of(container, program, LINE.pattern(), answer -> List.of());
    }

    /** By mount path. */
    public static Map<String, DiskSpace> parse(String answer) {
        Map<String, DiskSpace> spaces = new HashMap<>();
        Matcher line = LINE.matcher(answer);
        while (line.find()) {
            spaces.put(
                    line.group(3).strip(), new DiskSpace(Long.parseLong(line.group(1)), Long.parseLong(line.group(2))));
        }
        return spaces;
    }

    public boolean isFull() {
        return free < MIN_FREE && free * 10 < size;
    }

    /** Rounds up. Blocks that are reserved for root count as used, because no server runs as root. */
    public int percentUsed() {
        return size == 0 ? 0 : (int) (100 - Math.min(size, Math.max(0, free)) * 100 / size);
    }

    public String text() {
        return Math.max(0, free) / 1024 + " of " + size / 1024 + " MiB are free";
    }
}
