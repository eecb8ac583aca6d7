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
        boolean isSeen = scope.sees(history.fleet());
        HoldStatus.Hosts hosts = isSeen ? status.hosts() : HoldStatus.Hosts.NONE;
        return HoldDto.withId(hold.id())
                .kind(hold.stop().kind().text())
                .text(isSeen ? status.text(history) : "a change that was stopped in another fleet")
                .stoppedAt(hold.stop().at())
                .rolloutId(hold.stop().rollout().filter(_ -> isSeen))
                .commits(
                        status.commits(history).stream()
                                .limit(isSeen ? MAX_COMMITS : 0)
                                .map(each -> HistoryBodies.commit(each, scope))
                                .toList())
                .hosts(hosts.names())
                .hostCount(hosts.count())
                .settings(isSeen ? hold.match().settings() : List.of());
    }
}
