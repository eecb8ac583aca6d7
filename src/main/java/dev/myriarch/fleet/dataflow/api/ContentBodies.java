package dev.myriarch.fleet.dataflow.api;

import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ContentCounters;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.SeriesPoint;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.platform.gen.LogContentShareDto;
import dev.myriarch.platform.gen.LogContentsDto;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The shares of {@code selfTelemetry.contents} in the API. Pure. */
final class ContentBodies {
    static final Duration PERIOD = Duration.ofMinutes(15);

    /** The bits of a hash mean nothing to a reader. */
    private static final List<Map.Entry<ContentCheck, String>> SHOWN =
            List.of(
                    Map.entry(ContentCheck.MASKED, "masked"),
                    Map.entry(ContentCheck.ERROR, "errors"),
                    Map.entry(ContentCheck.NO_SEVERITY, "no severity"),
                    Map.entry(ContentCheck.NO_TIME, "no timestamp"),
                    Map.entry(ContentCheck.TIME_OFF, "timestamp off"),
                    Map.entry(ContentCheck.TEXT_BODY, "text body"),
                    Map.entry(ContentCheck.NO_SERVICE, "no service.name"),
                    Map.entry(ContentCheck.NO_HOST, "no host.name"));

    /** Rates, and the time within the period that they stand for. */
    private record Part(FlowFigures rates, double seconds) {
        static Part of(FlowFigures rates, Instant from, Instant to, Instant now) {
            Duration span =
                    Duration.between(
                            Collections.max(List.of(from, now.minus(PERIOD))),
                            Collections.min(List.of(to, now)));
            return new Part(rates, span.toMillis() / 1000.0);
        }
    }

    private ContentBodies() {}

    /** Empty unless the agent's latest report has the counters. */
    static Optional<LogContentsDto> ofAgent(List<FlowSample> samples, Instant now) {
        if (samples.isEmpty() || !isCounted(samples.getLast().figures())) {
            return Optional.empty();
        }
        return of(
                samples.stream()
                        .map(each -> Part.of(each.figures(), each.from(), each.to(), now))
                        .toList());
    }

    /**
     * @param points in the resolution {@code FINE}
     */
    static Optional<LogContentsDto> ofFleet(List<SeriesPoint> points, Instant now) {
        Duration step = SeriesPoint.Resolution.FINE.step();
        return of(
                points.stream()
                        .map(each -> Part.of(each.figures(), each.at(), each.at().plus(step), now))
                        .toList());
    }

    static boolean isCounted(FlowFigures figures) {
        return figures.components().containsKey(ContentCounters.SAMPLER);
    }

    private static Optional<LogContentsDto> of(List<Part> all) {
        List<Part> parts =
                all.stream().filter(each -> each.seconds > 0 && isCounted(each.rates)).toList();
        FlowFigures counts =
                FlowFigures.sum(
                        parts.stream().map(each -> each.rates.times(each.seconds)).toList());
        ComponentFigures sampler = counts.of(ContentCounters.SAMPLER);
        long sampled = Math.round(sampler.sent());
        if (sampled == 0) {
            return Optional.empty();
        }
        double rate = sampler.accepted() / parts.stream().mapToDouble(Part::seconds).sum();
        return Optional.of(
                new LogContentsDto(
                        sampled,
                        SHOWN.stream()
                                .flatMap(each -> share(each, counts, rate).stream())
                                .toList()));
    }

    private static Optional<LogContentShareDto> share(
            Map.Entry<ContentCheck, String> check, FlowFigures counts, double rate) {
        ComponentFigures counted = counts.of(ContentCounters.key(check.getKey()));
        if (counted.accepted() == 0) {
            return Optional.empty();
        }
        double share = Math.max(0, 1 - counted.sent() / counted.accepted());
        return Optional.of(
                new LogContentShareDto(
                        check.getKey().name().toLowerCase(Locale.ROOT),
                        check.getValue(),
                        FlowBodies.round(share),
                        FlowBodies.round(share * rate)));
    }
}
