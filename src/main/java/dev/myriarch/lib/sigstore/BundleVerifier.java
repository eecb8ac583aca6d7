package dev.myriarch.lib.sigstore;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.sigstore.BundleVerdict.Refused;
import dev.myriarch.lib.sigstore.BundleVerdict.Verified;
import dev.sigstore.KeylessVerificationException;
import dev.sigstore.KeylessVerifier;
import dev.sigstore.VerificationOptions;
import dev.sigstore.VerificationOptions.CertificateMatcher;
import dev.sigstore.bundle.Bundle;
import dev.sigstore.bundle.BundleParseException;
import dev.sigstore.encryption.certificates.Certificates;
import dev.sigstore.rekor.client.RekorEntry;
import dev.sigstore.strings.StringMatcher;
import dev.sigstore.trustroot.SigstoreTrustedRoot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Checks Sigstore bundles against a trusted root, without a network. The first check in a process
 * takes a second or more, the next ones milliseconds. Thread-safe.
 */
public final class BundleVerifier {
    /** Real ones have 10 to 16 KiB. */
    public static final int MAXIMUM_BUNDLE_BYTES = 256 * 1024;

    private static final int MAXIMUM_ROOT_BYTES = 1024 * 1024;
    private static final String PUBLIC_ROOT = "trusted_root.json";

    private final KeylessVerifier verifier;

    /** The library does not promise that one verifier can be used by several threads. */
    private final ReentrantLock oneAtATime = new ReentrantLock();

    private BundleVerifier(KeylessVerifier verifier) {
        this.verifier = verifier;
    }

    /** Made when it is needed first. */
    private static final class PublicSigstore {
        static final BundleVerifier VERIFIER = bundled();
    }

    /** Trusts the public Sigstore, as this version of myriarch knows it. */
    public static BundleVerifier ofPublicSigstore() {
        return PublicSigstore.VERIFIER;
    }

    private static BundleVerifier bundled() {
        try (InputStream root = BundleVerifier.class.getResourceAsStream(PUBLIC_ROOT)) {
            if (root == null) {
                throw new IllegalStateException("the trusted root is missing from the program");
            }
            return trusting(root.readAllBytes());
        } catch (IOException e) {
            throw new IllegalStateException("the built-in trusted root can't be read", e);
        }
    }

    /**
     * Trusts whom a {@code trusted_root.json} names.
     *
     * @throws IOException when the file cannot be read or is none; the message says so
     */
    public static BundleVerifier trusting(Path trustedRoot) throws IOException {
        if (Files.size(trustedRoot) > MAXIMUM_ROOT_BYTES) {
            throw new IOException(trustedRoot + " is too large for a Sigstore trusted root");
        }
        try {
            return trusting(
                    TextDecoder.decode(Files.readAllBytes(trustedRoot))
                            .getBytes(StandardCharsets.UTF_8));
        } catch (IOException | TextException e) {
            throw new IOException(trustedRoot + ": " + e.getMessage(), e);
        }
    }

    static BundleVerifier trusting(byte[] trustedRoot) throws IOException {
        try {
            SigstoreTrustedRoot root =
                    SigstoreTrustedRoot.from(new ByteArrayInputStream(trustedRoot));
            if (root.getCAs().isEmpty() || root.getTLogs().isEmpty()) {
                throw new IOException(
                        "it names no CA or no transparency log, so nothing could pass");
            }
            return new BundleVerifier(
                    KeylessVerifier.builder().trustedRootProvider(() -> root).build());
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("it is not a Sigstore trusted root", e);
        }
    }

    /**
     * Whether the file with this SHA-256 was signed by whom it should.
     *
     * @param sha256 32 bytes, of the file as it is here
     * @param bundle the content of its {@code .sigstore.json}
     */
    public BundleVerdict verify(byte[] sha256, byte[] bundle, ExpectedSigner expected) {
        if (bundle.length > MAXIMUM_BUNDLE_BYTES) {
            return new Refused(
                    "the bundle has %d bytes, a real one at most %d"
                            .formatted(bundle.length, MAXIMUM_BUNDLE_BYTES));
        }
        oneAtATime.lock();
        try {
            return check(
                    sha256,
                    Bundle.from(new StringReader(new String(bundle, StandardCharsets.UTF_8))),
                    expected);
        } catch (BundleParseException e) {
            return new Refused("it is not a bundle with a certificate, a log entry and its proof");
        } catch (KeylessVerificationException e) {
            return new Refused(reason(String.valueOf(e.getMessage())));
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            return new Refused("it was signed at a time when the certificate was not valid");
        } catch (Exception | LinkageError | StackOverflowError e) {
            // The library also refuses with unchecked exceptions, and what it needs for other
            // kinds of bundles is not shipped.
            return new Refused("the bundle is damaged, or of a kind that is not supported");
        } finally {
            oneAtATime.unlock();
        }
    }

