package dev.myriarch.lib.http.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * TLS of a listener.
 *
 * @param certificateFile the certificate of the server and its issuers; see {@link PemFile}
 * @param keyFile the private key of the certificate, not encrypted
 * @param clientCaFile PEM: authorities of client certificates; empty: none is asked for
 * @param clientCertificateRequired false: a client may come without one
 * @param handshakeLimit time for the whole handshake
 * @param queueLimit how long a connection may wait for the start of its handshake
 */
public record TlsSettings(
        Path certificateFile,
        Path keyFile,
        Optional<Path> clientCaFile,
        boolean clientCertificateRequired,
        TlsVersion minVersion,
        Duration handshakeLimit,
        Duration queueLimit) {
    /** Without the wait in the queue, which has {@link #QUEUE_LIMIT}. */
    public static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(30);

    /** A supervisor gives up after 45 seconds, which include its handshake and its upgrade. */
    public static final Duration QUEUE_LIMIT = Duration.ofSeconds(40);

    public TlsSettings {
        if (clientCertificateRequired && clientCaFile.isEmpty()) {
            throw new IllegalArgumentException("client certificates need CA certificates");
        }
        if (!handshakeLimit.isPositive()) {
            throw new IllegalArgumentException("handshakeLimit must be positive");
        }
    }

    public TlsSettings withoutClientCertificates() {
        return new TlsSettings(
                certificateFile,
                keyFile,
                Optional.empty(),
                false,
                minVersion,
                handshakeLimit,
                queueLimit);
    }

    /** TLS 1.2 or newer without client certificates. */
    public static TlsSettings of(Path certificateFile, Path keyFile) {
        return new TlsSettings(
                certificateFile,
                keyFile,
                Optional.empty(),
                false,
                TlsVersion.V1_2,
                HANDSHAKE_LIMIT,
                QUEUE_LIMIT);
    }
}
