package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.HttpStream;
import dev.myriarch.lib.outbound.OutboundException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The site from which release files are downloaded: the release page, or a mirror with the same
 * layout. It need not be trusted, because this server verifies every file. Thread-safe.
 */
public final class ReleaseDownloadSite implements FileSource {
    private static final int REDIRECTS = 5;

    /** For a file of a few kilobytes. */
    private static final Duration SMALL = Duration.ofSeconds(60);

    /** For the largest one, over the slowest line that makes sense. */
    private static final Duration LARGE = Duration.ofHours(2);

    private final HttpCaller caller;
    private final Settings settings;

    /**
     * @param baseUrl above the folders of the tags
     * @param authorization value of the header; only the host of {@code baseUrl} gets it
     * @param silence of the source after which a download ends
     * @param mostBytes of a file
     */
    public record Settings(
            String baseUrl,
            Supplier<Optional<Secret>> authorization,
            Duration silence,
            long mostBytes) {}

    public ReleaseDownloadSite(HttpCaller caller, Settings settings) {
        this.caller = caller;
        this.settings = settings;
    }

    public String baseUrl() {
        return settings.baseUrl();
    }

    long mostBytes() {
        return settings.mostBytes();
    }

    @Override
    public String url(ReleasedFile file) {
        return file.url(baseUrl());
    }

    @Override
    public Content copy(String url, CacheDirectory cache, Path target, Runnable progress)
            throws FetchException {
        return new Download(this, cache, url, progress).to(target);
    }

    @Override
    public byte[] small(String url, int mostBytes) throws FetchException {
        try (HttpStream answer = open(url, Map.of(), SMALL, mostBytes)) {
            requireStatus(url, answer.status(), 200);
            return answer.body().readAllBytes();
        } catch (IOException e) {
            throw FetchException.missing(fileName(url) + ": " + e.getMessage(), e);
        }
    }

    /**
     * Begins to read a large file.
     *
     * @param headers such as Range
     */
    HttpStream large(String url, Map<String, String> headers) throws OutboundException {
        return open(url, headers, LARGE, settings.mostBytes());
    }

    private HttpStream open(String url, Map<String, String> more, Duration time, long mostBytes)
            throws OutboundException {
        Map<String, String> headers = new LinkedHashMap<>(more);
        settings.authorization()
                .get()
                .ifPresent(secret -> headers.put("Authorization", secret.reveal()));
        return caller.open(
                HttpCall.get(
                        URI.create(url),
                        headers,
                        new HttpCall.Limits(time, mostBytes, REDIRECTS, settings.silence())));
    }

    static void requireStatus(String url, int status, int wanted) throws FetchException {
        if (status == wanted) {
            return;
        }
        String host = URI.create(url).getHost();
        throw FetchException.missing(
                switch (status) {
                    case 404 ->
                            "%s has no file %s: the release is not complete yet, or the source lacks a part of it%s"
                                    .formatted(
                                            host,
                                            fileName(url),
                                            fileName(url).matches("(otelcol|opampsupervisor).*")
                                                    ? "; upstream collectors from before 0.158.0 have neither checksums nor signatures of this kind"
                                                    : "");
                    case 401, 403 ->
                            "%s denied access to %s: check artifacts.sourceAuth, or the auth of a declared distribution"
                                    .formatted(host, fileName(url));
                    default -> "%s returned %d for %s".formatted(host, status, fileName(url));
                });
    }

    static String fileName(String url) {
        return url.substring(url.lastIndexOf('/') + 1);
    }
}
