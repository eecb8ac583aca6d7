package dev.myriarch.distribution.artifact;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Optional;

/**
 * A collector distribution that this server can install.
 *
 * @param binary file name at the top of its archives, without {@code .exe}
 * @param source base URL of its archives
 * @param supervisorVersion for new hosts; empty: the version of the collector
 */
public record Distribution(
        String name,
        String binary,
        String source,
        Verification verification,
        Signer signer,
        Optional<SemanticVersion> supervisorVersion) {

    /**
     * Who signs the archives; components that do not apply are empty.
     *
     * @param name the identity pattern, or the fingerprints of the keys
     * @param issuer of the identity
     * @param publicKeys as PEM
     */
    public record Signer(String name, String issuer, String publicKeys) {
        public static final Signer NONE = new Signer("", "", "");
    }

    /** How the server checks who made an archive. */
    public enum Verification implements LowerCaseEnum {
        SIGSTORE,
        PUBLIC_KEY,
        OFF
    }

    public boolean isBuiltIn() {
        return DistributionNames.UPSTREAM.contains(name);
    }
}
