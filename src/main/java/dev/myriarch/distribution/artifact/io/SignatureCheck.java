package dev.myriarch.distribution.artifact.io;

import dev.myriarch.lib.sigstore.BundleVerdict;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.lib.sigstore.ExpectedSigner;
import dev.myriarch.lib.sigstore.PublicKeyVerifier;
import dev.myriarch.lib.sigstore.TrustedRoot;
import java.io.IOException;

/** Gets and checks the signatures of one distribution's archives. Thread-safe. */
public interface SignatureCheck {
    /**
     * @param tag of the release that the file belongs to
     */
    BundleVerdict verify(byte[] sha256, byte[] bundle, String tag) throws FetchException;

    /** The signature beside the file at {@code url}, as hosts get it. */
    default byte[] download(FileSource source, String url) throws FetchException {
        return source.small(url + ".sigstore.json", BundleVerifier.MAXIMUM_BUNDLE_BYTES);
    }

    /** Signed with a key. */
    record ByKey(PublicKeyVerifier keys) implements SignatureCheck {
        static final int MAX_SIGNATURE_BYTES = 4096;

        @Override
        public BundleVerdict verify(byte[] sha256, byte[] bundle, String tag) {
            return keys.verify(sha256, bundle);
        }

        @Override
        public byte[] download(FileSource source, String url) throws FetchException {
            try {
                return SignatureCheck.super.download(source, url);
            } catch (FetchException noBundle) {
                try {
                    return PublicKeyVerifier.bundleOf(
                            source.small(url + ".sig", MAX_SIGNATURE_BYTES));
                } catch (FetchException noSignature) {
                    noBundle.addSuppressed(noSignature);
                    throw noBundle;
                }
            }
        }
    }

    /** Signed by a Sigstore identity that need not name a tag, unlike upstream's workflow. */
    record ByIdentity(ExpectedSigner signer, TrustedRoot root) implements SignatureCheck {
        @Override
        public BundleVerdict verify(byte[] sha256, byte[] bundle, String tag)
                throws FetchException {
            try {
                return root.verifier().verify(sha256, bundle, signer);
            } catch (IOException e) {
                // That says nothing against the file.
                throw FetchException.missing(String.valueOf(e.getMessage()), e);
            }
        }
    }
}
