package dev.myriarch.myrctl.collector;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.distribution.artifact.UpstreamReleases;
import dev.myriarch.distribution.artifact.io.FetchException;
import dev.myriarch.distribution.artifact.io.Fetcher;
import dev.myriarch.distribution.artifact.io.ReleaseDownloadSite;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.files.TarInput;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.lib.sigstore.ExpectedSigner;
import dev.myriarch.lib.sigstore.RefreshingTrustedRoot;
import dev.myriarch.lib.sigstore.TrustedRoot;
import dev.myriarch.lib.sigstore.TufRepository;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.ProxyVariables;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Downloads a collector release with the server's {@link Fetcher}, which checks its checksum,
 * signature and platform, and keeps the program in the user's cache. A program appears there by an
 * atomic move and only after these checks, so concurrent runs can share the cache.
 */
record CollectorDownload(CliContext cli) {
    private static final String MIRROR = "MYRCTL_COLLECTOR_MIRROR";
    private static final String TRUSTED_ROOT = "MYRCTL_TRUSTED_ROOT";
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);
    private static final long MAX_ARCHIVE_BYTES = 1L << 30;
    private static final long MAX_UNPACKED_BYTES = 4L << 30;

    /**
     * @throws CommandException when the download fails or is rejected
     */
    Path program(ReleasedFile file, Artifact.Key key) {
        Path cache = cache();
        Path program =
                cache.resolve(
                        "collectors",
                        "%s_%s_%s".formatted(key.version(), key.os(), key.arch()),
                        file.program());
        if (Files.isExecutable(program)) {
            return program;
        }
        cli.err().println("downloading " + file.name());
        cli.err().flush();
        try (CacheDirectory downloads = CacheDirectory.open(Optional.empty())) {
            unpack(fetcher(downloads, cache).fetchFile(file, key), file.program(), program);
            return program;
        } catch (FetchException e) {
            throw CommandException.trouble(
                    "the collector was not downloaded: %s. Use --collector PATH, or set %s; for a private CA, set MYRCTL_COLLECTOR_CA_FILE"
                            .formatted(e.getMessage(), MIRROR));
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be written: %s; MYRCTL_CACHE_DIR sets another directory"
                            .formatted(program, FileErrors.of(e)));
        }
    }

    private Path cache() {
        return cli.resolve(
                cli.variable("MYRCTL_CACHE_DIR")
                        .map(Path::of)
                        .or(() ->
                                cli.variable("XDG_CACHE_HOME").map(base -> Path.of(base, "myrctl")))
                        .orElseGet(() ->
                                Path.of(
                                        cli.variable("HOME")
                                                .orElse(System.getProperty("user.home")),
                                        ".cache",
                                        "myrctl")));
    }

    private Fetcher fetcher(CacheDirectory downloads, Path cache) {
        Optional<URI> mirror = url(MIRROR);
        Optional<Path> caFile =
                cli.variable("MYRCTL_COLLECTOR_CA_FILE").map(Path::of).map(cli::resolve);
        HttpCaller proxied = caller(ProxyVariables.outbound(cli, caFile));
        // A mirror is usually inside the network that the proxy leads out of.
        HttpCaller source =
                mirror.isPresent() ? caller(Outbound.ofHost(caFile, Optional.empty())) : proxied;
        return new Fetcher(
                new ReleaseDownloadSite(
                        source,
                        new ReleaseDownloadSite.Settings(
                                mirror.map(URI::toString).orElse(UpstreamReleases.BASE_URL),
                                Optional::empty,
                                IDLE_TIMEOUT,
                                MAX_ARCHIVE_BYTES)),
                downloads,
                new Fetcher.Checks(
                        true,
                        Optional.of(
                                new Fetcher.Signature(
                                        ExpectedSigner.of(
                                                UpstreamReleases.SIGNER, UpstreamReleases.ISSUER),
                                        trustedRoot(proxied, cache)))));
    }

    private static HttpCaller caller(Outbound outbound) {
        try {
            return outbound.http();
        } catch (TlsFileException e) {
            throw CommandException.trouble("MYRCTL_COLLECTOR_CA_FILE: " + e.getMessage());
        }
    }

    private TrustedRoot trustedRoot(HttpCaller caller, Path cache) {
        Optional<String> file = cli.variable(TRUSTED_ROOT);
        if (file.isEmpty()) {
            return new RefreshingTrustedRoot(
                    new TufRepository(
                            TufRepository.PUBLIC, Optional.empty(), caller, cache.resolve("tuf")),
                    RefreshingTrustedRoot.Fallback.BUILT_IN_UNTIL_FIRST_RESPONSE,
                    InstantSource.system());
        }
        try {
            BundleVerifier verifier = BundleVerifier.trusting(cli.resolve(Path.of(file.get())));
            return () -> verifier;
        } catch (IOException e) {
            throw CommandException.trouble(TRUSTED_ROOT + ": " + e.getMessage());
        }
    }

    /** The value is not quoted in the error: a URL can hold a password. */
    private Optional<URI> url(String variable) {
        return cli.variable(variable)
                .map(text -> {
                    try {
                        URI url = new URI(text.strip());
                        if (url.getHost() != null
                                && String.valueOf(url.getScheme()).matches("https?")) {
                            return url;
                        }
                    } catch (URISyntaxException e) {
                        // Reported below, like a URL without a host.
                    }
                    throw CommandException.trouble(
                            variable + " must be a URL that starts with http:// or https://");
                });
    }

    private static void unpack(Path archive, String name, Path program) throws IOException {
        Path directory = Files.createDirectories(Objects.requireNonNull(program.getParent()));
        Path partial = Files.createTempFile(directory, name, ".part");
        try {
            try (InputStream in = new GZIPInputStream(Files.newInputStream(archive), 64 << 10);
                    OutputStream out = Files.newOutputStream(partial)) {
                TarInput tar = new TarInput(in, MAX_UNPACKED_BYTES);
                if (tar.find(name).isEmpty()) {
                    throw new IOException("the archive lacks " + name);
                }
                byte[] buffer = new byte[64 << 10];
                for (int length = tar.read(buffer); length >= 0; length = tar.read(buffer)) {
                    out.write(buffer, 0, length);
                }
            }
            if (!partial.toFile().setExecutable(true)) {
                throw new IOException("it cannot be made executable");
            }
            Files.move(partial, program, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
