package dev.myriarch.lib.outbound;

import dev.myriarch.lib.http.tls.TlsContexts;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What is special about the calls of one feature.
 *
 * @param caFiles authorities besides those of the system and of {@code outbound.caFile}
 * @param certificate that this server shows
 * @param proxy in place of that of the settings
 * @param redirects where an answer may lead to, besides what holds for every call
 * @param known SHA-256 of the only certificate that is accepted, whoever issued it and for whatever
 *     name; empty: authorities vouch for it
 */
public record HttpOptions(
        List<Path> caFiles,
        Optional<TlsContexts.ClientFiles> certificate,
        Optional<URI> proxy,
        Predicate<URI> redirects,
        Optional<String> known) {
    public static final HttpOptions DEFAULT =
            new HttpOptions(List.of(), Optional.empty(), Optional.empty(), _ -> true);

    public HttpOptions {
        caFiles = List.copyOf(caFiles);
    }

    /** For peers that authorities vouch for. */
    public HttpOptions(
            List<Path> caFiles,
            Optional<TlsContexts.ClientFiles> certificate,
            Optional<URI> proxy,
            Predicate<URI> redirects) {
        this(caFiles, certificate, proxy, redirects, Optional.empty());
    }

    /**
     * For a peer whose certificate is known.
     *
     * @param sha256 of the certificate, 64 lower-case hex digits
     */
    public static HttpOptions knowing(String sha256) {
        return new HttpOptions(
                List.of(), Optional.empty(), Optional.empty(), _ -> true, Optional.of(sha256));
    }

    /** With the authorities of a file. */
    public static HttpOptions trusting(Optional<Path> caFile) {
        return new HttpOptions(
                caFile.stream().toList(), Optional.empty(), Optional.empty(), _ -> true);
    }
}
