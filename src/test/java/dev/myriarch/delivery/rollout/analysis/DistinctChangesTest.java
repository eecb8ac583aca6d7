package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Here a configuration's hash is its text. */
final class DistinctChangesTest {
    private final List<String> read = new ArrayList<>();
    private final DistinctChanges changes =
            new DistinctChanges(
                    text -> {
                        read.add(text);
                        return Optional.of(text.getBytes(StandardCharsets.UTF_8));
                    },
                    false);

    private static Configs setting(String name, Object value) {
        return new Configs("", "exporters: {otlp: {%s: %s}}".formatted(name, value));
    }

    private List<String> keys(List<Configs> agents) {
        changes.sort(agents);
        return agents.stream().map(each -> changes.of(each).key()).toList();
    }

    @Test
    void rareKindsOfHostInALargeFleetAreDistinct() {
        List<Configs> agents = new ArrayList<>(Collections.nCopies(500, setting("timeout", "5s")));
        agents.addAll(
                List.of(
                        setting("endpoint", "eu"),
                        setting("endpoint", "eu"),
                        setting("endpoint", "us")));

        assertThat(keys(agents).stream().distinct()).hasSize(3);
    }

    @Test
    void valuesOfSingleHostsMakeNoChangeDistinctAndAreParsedOnce() {
        List<Configs> agents =
                IntStream.range(0, 300).mapToObj(host -> setting("host", host)).toList();
        keys(agents.subList(0, 299));

        assertThat(keys(agents).stream().distinct()).hasSize(1);
        assertThat(read).hasSize(300);
    }

    @Test
    void keysDoNotDependOnTheOrderOfAgents() {
        List<Configs> agents =
                IntStream.range(0, 30).mapToObj(kind -> setting("s" + kind, 1)).toList();

        List<String> keys = keys(agents);

        assertThat(keys).contains("other").isEqualTo(keys(agents.reversed()).reversed());
    }
}
