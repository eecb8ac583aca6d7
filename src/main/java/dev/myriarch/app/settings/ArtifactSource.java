package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.ArtifactsConfig;
import dev.myriarch.app.serverconfig.InstallConfig;
import dev.myriarch.distribution.artifact.io.Fetcher;
import dev.myriarch.distribution.artifact.io.InstallerDirectory;
import dev.myriarch.distribution.artifact.io.ReleaseDownloadSite;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.HttpOptions;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.lib.sigstore.ExpectedSigner;
import dev.myriarch.lib.sigstore.RefreshingTrustedRoot;
import dev.myriarch.lib.sigstore.TrustedRoot;
import dev.myriarch.lib.sigstore.TufRepository;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The settings for where artifacts are downloaded and how they are verified. */
public final class ArtifactSource {
    /** Where GitHub sends whoever downloads a file of a release. */
    private static final List<String> GITHUB =
            List.of("release-assets.githubusercontent.com", "objects.githubusercontent.com");

    private static final Duration INSTALLER_SILENCE = Duration.ofSeconds(60);
    private static final long INSTALLER_BYTES = 256L << 20;

    private ArtifactSource() {}

    /**
     * @throws ConfigException when the folder cannot be used
     */
    public static CacheDirectory folder(ArtifactsConfig settings) {
        return folder(settings, settings.dir());
    }

    /** The folder for installers, which the eviction of artifacts leaves alone. */
    public static CacheDirectory installers(ArtifactsConfig settings) {
        return folder(settings, settings.dir().map(dir -> dir.resolve("install")));
    }

    private static CacheDirectory folder(ArtifactsConfig settings, Optional<Path> folder) {
        try {
            return CacheDirectory.open(folder);
        } catch (IOException e) {
            throw wrong(
                    "artifacts.dir",
                    "the server cannot write to %s"
                            .formatted(
                                    settings.dir()
                                            .map(Path::toString)
                                            .orElse("the directory for temporary files")));
        }
    }

    public static ReleaseDownloadSite of(ArtifactsConfig settings, Outbound outbound) {
        ArtifactsConfig.Source source = settings.source();
        return new ReleaseDownloadSite(
                caller(source, source.baseUrl(), outbound),
                new ReleaseDownloadSite.Settings(
                        source.baseUrl(),
                        BootstrapSecrets.sourceAuthorization(source.auth()),
                        settings.cache().idleTimeout(),
                        settings.cache().maxDownloadBytes()));
    }

    /** Where the installers are; everybody can read them, so it gets no credential. */
    public static ReleaseDownloadSite installers(
            ArtifactsConfig settings, String baseUrl, Outbound outbound) {
        return new ReleaseDownloadSite(
                caller(settings.source(), baseUrl, outbound),
                new ReleaseDownloadSite.Settings(
                        baseUrl, Optional::empty, INSTALLER_SILENCE, INSTALLER_BYTES));
    }

    /**
     * The installers of the server's package, for a server that has no {@link InstallerRelease}.
     *
     * @throws ConfigException when their key cannot be read
     */
    public static Optional<InstallerDirectory> packagedInstallers(InstallConfig settings) {
        try {
            return settings.bundleDir().isEmpty()
                    ? Optional.empty()
                    : Optional.of(InstallerDirectory.open(settings.bundleDir().get()));
        } catch (IOException e) {
            throw wrong("install.bundleDir", String.valueOf(e.getMessage()));
        }
    }

    static HttpCaller caller(ArtifactsConfig.Source source, String baseUrl, Outbound outbound) {
        Set<String> hosts =
                new HashSet<>(
                        source.allowedRedirectHosts().isEmpty()
                                ? GITHUB
                                : source.allowedRedirectHosts());
        hosts.add(String.valueOf(URI.create(baseUrl).getHost()));
        HttpOptions options =
                new HttpOptions(
                        List.of(),
                        Optional.empty(),
                        Optional.of(source.proxyUrl())
                                .filter(url -> !url.isEmpty())
                                .map(URI::create),
                        target -> contains(hosts, target));
        return outbound.http(options);
    }

    private static boolean contains(Set<String> hosts, URI target) {
        String host = String.valueOf(target.getHost()).toLowerCase(Locale.ROOT);
        return hosts.stream().map(each -> each.toLowerCase(Locale.ROOT)).anyMatch(host::equals);
    }

    /**
     * @throws ConfigException when the pattern is none
     */
    public static Fetcher.Checks checks(ArtifactsConfig.Verify verify, TrustedRoot root) {
        return new Fetcher.Checks(
                verify.requireChecksum(),
                verify.requireSignature()
                        ? Optional.of(new Fetcher.Signature(signer(verify), root))
                        : Optional.empty());
    }

    private static ExpectedSigner signer(ArtifactsConfig.Verify verify) {
        try {
            return ExpectedSigner.of(
                    verify.certificateIdentityRegexp(), verify.certificateOidcIssuer());
        } catch (IllegalArgumentException e) {
            throw wrong(
                    "artifacts.verify.certificateIdentityRegexp", String.valueOf(e.getMessage()));
        }
    }

    /**
     * Nobody is called before the first signature is checked.
     *
     * @throws ConfigException when the file is no trusted root
     */
    public static TrustedRoot trustedRoot(
            ArtifactsConfig settings,
            CacheDirectory directory,
            Outbound outbound,
            InstantSource clock) {
        Optional<Path> file = settings.verify().trustedRootFile();
        if (file.isEmpty()) {
            String mirror = settings.verify().tufRepositoryUrl();
            URI url = mirror.isEmpty() ? TufRepository.PUBLIC : URI.create(mirror);
            return new RefreshingTrustedRoot(
                    new TufRepository(
                            url,
                            settings.verify().tufRootFile(),
                            caller(settings.source(), url.toString(), outbound),
                            directory.beside("tuf")),
                    mirror.isEmpty()
                            ? RefreshingTrustedRoot.Fallback.BUILT_IN_UNTIL_FIRST_RESPONSE
                            : RefreshingTrustedRoot.Fallback.NONE,
                    clock);
        }
        try {
            BundleVerifier verifier = BundleVerifier.trusting(file.get());
            return () -> verifier;
        } catch (IOException e) {
            throw wrong("artifacts.verify.trustedRootFile", String.valueOf(e.getMessage()));
        }
    }

    static ConfigException wrong(String setting, String message) {
        return new ConfigException(List.of(new Problem(setting, Optional.empty(), message)));
    }
}
