package dev.myriarch.platform.auth.oidc;

import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Optional;

/**
 * Signatures with a key pair (RFC 7518 section 3.1). Neither {@code none} nor HMAC is here: with
 * those anybody who knows the public key could write tokens.
 */
enum SignatureAlgorithm {
    RS256("SHA256withRSA"),
    RS384("SHA384withRSA"),
    RS512("SHA512withRSA"),
    PS256("RSASSA-PSS", "SHA-256", MGF1ParameterSpec.SHA256, 32),
    PS384("RSASSA-PSS", "SHA-384", MGF1ParameterSpec.SHA384, 48),
    PS512("RSASSA-PSS", "SHA-512", MGF1ParameterSpec.SHA512, 64),
    ES256("SHA256withECDSAinP1363Format", 256),
    ES384("SHA384withECDSAinP1363Format", 384),
    ES512("SHA512withECDSAinP1363Format", 521);

    private final String name;

    /** Bits of the curve; 0 for RSA. */
    private final int curve;

    private final Optional<PSSParameterSpec> padding;

    SignatureAlgorithm(String name) {
        this(name, 0, Optional.empty());
    }

    SignatureAlgorithm(String name, int curve) {
        this(name, curve, Optional.empty());
    }

    SignatureAlgorithm(String name, String digest, MGF1ParameterSpec mask, int salt) {
        this(name, 0, Optional.of(new PSSParameterSpec(digest, "MGF1", mask, salt, 1)));
    }

    SignatureAlgorithm(String name, int curve, Optional<PSSParameterSpec> padding) {
        this.name = name;
        this.curve = curve;
        this.padding = padding;
    }

    /** Empty for every name that is not here, in this spelling. */
    static Optional<SignatureAlgorithm> of(String text) {
        for (SignatureAlgorithm each : values()) {
            if (each.name().equals(text)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Whether a key is of the kind that the algorithm signs with. */
    boolean takes(PublicKey key) {
        return switch (key) {
            case RSAPublicKey _ -> curve == 0;
            case ECPublicKey ec -> curve == ec.getParams().getCurve().getField().getFieldSize();
            default -> false;
        };
    }

    boolean verifies(PublicKey key, byte[] content, byte[] signature) {
        try {
            Signature check = start();
            check.initVerify(key);
            check.update(content);
            return check.verify(signature);
        } catch (GeneralSecurityException malformed) {
            return false;
        }
    }

    byte[] sign(PrivateKey key, byte[] content) {
        try {
            Signature signature = start();
            signature.initSign(key);
            signature.update(content);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key does not sign with " + name(), e);
        }
    }

    private Signature start() throws NoSuchAlgorithmException, InvalidAlgorithmParameterException {
        Signature signature = Signature.getInstance(name);
        if (padding.isPresent()) {
            signature.setParameter(padding.get());
        }
        return signature;
    }
}
