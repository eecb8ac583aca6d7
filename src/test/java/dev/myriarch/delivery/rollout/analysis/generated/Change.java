package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Source;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A generated commit or version, and what it does to a collector.
 *
 * @param source the one that it affects, or whose pipeline it affects
 * @param exporter the one that it affects, of that pipeline
 * @param size a share, a factor or seconds, by its kind
 * @param delay seconds from a collector's start with the change to its effect
 * @param selection an effect that differs between hosts
 */
record Change(
        ChangeKind kind,
        Pipelines after,
        boolean isVersion,
        Source source,
        String exporter,
        double size,
        double delay,
        Optional<Selection> selection) {

    /** With the same effect on every host. */
    Change(
            ChangeKind kind,
            Pipelines after,
            boolean isVersion,
            Source source,
            String exporter,
            double size,
            double delay) {
        this(kind, after, isVersion, source, exporter, size, delay, Optional.empty());
    }

    static Change draw(Draws draws, ChangeKind kind, Pipelines before) {
        Source source = draws.oneOf(before.sources());
        String exporter = draws.oneOf(before.routeOf(source).exporters());
        if (kind == ChangeKind.NEW_SOURCE || kind == ChangeKind.NEW_SOURCE_IS_BROKEN) {
            Traffic traffic = Traffic.draw(draws, draws.oneOf(List.of(Traffic.Shape.values())));
            source = new Source("tcp_log/new", before.sources().size(), source.route(), traffic, 1);
        }
        boolean isBehavior = kind.isFault() && !kind.isStructural();
        boolean isVersion = kind == ChangeKind.NEW_VERSION || (isBehavior && draws.chance(0.2));
        return new Change(
                kind,
                isVersion ? before : after(kind, before, source, exporter),
                isVersion,
                source,
                exporter,
                size(draws, kind),
                isBehavior && draws.chance(0.2) ? draws.between(60, 600) : 0);
    }

    private static double size(Draws draws, ChangeKind kind) {
        return switch (kind) {
            case SOME_EXPORTS_FAIL -> draws.logBetween(0.03, 0.6);
            case BACKEND_REJECTS_ITEMS, RECEIVER_REFUSES -> draws.logBetween(0.05, 1);
            case QUEUE_GROWS -> draws.between(0.4, 0.85);
            case SOURCE_FALLS, SOURCE_IS_THROTTLED, FILTER_DROPS_MOST -> draws.between(0.02, 0.35);
            case SOURCE_GOES_SILENT, SOURCE_LOGS_ERRORS, NEW_SOURCE_IS_BROKEN, FILTER_DROPS_ALL ->
                    0;
            case SOURCE_MULTIPLIES, OUTPUT_MULTIPLIES, MEMORY_MULTIPLIES, CPU_MULTIPLIES ->
                    draws.logBetween(4.5, 20);
            case WARNING_RECURS -> draws.logBetween(1, 30);
            case CRASH_LOOP -> draws.logBetween(10, 120);
            case FILTER_DROPS_SOME -> draws.between(0.7, 0.95);
            case SOMEWHAT_MORE_MEMORY_AND_CPU -> draws.between(1.1, 2);
            default -> 1;
        };
    }

    static Pipelines after(ChangeKind kind, Pipelines before, Source source, String exporter) {
        Pipelines.Route route = before.routeOf(source);
        List<Source> others =
                before.sources().stream().filter(each -> !each.equals(source)).toList();
        List<String> remaining =
                route.exporters().stream().filter(each -> !each.equals(exporter)).toList();
        return switch (kind) {
            case EXPORTS_FAIL,
                    SOME_EXPORTS_FAIL,
                    BACKEND_REJECTS_ITEMS,
                    QUEUE_STALLS,
                    QUEUE_GROWS,
                    EXPORTER_SETTING,
                    SLOWER_BACKEND,
                    ERRORS_AT_START ->
                    before.touching(exporter);
            case SOURCE_GOES_SILENT,
                    SOURCE_FALLS,
                    SOURCE_LOGS_ERRORS,
                    SOURCE_MULTIPLIES,
                    RECEIVER_SETTING ->
                    before.touching(source.id());
            case NEW_SOURCE, NEW_SOURCE_IS_BROKEN -> before.withSources(plus(others, source));
            case SOURCE_IS_REMOVED -> before.withSources(others);
            case RENAMED_RECEIVER ->
                    before.withSources(plus(others, source.named(source.id() + "b")));
            case DESTINATION_IS_REMOVED ->
                    before.withExporters(route, remaining.isEmpty() ? List.of("debug") : remaining);
            case NEW_DESTINATION ->
                    before.withExporters(route, plus(route.exporters(), "otlp_http/new"));
            case RENAMED_EXPORTER -> before.withRenamedExporter(exporter, exporter + "2");
            case LONGER_BATCHES -> before.withBatch(45);
            default -> before.touching(route.processor());
        };
    }

    private static <T> List<T> plus(List<T> all, T last) {
        return Stream.concat(all.stream(), Stream.of(last)).toList();
    }

    /** Whether the text is about the affected source, or its pipeline to the affected exporter. */
    boolean isOnPath(String unproven) {
        String signal = after.routeOf(source).signal().text();
        return unproven.startsWith("%s from %s:".formatted(signal, source.id()))
                || unproven.startsWith(
                        "pipeline %s/p%d to %s:".formatted(signal, source.route(), exporter));
    }

    boolean isLate() {
        return delay > 0;
    }
}
