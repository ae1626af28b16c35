package dev.statefulstack.internal.ops.secrets;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.LongStream;

/** Generates keys. RSA keys take most of the time of generating Secrets, so an instance makes them ahead, on all cores. */
final class KeyPairs {
    private static final int P_256 = 256;
    private static final int RSA_BITS = 2048;

    private final Deque<KeyPair> unused = new ArrayDeque<>();

    private final boolean isShared;

    /** A shared key serves all certificates. */
    KeyPairs(boolean isShared) {
        this.isShared = isShared;
    }

    void prepare(long count) {
        unused.addAll(LongStream.range(0, isShared ? 0 : count)
                .parallel()
                .mapToObj(_ -> forServer())
                .toList());
    }

    /** Returns a server's key. Unless it is shared, no other call returns it. */
    KeyPair next() {
        if (unused.isEmpty()) {
            unused.add(forServer());
        }
        return isShared ? unused.element() : unused.remove();
    }

    static KeyPair forCa() {
        return keyPair("EC", P_256);
    }

    static KeyPair forServer() {
        return keyPair("RSA", RSA_BITS);
    }

    private static KeyPair keyPair(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot generate an " + algorithm + " key", e);
        }
    }
}
