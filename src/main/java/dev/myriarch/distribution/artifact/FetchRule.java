package dev.myriarch.distribution.artifact;

import java.time.Duration;
import java.time.Instant;

/**
 * Says whether an artifact has to be fetched, and by whom.
 *
 * @param signatureRequired whether one that was never verified counts
 */
public record FetchRule(boolean signatureRequired) {
    /**
     * A fetching replica reports at least every minute. After this much silence another replica
     * takes over.
     */
    static final Duration TAKEN_OVER = Duration.ofMinutes(10);

    /** Hosts ask every few seconds, and must not make the server ask its source as often. */
    public static final Duration PAUSE = Duration.ofMinutes(1);

    /** What to do. */
    public sealed interface Step {
        record Use() implements Step {}

        record Fetch() implements Step {}

        /** Another replica does it. */
        record Wait() implements Step {}

        /** It failed a moment ago. */
        record Refuse(String reason) implements Step {}
    }

    public Step decide(Artifact artifact, Instant now) {
        Duration age = Duration.between(artifact.updatedAt(), now);
        return switch (artifact.state()) {
            case Artifact.State.Ready ready -> isUsable(ready) ? new Step.Use() : new Step.Fetch();
            case Artifact.State.Pending _ -> new Step.Fetch();
            case Artifact.State.Downloading _ ->
                    age.compareTo(TAKEN_OVER) < 0 ? new Step.Wait() : new Step.Fetch();
            case Artifact.State.Failed failed ->
                    age.compareTo(PAUSE) < 0 ? new Step.Refuse(failed.error()) : new Step.Fetch();
        };
    }

    /** Whether hosts may have it. */
    public boolean isUsable(Artifact.State.Ready ready) {
        return ready.verified() || !signatureRequired;
    }
}
