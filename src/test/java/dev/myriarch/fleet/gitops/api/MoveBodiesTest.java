package dev.myriarch.fleet.gitops.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.fleet.gitops.sync.FleetLosses.Departures;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.AgentMoveDto;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MoveBodiesTest {
    private static final AgentMoves MOVES =
            new AgentMoves(
                    List.of(
                            new Departures("db", 9, 0, Map.of("pay", 4L)),
                            new Departures("web", 3, 0, Map.of("edge", 1L, "pay", 2L))),
                    List.of(
                            new AgentMoves.Approval(
                                    "web", "takes 3 of 3 agents from web", Optional.empty())),
                    AgentMoves.Removals.NONE);

    private static FleetScope only(String fleet) {
        return new FleetScope(Optional.of(Set.of(fleet)), Optional.empty());
    }

    private static List<String> texts(FleetScope scope) {
        return MoveBodies.moves(MOVES, scope).orElse(List.of()).stream()
                .map(AgentMoveDto::text)
                .toList();
    }

    @Test
    void largestMoveComesFirst() {
        assertThat(texts(FleetScope.EVERYTHING))
                .containsExactly(
                        "pay takes 4 of 9 agents from db",
                        "pay takes 2 of 3 agents from web",
                        "edge takes 1 of 3 agents from web");
    }

    @Test
    void limitedCallerLearnsNeitherNamesNorSizesOfOtherFleets() {
        assertThat(texts(only("web")))
                .containsExactly("another fleet takes 3 of 3 agents from web");
        assertThat(MoveBodies.moves(MOVES, only("pay")).orElseThrow())
                .containsExactly(
                        new AgentMoveDto(
                                Optional.empty(),
                                Optional.of("pay"),
                                6,
                                Optional.empty(),
                                "pay takes 6 agents from another fleet"));
        assertThat(texts(only("other"))).isEmpty();
        assertThat(MoveBodies.approvals(MOVES, only("pay"))).isEmpty();
    }
}
