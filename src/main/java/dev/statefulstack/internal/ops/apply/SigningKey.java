package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs the progress of an {@code apply}. It is kept in a Secret, so the permission to write ConfigMaps is not enough to skip a step. */
record SigningKey(String base64) {
    /** Its key in the Secret. */
    static final String NAME = "key";

    private static final String HMAC = "HmacSHA256";
    private static final int BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    static SigningKey random() {
        byte[] key = new byte[BYTES];
        RANDOM.nextBytes(key);
        return new SigningKey(Base64.getEncoder().encodeToString(key));
    }

    static SigningKey in(Document secret) {
        return new SigningKey(Nodes.text(secret.root(), "data", NAME));
    }

    /**
     * Returns the signature of a string.
     *
     * @throws IllegalArgumentException if the key is damaged
     */
    String sign(String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(base64), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + HMAC, e);
        }
    }

    @Override
    public String toString() {
        return "a signing key";
    }
}
