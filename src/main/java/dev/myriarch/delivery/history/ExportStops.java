package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.fleet.dataflow.FleetFlow;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.SeriesPoint;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds each {@link ExportStop} in the stored series. It reads the series only of fleets that
 * export nothing of a signal now, once a minute. Thread-safe.
 */
public final class ExportStops {
    /** Older sums are those of a leader that has gone. */
    private static final Duration MAX_SUM_AGE = Duration.ofMinutes(5);

    private static final Duration LOOKBACK = Duration.ofDays(1);

    /** A sender's rollout counts as recent if it ran within this time before the stop. */
    private static final Duration RECENT = Duration.ofHours(1);

    private static final int MAX_ROLLOUTS_PER_SENDER = 3;
    private static final int MAX_SENDERS = 20;

    private final FlowStore flows;
    private final RolloutStore rollouts;
    private final InstantSource clock;
    private volatile Found found = new Found(Instant.MIN, Map.of(), Map.of());

    private record Found(
            Instant minute,
            Map<String, List<FlowSignal>> unexported,
            Map<String, List<ExportStop>> stops) {}

    public ExportStops(FlowStore flows, RolloutStore rollouts, InstantSource clock) {
        this.flows = flows;
        this.rollouts = rollouts;
        this.clock = clock;
    }

    /** By fleet; a fleet without any may be absent. */
    public Map<String, List<ExportStop>> byFleet() {
        Instant now = clock.instant();
        Map<String, List<FlowSignal>> unexported = new HashMap<>();
        for (FleetFlow flow : flows.fleets()) {
            List<FlowSignal> signals = ExportStop.unexported(flow.figures());
            if (!signals.isEmpty()
                    && !flow.fleet().isEmpty()
                    && flow.at().isAfter(now.minus(MAX_SUM_AGE))) {
                unexported.put(flow.fleet(), signals);
            }
        }
        Instant minute = SeriesPoint.floor(now, SeriesPoint.Resolution.FINE.step());
        Found last = found;
        if (!last.minute.equals(minute) || !last.unexported.equals(unexported)) {
            Map<String, List<ExportStop>> stops = new HashMap<>();
            unexported.forEach((fleet, signals) ->
                    stops.put(
                            fleet,
                            signals.stream()
                                    .flatMap(signal -> find(fleet, signal, now).stream())
                                    .toList()));
            last = new Found(minute, unexported, Map.copyOf(stops));
            found = last;
        }
        return last.stops;
    }

    /** The fine series is kept only for some hours. */
    private Optional<ExportStop> find(String fleet, FlowSignal signal, Instant now) {
        return Stream.of(SeriesPoint.Resolution.FINE, SeriesPoint.Resolution.COARSE)
                .flatMap(each ->
                        ExportStop.in(
                                flows.series(List.of(fleet), each, now.minus(LOOKBACK)),
                                each.step(),
                                signal)
                                .stream())
                .findFirst();
    }

    /**
     * Names the recent rollouts of the declared senders that the reader may see, and blames none.
     */
    public StatusWarning warning(
            HistoryReader.View view, FleetScope scope, String fleet, ExportStop stop) {
        List<String> details = new ArrayList<>();
        List<String> senders =
                view.fleet(fleet).map(each -> each.updates().senders()).orElse(List.of());
        for (String sender : senders.stream().filter(scope::sees).limit(MAX_SENDERS).toList()) {
            for (Rollout rollout :
                    rollouts.newest(
                            sender,
                            List.of(RolloutKind.CONFIG, RolloutKind.VERSION),
                            MAX_ROLLOUTS_PER_SENDER)) {
                boolean isRecent =
                        rollout.state()
                                .finishedAt()
                                .filter(stop.since().minus(RECENT)::isAfter)
                                .isEmpty();
                rollout.state()
                        .startedAt()
                        .filter(_ -> isRecent)
                        .ifPresent(at ->
                                details.add(
                                        "its sender %s began to roll out %s at %s"
                                                .formatted(
                                                        sender,
                                                        change(view, scope, rollout),
                                                        StatusWarning.time(at))));
            }
        }
        return StatusWarning.exportStopped(stop, details);
    }

    private static String change(HistoryReader.View view, FleetScope scope, Rollout rollout) {
        Rollout.Change change = rollout.change();
        if (change.kind() == RolloutKind.VERSION) {
            return "version " + change.to();
        }
        if (rollout.purpose() != RolloutPurpose.CHANGE) {
            return rollout.isRestart() ? "a restart" : "an undo";
        }
        FleetHistory history = view.of(change.fleet());
        return history.at(history.indexOf(change.to(), Instant.MAX, Map.of()))
                .flatMap(entry ->
                        entry.commits().stream()
                                .map(commit -> commit.subjectFor(scope))
                                .findFirst()
                                .filter(subject -> !subject.isEmpty())
                                .map(subject -> "\"%s\" (%s)".formatted(subject, entry.label())))
                .orElse("revision " + ShortRevision.compact(change.to()));
    }
}
