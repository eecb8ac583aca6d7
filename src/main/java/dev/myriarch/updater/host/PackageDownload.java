package dev.myriarch.updater.host;

import dev.myriarch.lib.base.ReconnectDelay;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.HttpStream;
import dev.myriarch.lib.outbound.OutboundException;
import dev.myriarch.updater.disk.Disk;
import dev.myriarch.updater.disk.FileHash;
import dev.myriarch.updater.install.DownloadListener;
import dev.myriarch.updater.install.IoErrors;
import dev.myriarch.updater.install.OfferedPackage;
import dev.myriarch.updater.install.Urls;
import dev.myriarch.updater.settings.UpdateRules;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Downloads an archive to a file, and resumes after a broken connection or a restart. The size and
 * the idle time are limited; the total time is not, because archives are large and links can be
 * slow. A relay that the offer names is tried before the server. Confined to one thread.
 */
public final class PackageDownload {
    private static final Logger LOG = System.getLogger("dev.myriarch.updater");

    /** Also bounds how often a busy server is asked. */
    private static final int MAX_TRIES = 10;

    private static final int MAX_REDIRECTS = 5;

    /** A bound that nobody reaches; {@link IdleTimeout} has the real one. */
    private static final Duration WHOLE_TIME = Duration.ofDays(7);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(60);

    /** The pause between attempts to connect grows to about nine seconds. */
    private static final int MAX_BACKOFF_STEPS = 7;

    /** How long the server may be down: five minutes by default. */
    private static final int OUTAGE_IN_IDLE_TIMEOUTS = 5;

    private final HttpCaller http;
    private final Disk disk;
    private final Path folder;
    private final UpdateRules.Downloads rules;

    /**
     * @param folder that holds nothing else
     */
    public PackageDownload(HttpCaller http, Disk disk, Path folder, UpdateRules.Downloads rules) {
        this.http = http;
        this.disk = disk;
        this.folder = folder;
        this.rules = rules;
    }

    /**
     * How a try ended that may be followed by another.
     *
     * @param pause that the server asks for
     */
    private record End(boolean isWhole, Duration pause) {
        static final End WHOLE = new End(true, Duration.ZERO);
        static final End AGAIN = new End(false, Duration.ZERO);
    }

    /** A reverse proxy has responded in place of the server, which is down. */
    private static final class NoReplicaException extends IOException {
        NoReplicaException(int status) {
            super("the server returned %d for the package download".formatted(status));
        }
    }

    /** The archive, whose SHA-256 is that of the offer. */
    public Path load(OfferedPackage offer, DownloadListener listener) throws IOException {
        DownloadMeter meter = new DownloadMeter(listener, InstantSource.system());
        Path file = folder.resolve(offer.sha256() + ".part");
        disk.createFolder(folder);
        for (Path other : Disk.children(folder)) {
            if (!other.equals(file)) {
                disk.deleteTree(other);
            }
        }
        if (isRelayed(offer, file, meter)) {
            listener.completed();
            return file;
        }
        // What an earlier attempt left can be damaged: then all of it is loaded once more.
        boolean isFresh = size(file) == 0;
        while (true) {
            fetch(offer, file, meter);
            listener.completed();
            if (FileHash.of(file).equals(offer.sha256())) {
                return file;
            }
            disk.delete(file);
            if (isFresh) {
                throw new IOException("the archive's SHA-256 does not match the offer");
            }
            isFresh = true;
        }
    }

    /**
     * Whether a relay gave the archive. Its bytes never mix with those of the server: one that lies
     * costs the site no byte of its line to the server.
     */
    private boolean isRelayed(OfferedPackage offer, Path file, DownloadMeter meter)
            throws IOException {
        Optional<RelayCall> relay = rules.relays() ? RelayCall.of(offer) : Optional.empty();
        if (relay.isEmpty()) {
            return false;
        }
        Path relayed = folder.resolve(offer.sha256() + ".relayed");
        String trouble;
        try {
            relay.get()
                    .load(
                            rules.maxBytes(),
                            (answer, idle) ->
                                    receive(
                                            answer,
                                            relayed,
                                            0,
                                            meter,
                                            count -> {
                                                idle.touch();
                                                relay.get().progress(count);
                                            }));
            if (FileHash.of(relayed).equals(offer.sha256())) {
                disk.move(relayed, file);
                return true;
            }
            trouble = "its archive does not match the offer";
        } catch (IOException e) {
            trouble = IoErrors.of(e);
        }
        disk.delete(relayed);
        LOG.log(Level.WARNING, "{0} failed, falling back to the server: {1}", relay.get(), trouble);
        return false;
    }

    private void fetch(OfferedPackage offer, Path file, DownloadMeter meter) throws IOException {
        for (int tries = 1; tries <= MAX_TRIES; tries++) {
            long before = size(file);
            End end;
            try {
                end = onceConnected(offer, file, meter);
            } catch (IOException e) {
                // As long as it gets further, a bad line is no reason to give up.
                if (size(file) <= before) {
                    throw e;
                }
                end = End.AGAIN;
            }
            if (end.isWhole()) {
                return;
            }
            pause(end.pause());
        }
        throw new IOException(
                "the download failed after %d attempts: the server is busy, or the network is unreliable"
                        .formatted(MAX_TRIES));
    }

