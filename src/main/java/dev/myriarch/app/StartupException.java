package dev.myriarch.app;

import dev.myriarch.http.TlsFileException;

/** The start failed; the message is one line that says what is wrong and what to do about it. */
final class StartupException extends RuntimeException {
    StartupException(String message) {
        super(message);
    }

    StartupException(String message, Throwable cause) {
        super(message, cause);
    }

    static StartupException invalidTls(TlsFileException e) {
        return new StartupException(
                "the TLS settings cannot be used: %s; see server.tls"
                        .formatted(TextLogFormatter.oneLine(String.valueOf(e.getMessage()))),
                e);
    }
}
