package dev.myriarch.distribution.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.release.ChangeImpact.Use;
import dev.myriarch.distribution.release.ComponentLocator.Place;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CachingComponentLocatorTest {
    private final List<String> looked = new ArrayList<>();
    private Optional<String> revision = Optional.of("r1");
    private final CachingComponentLocator places =
            new CachingComponentLocator(
                    uses -> {
                        uses.forEach(use -> looked.add(use.component()));
                        return uses.stream()
                                .filter(use -> !use.component().equals("receiver/gone"))
                                .collect(Collectors.toMap(use -> use, _ -> new Place("b.yaml", 7)));
                    },
                    () -> revision);

    private static Use use(String component, long agents) {
        return new Use("edge", component, agents, new AgentId(new UUID(1, 1)));
    }

    @Test
    void eachPlaceIsLookedForOnceInARevision() {
        Use otlp = use("receiver/otlp", 3);
        Use gone = use("receiver/gone", 3);
        assertThat(places.of(List.of(otlp, gone))).isEqualTo(Map.of(otlp, new Place("b.yaml", 7)));
        Use later = use("receiver/otlp", 4);
        assertThat(places.of(List.of(later, gone))).containsOnlyKeys(later);
        assertThat(looked).containsExactly("receiver/otlp", "receiver/gone");

        revision = Optional.of("r2");
        places.of(List.of(otlp));
        assertThat(looked).hasSize(3);
    }
}
