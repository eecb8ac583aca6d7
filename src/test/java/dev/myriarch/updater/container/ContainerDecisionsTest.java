package dev.myriarch.updater.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.updater.settings.ContainerRules;
import dev.myriarch.updater.settings.ContainerRules.SeedPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerDecisionsTest {
    private static final ContainerRules.Restarts RULES =
            new ContainerRules.Restarts(Duration.ofSeconds(2), 8, Duration.ofHours(1));
    private static final Duration SHORT = Duration.ofSeconds(1);

    @Test
    void aChildThatEndsAgainAndAgainWaitsLongerAndIsGivenUp() {
        Instant now = Instant.EPOCH;
        List<Long> delays = new ArrayList<>();
        Optional<Restarts> restarts = Optional.of(Restarts.none(RULES));
        while (restarts.isPresent()) {
            restarts = restarts.get().after(SHORT, now);
            restarts.ifPresent(next -> delays.add(next.delay().toSeconds()));
        }
        assertThat(delays).containsExactly(2L, 4L, 8L, 16L, 32L, 60L, 60L, 60L);
    }

    @Test
    void aChildThatRanForAMinuteStartsSoonAndOldEndsAreForgotten() {
        Instant now = Instant.EPOCH;
        Restarts restarts = Restarts.none(RULES);
        for (int day = 0; day < 100; day++) {
            restarts = restarts.after(SHORT, now).orElseThrow();
            restarts = restarts.after(Duration.ofMinutes(1), now).orElseThrow();
            assertThat(restarts.delay()).isEqualTo(Duration.ofSeconds(2));
            now = now.plus(Duration.ofDays(1));
        }
    }

    @ParameterizedTest
    @CsvSource({
        // volume, whole, image, with newest, with image
        "'',      false, 0.149.0, IMAGE,   IMAGE",
        "0.149.0, true,  0.149.0, VOLUME,  VOLUME",
        "0.149.0, false, 0.149.0, IMAGE,   IMAGE",
        "0.149.0, true,  0.150.0, IMAGE,   IMAGE",
        "0.151.0, true,  0.150.0, VOLUME,  IMAGE",
        "0.151.0, false, 0.150.0, IMAGE,   IMAGE",
        "0.151.0, true,  '',      VOLUME,  VOLUME",
        "'',      false, '',      NOTHING, NOTHING"
    })
    void theHigherVersionRunsUnlessTheImageIsToWin(
            String volume, boolean whole, String image, Seed.Choice newest, Seed.Choice always) {
        Optional<SemanticVersion> active = SemanticVersion.parse(volume);
        Optional<SemanticVersion> seed = SemanticVersion.parse(image);
        assertThat(Seed.choose(active, whole, seed, SeedPolicy.NEWEST)).isEqualTo(newest);
        assertThat(Seed.choose(active, whole, seed, SeedPolicy.IMAGE)).isEqualTo(always);
    }
}
