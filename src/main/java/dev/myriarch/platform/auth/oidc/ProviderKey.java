package dev.myriarch.platform.auth.oidc;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A key with which the provider signs (RFC 7517).
 *
 * @param id empty: the provider has only one
 * @param algorithm the only one that it is for; empty: any that takes it
 */
record ProviderKey(Optional<String> id, Optional<String> algorithm, PublicKey key) {
    private static final int MOST_KEYS = 100;

    /** Larger ones keep a core busy; smaller ones are too weak. */
    private static final int MIN_RSA_BITS = 2048;

    private static final int MAX_RSA_BITS = 8192;

    private static final Map<String, String> CURVES =
            Map.of("P-256", "secp256r1", "P-384", "secp384r1", "P-521", "secp521r1");

    /** The keys of a set that can be used here; others may be for something else. */
    static List<ProviderKey> parse(byte[] json) {
        List<ProviderJson> keys = ProviderJson.parse(json, "the key set").objects("keys");
        if (keys.size() > MOST_KEYS) {
            throw OidcException.refused(
                    "the key set has %d keys, more than %d".formatted(keys.size(), MOST_KEYS));
        }
        List<ProviderKey> usable =
                keys.stream().map(ProviderKey::of).flatMap(Optional::stream).toList();
        if (usable.isEmpty()) {
            throw OidcException.refused("the key set has no RSA or EC key for signatures");
        }
        return usable;
    }

    private static Optional<ProviderKey> of(ProviderJson fields) {
        if (!fields.text("use").orElse("sig").equals("sig")) {
            return Optional.empty();
        }
        try {
            Optional<PublicKey> key =
                    switch (fields.text("kty").orElse("")) {
                        case "RSA" -> rsa(fields);
                        case "EC" -> ellipticCurve(fields);
                        default -> Optional.empty();
                    };
            return key.map(each -> new ProviderKey(fields.text("kid"), fields.text("alg"), each));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<PublicKey> rsa(ProviderJson fields) throws GeneralSecurityException {
        BigInteger modulus = number(fields, "n");
        if (modulus.bitLength() < MIN_RSA_BITS || modulus.bitLength() > MAX_RSA_BITS) {
            return Optional.empty();
        }
        return Optional.of(
                KeyFactory.getInstance("RSA")
                        .generatePublic(new RSAPublicKeySpec(modulus, number(fields, "e"))));
    }

    private static Optional<PublicKey> ellipticCurve(ProviderJson fields)
            throws GeneralSecurityException {
        String curve = CURVES.get(fields.text("crv").orElse(""));
        if (curve == null) {
            return Optional.empty();
        }
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec(curve));
        ECParameterSpec spec = parameters.getParameterSpec(ECParameterSpec.class);
        BigInteger x = number(fields, "x");
        BigInteger y = number(fields, "y");
        // The JDK throws a plain RuntimeException for a coordinate that is too long.
        if (x.max(y).bitLength() > spec.getCurve().getField().getFieldSize()) {
            return Optional.empty();
        }
        return Optional.of(
                KeyFactory.getInstance("EC")
                        .generatePublic(new ECPublicKeySpec(new ECPoint(x, y), spec)));
    }

    private static BigInteger number(ProviderJson fields, String name) {
        return new BigInteger(1, Base64.getUrlDecoder().decode(fields.text(name).orElse("")));
    }

    /** Whether it may have signed a token with this header. */
    boolean fits(SignatureAlgorithm wanted, Optional<String> wantedId) {
        return wanted.takes(key)
                && algorithm.map(wanted.name()::equals).orElse(true)
                && (id.isEmpty() || wantedId.isEmpty() || id.equals(wantedId));
    }
}
