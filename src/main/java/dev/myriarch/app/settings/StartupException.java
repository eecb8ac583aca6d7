package dev.myriarch.app.settings;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.lib.http.tls.TlsFileException;

/** The start failed; the message is one line that says what is wrong and what to do about it. */
public final class StartupException extends RuntimeException {
    public StartupException(String message) {
        super(message);
    }

    public StartupException(String message, Throwable cause) {
        super(message, cause);
    }

    public static StartupException invalidTls(TlsFileException e) {
        return new StartupException(
                "the TLS settings cannot be used: %s; see server.tls"
                        .formatted(TextLogFormatter.oneLine(String.valueOf(e.getMessage()))),
                e);
    }
}