    /** Waits for a server that is down, because it may be restarting. */
    private End onceConnected(OfferedPackage offer, Path file, DownloadMeter meter)
            throws IOException {
        long before = size(file);
        long deadline = System.nanoTime() + OUTAGE_IN_IDLE_TIMEOUTS * rules.idleTimeout().toNanos();
        for (int failures = 0; ; failures++) {
            IdleTimeout idle = new IdleTimeout(rules.idleTimeout());
            try {
                return idle.run(() -> once(offer, file, idle, meter));
            } catch (IOException e) {
                // A server that starts accepts connections before it answers them.
                boolean isDown = isOutage(e) || (failures > 0 && idle.hasExpired());
                if (!isDown || size(file) != before || System.nanoTime() - deadline >= 0) {
                    throw e;
                }
            }
            pause(
                    new ReconnectDelay(Math.min(failures, MAX_BACKOFF_STEPS))
                            .delay(Optional.empty(), ThreadLocalRandom.current().nextDouble()));
        }
    }

    private static boolean isOutage(IOException failure) {
        return failure instanceof NoReplicaException
                || (failure instanceof OutboundException call
                        && (call.kind() == OutboundException.Kind.UNREACHABLE
                                || call.kind() == OutboundException.Kind.BROKEN));
    }

    private End once(OfferedPackage offer, Path file, IdleTimeout idle, DownloadMeter meter)
            throws IOException {
        long have = size(file);
        try (HttpStream answer = open(offer, have)) {
            String range = answer.header("Content-Range").orElse("");
            switch (answer.status()) {
                case 200 -> receive(answer, file, 0, meter, _ -> idle.touch());
                case 206 -> {
                    if (!range.startsWith("bytes " + have + "-")) {
                        throw new IOException("the server sent the wrong byte range");
                    }
                    receive(answer, file, have, meter, _ -> idle.touch());
                }
                case 416 -> {
                    if (!range.endsWith("/" + have)) {
                        disk.delete(file);
                        return End.AGAIN;
                    }
                }
                case 429, 502, 503, 504 -> {
                    if (answer.status() != 429 && answer.header("Retry-After").isEmpty()) {
                        throw new NoReplicaException(answer.status());
                    }
                    return new End(false, pause(answer));
                }
                default ->
                        throw new IOException(
                                "the server returned %d for the package download"
                                        .formatted(answer.status()));
            }
        }
        return End.WHOLE;
    }

    /** Follows redirects itself, because each address has to be an allowed one. */
    private HttpStream open(OfferedPackage offer, long have) throws IOException {
        String address = offer.url();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        offer.headers().forEach((name, value) -> headers.put(name, value.reveal()));
        headers.keySet().removeIf(RelayCall::isForRelays);
        if (have > 0) {
            headers.put("Range", "bytes=%d-".formatted(have));
        }
        HttpCall.Limits limits = new HttpCall.Limits(WHOLE_TIME, rules.maxBytes(), 0);
        for (int left = MAX_REDIRECTS; ; left--) {
            Optional<String> refusal = Urls.refusal(address, rules.allowedUrlPrefixes());
            if (refusal.isPresent()) {
                throw new IOException(refusal.get());
            }
            URI uri = URI.create(address);
            HttpStream answer = http.open(HttpCall.get(uri, headers, limits));
            Optional<String> location = answer.header("Location");
            if (answer.status() / 100 != 3 || location.isEmpty()) {
                return answer;
            }
            answer.close();
            if (left == 0) {
                throw new IOException("the package download was redirected too many times");
            }
            address = redirected(uri, location.get(), headers).toString();
        }
    }

    /** Another server does not get to see the token. */
    private static URI redirected(URI from, String location, Map<String, String> headers)
            throws IOException {
        URI to;
        try {
            to = from.resolve(location);
        } catch (IllegalArgumentException e) {
            throw new IOException("the server redirects to an invalid URL", e);
        }
        if ("https".equalsIgnoreCase(from.getScheme())
                && !"https".equalsIgnoreCase(to.getScheme())) {
            throw new IOException("a redirect from https to http is not followed");
        }
        if (to.getHost() == null || !Urls.origin(from).equals(Urls.origin(to))) {
            headers.keySet().removeIf(name -> !name.equalsIgnoreCase("Range"));
        }
        return to;
    }

    /** Hears of every piece that arrives. */
    private interface Progress {
        void received(int bytes) throws IOException;
    }

    private void receive(
            HttpStream answer, Path file, long have, DownloadMeter meter, Progress progress)
            throws IOException {
        long length = lengthOf(answer).orElse(0L);
        requireSpace(file, have + length);
        byte[] buffer = new byte[1 << 16];
        long size = have;
        try (OutputStream out = disk.write(file, have > 0);
                InputStream in = answer.body()) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                progress.received(count);
                size += count;
                if (size > rules.maxBytes()) {
                    throw tooLarge();
                }
                out.write(buffer, 0, count);
                if (length > 0) {
                    meter.received(size, have + length);
                }
            }
        }
    }

    private void requireSpace(Path file, long size) throws IOException {
        if (size > rules.maxBytes()) {
            throw tooLarge();
        }
        long needed = rules.minimumFreeBytes() > 0 ? rules.minimumFreeBytes() : 3 * size;
        long free = disk.free(file);
        if (free < needed) {
            throw new IOException(
                    "only %d MB are free at %s, and the package needs %d MB, see update.minimumFreeBytes"
                            .formatted(free >> 20, folder, needed >> 20));
        }
    }

    private IOException tooLarge() {
        return new IOException(
                "the package is larger than %d bytes, see update.maxDownloadBytes"
                        .formatted(rules.maxBytes()));
    }

    private static Duration pause(HttpStream answer) {
        long seconds =
                answer.header("Retry-After")
                        .filter(text -> text.matches("[0-9]{1,9}"))
                        .map(Long::parseLong)
                        .orElse(5L);
        return Duration.ofSeconds(Math.min(seconds, MAX_PAUSE.toSeconds()));
    }

    private static void pause(Duration time) throws IOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the download was interrupted", e);
        }
    }

    private static long size(Path file) throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    static Optional<Long> lengthOf(HttpStream answer) {
        return answer.header("Content-Length")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong);
    }
}
