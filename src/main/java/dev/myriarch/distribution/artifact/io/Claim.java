package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.ArtifactStore;
import dev.myriarch.distribution.artifact.FetchRule;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** That this replica, and no other, fetches an artifact. Confined to one thread. */
final class Claim {
    private static final Duration SIGN_OF_LIFE = Duration.ofMinutes(1);

    private final ArtifactStore store;
    private final InstantSource clock;
    private Artifact held;

    private Claim(ArtifactStore store, InstantSource clock, Artifact held) {
        this.store = store;
        this.clock = clock;
        this.held = held;
    }

    /** Empty when it has not to be fetched any more, or another replica was first. */
    static Optional<Claim> take(
            ArtifactStore store, FetchRule rule, InstantSource clock, ArtifactId id) {
        return store.find(id)
                .filter(read -> rule.decide(read, clock.instant()) instanceof FetchRule.Step.Fetch)
                .map(read -> new Claim(store, clock, read))
                .filter(claim -> claim.change(new Artifact.State.Downloading()));
    }

    Artifact.Key key() {
        return held.key();
    }

    /** Tells the others now and then that it goes on. */
    void showLife() {
        Instant due = held.updatedAt().plus(SIGN_OF_LIFE);
        if (!clock.instant().isBefore(due) && !change(new Artifact.State.Downloading())) {
            throw new IllegalStateException("another replica took the download over");
        }
    }

    /** False when the artifact was fetched before, with another content. */
    boolean complete(Fetcher.Fetched fetched) {
        Artifact.State.Ready ready =
                new Artifact.State.Ready(
                        fetched.sha256(),
                        fetched.bytes(),
                        fetched.signed().isPresent(),
                        fetched.signed().map(Fetcher.Signed::signer).orElse(""),
                        "");
        Instant now = clock.instant();
        return fetched.signed().isPresent()
                ? store.markVerified(held, ready, fetched.signed().get().bundle(), now)
                : store.compareAndSet(held, ready, now);
    }

    void end(Artifact.State state) {
        // Another replica may hold the claim by now; then its state counts.
        change(state);
    }

    private boolean change(Artifact.State next) {
        boolean done = store.compareAndSet(held, next, clock.instant());
        if (done) {
            held = store.find(held.id()).orElse(held);
        }
        return done;
    }
}
