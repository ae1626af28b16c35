package dev.statefulstack.internal.cli.script;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** A record of a script's run: the classes that its statements compiled to, and the calls into them. */
final class Recording {
    /** "SSR" and the format version. */
    private static final int MAGIC = 0x53535202;

    private static final int CHECKSUM_BYTES = Long.BYTES;

    interface RecordedEvent {}

    /** @param start the offset of the next statement in the script */
    record Statement(int start) implements RecordedEvent {}

    /** A class was loaded. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Load(String name, byte[] bytes) implements RecordedEvent {}

    /** A static method without parameters was called. */
    record Call(String className, String method) implements RecordedEvent {}

    /** A line of a top-level class has the code at this offset of the script. */
    record Line(String className, int line, int offset) implements RecordedEvent {}

    /** The compiler printed a warning. */
    record Warning(String text) implements RecordedEvent {}

    private final List<RecordedEvent> steps = new ArrayList<>();

    void add(RecordedEvent step) {
        steps.add(step);
    }

    List<RecordedEvent> steps() {
        return steps;
    }

    /**
     * Serializes the recording for {@link #read}.
     *
     * @param key the cache key
     */
    byte[] write(byte[] key) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(MAGIC);
        write(out, key);
        out.writeInt(steps.size());
        for (RecordedEvent step : steps) {
            if (step instanceof Statement statement) {
                out.writeByte('S');
                out.writeInt(statement.start());
            } else if (step instanceof Load load) {
                out.writeByte('L');
                write(out, load.name());
                write(out, load.bytes());
            } else if (step instanceof Call call) {
                out.writeByte('C');
                write(out, call.className());
                write(out, call.method());
            } else if (step instanceof Line line) {
                out.writeByte('N');
                write(out, line.className());
                out.writeInt(line.line());
                out.writeInt(line.offset());
            } else if (step instanceof Warning warning) {
                out.writeByte('W');
                write(out, warning.text());
            }
        }
        out.writeLong(checksum(bytes.toByteArray(), bytes.size()));
        return bytes.toByteArray();
    }

    /** Returns null if the bytes are not a recording, are corrupt, or have another cache key. */
    static @Nullable Recording read(byte[] bytes, byte[] key) {
        int length = bytes.length - CHECKSUM_BYTES;
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            if (in.readInt() != MAGIC || !Arrays.equals(readBytes(in), key) || !isWhole(bytes, length)) {
                return null;
            }
            Recording recording = new Recording();
            for (int left = in.readInt(); left > 0; left--) {
                recording.add(readStep(in));
            }
            return in.available() == CHECKSUM_BYTES ? recording : null;
        } catch (IOException e) {
            return null;
        }
    }

    private static RecordedEvent readStep(DataInputStream in) throws IOException {
        int kind = in.readByte();
        return switch (kind) {
            case 'S' -> new Statement(in.readInt());
            case 'L' -> new Load(readText(in), readBytes(in));
            case 'C' -> new Call(readText(in), readText(in));
            case 'N' -> new Line(readText(in), in.readInt(), in.readInt());
            case 'W' -> new Warning(readText(in));
            default -> throw new IOException("no step: " + kind);
        };
    }

    private static boolean isWhole(byte[] bytes, int length) throws IOException {
        DataInputStream end = new DataInputStream(new ByteArrayInputStream(bytes, length, CHECKSUM_BYTES));
        return end.readLong() == checksum(bytes, length);
    }

    private static long checksum(byte[] bytes, int length) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes, 0, length);
        return checksum.getValue();
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        write(out, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new IOException("longer than the file: " + length);
        }
        return in.readNBytes(length);
    }
}