    private BundleVerdict check(byte[] sha256, Bundle bundle, ExpectedSigner expected)
            throws Exception {
        // Of several entries the library verifies the first, but takes the time from any.
        if (bundle.getEntries().size() != 1) {
            return new Refused(
                    "it has %d log entries, not one".formatted(bundle.getEntries().size()));
        }
        if (signsAnother(bundle, sha256)) {
            return new Refused("it belongs to a file with different content");
        }
        X509Certificate certificate = Certificates.getLeaf(bundle.getCertPath());
        String signer = name(certificate);
        CertificateMatcher matcher = matcher(expected);
        if (!matcher.test(certificate)) {
            return new Refused(otherSigner(signer, expected));
        }
        verifier.verify(
                sha256,
                bundle,
                VerificationOptions.builder().addCertificateMatchers(matcher).build());
        return requireTimeInsideCertificate(bundle, certificate)
                .<BundleVerdict>map(Refused::new)
                .orElseGet(() -> new Verified(signer));
    }

    /** Only for a better reason: the signature itself is verified over the digest that is asked. */
    private static boolean signsAnother(Bundle bundle, byte[] sha256) {
        return bundle.getMessageSignature()
                .flatMap(Bundle.MessageSignature::getMessageDigest)
                .filter(digest -> !Arrays.equals(digest.getDigest(), sha256))
                .isPresent();
    }

    private static CertificateMatcher matcher(ExpectedSigner expected) {
        StringMatcher identity = expected::accepts;
        return CertificateMatcher.fulcio()
                .subjectAlternativeName(identity)
                .issuer(StringMatcher.string(expected.issuer()))
                .build();
    }

    private static String otherSigner(String signer, ExpectedSigner expected) {
        return expected.accepts(signer)
                ? "the signer " + signer + " was not vouched for by " + expected.issuer()
                : "it was signed by " + signer + ", which is not the expected signer";
    }

    /** The one name of the certificate: an address of a workflow, or of a person. */
    private static String name(X509Certificate certificate) throws CertificateParsingException {
        return Optional.ofNullable(certificate.getSubjectAlternativeNames()).stream()
                .flatMap(names -> names.stream().map(List::getLast).map(String::valueOf))
                .findFirst()
                .map(name -> Ellipsis.after(name, 300))
                .orElse("nobody");
    }

    /**
     * The library does not compare the time of the log with the certificate, whose key is only
     * known to be the signer's for ten minutes. It does so for timestamps.
     */
    private static Optional<String> requireTimeInsideCertificate(
            Bundle bundle, X509Certificate certificate)
            throws CertificateExpiredException, CertificateNotYetValidException {
        RekorEntry entry = bundle.getEntries().getFirst();
        if (entry.getVerification().getSignedEntryTimestamp() != null) {
            certificate.checkValidity(Date.from(entry.getIntegratedTimeInstant()));
            return Optional.empty();
        }
        return bundle.getTimestamps().isEmpty()
                ? Optional.of("nothing proves when it was signed")
                : Optional.empty();
    }

    /** The library tells its reasons apart by text only. */
    private static String reason(String message) {
        if (message.contains("SCT")) {
            return "the certificate is not in a trusted certificate log";
        }
        if (message.contains("Fulcio")) {
            return "the certificate was not issued by a trusted authority";
        }
        if (message.contains("log entry")) {
            return "the entry of the transparency log is not genuine";
        }
        if (message.contains("timestamp")) {
            return "the timestamp is not genuine, or not from when the certificate was valid";
        }
        return "the signature does not belong to this file";
    }
}
