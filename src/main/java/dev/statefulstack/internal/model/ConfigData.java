package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Memo;
import dev.statefulstack.internal.text.values.Sha256;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of one ConfigMap. Its name gets a content hash, unless it changes in place.
 *
 * @param labels labels in addition to the stack's, for tools that discover the ConfigMap
 * @param changesInPlace see {@link #inPlace()}
 * @param rolling see {@link #rollingFor}
 */
public record ConfigData(
        String name,
        Map<String, String> data,
        Map<String, String> labels,
        boolean changesInPlace,
        Map<String, String> rolling) {
    /** The programs are the same in every stack of a system, and hashing them is slow without the C2 compiler. */
    private static final Memo<Map<String, String>, String> CHECKSUMS = new Memo<>(
            ConfigData::sha256,
            (data, _) -> data.values().stream().mapToInt(String::length).sum());

    /** Without additional labels. */
    public ConfigData(String name, Map<String, String> data) {
        this(name, data, Collections.emptyMap());
    }

    public ConfigData(String name, Map<String, String> data, Map<String, String> labels) {
        this(name, data, labels, false, data);
    }

    public ConfigData {
        data = Collections.unmodifiableMap(new TreeMap<>(data));
        rolling = Collections.unmodifiableMap(new TreeMap<>(rolling));
    }

    /** Returns a copy with a fixed name, for content that must change without a restart, such as a member list. */
    public ConfigData inPlace() {
        return new ConfigData(name, data, labels, true, rolling);
    }

    /**
     * Returns a copy whose content partly changes in place.
     *
     * @param rolling the data without that part. Only a change to this data renames the ConfigMap and restarts the pods
     */
    public ConfigData rollingFor(Map<String, String> rolling) {
        return new ConfigData(name, data, labels, changesInPlace, rolling);
    }

    /** Returns the SHA-256 of the data, in hexadecimal. */
    public String checksum() {
        return CHECKSUMS.of(data);
    }

    private static String sha256(Map<String, String> data) {
        StringBuilder all = new StringBuilder();
        for (Map.Entry<String, String> entry : data.entrySet()) {
            all.append(entry.getKey()).append('\0').append(entry.getValue()).append('\0');
        }
        return HexFormat.of().formatHex(Sha256.of(all.toString()));
    }
}
