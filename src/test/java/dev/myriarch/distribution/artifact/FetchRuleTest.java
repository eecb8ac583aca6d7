package dev.myriarch.distribution.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.artifact.Artifact.State;
import dev.myriarch.distribution.artifact.FetchRule.Step;
import dev.myriarch.lib.base.SemanticVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class FetchRuleTest {
    private static final Instant NOW = Instant.parse("2026-12-01T10:00:00Z");
    private static final String HASH = "ab".repeat(32);

    private final FetchRule strict = new FetchRule(true);

    private static Artifact artifact(State state) {
        return new Artifact(
                new ArtifactId(new UUID(1, 1)),
                new Artifact.Key(
                        "otelcol-contrib",
                        SemanticVersion.parseStrict("0.162.0").orElseThrow(),
                        "linux",
                        "amd64"),
                "file",
                "https://example.com/file",
                state,
                NOW,
                NOW,
                NOW);
    }

    private Step after(Duration time, State state) {
        return strict.decide(artifact(state), NOW.plus(time));
    }

    @Test
    void aReplicaThatSaysNothingForTenMinutesIsGone() {
        State fetching = new State.Downloading();
        assertThat(after(Duration.ofMinutes(9), fetching)).isEqualTo(new Step.Wait());
        assertThat(after(Duration.ofMinutes(10), fetching)).isEqualTo(new Step.Fetch());
    }

    @Test
    void whatFailedIsTriedAgainAfterAMinute() {
        State failed = new State.Failed("gone", false);
        assertThat(after(Duration.ofSeconds(59), failed)).isEqualTo(new Step.Refuse("gone"));
        assertThat(after(Duration.ofSeconds(60), failed)).isEqualTo(new Step.Fetch());
    }

    @Test
    void whatNobodyVerifiedIsFetchedAgainWhereThatIsAsked() {
        State unsigned = new State.Ready(HASH, 1, false, "", "");
        assertThat(after(Duration.ZERO, unsigned)).isEqualTo(new Step.Fetch());
        assertThat(new FetchRule(false).decide(artifact(unsigned), NOW)).isEqualTo(new Step.Use());
        assertThat(after(Duration.ZERO, new State.Ready(HASH, 1, true, "", "")))
                .isEqualTo(new Step.Use());
    }
}
