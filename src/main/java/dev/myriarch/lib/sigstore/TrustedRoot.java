package dev.myriarch.lib.sigstore;

import java.io.IOException;

/** Whose word about a signer counts at this moment. */
@FunctionalInterface
public interface TrustedRoot {
    /**
     * May ask the network.
     *
     * @throws IOException when that is not known, so that no signature counts; the message is for
     *     people
     */
    BundleVerifier verifier() throws IOException;
}
