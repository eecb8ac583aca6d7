package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.decision.Estimate.TargetGroup;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.WindowCalendar;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.CoalescedByKey;
import dev.myriarch.lib.base.Rfc3339;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.WindowCalendarDto;
import dev.myriarch.platform.gen.WindowSpanDto;
import dev.myriarch.platform.gen.ZoneWindowsDto;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Windows and freezes of the next seven days, for each policy and time zone. Thread-safe. */
public final class WindowHandlers {
    private static final Duration WEEK = Duration.ofDays(7);

    private final Supplier<Optional<Snapshot>> active;
    private final String serverTimezone;
    private final RolloutStore rollouts;
    private final RolloutViews views;
    private final InstantSource clock;

    /** Counting agents reads all of them, so those who ask at once share it. */
    private final Function<Optional<Set<String>>, List<Row>> rows =
            new CoalescedByKey<>(seen -> read(new FleetScope(seen, seen)));

    /**
     * @param active the snapshot that rules now
     * @param serverTimezone IANA zone of policies without one
     */
    public WindowHandlers(
            Supplier<Optional<Snapshot>> active,
            String serverTimezone,
            RolloutStore rollouts,
            RolloutViews views,
            InstantSource clock) {
        this.active = active;
        this.serverTimezone = serverTimezone;
        this.rollouts = rollouts;
        this.views = views;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.GET_WINDOWS, this::windows);
    }

    /** Agents of the fleets of a policy that are in one time zone. */
    private record Row(PolicyInUse policy, String zone, long agents, int waiting) {}

    private ApiResponse windows(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        Instant now = clock.instant();
        Instant at =
                request.attribute(Query.class)
                        .flatMap(query -> query.text("at"))
                        .map(WindowHandlers::time)
                        .orElse(now);
        return ApiResponse.json(
                new WindowCalendarDto(
                                now,
                                now.plus(WEEK),
                                at,
                                rows.apply(scope.seen()).stream()
                                        .map(row -> body(row, now, at))
                                        .toList())
                        .toValue());
    }

    private static Instant time(String text) {
        try {
            return Rfc3339.parse(text);
        } catch (DateTimeException e) {
            throw RolloutQueries.badRequest("at must be a time such as 2026-12-17T22:00:00Z");
        }
    }

    private List<Row> read(FleetScope scope) {
        List<Rollout> live = rollouts.live();
        List<Row> found = new ArrayList<>();
        for (PolicyInUse each :
                active.get()
                        .map(snapshot ->
                                PolicyInUse.all(snapshot, RolloutKind.CONFIG, serverTimezone))
                        .orElse(List.of())) {
            each.within(scope)
                    .filter(use -> !use.fleets().isEmpty())
                    .ifPresent(use -> found.addAll(rows(use, live)));
        }
        return found;
    }

    private List<Row> rows(PolicyInUse use, List<Rollout> live) {
        PolicySnapshot policy = use.policy();
        Map<String, Long> agents = new TreeMap<>();
        views.zones(use.fleets(), policy.windows().timezoneAttribute())
                .forEach((name, count) -> agents.merge(zone(policy, name), count, Long::sum));
        Map<String, Integer> waiting = new TreeMap<>();
        for (Rollout rollout : live) {
            if (use.fleets().contains(rollout.change().fleet())) {
                for (TargetGroup group :
                        views.waiting(rollout.id(), PolicyJson.read(rollout.policy()))) {
                    waiting.merge(zone(policy, group.timezone()), group.agents(), Integer::sum);
                }
            }
        }
        if (agents.isEmpty()) {
            agents.put(zone(policy, ""), 0L);
        }
        return agents.entrySet().stream()
                .map(each ->
                        new Row(
                                use,
                                each.getKey(),
                                each.getValue(),
                                waiting.getOrDefault(each.getKey(), 0)))
                .toList();
    }

    private static String zone(PolicySnapshot policy, String reported) {
        return WindowCalendar.zone(policy, reported).map(ZoneId::getId).orElse("unknown");
    }

    private static ZoneWindowsDto body(Row row, Instant now, Instant at) {
        PolicySnapshot policy = row.policy().policy();
        String zone = row.zone();
        WindowCalendar calendar = WindowCalendar.of(policy, zone, now);
        WindowCalendar.Answer answer = WindowCalendar.at(policy, zone, at);
        return ZoneWindowsDto.withPolicy(policy.source().name())
                .fleets(row.policy().fleets())
                .timezone(zone)
                .agents(row.agents())
                .waiting(row.waiting())
                .mayStart(answer.text().isEmpty())
                .obstacle(answer.text())
                .next(answer.text().flatMap(_ -> answer.next()))
                .days(calendar.days())
                .spans(
                        calendar.spans().stream()
                                .map(span ->
                                        new WindowSpanDto(span.from(), span.to(), span.freeze()))
                                .toList());
    }
}
