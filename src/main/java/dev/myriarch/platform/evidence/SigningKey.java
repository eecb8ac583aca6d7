package dev.myriarch.platform.evidence;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.pem.Pem;
import dev.myriarch.lib.pem.PemException;
import java.io.Serial;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;

/** Signs for this installation, with Ed25519. Nothing shows its private half. */
public final class SigningKey {
    static final String ALGORITHM = "Ed25519";

    private final PrivateKey secret;
    private final VerificationKey checking;

    private SigningKey(PrivateKey secret, VerificationKey checking) {
        this.secret = secret;
        this.checking = checking;
    }

    /** A new one. */
    public static SigningKey create() {
        try {
            KeyPair pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
            return new SigningKey(pair.getPrivate(), new VerificationKey(pair.getPublic()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has Ed25519", e);
        }
    }

    /**
     * Reads a key that was made elsewhere.
     *
     * @param pem PKCS #8, as {@code openssl genpkey -algorithm ed25519} writes it
     * @throws EvidenceException when it is something else; the message says nothing of it
     */
    public static SigningKey read(Secret pem) {
        try {
            return decode(Pem.privateKey(pem.reveal(), ALGORITHM).getEncoded());
        } catch (PemException | GeneralSecurityException e) {
            // The cause may quote the key.
            throw new EvidenceException(
                    "the text must have exactly one private key, an Ed25519 key in PEM");
        }
    }

    private static SigningKey decode(byte[] pkcs8) throws GeneralSecurityException {
        PrivateKey secret =
                KeyFactory.getInstance(ALGORITHM).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        return new SigningKey(secret, publicHalf((EdECPrivateKey) secret));
    }

    /** The JDK makes a public key only together with a private one, from 32 random bytes. */
    private static VerificationKey publicHalf(EdECPrivateKey secret)
            throws GeneralSecurityException {
        byte[] seed = secret.getBytes().orElseThrow();
        KeyPairGenerator pairs = KeyPairGenerator.getInstance(ALGORITHM);
        pairs.initialize(NamedParameterSpec.ED25519, new Known(seed));
        return new VerificationKey(pairs.generateKeyPair().getPublic());
    }

    /** Gives these bytes in place of random ones. */
    private static final class Known extends SecureRandom {
        @Serial private static final long serialVersionUID = 1;

        private final byte[] bytes;

        Known(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public void nextBytes(byte[] wanted) {
            if (wanted.length != bytes.length) {
                throw new IllegalStateException("the JDK makes Ed25519 keys in another way now");
            }
            System.arraycopy(bytes, 0, wanted, 0, wanted.length);
        }
    }

    static SigningKey of(byte[] pkcs8) {
        try {
            return decode(pkcs8);
        } catch (GeneralSecurityException e) {
            // The cause may quote the key.
            throw new IllegalStateException("the stored signing key cannot be read");
        }
    }

    byte[] pkcs8() {
        return secret.getEncoded();
    }

    /** The public key, with which signatures are checked. */
    public VerificationKey checking() {
        return checking;
    }

    byte[] sign(byte[] content) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(secret);
            signature.update(content);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign", e);
        }
    }
}
