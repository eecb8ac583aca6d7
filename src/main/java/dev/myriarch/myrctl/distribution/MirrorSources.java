package dev.myriarch.myrctl.distribution;

import dev.myriarch.distribution.artifact.UpstreamReleases;
import dev.myriarch.distribution.artifact.io.ReleaseDownloadSite;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.sigstore.TufRepository;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.ProxyVariables;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where {@code myrctl mirror} downloads from, and how it connects. */
final class MirrorSources {
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);
    private static final long MAX_FILE_BYTES = 1L << 30;

    @Option(
            names = "--source",
            paramLabel = "URL",
            description = "Of collectors and supervisors (default: upstream's releases).")
    private String source = UpstreamReleases.BASE_URL;

    @Option(
            names = "--changelog-source",
            paramLabel = "URL",
            description = "Of changelogs (default: GitHub's raw files).")
    private String changelogs = "https://raw.githubusercontent.com";

    @Option(
            names = "--tuf-url",
            paramLabel = "URL",
            description = "Of Sigstore's keys (default: its public TUF repository).")
    private String tufUrl = TufRepository.PUBLIC.toString();

    @Option(
            names = "--tuf-root",
            paramLabel = "FILE",
            description = "The first root.json of another Sigstore's repository.")
    private @Nullable Path tufRoot;

    @Option(
            names = "--ca-file",
            paramLabel = "PEM",
            description = "Additional CAs of the sources or the proxy.")
    private @Nullable Path caFile;

    record Sources(
            ReleaseDownloadSite collectors,
            ReleaseDownloadSite changelogs,
            TufRepository tuf,
            HttpCaller http) {}

    /** Calls no source. */
    Sources open(CliContext cli, Path tufCopy) {
        try {
            HttpCaller http =
                    ProxyVariables.outbound(
                                    cli,
                                    Optional.ofNullable(caFile)
                                            .map(file -> InputFiles.onDisk(cli, file)))
                            .http();
            return new Sources(
                    site(http, "--source", source),
                    site(http, "--changelog-source", changelogs),
                    new TufRepository(
                            URI.create(baseUrl("--tuf-url", tufUrl)),
                            Optional.ofNullable(tufRoot).map(file -> InputFiles.onDisk(cli, file)),
                            http,
                            tufCopy),
                    http);
        } catch (TlsFileException e) {
            throw CommandException.trouble("--ca-file: " + e.getMessage());
        }
    }

    static ReleaseDownloadSite site(HttpCaller http, String option, String url) {
        return new ReleaseDownloadSite(
                http,
                new ReleaseDownloadSite.Settings(
                        baseUrl(option, url), Optional::empty, IDLE_TIMEOUT, MAX_FILE_BYTES));
    }

    /** Without a final slash. */
    static String baseUrl(String option, String text) {
        URI url = parse(option, text);
        if (url.getRawUserInfo() != null
                || url.getRawQuery() != null
                || url.getRawFragment() != null) {
            throw CommandException.trouble(option + " must have no credentials, query or fragment");
        }
        return url.toString().replaceFirst("/+$", "");
    }

    /** The value is not quoted in the error, because it can hold a password. */
    private static URI parse(String option, String text) {
        try {
            URI url = new URI(text.strip());
            if (url.getHost() != null && String.valueOf(url.getScheme()).matches("https?")) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Reported below, like a URL without a host.
        }
        throw CommandException.trouble(
                option + " must be a URL that starts with http:// or https://");
    }
}
