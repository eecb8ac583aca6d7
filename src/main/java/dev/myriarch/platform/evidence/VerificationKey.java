package dev.myriarch.platform.evidence;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.pem.Pem;
import dev.myriarch.lib.pem.PemException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.util.List;

/** The public key that verifies the signatures of a {@link SigningKey}. */
public record VerificationKey(PublicKey key) {
    /** SHA-256 of the key as DER, as {@code openssl pkey -pubin -outform DER} gives it. */
    public String id() {
        return Sha256.hex(key.getEncoded());
    }

    public String pem() {
        return Pem.write("PUBLIC KEY", key.getEncoded());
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
        List<VerificationKey> keys;
        try {
            keys =
                    Pem.publicKeys(pem, SigningKey.ALGORITHM).stream()
                            .map(VerificationKey::new)
                            .toList();
        } catch (PemException e) {
            throw new EvidenceException(String.valueOf(e.getMessage()), e);
        }
        if (keys.isEmpty()) {
            throw new EvidenceException("there is no public key in PEM");
        }
        return keys;
    }
}
