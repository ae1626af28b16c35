package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Sha256;
import java.util.Arrays;
import java.util.Base64;

/**
 * Cluster ids: 16 bytes in URL-safe Base64, 22 characters. Kafka accepts other formats too, but a node never starts
 * with an id that differs from the one on its disk, so ids are stable and strictly validated here.
 */
public final class ClusterId {
    /** Describes the Secret's value in the list of requirements. */
    public static final String DESCRIPTION = "the cluster id, as printed by kafka-storage.sh random-uuid";

    private static final int BYTES = 16;
    private static final int CHARACTERS = 22;

    /** The default id of the image {@code apache/kafka}. */
    public static final String IMAGE_DEFAULT = "5L6g3nShT-eMCtK--X86sw";

    private ClusterId() {}

    /** The same id for the same namespace and name, now and in every later version. */
    static String derive(String namespace, String name) {
        String text = "kafka/" + namespace + "/" + name;
        String id = encode(text);
        // Command line tools parse a leading dash as an option.
        for (int n = 1; id.startsWith("-"); n++) {
            id = encode(text + "#" + n);
        }
        return id;
    }

    public static boolean isLegal(String id) {
        if (id.length() != CHARACTERS || id.startsWith("-")) {
            return false;
        }
        return Names.containsOnly(id, "_-");
    }

    /** Whether the last character holds no bits beyond the sixteenth byte. */
    static boolean isCanonical(String id) {
        return "AQgw".indexOf(id.charAt(id.length() - 1)) >= 0;
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(Sha256.of(text), BYTES));
    }
}
