package dev.myriarch.fleet.gitops.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class AwaitedCommitTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    private final Set<String> found = new HashSet<>();
    private final AwaitedCommit awaited = new AwaitedCommit(found::contains);

    /** Seconds from now in which it is looked again. */
    private List<Integer> looks(int seconds) {
        List<Integer> looks = new ArrayList<>();
        for (int second = 0; second <= seconds; second++) {
            if (awaited.isDue(NOW.plusSeconds(second))) {
                looks.add(second);
            }
        }
        return looks;
    }

    @Test
    void whatIsNotFoundIsLookedForEverMoreRarelyAndNotForEver() {
        assertThat(looks(10)).isEmpty();

        awaited.await("a", NOW);

        assertThat(looks(600)).containsExactly(1, 3, 7, 15, 31, 63);
    }

    @Test
    void whatASyncHasFoundIsNotLookedForAgain() {
        awaited.await("a", NOW);
        assertThat(looks(4)).containsExactly(1, 3);
        found.add("a");
        assertThat(looks(600)).isEmpty();
        found.clear();
        assertThat(looks(600)).isEmpty();
    }

    @Test
    void theNewestPushCounts() {
        awaited.await("a", NOW);
        awaited.await("b", NOW);
        found.add("b");

        assertThat(looks(600)).isEmpty();
    }
}
