package dev.statefulstack;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Builds the RSA keys of a test's JVM from known primes, because the search for primes takes seconds for each key. The keys are
 * valid and distinct, but they protect nothing. JUnit registers this extension for every test class.
 */
public final class FastRsaKeys implements BeforeAllCallback {

    /** These use the JDK's generator, as does every command in a process of its own. */
    private static final Set<String> WITH_REAL_KEYS = Set.of("SecretsClusterTest", "SecretsNodesTest");

    private static final Provider PROVIDER = new KnownPrimes();

    @Override
    public void beforeAll(ExtensionContext context) {
        if (WITH_REAL_KEYS.contains(context.getRequiredTestClass().getSimpleName())) {
            Security.removeProvider(PROVIDER.getName());
        } else {
            Security.insertProviderAt(PROVIDER, 1);
        }
    }

    private static final class KnownPrimes extends Provider {
        KnownPrimes() {
            super("KnownPrimes", "1", "RSA keys for tests");
            put("KeyPairGenerator.RSA", Generator.class.getName());
        }
    }

    /** Returns a key from the next pair of primes. */
    public static final class Generator extends KeyPairGeneratorSpi {

        /** Prime number {@code i} is {@code (192 + i) * 2^1016 + OFFSETS[i]}, so that each product has 2,048 bits. */
        private static final int[] OFFSETS = {
            1037, 973, 1385, 161, 45, 77, 1555, 193, 197, 1277, 385, 881, 2435, 1261, 615, 617, 1125, 3, 121, 483, 1065,
            313, 1585, 137, 287, 381, 515, 389, 277, 105, 2387, 1723, 309, 629, 175, 699, 919, 63, 461, 115, 55, 891,
            53, 253, 915, 127, 501, 399
        };

        private static final int PAIRS = OFFSETS.length * (OFFSETS.length / 2 - 1);
        private static final AtomicInteger COUNT = new AtomicInteger();

        /** Refuses another size, for which the JDK then uses its own generator. */
        @Override
        public void initialize(int bits, SecureRandom random) {
            if (bits != 2048) {
                throw new InvalidParameterException(bits + " bits");
            }
        }

        @Override
        public KeyPair generateKeyPair() {
            int count = COUNT.getAndIncrement();
            int distance = 1 + count % PAIRS / OFFSETS.length;
            BigInteger p = prime(count % OFFSETS.length);
            BigInteger q = prime((count + distance) % OFFSETS.length);
            BigInteger p1 = p.subtract(BigInteger.ONE);
            BigInteger q1 = q.subtract(BigInteger.ONE);
            BigInteger n = p.multiply(q);
            BigInteger e = RSAKeyGenParameterSpec.F4;
            // A full sweep needs more keys than there are pairs, and must not renew a key with itself.
            for (int round = 0; round < count / PAIRS; round++) {
                e = e.nextProbablePrime();
            }
            BigInteger d = e.modInverse(p1.multiply(q1).divide(p1.gcd(q1)));
            try {
                KeyFactory keys = KeyFactory.getInstance("RSA");
                return new KeyPair(
                        keys.generatePublic(new RSAPublicKeySpec(n, e)),
                        keys.generatePrivate(
                                new RSAPrivateCrtKeySpec(n, e, d, p, q, d.mod(p1), d.mod(q1), q.modInverse(p))));
            } catch (GeneralSecurityException failure) {
                throw new IllegalStateException(failure);
            }
        }

        private static BigInteger prime(int i) {
            return BigInteger.valueOf(192L + i).shiftLeft(1016).add(BigInteger.valueOf(OFFSETS[i]));
        }
    }
}
