package dev.myriarch.lib.outbound;

import dev.myriarch.lib.outbound.OutboundException.Kind;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import org.jspecify.annotations.Nullable;

/** Says why a TLS connection could not be made. */
final class TlsReason {
    /** Causes are nested a few levels deep. */
    private static final int DEPTH = 10;

    private TlsReason() {}

    static OutboundException of(String host, Throwable failure) {
        String reason = "could not establish a secure connection to " + host;
        @Nullable Throwable cause = failure;
        for (int level = 0; level < DEPTH && cause != null; level++) {
            String found = found(host, cause);
            if (!found.isEmpty()) {
                reason = found;
            }
            cause = cause.getCause();
        }
        return new OutboundException(Kind.UNTRUSTED, reason, failure);
    }

    /** The deepest cause that is known says it best; empty: not known. */
    private static String found(String host, Throwable cause) {
        return switch (cause) {
            case CertificateExpiredException _ -> "the certificate of " + host + " has expired";
            case CertificateNotYetValidException _ ->
                    "the certificate of %s is not valid yet; check the clocks".formatted(host);
            case CertPathBuilderException _ ->
                    "the certificate of %s is signed by an unknown authority; add the CA, for example in outbound.caFile"
                            .formatted(host);
            case CertificateException named
                    when String.valueOf(named.getMessage()).startsWith("No ") ->
                    "the certificate is not valid for " + host;
            default -> "";
        };
    }
}
