package dev.myriarch.lib.pem;

import java.io.IOException;
import java.io.StringReader;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/**
 * Converts a PKCS#1 or SEC1 key, which the JDK cannot read. Only these keys load Bouncy Castle,
 * because Java verifies its signed jars first, which costs time and memory.
 */
final class TraditionalKey {
    private TraditionalKey() {}

    static byte[] toPkcs8(String block) {
        try (PEMParser parser = new PEMParser(new StringReader(block))) {
            return ((PEMKeyPair) parser.readObject()).getPrivateKeyInfo().getEncoded();
        } catch (IOException | RuntimeException _) {
            throw new PemException("the key is damaged; " + Pem.CONVERT_KEY);
        }
    }
}
