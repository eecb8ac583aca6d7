package dev.myriarch.sim;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.proto.DownloadableFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;

/** Fetches archives as updaters do, checks them and throws them away. Thread-safe. */
final class Downloads {
    /** At once, of all updaters. */
    private static final int MOST = 16;

    private static final int PIECE = 64 << 10;

    private final HttpClient client;
    private final boolean fake;
    private final Semaphore turns = new Semaphore(MOST);

    /**
     * @param fake nothing is fetched, and every download is a success
     */
    Downloads(SSLContext tls, boolean fake) {
        this.fake = fake;
        client =
                HttpClient.newBuilder()
                        .sslContext(tls)
                        .connectTimeout(Duration.ofSeconds(10))
                        .build();
    }

    /** Blocks; says what went wrong, empty when nothing did. */
    Optional<String> fetch(DownloadableFile file) {
        if (fake) {
            return Optional.empty();
        }
        try {
            turns.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
        try {
            return check(file);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of("the download failed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        } finally {
            turns.release();
        }
    }

    private Optional<String> check(DownloadableFile file) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(file.getDownloadUrl()))
                        .timeout(Duration.ofMinutes(5));
        file.getHeaders()
                .getHeadersList()
                .forEach(header -> request.header(header.getKey(), header.getValue()));
        HttpResponse<InputStream> response =
                client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        MessageDigest digest = Sha256.newDigest();
        try (InputStream body = response.body()) {
            if (response.statusCode() != 200) {
                return Optional.of("the download failed with status " + response.statusCode());
            }
            byte[] piece = new byte[PIECE];
            for (int count = body.read(piece); count >= 0; count = body.read(piece)) {
                digest.update(piece, 0, count);
            }
        }
        return MessageDigest.isEqual(digest.digest(), file.getContentHash().toByteArray())
                ? Optional.empty()
                : Optional.of("the archive's SHA-256 does not match the offer");
    }
}
