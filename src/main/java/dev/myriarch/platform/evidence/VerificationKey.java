package dev.myriarch.platform.evidence;

import dev.myriarch.lib.base.Pem;
import dev.myriarch.lib.base.Sha256;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;

/** The public key that verifies the signatures of a {@link SigningKey}. */
public record VerificationKey(PublicKey key) {
    private static final String LABEL = "PUBLIC KEY";

    /** SHA-256 of the key as DER, as {@code openssl pkey -pubin -outform DER} gives it. */
    public String id() {
        return Sha256.hex(key.getEncoded());
    }

    public String pem() {
        return Pem.write(LABEL, key.getEncoded());
    }

    boolean hasSigned(byte[] content, byte[] signed) {
        try {
            Signature signature = Signature.getInstance(SigningKey.ALGORITHM);
            signature.initVerify(key);
            signature.update(content);
            return signature.verify(signed);
        } catch (GeneralSecurityException notSignature) {
            return false;
        }
    }

    /**
     * Every key of a PEM file; text between them is for people.
     *
     * @throws EvidenceException when there is none, or one that is no Ed25519 key
     */
    public static List<VerificationKey> readAll(String pem) {
        List<VerificationKey> keys = new ArrayList<>();
        try {
            for (byte[] der : Pem.read(LABEL, pem)) {
                keys.add(
                        new VerificationKey(
                                KeyFactory.getInstance(SigningKey.ALGORITHM)
                                        .generatePublic(new X509EncodedKeySpec(der))));
            }
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new EvidenceException("one of the public keys is not an Ed25519 key", e);
        }
        if (keys.isEmpty()) {
            throw new EvidenceException("there is no public key in PEM");
        }
        return keys;
    }
}
