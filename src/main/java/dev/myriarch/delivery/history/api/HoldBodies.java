package dev.myriarch.delivery.history.api;

import dev.myriarch.delivery.history.FleetHistory;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.HoldStatus;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.HoldDto;
import java.util.List;
import java.util.Optional;

/** Turns holds into bodies of the API. */
public final class HoldBodies {
    private static final int MAX_COMMITS = 20;

    private HoldBodies() {}

    /** Empty if there is no hold. */
    public static Optional<List<HoldDto>> of(
            List<HoldStatus> holds, HistoryReader.View view, FleetScope scope) {
        return Optional.of(holds.stream().map(each -> body(each, view.of(each), scope)).toList())
                .filter(all -> !all.isEmpty());
    }

    /** A host that moved can bring the hold of a fleet that the caller does not see. */
    private static HoldDto body(HoldStatus status, FleetHistory history, FleetScope scope) {
        ChangeHold hold = status.hold();
        HoldDto bare =
                HoldDto.withId(hold.id())
                        .kind(hold.stop().kind().text())
                        .text("a change that was stopped in another fleet")
                        .stoppedAt(hold.stop().at())
                        .rolloutId(Optional.empty())
                        .commits(List.of())
                        .hosts(List.of())
                        .hostCount(0)
                        .settings(List.of());
        return scope.sees(history.fleet())
                ? new HoldDto(
                        bare.id(),
                        bare.kind(),
                        status.text(history),
                        bare.stoppedAt(),
                        hold.stop().rollout(),
                        status.commits(history).stream()
                                .limit(MAX_COMMITS)
                                .map(each -> HistoryBodies.commit(each, scope))
                                .toList(),
                        status.hosts().names(),
                        status.hosts().count(),
                        hold.match().settings())
                : bare;
    }
}
