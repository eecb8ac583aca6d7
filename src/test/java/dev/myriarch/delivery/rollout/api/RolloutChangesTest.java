package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.RolloutChangeDto;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RolloutChangesTest {
    private static final int COUNT = 12;

    /** Half of what one answer compares. */
    private static final int LARGE = RolloutChanges.MOST_BYTES / 2;

    private final List<String> read = new ArrayList<>();

    @Test
    void anAnswerComparesOnlySoMuch() {
        RolloutChanges changes = new RolloutChanges(this::config, SecretRedactor.withoutHashes());

        List<RolloutChangeDto> bodies =
                changes.compare(
                        RolloutKind.CONFIG,
                        IntStream.range(0, COUNT).mapToObj(RolloutChangesTest::change).toList());

        assertThat(bodies).hasSize(COUNT);
        assertThat(bodies)
                .extracting(RolloutChangeDto::diffLeftOut)
                .startsWith(false, false, true)
                .endsWith(true);
        assertThat(bodies.getFirst().diff().orElseThrow()).contains("+a: 10");
        assertThat(bodies.getLast().diff()).isEmpty();
        // Nobody reads what nobody compares.
        assertThat(read).containsExactly("10", "11");
    }

    private Optional<byte[]> config(ConfigHash hash) {
        read.add(hash.hex());
        String comment = "#" + "x".repeat(LARGE);
        return Optional.of(("a: " + hash.hex() + "\n" + comment).getBytes(StandardCharsets.UTF_8));
    }

    private static RefChange change(int number) {
        return new RefChange(
                new RolloutTarget.Refs("", String.valueOf(10 + number)),
                1,
                new AgentId(new UUID(0, number)));
    }
}
