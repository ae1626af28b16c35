package dev.statefulstack.boot;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/** Addresses by UDP, RFC 1035: enough for the resolvers of libc, Java and Go. */
final class DnsServer implements AutoCloseable {
    private static final int TYPE_A = 1;
    private static final int TYPE_SRV = 33;
    private static final int CLASS_IN = 1;
    private static final int NAME_ERROR = 3;
    private static final int TTL_SECONDS = 5;

    private final DatagramSocket socket;
    private final Function<String, List<String>> zone;
    private final Set<String> questions = new ConcurrentSkipListSet<>();

    DnsServer(Function<String, List<String>> zone) throws IOException {
        this.zone = zone;
        socket = new DatagramSocket(null);
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(Namespaces.DNS, 53));
        Thread thread = new Thread(this::serve, "dns");
        thread.setDaemon(true);
        thread.start();
    }

    /** What was asked for, as name and type. */
    Set<String> questions() {
        return Collections.unmodifiableSet(questions);
    }

    private void serve() {
        byte[] buffer = new byte[1500];
        while (!socket.isClosed()) {
            try {
                DatagramPacket request = new DatagramPacket(buffer, buffer.length);
                socket.receive(request);
                byte[] answer = answer(Arrays.copyOf(buffer, request.getLength()));
                socket.send(new DatagramPacket(answer, answer.length, request.getSocketAddress()));
            } catch (IOException | RuntimeException e) {
                // A broken question, or the socket was closed: whoever asked asks again.
            }
        }
    }

    private byte[] answer(byte[] question) throws IOException {
        ByteBuffer request = ByteBuffer.wrap(question);
        int id = request.getShort(0) & 0xffff;
        request.position(12);
        StringBuilder name = new StringBuilder();
        for (int length = request.get(); length > 0; length = request.get()) {
            byte[] label = new byte[length];
            request.get(label);
            name.append(name.isEmpty() ? "" : ".").append(new String(label, StandardCharsets.US_ASCII));
        }
        int type = request.getShort();
        int questionEnd = request.position() + 2;

        questions.add(name + (type == TYPE_SRV ? " SRV" : type == TYPE_A ? " A" : " " + type));
        List<String> found = zone.apply(name.toString().toLowerCase(Locale.ROOT));
        List<String> answers = type == TYPE_A ? found : List.of();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeShort(id);
        // An answer, authoritative, recursion wanted and available.
        out.writeShort(0x8580 | (found.isEmpty() ? NAME_ERROR : 0));
        out.writeShort(1);
        out.writeShort(answers.size());
        out.writeInt(0);
        out.write(question, 12, questionEnd - 12);
        for (String address : answers) {
            // A pointer to the name of the question.
            out.writeShort(0xc00c);
            out.writeShort(type);
            out.writeShort(CLASS_IN);
            out.writeInt(TTL_SECONDS);
            out.writeShort(4);
            out.write(InetAddress.getByName(address).getAddress());
        }
        return bytes.toByteArray();
    }

    @Override
    public void close() {
        socket.close();
    }
}
