package dev.myriarch.lib.sigstore;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;

/**
 * Whose signature counts.
 *
 * @param identity the whole name in the certificate matches it
 * @param issuer who vouched for the signer, compared as text
 * @param tag that the name ends with, for releases: one workflow signs all of them
 */
public record ExpectedSigner(Pattern identity, String issuer, Optional<String> tag) {
    private static final String TAG_MARK = "@refs/tags/";

    /**
     * Any tag that the pattern allows.
     *
     * @throws IllegalArgumentException when the pattern is none; the message says why
     */
    public static ExpectedSigner of(String identityPattern, String issuer) {
        try {
            return new ExpectedSigner(Pattern.compile(identityPattern), issuer, Optional.empty());
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "the pattern of the signer is not valid: " + e.getDescription(), e);
        }
    }

    /** The same signer, for files of one release. */
    public ExpectedSigner withTag(String wanted) {
        return new ExpectedSigner(identity, issuer, Optional.of(wanted));
    }

    boolean accepts(String name) {
        return identity.matches(name) && tag.map(t -> name.endsWith(TAG_MARK + t)).orElse(true);
    }
}
