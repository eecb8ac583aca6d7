package dev.myriarch.updater.host;

import dev.myriarch.base.SemanticVersion;
import dev.myriarch.outbound.HttpCaller;
import dev.myriarch.sigstore.BundleVerifier;
import dev.myriarch.sigstore.ExpectedSigner;
import dev.myriarch.sigstore.FollowedRoot;
import dev.myriarch.sigstore.TufRepository;
import dev.myriarch.sigstore.Verdict;
import dev.myriarch.updater.settings.UpdateRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;

/** Whether an archive was signed by the release workflow, for the version that was offered. */
final class Signatures {
    private final UpdateRules.Signatures rules;
    private final HttpCaller http;
    private final Path tufCache;

    Signatures(UpdateRules.Signatures rules, HttpCaller http, Path tufCache) {
        this.rules = rules;
        this.http = http;
        this.tufCache = tufCache;
    }

    /** A host calls nobody whom its settings do not name. */
    private BundleVerifier verifier() throws IOException {
        if (rules.trustedRootFile().isPresent()) {
            return BundleVerifier.trusting(rules.trustedRootFile().get());
        }
        if (rules.tufRepository().isEmpty()) {
            return BundleVerifier.ofPublicSigstore();
        }
        TufRepository repository =
                new TufRepository(rules.tufRepository().get(), Optional.empty(), http, tufCache);
        return new FollowedRoot(repository, FollowedRoot.AtFirst.NOTHING, InstantSource.system())
                .verifier();
    }

    /**
     * @param bundle empty when there is none, which may be allowed
     * @throws IOException with the reason when it must not be used
     */
    void require(String sha256, String bundle, SemanticVersion version) throws IOException {
        if (bundle.isEmpty() && !rules.required()) {
            return;
        }
        Verdict verdict =
                verifier()
                        .verify(
                                HexFormat.of().parseHex(sha256),
                                bundle.getBytes(StandardCharsets.UTF_8),
                                // Any other release has a valid signature, too.
                                ExpectedSigner.of(rules.identity(), rules.issuer())
                                        .withTag("v" + version));
        if (verdict instanceof Verdict.Refused(String reason)) {
            throw new IOException("the package signature was rejected: " + reason);
        }
    }
}
