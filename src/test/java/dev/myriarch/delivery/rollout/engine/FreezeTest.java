package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.policy.StartTimes;
import dev.myriarch.delivery.rollout.policy.StartTimes.StartTime;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FreezeTime;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Times in which nothing starts, whatever the windows say. */
class FreezeTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Freeze YEAR_END =
            new Freeze("year-end", period("2026-12-20T00:00", "2027-01-04T06:00"));
    private static final Freeze FRIDAYS =
            new Freeze(
                    "fridays", new FreezeTime.Weekly(window("12:00", "00:00", DayOfWeek.FRIDAY)));

    private static FreezeTime period(String from, String to) {
        return new FreezeTime.Period(
                LocalDateTime.parse(from), LocalDateTime.parse(to), Optional.empty());
    }

    private static MaintenanceWindow window(String start, String end, DayOfWeek... days) {
        return new MaintenanceWindow(
                Set.of(days), LocalTime.parse(start), LocalTime.parse(end), Optional.empty());
    }

    private static StartTime at(String wall, List<MaintenanceWindow> windows, Freeze... freezes) {
        return StartTimes.of(windows, List.of(freezes), BERLIN, berlin(wall));
    }

    private static Instant berlin(String wall) {
        return LocalDateTime.parse(wall).atZone(BERLIN).toInstant();
    }

    @Test
    void aFreezeIsStrongerThanAWindowAndTheNextStartIsInTheFirstWindowAfterIt() {
        List<MaintenanceWindow> nights = List.of(window("22:00", "04:00"));
        StartTime time = at("2026-12-24T23:00", nights, YEAR_END);
        assertThat(time.obstacle()).contains(Code.FREEZE);
        assertThat(time.freeze()).isEqualTo("year-end");
        assertThat(time.next()).contains(berlin("2027-01-04T22:00"));
        assertThat(at("2026-12-19T23:59", nights, YEAR_END)).isEqualTo(StartTime.NOW);
    }

    @Test
    void aFreezeThatBeginsBeforeTheNextWindowIsSeenInAdvance() {
        List<MaintenanceWindow> nights = List.of(window("22:00", "04:00"));
        StartTime time =
                at(
                        "2026-12-20T12:00",
                        nights,
                        new Freeze("day", period("2026-12-20T20:00", "2026-12-21T12:00")));
        assertThat(time.obstacle()).contains(Code.WINDOW);
        assertThat(time.next()).contains(berlin("2026-12-21T22:00"));
    }

    @Test
    void unknownZoneIsFrozenWhileAnyZoneIs() {
        Function<String, StartTime> at =
                time ->
                        StartTimes.ofAgent(
                                List.of(),
                                List.of(YEAR_END),
                                Optional.empty(),
                                Instant.parse(time));
        assertThat(at.apply("2026-12-19T09:59:00Z")).isEqualTo(StartTime.NOW);
        assertThat(at.apply("2026-12-19T10:00:00Z").obstacle()).contains(Code.FREEZE);
        assertThat(at.apply("2026-12-25T00:00:00Z").next())
                .contains(Instant.parse("2027-01-04T18:00:00Z"));
        assertThat(at.apply("2027-01-04T18:00:00Z")).isEqualTo(StartTime.NOW);
    }

    @Test
    void windowWithAZoneOfItsOwnAlsoAdmitsAnUnknownZone() {
        MaintenanceWindow fixed =
                new MaintenanceWindow(
                        Set.of(),
                        LocalTime.of(1, 0),
                        LocalTime.of(2, 0),
                        Optional.of("Europe/Berlin"));
        List<MaintenanceWindow> windows = List.of(window("10:00", "14:00"), fixed);
        assertThat(
                        StartTimes.ofAgent(
                                        windows,
                                        List.of(),
                                        Optional.empty(),
                                        berlin("2026-05-01T12:30"))
                                .next())
                .contains(berlin("2026-05-02T01:00"));
    }

    @Test
    void freezesThatFollowEachOtherAreOne() {
        Freeze weekend = new Freeze("weekend", period("2026-05-02T00:00", "2026-05-04T08:00"));
        assertThat(at("2026-05-01T13:00", List.of(), FRIDAYS, weekend).next())
                .contains(berlin("2026-05-04T08:00"));
    }

    @Test
    void windowsThatAreAlwaysFrozenHaveNoNextStart() {
        List<MaintenanceWindow> noon = List.of(window("12:00", "13:00"));
        Freeze always = new Freeze("always", new FreezeTime.Weekly(window("11:00", "14:00")));
        assertThat(at("2026-05-01T10:00", noon, always).next()).isEmpty();
    }

    @Test
    void theEndOfAFreezeThatTheClockSkipsIsTheMomentOfTheJump() {
        Freeze night = new Freeze("night", period("2026-03-28T20:00", "2026-03-29T02:30"));
        assertThat(at("2026-03-28T21:00", List.of(), night).next())
                .contains(berlin("2026-03-29T03:00"));
    }

    @Test
    void anOperatorLetsARolloutStartAllTheSameWithAReason() {
        Freeze noon = new Freeze("noon", period("2026-05-01T12:00", "2026-05-01T15:00"));
        RolloutLab lab =
                RolloutLab.config(Policies.plain(RolloutKind.CONFIG).freezes(noon).policy(), 1)
                        .tick();
        assertThat(lab.status(0)).isEqualTo(TargetStatus.WAITING_WINDOW);
        assertThat(RolloutWaiting.of(lab.view(RolloutLab.TICK), lab.now).rollout())
                .map(Waiting::text)
                .contains("changes are frozen: noon");
        EngineEvent.Requested silent =
                new EngineEvent.Requested(
                        OperatorAction.OVERRIDE_FREEZE,
                        new Person("user:ada", Optional.empty()),
                        " ");
        assertThat(ActionRules.refusal(lab.view(silent), silent)).isPresent();

        lab.request(OperatorAction.OVERRIDE_FREEZE);
        assertThat(lab.status(0)).isEqualTo(TargetStatus.IN_PROGRESS);
        assertThat(lab.kept().rollout().notes().overrides())
                .containsKey(OperatorOverride.Kind.FREEZE);
        assertThat(lab.allApply().after(Duration.ofMinutes(1)).status())
                .isEqualTo(RolloutStatus.COMPLETED);
    }
}
