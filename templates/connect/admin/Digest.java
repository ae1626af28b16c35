import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Identifies a record in another cluster, where it has another offset. Records can be too large to keep. */
record Digest(long offset, long timestamp, String key, String content, boolean isTombstone) {
    static Digest of(ConsumerRecord<byte[], byte[]> record) {
        StringBuilder content = new StringBuilder(hash(record.value()));
        record.headers().forEach(header -> content.append(hash(header.key().getBytes(StandardCharsets.UTF_8))).append(hash(header.value())));
        return new Digest(record.offset(), record.timestamp(), hash(record.key()), content.toString(), record.value() == null);
    }

    private static String hash(byte[] bytes) {
        if (bytes == null) {
            return "-";
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return bytes.length + "," + crc.getValue() + "," + ByteBuffer.wrap(bytes).hashCode() + ";";
    }

    /** @param hasTimestamp whether the other cluster keeps the producer's timestamps */
    boolean isSame(Digest other, boolean hasTimestamp) {
        return key.equals(other.key) && content.equals(other.content) && (!hasTimestamp || timestamp < 0 || timestamp == other.timestamp);
    }
}
