package dev.myriarch.delivery.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.gitops.sync.FleetMembers;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StatusWarningsPgTest {
    private static final Instant SYNCED = Instant.parse("2027-01-04T12:30:10Z");
    private static final RevisionStatus WELL =
            new RevisionStatus(
                    Optional.empty(), HistoryEntry.State.RUNNING, 0, true, Optional.empty());

    private static GitopsStatus git(String state, String message) {
        return new GitopsStatus(
                state,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(SYNCED),
                Optional.of(SYNCED),
                List.of(),
                message);
    }

    private static List<StatusWarning> of(String fleet, GitopsStatus git, Optional<Instant> hold) {
        var drifting =
                new FleetMembers.Members(
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of("config_differs", 2L, "in_sync", 5L),
                        Map.of(),
                        7,
                        7);
        try (FleetInDatabase idle = new FleetInDatabase("")) {
            var warnings =
                    new StatusWarnings(
                            () -> git,
                            () -> hold,
                            () -> Map.of("drifting", drifting),
                            new ExportStops(
                                    new FlowStorePg(idle.database()),
                                    idle.rollouts(),
                                    idle.clock()));
            return warnings.ofFleets(
                            new HistoryReader.View(Optional.empty(), Map.of(), List.of()),
                            FleetScope.EVERYTHING,
                            warnings.ofServer())
                    .apply(fleet);
        }
    }

    @Test
    void aRejectedRevisionIsNoWarningBecauseTheStatusNamesIt() {
        assertThat(of("web", git("error", ""), Optional.empty())).isEmpty();
        assertThat(WELL.text(List.of())).endsWith("; up to date");
    }

    @Test
    void anUnreadableRepositoryIsNamedWithItsErrorAlsoDuringTheNextAttempt() {
        List<StatusWarning> warnings =
                of("web", git("syncing", "not authorized"), Optional.empty());

        assertThat(warnings)
                .extracting(StatusWarning::text)
                .containsExactly(
                        "Git cannot be read, so newer commits are unknown (last successful sync: 2027-01-04 12:30 UTC): not authorized");
        assertThat(WELL.text(warnings)).endsWith("; up to date as of the last successful sync");
    }

    @Test
    void aRestoreHoldReplacesTheErrorOfGitAndPrecedesTheFleetsOwnWarning() {
        List<StatusWarning> warnings =
                of("drifting", git("error", "not authorized"), Optional.of(SYNCED));

        assertThat(warnings)
                .extracting(StatusWarning::code)
                .containsExactly(
                        StatusWarning.Code.RESTORE_HOLD, StatusWarning.Code.CONFIG_DIFFERS);
        assertThat(warnings.getLast().text()).endsWith("on 2 agents");
    }
}
