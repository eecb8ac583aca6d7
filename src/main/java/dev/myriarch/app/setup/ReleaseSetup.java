package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.lib.sigstore.BundleVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Tests the source of collector releases, without which no host can be installed: GitHub, or a
 * mirror. A server without GitHub is still useful, so only a mirror's failure stops init.
 */
final class ReleaseSetup {
    private final Map<String, String> overrides;

    @Option(
            names = "--mirror",
            paramLabel = "URL",
            description = "Where you serve the directory of \"myrctl mirror\", instead of GitHub.")
    private @Nullable String mirror;

    @Option(
            names = "--mirror-ca-file",
            paramLabel = "FILE",
            description = "The mirror's CA, unless this machine trusts it.")
    private @Nullable String caFile;

    @Option(
            names = "--trusted-root",
            paramLabel = "FILE",
            description = "Sigstore's keys: a copy of the mirror's sigstore/trusted_root.json.")
    private @Nullable String trustedRoot;

    @Option(names = "--skip-release-check", description = "Does not call GitHub or the mirror.")
    private boolean skip;

    /**
     * @param overrides MYRIARCH_ variables for the test's settings, such as a stand-in for GitHub
     */
    ReleaseSetup(Map<String, String> overrides) {
        this.overrides = Map.copyOf(overrides);
    }

    /**
     * @param mirror empty for GitHub
     * @param networks the private networks that the server may call for it, beyond those for Git
     */
    record Source(String mirror, List<String> networks, Map<SetupFile, Secret> files) {}

    boolean hasConflict() {
        return mirror == null && caFile != null;
    }

    /** Few servers need a mirror, so init asks for one only after a failure. */
    Source run(SetupDialog dialog, SettingsDirectory directory, RepositorySetup.Remote remote) {
        String url =
                dialog.optionalOnRetry("URL of a release mirror", mirror)
                        .map(ReleaseSetup::parse)
                        .orElse("");
        Optional<Path> ca =
                url.startsWith("https:")
                        ? dialog.optionalOnRetry(
                                        "Certificate file of the mirror's private CA", caFile)
                                .map(dialog::path)
                        : Optional.empty();
        Optional<String> root =
                url.isEmpty()
                        ? Optional.ofNullable(trustedRoot)
                        : dialog.optionalOnRetry(
                                "Copy of the mirror's sigstore/trusted_root.json", trustedRoot);
        Source source = new Source(url, List.of(), files(ca, root.map(dialog::path)));
        directory.requireNoConflict(source.files());
        if (url.startsWith("http:")) {
            dialog.warn("the mirror has no TLS, so the settings get artifacts.allowInsecureSource");
        }
        if (skip) {
            return source;
        }
        String blocked =
                url.isEmpty()
                        ? ""
                        : new ReleaseProbe(directory, remote, source, ca, overrides)
                                .blockedNetworks();
        if (!blocked.isEmpty()) {
            String allowed =
                    dialog.required(
                            "Private networks that the server may call for the mirror",
                            null,
                            blocked,
                            "the mirror's address is not public: to let the server call it, add %s to --allow-cidr"
                                    .formatted(blocked));
            source = new Source(url, Stream.of(allowed.split("[,\\s]+")).toList(), source.files());
        }
        test(new ReleaseProbe(directory, remote, source, ca, overrides), url, dialog);
        return source;
    }

    private static void test(ReleaseProbe probe, String mirror, SetupDialog dialog) {
        Optional<String> problem = probe.problem();
        if (problem.isEmpty()) {
            dialog.passed("the server can list the collector releases at " + probe.host());
            return;
        }
        String failure = "the release check failed: " + problem.get();
        if (!mirror.isEmpty()) {
            throw new StartupException(
                    failure.replace("releases.githubApiUrl", "--mirror")
                                    .replace("outbound.caFile", "--mirror-ca-file")
                            + "; --mirror must serve the directory that \"myrctl mirror\" filled");
        }
        if (dialog.isInteractive() && !dialog.isRetry()) {
            throw new StartupException(
                    failure
                            + "; enter a mirror (docs/operate/air-gapped.md), or nothing to continue without releases");
        }
        dialog.warn(
                failure
                        + "; no host can be installed until the server reaches GitHub or a mirror, see docs/operate/air-gapped.md");
    }

    private static String parse(String url) {
        if (!url.matches("https?://(\\[[\\da-fA-F:]+]|[\\w.-]+)(:\\d{1,5})?(/[\\w.~/-]*)?")) {
            throw new StartupException(
                    "write --mirror as https://NAME or https://NAME/PATH, without a user or query");
        }
        return url.replaceFirst("/+$", "");
    }

    private static Map<SetupFile, Secret> files(Optional<Path> ca, Optional<Path> root) {
        Map<SetupFile, Secret> files = new EnumMap<>(SetupFile.class);
        ca.ifPresent(file -> {
            // Rejects a certificate that is not a CA's, as the server does.
            TlsContexts.client(file);
            files.put(SetupFile.MIRROR_CA, new Secret(CaBundle.read(file).pem()));
        });
        if (root.isPresent()) {
            try {
                BundleVerifier.trusting(root.get());
                files.put(
                        SetupFile.SIGSTORE_ROOT,
                        new Secret(TextDecoder.decode(Files.readAllBytes(root.get()))));
            } catch (IOException e) {
                throw new StartupException("--trusted-root: " + e.getMessage(), e);
            }
        }
        return files;
    }
}
