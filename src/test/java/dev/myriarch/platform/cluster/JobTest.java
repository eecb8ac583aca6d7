package dev.myriarch.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class JobTest {
    @Test
    void aLongRunIsFollowedByALongRestWhereThatIsWanted() {
        Job steady = Job.onLeader("job", Duration.ofSeconds(1), () -> {});
        Job resting = steady.restingUpTo(Duration.ofSeconds(15));

        assertThat(steady.restAfter(Duration.ofSeconds(4))).hasSeconds(1);
        assertThat(resting.restAfter(Duration.ZERO)).hasSeconds(1);
        assertThat(resting.restAfter(Duration.ofSeconds(4))).hasSeconds(4);
        assertThat(resting.restAfter(Duration.ofMinutes(4))).hasSeconds(15);
    }
}
