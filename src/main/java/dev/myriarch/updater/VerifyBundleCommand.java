package dev.myriarch.updater;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.settings.IdentityPattern;
import dev.myriarch.lib.sigstore.BundleVerdict;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.lib.sigstore.ExpectedSigner;
import dev.myriarch.lib.sigstore.PublicKeyVerifier;
import dev.myriarch.lib.sigstore.RefreshingTrustedRoot;
import dev.myriarch.lib.sigstore.TufRepository;
import dev.myriarch.updater.disk.FileHash;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Checks a downloaded file as an update does, for installers and people. */
@Command(
        name = "verify-bundle",
        description = {
            "Checks whether the release workflow signed a file for a version.",
            "Needs a network only with --tuf-cache.",
            "Exit codes: 0 verified, 1 not verified, 2 usage error."
        })
final class VerifyBundleCommand implements Callable<Integer> {
    /** One of the two. */
    static final class Subject {
        @Option(names = "--artifact", paramLabel = "FILE", description = "The file.")
        private @Nullable Path artifact;

        @Option(names = "--sha256", paramLabel = "HEX", description = "Or its SHA-256.")
        private @Nullable String sha256;
    }

    /** Picocli leaves out its standard help options where a command has its own --version. */
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // Picocli reads it.
    private boolean help;

    @ArgGroup(multiplicity = "1")
    private Subject subject = new Subject();

    @Option(
            names = "--bundle",
            paramLabel = "FILE",
            required = true,
            description = "Its .sigstore.json.")
    private @Nullable Path bundle;

    @Option(names = "--version", required = true, description = "Release version, such as 0.162.0.")
    private @Nullable String version;

    @Option(
            names = "--identity-regexp",
            paramLabel = "REGEXP",
            description = "Signer identity pattern, from ^ to $; by default the upstream workflow.")
    private String identity = IdentityPattern.UPSTREAM;

    @Option(names = "--issuer", paramLabel = "URL", description = "Expected OIDC issuer.")
    private String issuer = "https://token.actions.githubusercontent.com";

    @Option(
            names = "--any-tag",
            description = "The identity need not end with the tag of the version.")
    private boolean anyTag;

    @Option(
            names = "--public-key",
            paramLabel = "FILE",
            description = "Check against this PEM key instead of a Sigstore identity.")
    private @Nullable Path publicKey;

    @Option(
            names = "--trusted-root",
            paramLabel = "FILE",
            description = "trusted_root.json; by default the public Sigstore, which is built in.")
    private @Nullable Path trustedRoot;

    @Option(
            names = "--tuf-cache",
            paramLabel = "DIR",
            description = "Fetch Sigstore's current keys instead, and cache them here.")
    private @Nullable Path tufCache;

    @Option(
            names = "--server",
            paramLabel = "URL",
            description =
                    "With --tuf-cache: fetch the keys from this myriarch server, and use the built-in ones if it has none.")
    private @Nullable URI server;

    @Mixin private final TufOptions tuf = new TufOptions();

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        SemanticVersion release =
                SemanticVersion.parse(Objects.requireNonNull(version))
                        .orElseThrow(() -> wrong("--version must be a version such as 0.162.0"));
        Optional<String> problem = IdentityPattern.problem(identity);
        if (problem.isPresent()) {
            throw wrong("--identity-regexp " + problem.get());
        }
        byte[] signature = Files.readAllBytes(Objects.requireNonNull(bundle));
        ExpectedSigner signer = ExpectedSigner.of(identity, issuer);
        BundleVerdict verdict =
                publicKey != null
                        ? PublicKeyVerifier.read(publicKey).verify(digest(), signature)
                        : verifier()
                                .verify(
                                        digest(),
                                        signature,
                                        anyTag ? signer : signer.withTag("v" + release));
        if (verdict instanceof BundleVerdict.Refused(String reason)) {
            Objects.requireNonNull(spec).commandLine().getErr().println("refused: " + reason);
            return 1;
        }
        Objects.requireNonNull(spec).commandLine().getOut().println("verified: v" + release);
        return 0;
    }

    private BundleVerifier verifier() throws IOException {
        if (tufCache == null) {
            if (tuf.isAnyGiven() || server != null) {
                throw wrong("nothing is fetched without --tuf-cache");
            }
            return trustedRoot == null
                    ? BundleVerifier.ofPublicSigstore()
                    : BundleVerifier.trusting(trustedRoot);
        }
        if (trustedRoot != null) {
            throw wrong("give --trusted-root or --tuf-cache, not both");
        }
        if (server != null) {
            if (tuf.hasUrl()) {
                throw wrong("give --server or --tuf-url, not both");
            }
            URI mirror =
                    URI.create(
                            server.toString().replaceFirst("/+$", "") + TufRepository.MIRROR_PATH);
            return new RefreshingTrustedRoot(
                            tuf.repository(mirror, tufCache),
                            RefreshingTrustedRoot.Fallback.BUILT_IN,
                            InstantSource.system())
                    .verifier();
        }
        return new RefreshingTrustedRoot(
                        tuf.repository(tufCache),
                        RefreshingTrustedRoot.Fallback.NONE,
                        InstantSource.system())
                .verifier();
    }

    private byte[] digest() throws IOException {
        Path file = subject.artifact;
        String hex = file == null ? Objects.requireNonNull(subject.sha256) : FileHash.of(file);
        if (!hex.matches("[0-9a-fA-F]{64}")) {
            throw wrong("--sha256 must be 64 hex digits");
        }
        return HexFormat.of().parseHex(hex);
    }

    private ParameterException wrong(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
