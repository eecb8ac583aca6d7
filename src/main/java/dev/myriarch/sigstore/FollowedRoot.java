package dev.myriarch.sigstore;

import dev.myriarch.base.Coalesced;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;

/**
 * The trusted root of a repository, asked for before each check: checks are rare, and a key that
 * was withdrawn should not count once more. Whoever blocks the repository gains time only until its
 * last word expires. Thread-safe.
 */
public final class FollowedRoot implements TrustedRoot {
    private static final Logger LOG = System.getLogger("dev.myriarch.sigstore");

    /** What counts where the repository has never answered. */
    public enum AtFirst {
        NOTHING,
        /** For networks without a way out, where nobody named a repository. */
        BUILT_IN
    }

    private final TufRepository repository;
    private final AtFirst atFirst;
    private final InstantSource clock;

    /** One look at a time, or an older answer could be kept after a newer one. */
    private final Coalesced<BundleVerifier> looks;

    public FollowedRoot(TufRepository repository, AtFirst atFirst, InstantSource clock) {
        this.repository = repository;
        this.atFirst = atFirst;
        this.clock = clock;
        this.looks =
                new Coalesced<>(() -> {
                    try {
                        return look();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    @Override
    public BundleVerifier verifier() throws IOException {
        try {
            return looks.get();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private BundleVerifier look() throws IOException {
        Instant now = clock.instant();
        try {
            return BundleVerifier.trusting(repository.fetch(now));
        } catch (IOException e) {
            Optional<byte[]> remembered = repository.remembered(now);
            if (remembered.isPresent()) {
                LOG.log(Level.WARNING, "{0}; the last one counts until it expires", e.getMessage());
                return BundleVerifier.trusting(remembered.get());
            }
            if (atFirst == AtFirst.BUILT_IN && repository.hasNeverAnswered()) {
                LOG.log(
                        Level.WARNING,
                        "{0}; the one that this version was built with counts",
                        e.getMessage());
                return BundleVerifier.ofPublicSigstore();
            }
            throw new IOException(
                    e.getMessage()
                            + "; if that stays so, set tufRepositoryUrl to a mirror that works, or set trustedRootFile",
                    e);
        }
    }
}
