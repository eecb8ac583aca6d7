package dev.myriarch.platform.auth;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The ID token of a session as it is stored: only who has the cookie of the session can read it,
 * because some systems take such a token as a credential. It is needed for signing out at the
 * provider.
 */
final class SealedToken {
    /** Longer ones, of people with many groups, are left out: the provider then asks the person. */
    private static final int LONGEST = 4096;

    private static final int TAG_BITS = 128;

    private SealedToken() {}

    static Optional<byte[]> seal(String idToken, byte[] cookie) {
        return idToken.isEmpty() || idToken.length() > LONGEST
                ? Optional.empty()
                : Optional.of(
                        cipher(
                                Cipher.ENCRYPT_MODE,
                                cookie,
                                idToken.getBytes(StandardCharsets.UTF_8)));
    }

    static String open(byte[] stored, byte[] cookie) {
        return new String(cipher(Cipher.DECRYPT_MODE, cookie, stored), StandardCharsets.UTF_8);
    }

    /** The key is used for one text only, so the nonce may be the same each time. */
    private static byte[] cipher(int mode, byte[] cookie, byte[] content) {
        try {
            Mac mac = Mac.getInstance("HmacSHA512");
            mac.init(new SecretKeySpec(cookie, "HmacSHA512"));
            byte[] derived = mac.doFinal("id token".getBytes(StandardCharsets.US_ASCII));
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(Arrays.copyOf(derived, 32), "AES"),
                    new GCMParameterSpec(TAG_BITS, Arrays.copyOfRange(derived, 32, 44)));
            return cipher.doFinal(content);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the ID token of a session cannot be read", e);
        }
    }
}
