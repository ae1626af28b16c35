package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.ShellWords;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The shell variables that tell a stack's backup scripts where to store backups, and how many to keep. */
public record BackupSettingsFile(String text) {
    private static final Pattern STORE = Pattern.compile("(?ms)^store_settings\\(\\) \\{$(.*?)^}$");

    private static final Pattern RESTORE = Pattern.compile("(?ms)^wanted_time=.*?^}$");

    /** The text is empty if the ConfigMap has no such file. */
    public static BackupSettingsFile in(Document configMap) {
        return new BackupSettingsFile(Nodes.text(configMap.root(), "data", BackupPaths.SETTINGS));
    }

    /** Returns the name of the ConfigMap from which a workload gets the file; empty for none. */
    public static String configMapOf(Workload workload) {
        return ConfigNames.ofVolume(Nodes.named(workload.volumes(), BackupPaths.SCRIPTS_VOLUME)).stream()
                .findFirst()
                .orElse("");
    }

    /** Whether the scripts back up to this location. They do not if an overlay or an edit has replaced the file. */
    boolean names(BackupLocation location) {
        String store = store();
        String[] bucketAndPath =
                BackupStore.ROOT.matcher(location.url()).replaceFirst("").split("/", 2);
        return Stream.concat(Stream.of(location.endpoint()), Stream.of(bucketAndPath))
                .allMatch(value -> store.contains("=" + ShellWords.quote(value)));
    }

    /** The settings of the store that the stack backs up to; empty for none. */
    String store() {
        Matcher store = STORE.matcher(text);
        return store.find() ? store.group(1) : "";
    }

    /** Returns the pods that the scripts back up. */
    public List<String> members() {
        return Documents.names(value(text, "members"));
    }

    /** 0 if the stack takes no backups. */
    public int keep() {
        return number("keep");
    }

    /** 0 unless the retention is given in days. */
    public int keepDays() {
        return number("keep_days");
    }

    private int number(String name) {
        String digits = value(text, name);
        return Names.isDecimal(digits, 9) ? Integer.parseInt(digits) : 0;
    }

    /** The time that the stack is restored to; empty for none. */
    public String restoreTime() {
        return value(text, "wanted_time");
    }

    /** The lines that choose what the stack is restored from; empty without a restore. */
    public String restore() {
        Matcher lines = RESTORE.matcher(text);
        return lines.find() ? lines.group() : "";
    }

    /** The namespace and the name of the stack whose backups are restored; both are empty without a restore. */
    public List<String> sourceStack() {
        List<String> parts = List.of(("/" + value(restore(), "path")).split("/", -1));
        return parts.subList(parts.size() - 2, parts.size());
    }

    static String value(String lines, String name) {
        Matcher line = Pattern.compile("(?m)^ *" + name + "='(.*)'$").matcher(lines);
        return line.find() ? line.group(1) : "";
    }
}
