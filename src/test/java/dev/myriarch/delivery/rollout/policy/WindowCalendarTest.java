package dev.myriarch.delivery.rollout.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.policy.WindowCalendar.Span;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FreezeTime;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WindowCalendarTest {
    /** A Wednesday; on Sunday Berlin sets its clocks from 2 to 3. */
    private static final Instant FROM = Instant.parse("2026-03-25T11:00:00Z");

    private static PolicySnapshot policy(List<MaintenanceWindow> windows, Freeze... freezes) {
        PolicySnapshot plain =
                Policies.plain(RolloutKind.CONFIG)
                        .windows(windows.toArray(MaintenanceWindow[]::new))
                        .policy();
        return new PolicySnapshot(
                plain.source(),
                plain.waves(),
                plain.maxConcurrent(),
                plain.timing(),
                plain.failureThreshold(),
                plain.onFailure(),
                plain.windows(),
                Policies.gates(true, Optional.empty(), List.of(freezes), false));
    }

    private static MaintenanceWindow weekend(int from, int to) {
        return new MaintenanceWindow(
                Set.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY),
                LocalTime.of(from, 0),
                LocalTime.of(to, 0),
                Optional.empty());
    }

    private static Span span(String from, String to, String freeze) {
        return new Span(
                Instant.parse(from),
                Instant.parse(to),
                Optional.of(freeze).filter(name -> !name.isEmpty()));
    }

    @Test
    void aWeekShowsWindowsByTheClockOfTheHostsAndTheFreezeInThem() {
        Freeze freeze =
                new Freeze(
                        "audit",
                        new FreezeTime.Period(
                                LocalDateTime.parse("2026-03-28T03:00"),
                                LocalDateTime.parse("2026-03-29T00:00"),
                                Optional.empty()));
        WindowCalendar week =
                WindowCalendar.of(policy(List.of(weekend(1, 4)), freeze), "Europe/Berlin", FROM);
        assertThat(week.spans())
                .containsExactly(
                        span("2026-03-28T00:00:00Z", "2026-03-28T02:00:00Z", ""),
                        span("2026-03-28T02:00:00Z", "2026-03-28T23:00:00Z", "audit"),
                        // Two hours long, because the clock leaves one out.
                        span("2026-03-29T00:00:00Z", "2026-03-29T02:00:00Z", ""));
        assertThat(week.days()).hasSize(7).contains(Instant.parse("2026-03-29T22:00:00Z"));
    }

    @Test
    void withoutWindowsItIsAlwaysOpen() {
        WindowCalendar week = WindowCalendar.of(policy(List.of()), "", FROM);
        assertThat(week.spans())
                .containsExactly(span("2026-03-25T11:00:00Z", "2026-04-01T11:00:00Z", ""));
        assertThat(WindowCalendar.at(policy(List.of()), "", FROM).text()).isEmpty();
    }

    @Test
    void itSaysWhatWouldStartAtATime() {
        PolicySnapshot policy = policy(List.of(weekend(22, 23)));
        WindowCalendar.Answer now = WindowCalendar.at(policy, "Asia/Tokyo", FROM);
        assertThat(now.text()).contains("no maintenance window is open");
        assertThat(now.next()).contains(Instant.parse("2026-03-28T13:00:00Z"));
        assertThat(WindowCalendar.at(policy, "Asia/Tokyo", now.next().orElseThrow()).text())
                .isEmpty();
    }
}
