package dev.myriarch.lib.sigstore;

/** The result of verifying a file against its Sigstore bundle. */
public sealed interface BundleVerdict {
    /**
     * The file is what the expected signer signed.
     *
     * @param signer the name in the certificate, for releases the workflow with its tag
     */
    record Verified(String signer) implements BundleVerdict {}

    /**
     * The file must not be used.
     *
     * @param reason a sentence for people, without text of the bundle but the name of its signer
     */
    record Refused(String reason) implements BundleVerdict {}
}
